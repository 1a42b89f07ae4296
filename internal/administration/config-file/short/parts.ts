/** A service's resources as a file has them, whether an example has made them or the cluster has them. */
import type { Service } from "../../../foundations/cib/mod.ts";
import { type Data, entriesOf, isMapping, type Mapping } from "../format/data.ts";
import { resourcesIn } from "../mapping/resources.ts";

export interface Part {
  id: string;
  /** The agent's full name, or `group` or `clone`. */
  type: string;
  parameters: Record<string, string | undefined>;
  meta: Record<string, string | undefined>;
  /** The group or clone that it is in. */
  parent: string | undefined;
}

export const [ADDRESS, MOUNT, DRBD, REDIS] = [
  "ocf:heartbeat:IPaddr2",
  "ocf:heartbeat:Filesystem",
  "ocf:linbit:drbd",
  "ocf:heartbeat:redis",
];

function texts(data: Data | undefined): Part["parameters"] {
  return Object.fromEntries(
    entriesOf(data).filter(([, value]) => typeof value === "string"),
  ) as Part["parameters"];
}

/** A group or clone comes before what is in it. */
export function partsIn(resources: Data | undefined): Part[] {
  return [...resourcesIn(resources)].map(({ id, entry, path }) => ({
    id,
    type: String(entry["agent"] ?? ("group" in entry ? "group" : "clone")),
    parameters: texts(entry["parameters"]),
    meta: texts(entry["meta"]),
    parent: path.length > 2 ? String(path.at(-3)) : undefined,
  }));
}

export function topsOf({ main, attached }: Service): string[] {
  return [main, ...attached.map(({ id }) => id)];
}

/** `all` is the cluster's export. */
export function partsOf(all: Mapping, service: Service): Part[] {
  const tops = topsOf(service);
  return partsIn(
    Object.fromEntries(entriesOf(all["resources"]).filter(([id]) => tops.includes(id))),
  );
}

export function ofType(parts: readonly Part[], type: string): Part[] {
  return parts.filter((part) => part.type === type);
}

export function unitsIn(parts: readonly Part[]): Part[] {
  return parts.filter(({ type }) => type.startsWith("systemd:"));
}

/** The word `server` of Redis's example. */
export function serverOf(parts: readonly Part[]): "valkey" | undefined {
  return ofType(parts, REDIS)[0]?.parameters["bin"]?.includes("valkey") ? "valkey" : undefined;
}

/** The tags that name nothing but these parts, with their members. */
export function tagsOf(all: Mapping, parts: readonly Part[]): [string, string[]][] {
  const ids = new Set(parts.map(({ id }) => id));
  const tags = entriesOf(all["tags"]) as [string, string[]][];
  return tags.filter(([, members]) => members.every((id) => ids.has(id)));
}

export function constraintsOf(all: Mapping, kind: string): Mapping[] {
  const list = isMapping(all["constraints"]) ? all["constraints"][kind] : [];
  return Array.isArray(list) ? list.filter(isMapping) : [];
}

/** The nodes to which an example has bound the service; none if it may run anywhere. */
export function nodesOf(all: Mapping, parts: readonly Part[]): string[] {
  const members = ofType(parts, "ocf:heartbeat:galera")[0]?.parameters["wsrep_cluster_address"];
  if (members !== undefined) return members.replace("gcomm://", "").split(",");
  const tags = tagsOf(all, parts).map(([id]) => id);
  const ban = constraintsOf(all, "location").find(({ resource }) =>
    tags.includes(String(resource)),
  );
  return [...String(ban?.["rule"] ?? "").matchAll(/#uname ne (?:string )?(\S+)/g)].map(
    ([, name]) => name!,
  );
}
