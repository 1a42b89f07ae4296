/**
 * The one definition of a service: a program with its addresses and its storage. It is derived from the
 * configuration, so a cluster that was taken over has services too. In doubt, resources stay separate services.
 */
import { isTrue } from "../base/mod.ts";
import type { Element } from "../xml/mod.ts";
import { clientAddressOf, isAddress } from "./addresses.ts";
import { isStorageType } from "./data.ts";
import { familyOf, holdersOf } from "./inheritance.ts";
import { type Need, needsIn, resourcesIn } from "./needs.ts";
import { connectsToRemote } from "./remote-connection.ts";
import { usualNvpairs } from "./rules/mod.ts";

export interface Service {
  /** That of its main program, such as `haproxy`, or else that of its group. */
  name: string;
  /** `single` runs on one node, `cloned` on several alike, and `replicated` has one promoted copy. */
  kind: "single" | "cloned" | "replicated";
  /** The resource, group, clone or bundle that has its program. */
  main: string;
  /** The other top-level resources that belong to it. */
  attached: Attached[];
  /** The ids of all its primitives and bundles, those of `main` first. */
  resources: string[];
  /** Those of them that are neither an address nor storage; all, if there are no others. */
  programs: string[];
  /** Those of them that are floating addresses. `ip` is null where the resource does not tell it. */
  addresses: { id: string; ip: string | null }[];
}

interface Attached {
  id: string;
  role: "address" | "storage";
  /** A constraint keeps it on a node on which `main` runs, so it moves and stops with that. */
  follows: boolean;
}

type Role = Attached["role"] | "program";

/** In the order of the configuration. Fence devices and the connections to remote nodes are no services. */
export function servicesOf(cib: Element): Service[] {
  const configuration = cib.first("configuration");
  const tops = topsIn(cib).filter((top) => !leavesOf(top).every(isEquipment));
  const byId = new Map(tops.map((top) => [top.id, top]));
  const roles = new Map(tops.map((top) => [top.id, roleOf(top)]));
  const accessories = tops.filter(({ id }) => roles.get(id) !== "program");
  const needs = configuration && accessories.length > 0 ? needsIn(configuration) : [];
  const links = linksOf(needs, roles, byId);
  // A file system that is mounted on all nodes may have users that no constraint names.
  const isCommon = (top: Element): boolean =>
    roles.get(top.id) === "storage" && kindOf(top) === "cloned";
  const owned = Map.groupBy(accessories, (top) =>
    isCommon(top) ? null : ownerOf(top.id, links, roles),
  );
  const following = new Set(
    needs.flatMap(({ kind, dependent, needed }) =>
      kind === "with" ? `${dependent} ${needed}` : [],
    ),
  );
  const unowned = new Set(owned.get(null));
  return tops
    .filter((top) => roles.get(top.id) === "program" || unowned.has(top))
    .map((main) => {
      const others = owned.get(main.id) ?? [];
      const attached = others.map(({ id }) => ({
        id,
        role: roles.get(id) as Attached["role"],
        follows: following.has(`${id} ${main.id}`),
      }));
      return { ...describe(nameOf(main), main, others), attached };
    });
}

/**
 * What a name means on a command line: a service, by its own name or by that of its group or clone. Any other
 * resource stands for itself alone, as `haproxy-address` or a fence device does. Null if there is no such resource.
 */
export function serviceNamed(cib: Element, name: string): Service | null {
  const named = topsIn(cib)
    .flatMap(resourcesIn)
    .find(({ id }) => id === name);
  if (named === undefined) return null;
  const top = familyOf(named).at(-1)!;
  const whole = servicesOf(cib).find(({ main }) => main === top.id);
  const isWhole = whole !== undefined && (whole.name === name || named.name !== "primitive");
  if (isWhole) return whole;
  // The only resource of a clone or bundle cannot be handled without it.
  const isOnlyChild = named.parent === top && top.name !== "group";
  return { ...describe(name, isOnlyChild ? top : named, []), attached: [] };
}

function topsIn(cib: Element): Element[] {
  const all = cib.first("configuration")?.first("resources")?.elements() ?? [];
  return all.filter(({ name }) => name !== "template");
}

function leavesOf(resource: Element): Element[] {
  return resourcesIn(resource).filter(({ name }) => name === "primitive" || name === "bundle");
}

function describe(name: string, main: Element, others: Element[]): Omit<Service, "attached"> {
  const leaves = [main, ...others].flatMap(leavesOf);
  const programs = leaves.filter((each) => roleOf(each) === "program");
  return {
    name,
    kind: kindOf(familyOf(main).at(-1)!),
    main: main.id,
    resources: leaves.map(({ id }) => id),
    programs: (programs.length > 0 ? programs : leaves).map(({ id }) => id),
    addresses: leaves.filter(isAddress).map((each) => ({ id: each.id, ip: clientAddressOf(each) })),
  };
}

/** `muster example` calls a group or clone after its program. Any clone goes by the name of what is in it. */
function nameOf(resource: Element): string {
  const [, first, ...others] = resourcesIn(resource);
  if (first === undefined || resource.name === "bundle") return resource.id;
  if (resource.name !== "group") return nameOf(first);
  return [first, ...others].find(({ id }) => `${id}-group` === resource.id)?.id ?? resource.id;
}

/** A clone with several promoted copies, such as Galera, has no primary to switch. */
function kindOf(top: Element): Service["kind"] {
  if (top.name === "primitive" || top.name === "group") return "single";
  const meta = usualNvpairs(top, "meta_attributes");
  const ofBundle = top.elements().map((each) => each.get("promoted-max") ?? each.get("masters"));
  const promoted =
    top.name === "master" || isTrue(meta.get("promotable") ?? null)
      ? (meta.get("promoted-max") ?? meta.get("master-max") ?? "1")
      : ofBundle.find((value) => value !== null);
  return Number(promoted) === 1 ? "replicated" : "cloned";
}

function typeOf(primitive: Element): string {
  return holdersOf(primitive)[0].get("type") ?? "";
}

function isEquipment(leaf: Element): boolean {
  return holdersOf(leaf)[0].get("class") === "stonith" || connectsToRemote(leaf);
}

function roleOf(resource: Element): Role {
  const leaves = leavesOf(resource);
  if (leaves.every(isAddress)) return "address";
  return leaves.every((each) => isAddress(each) || isStorageType(typeOf(each)))
    ? "storage"
    : "program";
}

/**
 * For each address and each storage, the resources that it may belong to: those that need the storage, and those
 * that run with the address. An address for readers runs with no fixed copy, and only starts after its clone.
 */
function linksOf(
  needs: readonly Need[],
  roles: ReadonlyMap<string, Role>,
  tops: ReadonlyMap<string, Element>,
): Map<string, string[]> {
  const pairs = needs.flatMap(({ kind, dependent, needed }) => {
    if (!tops.has(dependent) || !tops.has(needed)) return [];
    const isUsed = roles.get(needed) === "storage" || kind === "with";
    const isWith = kind === "with" || kindOf(tops.get(needed)!) === "replicated";
    return [
      ...(isUsed ? [{ from: needed, to: dependent }] : []),
      ...(isWith && roles.get(dependent) === "address" ? [{ from: dependent, to: needed }] : []),
    ];
  });
  const groups = [...Map.groupBy(pairs, ({ from }) => from)];
  return new Map(groups.map(([from, all]) => [from, all.map(({ to }) => to)]));
}

/** The one program that the links lead to, also through other addresses and storage; null if there is not just one. */
function ownerOf(
  id: string,
  links: ReadonlyMap<string, string[]>,
  roles: ReadonlyMap<string, Role>,
): string | null {
  const reached = new Set([id]);
  // The set grows while it is walked.
  for (const each of reached)
    if (roles.get(each) !== "program") for (const next of links.get(each) ?? []) reached.add(next);
  const programs = [...reached].filter((each) => roles.get(each) === "program");
  return programs.length === 1 ? programs[0]! : null;
}
