/** Reads a service's words back from its resources. Nothing of the short form is stored. */
import { type Service, servicesOf } from "../../../foundations/cib/mod.ts";
import type { Element } from "../../../foundations/xml/mod.ts";
import { type Data, entriesOf, type Mapping, unlessEmpty } from "../format/data.ts";
import {
  ADDRESS,
  constraintsOf,
  DRBD,
  MOUNT,
  nodesOf,
  ofType,
  type Part,
  partsOf,
  REDIS,
  serverOf,
  tagsOf,
  topsOf,
  unitsIn,
} from "./parts.ts";

/**
 * The export `all`, with each service in the short form that can be. `isFaithful` tells whether a file gives
 * the cluster exactly as it is, so a wrong guess only leaves a service in the long form.
 */
export function shortened(
  cib: Element,
  all: Mapping,
  isFaithful: (file: Mapping) => boolean,
): Mapping {
  let file = all;
  for (const service of servicesOf(cib)) {
    const rest = without(file, service, partsOf(all, service));
    const candidates = guesses(all, partsOf(all, service)).map((words) => ({
      ...rest,
      services: { ...(file["services"] as Mapping), [service.name]: words },
    }));
    file = candidates.find(isFaithful) ?? file;
  }
  const { services, ...others } = file;
  return services === undefined ? file : { services, ...others };
}

function without(file: Mapping, service: Service, parts: Part[]): Mapping {
  const ids = [...parts.map(({ id }) => id), ...tagsOf(file, parts).map(([id]) => id)];
  const isOwn = (constraint: Mapping): boolean => {
    const named = ["resource", "with", "first", "then"].flatMap((key) => constraint[key] ?? []);
    // No example names a node, so such a constraint is the user's own.
    return (
      named.length > 0 && named.every((id) => ids.includes(String(id))) && !("node" in constraint)
    );
  };
  const keep = (section: Data | undefined, gone: string[]): Mapping | undefined =>
    unlessEmpty(Object.fromEntries(entriesOf(section).filter(([id]) => !gone.includes(id))));
  const constraints = entriesOf(file["constraints"]).map(([kind]) => [
    kind,
    unlessEmpty(constraintsOf(file, kind).filter((each) => !isOwn(each))),
  ]);
  return present({
    ...file,
    resources: keep(file["resources"], topsOf(service)),
    tags: keep(file["tags"], ids),
    constraints: unlessEmpty(present(Object.fromEntries(constraints))),
  });
}

function present(data: Mapping): Mapping {
  return Object.fromEntries(entriesOf(data));
}

function list(values: (string | undefined)[]): Data | undefined {
  const all = values.filter((each) => each !== undefined);
  return all.length > 1 ? all : all[0];
}

/** The words that may have made these parts, the likeliest first. */
export function guesses(all: Mapping, parts: Part[]): Mapping[] {
  const valuesOf = (type: string, name: string): (string | undefined)[] =>
    ofType(parts, type).map(({ parameters }) => parameters[name]);
  const addresses = ofType(parts, ADDRESS).map(
    ({ parameters: { ip, cidr_netmask, nic } }) =>
      `${ip}${cidr_netmask ? `/${cidr_netmask}` : ""}${nic ? `@${nic}` : ""}`,
  );
  const common = {
    address: list(addresses),
    "balancer-port": list(valuesOf("ocf:muster:balancer-port", "port")),
    provider: valuesOf("ocf:muster:provider-address", "program")[0],
    nodes: list(nodesOf(all, parts)),
  };
  const [drbd] = valuesOf(DRBD, "drbd_resource");
  const [mount, ...binds] = ofType(parts, MOUNT).map(({ parameters }) => parameters);
  const [clients] = valuesOf("ocf:heartbeat:exportfs", "clientspec");
  const has = (type: string): boolean => ofType(parts, type).length > 0;
  if (has("ocf:muster:postgresql"))
    return [
      present({
        kind: "postgresql",
        version: valuesOf("ocf:muster:postgresql", "version")[0],
        ...common,
      }),
    ];
  if (has("ocf:heartbeat:galera")) return [present({ kind: "galera", ...common })];
  if (has(REDIS)) return [present({ kind: "redis", server: serverOf(parts), ...common })];
  if (clients !== undefined)
    return [
      present({
        kind: "nfs",
        clients,
        drbd,
        device: mount?.["device"],
        directory: mount?.["directory"],
        ...common,
      }),
    ];
  const units = unitsIn(parts);
  const checks = units.map(({ meta }) => meta["health-check"] ?? "none");
  while (checks.at(-1) === "none") checks.pop();
  const data = drbd
    ? "drbd"
    : mount === undefined
      ? "none"
      : mount["fstype"] === "nfs"
        ? "nfs"
        : "disk";
  const words = present({
    unit: list(units.map(({ type }) => type.slice("systemd:".length))),
    data,
    drbd,
    device: mount?.["device"],
    directory: list((binds.length > 0 ? binds : [mount]).map((each) => each?.["directory"])),
    fstype: ["nfs", "ext4"].includes(mount?.["fstype"] ?? "") ? undefined : mount?.["fstype"],
    check: list(checks),
    "settings-files": list(units[0]?.meta["settings-files"]?.split(",") ?? []),
    ...common,
  });
  if (units.length === 0) return [];
  const isProxy = words["unit"] === "haproxy" && data === "none";
  return [
    words,
    ...["true", "false"].map((is) => ({ ...words, "address-first": is })),
    ...(isProxy ? [present({ kind: "haproxy", check: words["check"], ...common })] : []),
  ];
}
