/** What a bundle is made of. Its parts stand nowhere in the configuration; history knows them by these ids. */
import type { Element } from "../xml/mod.ts";

/** How the lack of an address stands in names and options, which history knows containers by. */
export const NO_ADDRESS = "(null)";

export interface BundleSize {
  replicas: number;
  perHost: number;
  promotedMax: number;
}

/** The element that describes the containers; its name is their agent's. */
export function containerOf(bundle: Element): Element | null {
  return bundle.first("docker") ?? bundle.first("podman");
}

export function bundleSize(container: Element): BundleSize {
  const number = (text: string | null): number =>
    text !== null && /^\s*[+-]?\d+\s*$/.test(text) ? Number(text) : 0;
  const promotedMax = Math.max(
    0,
    number(container.get("promoted-max") ?? container.get("masters")),
  );
  const replicas = container.has("replicas") ? number(container.get("replicas")) : promotedMax;
  const perHost = number(container.get("replicas-per-host"));
  return { replicas: Math.max(1, replicas), perHost: Math.max(1, perHost), promotedMax };
}

/** The name of a replica's node and connection. */
export function replicaName(bundle: string, index: number): string {
  return `${bundle}-${index}`;
}

/** The names of members, guests and resources, which no replica can have too. */
export function takenNames(configuration: Element): Set<string> {
  const resources = configuration.first("resources");
  // A member's id is its number. crm_simulate enters a replica under its name, and with no type.
  const members = (configuration.first("nodes")?.elements("node") ?? [])
    .filter((node) => node.get("type") !== "remote" && node.id !== node.get("uname"))
    .map((node) => node.get("uname"));
  const guests = (resources?.descendants("nvpair") ?? [])
    .filter((pair) => pair.get("name") === "remote-node")
    .map((pair) => pair.get("value"));
  const ids = ["primitive", "group", "clone", "master", "bundle"]
    .flatMap((kind) => resources?.descendants(kind) ?? [])
    .map(({ id }) => id);
  return new Set([...members, ...guests, ...ids].filter((name) => name !== null));
}

export function containerId(bundle: string, agent: string, index: number): string {
  return `${bundle}-${agent}-${index}`;
}

/** The replica whose container would have this id. */
export function replicaOfContainer(
  id: string,
): { bundle: string; agent: string; index: number } | null {
  const match = /^(.+)-(docker|podman)-(\d+)$/.exec(id);
  return match && { bundle: match[1]!, agent: match[2]!, index: Number(match[3]) };
}

/** Whether this is or was a container or address of a configured bundle that promotes replicas. */
export function isOfPromotableBundle(cib: Element, id: string): boolean {
  const bundle = configuredBundleOf(cib, id);
  const container = bundle && containerOf(bundle);
  return container != null && bundleSize(container).promotedMax > 0;
}

/** Whether a configured bundle has a container or address of this id. */
export function isBundlePart(cib: Element, id: string): boolean {
  const bundle = configuredBundleOf(cib, id);
  const container = bundle && containerOf(bundle);
  if (bundle === null || container === null) return false;
  const { replicas } = bundleSize(container);
  const replica = replicaOfContainer(id);
  if (replica !== null) return replica.agent === container.name && replica.index < replicas;
  const start = bundle.first("network")?.get("ip-range-start");
  const addresses = start ? replicaAddresses(start, replicas) : [];
  return addresses.some((address) => addressId(bundle.id, address) === id);
}

function configuredBundleOf(cib: Element, partId: string): Element | null {
  const resources = cib.first("configuration")?.first("resources");
  return resources?.child("bundle", bundleOfPart(partId) ?? "") ?? null;
}

export function addressId(bundle: string, address: string | null): string {
  return `${bundle}-ip-${(address ?? NO_ADDRESS).replace(/[^A-Za-z0-9._:-]/g, ".")}`;
}

/** The bundle whose container or address would have this id. */
export function bundleOfPart(id: string): string | null {
  return replicaOfContainer(id)?.bundle ?? /^(.+)-ip-[\d.]+$/.exec(id)?.[1] ?? null;
}

/**
 * The address of each replica. What cannot be counted on from (an IPv6 address, the end of the range,
 * no address at all) gives one replica none, and the next the first address again.
 */
export function replicaAddresses(start: string, replicas: number): (string | null)[] {
  let last: string | null = null;
  return Array.from({ length: replicas }, () => {
    last = last === null ? start : nextAddress(last);
    return last;
  });
}

/**
 * The IPv4 address after this one; null past the end of the range that can be counted. Numbers are
 * read as loosely as in the original, whatever follows the last of them.
 */
function nextAddress(address: string): string | null {
  const match = /^\s*([+-]?\d+)\.\s*([+-]?\d+)\.\s*([+-]?\d+)\.\s*([+-]?\d+)/.exec(address);
  if (match === null) return null;
  const [first, second, third, fourth] = match.slice(1).map(unsigned) as [
    bigint,
    bigint,
    bigint,
    bigint,
  ];
  if (third > 253n) return null;
  const tail = fourth > 253n ? `${third + 1n}.1` : `${third}.${fourth + 1n}`;
  return `${first}.${second}.${tail}`;
}

/** As 32 bits hold it, whatever its sign. */
function unsigned(text: string): bigint {
  return BigInt.asUintN(32, BigInt(text));
}
