/** Turns each entry of `services:` into the resources of its example. The rest of an apply knows only those. */
import { err, ok, type Result } from "../../../foundations/base/mod.ts";
import { type Service, servicesOf } from "../../../foundations/cib/mod.ts";
import type { Element } from "../../../foundations/xml/mod.ts";
import { readConfiguration } from "../export.ts";
import { entriesOf, type Mapping, type Path } from "../format/data.ts";
import { loadFile, type Message } from "../format/load.ts";
import { type Merged, mergeFiles, type NamedFile } from "../format/merge.ts";
import { resourcesIn } from "../mapping/resources.ts";
import { exampleFor, siteOf, wordsOf } from "../service/catalog.ts";
import { listOf } from "../service/wishes.ts";
import { KINDS, type Kind } from "../service/words.ts";
import {
  keepDatabaseSettings,
  keepMountPoint,
  type Mistake,
  programsIn,
  serversOf,
  storageOf,
  whyNotChanged,
} from "./existing.ts";
import { idsFor, renamed } from "./ids.ts";
import {
  ADDRESS,
  DRBD,
  MOUNT,
  nodesOf,
  ofType,
  type Part,
  partsIn,
  partsOf,
  unitsIn,
} from "./parts.ts";

interface Present {
  cib: Element;
  /** The cluster's export. */
  all: Mapping;
  services: Service[];
  /** The names in the file. */
  named: string[];
}

/** `cib` must have the newest schema. */
export function expandServices(file: Merged, cib: Element): Result<Merged, Message[]> {
  const { services, ...rest } = file.data;
  if (services === undefined) return ok(file);
  const present = presentIn(
    cib,
    entriesOf(services).map(([name]) => name),
  );
  const owners = new Map([...resourcesIn(rest["resources"])].map(({ id }) => [id, "'resources:'"]));
  const files: NamedFile[] = [];
  const errors: Message[] = [];
  for (const [name, entry] of entriesOf(services) as [string, Mapping][]) {
    const at = (word?: string): Path => [
      "services",
      name,
      ...(word && word in entry ? [word] : []),
    ];
    const expanded = expand(name, entry, present, owners);
    if (!expanded.ok) {
      const [message, word] = expanded.error;
      errors.push(file.locate({ severity: "error", path: at(word), message }));
      continue;
    }
    const { data, warnings } = expanded.value;
    const parts = partsIn(data["resources"]);
    const wordAt = (path: Path): string | undefined =>
      wordOf(parts.findLast(({ id }) => path.includes(id)));
    files.push({
      name: `the service ${name}`,
      data,
      locate: (remark) => file.locate({ ...remark, path: at(wordAt(remark.path)) }),
      warnings: warnings.map((message) =>
        file.locate({ severity: "warning", path: at(), message }),
      ),
    });
  }
  if (errors.length > 0) return err(errors);
  const merged = mergeFiles([{ ...file, name: "the file", data: rest }, ...files]);
  return merged.ok ? ok({ ...merged.value, fileOf: file.fileOf }) : merged;
}

export function presentIn(cib: Element, named: string[]): Present {
  const { data: all } = readConfiguration(cib, { withState: false, isSecret: () => false });
  return { cib, all, services: servicesOf(cib), named };
}

/** Remote nodes and guests, which a service may name too. */
function remoteNodesOf(all: Mapping): string[] {
  return partsIn(all["resources"]).flatMap(({ id, type, meta }) =>
    type === "ocf:pacemaker:remote" ? id : (meta["remote-node"] ?? []),
  );
}

function wordOf(part: Part | undefined): string | undefined {
  const words = { [ADDRESS]: "address", [MOUNT]: "directory", [DRBD]: "drbd" };
  return part?.type.startsWith("systemd:") ? "unit" : words[part?.type ?? ""];
}

/** `owners` has, by id, the part of the file that has a resource. */
export function expand(
  name: string,
  { kind: given = "service", ...entry }: Mapping,
  present: Present,
  owners: Map<string, string>,
): Result<{ data: Mapping; warnings: string[] }, Mistake> {
  const [kind, { cib, all }] = [given as Kind, present];
  const words = new Map(entriesOf(entry).map(([word, value]) => [word, [value].flat().join(",")]));
  const mistake = mistakeIn(kind, words);
  if (mistake !== null) return err(mistake);
  // Only to recognize the service, which may have more nodes than the cluster has left.
  const first = build(kind, new Map([["nodes", "node1,node2,node3"], ...words]), cib);
  if (!first.ok) return first;
  const service = recognize(name, partsIn(first.value.data["resources"]), present);
  const parts = service ? partsOf(all, service) : [];
  // A node that has been removed may stay in the file.
  const known = [...siteOf(cib).nodes, ...remoteNodesOf(all), ...nodesOf(all, parts)];
  const stranger = listOf(words.get("nodes")).find((node) => !known.includes(node));
  if (stranger !== undefined && known.length > 0)
    return err([
      `'${stranger}' is no node of this cluster; use ${[...new Set(known)].join(", ")}`,
      "nodes",
    ]);
  // A service that exists keeps its nodes, also after the cluster has grown.
  const nodes = words.has("nodes") ? [] : nodesOf(all, parts);
  const built = build(
    kind,
    nodes.length > 0 ? new Map([...words, ["nodes", nodes.join()]]) : words,
    cib,
  );
  if (!built.ok) return built;
  const example = built.value.data;
  keepMountPoint(example, parts);
  const wanted = partsIn(example["resources"]);
  const refusal = service
    ? whyNotChanged(service.name, wanted, parts)
    : claimServers(name, example, present, owners);
  if (refusal) return err(refusal);
  const lead = KINDS[kind] ?? unitsIn(wanted)[0]!.id;
  const ids = idsFor(example, { name, lead }, { all, parts });
  for (const id of ids.values()) {
    const isOwn = parts.some((part) => part.id === id) || (service && id in Object(all["tags"]));
    const other =
      owners.get(id) ?? (cib.ensure("configuration").byId(id) && !isOwn ? "the cluster" : null);
    if (other !== null)
      return err([
        `needs the id '${id}', which ${other} has already; give the service another name, or remove the other`,
      ]);
    owners.set(id, `the service ${name}`);
  }
  const data = renamed(example, ids, lead);
  keepDatabaseSettings(data, parts);
  return ok({ data, warnings: service ? [] : built.value.warnings });
}

/** The short form has no word for a port or a data folder, so a second database would drive the server of the first. */
function claimServers(
  name: string,
  example: Mapping,
  { cib, all, services }: Present,
  owners: Map<string, string>,
): Mistake | null {
  const serversIn = (file: Mapping, parts: Part[]): string[] => {
    const nodes = nodesOf(file, parts);
    return serversOf(parts, nodes.length > 0 ? nodes : siteOf(cib).nodes);
  };
  for (const server of serversIn(example, partsIn(example["resources"]))) {
    const running = services.find((each) => serversIn(all, partsOf(all, each)).includes(server));
    const other = owners.get(server) ?? (running && `the service ${running.name}`);
    if (other !== undefined)
      return [
        `would use the same server and data as ${other}. For a second one, give the long form of 'muster example' its own port and data`,
        "kind",
      ];
    owners.set(server, `the service ${name}`);
  }
  return null;
}

/** In the file, a word that an example would fill with a sample is missing. */
export function mistakeIn(kind: Kind, words: ReadonlyMap<string, string>): Mistake | null {
  const foreign = [...words.keys()].find((word) => !wordsOf(kind).includes(word));
  if (foreign !== undefined)
    return [
      `a service of the kind '${kind}' does not take this key; use ${wordsOf(kind).join(", ")}`,
      foreign,
    ];
  if (kind === "service" && !words.has("unit"))
    return [
      `needs 'unit:' with its systemd unit, or 'kind:' with one of ${Object.keys(KINDS).slice(1).join(", ")}`,
    ];
  if (kind === "service" && !words.has("data"))
    return ["needs 'data:' with none, nfs, disk or drbd; see 'muster help own-application'"];
  if (["postgresql", "haproxy"].includes(kind) && words.has("nodes"))
    return [
      `a service of the kind '${kind}' runs on all nodes; keep it off one by a location under 'constraints:'`,
      "nodes",
    ];
  if (kind === "nfs" && !words.has("clients"))
    return ["needs 'clients:' with the network that may mount the share"];
  return kind === "service" || words.has("address") || words.has("balancer-port")
    ? null
    : ["needs 'address:', or 'balancer-port:' behind a load balancer"];
}

function build(
  kind: Kind,
  words: ReadonlyMap<string, string>,
  cib: Element,
): Result<{ data: Mapping; warnings: string[] }, Mistake> {
  const inFile = (text: string): string => text.replace(/\b([a-z][a-z-]*)=(?=\S)/g, "$1: ");
  const site = siteOf(cib);
  const example = exampleFor(kind, words, site);
  if (!example.ok) {
    const isNamed = ([word, value]: [string, string]): boolean =>
      value.split(",").some((each) => example.error.includes(`'${each}'`)) ||
      example.error.includes(`take ${word}=`);
    const word =
      [...words].find(isNamed)?.[0] ??
      [...words.keys()].find((each) => example.error.includes(each));
    return err([inFile(example.error), word]);
  }
  const loaded = loadFile(example.value.text);
  if (!loaded.ok) return err([loaded.error[0]!.message]);
  // The cluster's defaults are no part of a service, and a node that has been removed has no attributes.
  const { "resource-defaults": _, nodes, ...data } = loaded.value.data;
  const known = entriesOf(nodes).filter(([node]) => site.nodes.includes(node));
  if (known.length > 0) data["nodes"] = Object.fromEntries(known);
  return ok({ data, warnings: example.value.warnings.map(inFile) });
}

/** By its name, or else as the only one that runs the same programs with the same data on one of its addresses. */
function recognize(
  name: string,
  wanted: Part[],
  { all, services, named }: Present,
): Service | undefined {
  const ipsOf = (parts: Part[]): (string | undefined)[] =>
    ofType(parts, ADDRESS).map(({ parameters }) => parameters["ip"]);
  const isSame = (service: Service): boolean => {
    const parts = partsOf(all, service);
    const [own, theirs] = [ipsOf(wanted), ipsOf(parts)];
    const sharesAddress =
      own.some((ip) => theirs.includes(ip)) ||
      (own.length + theirs.length === 0 && unitsIn(parts).length > 0);
    const hasPrograms =
      programsIn(parts).length > 0 &&
      programsIn(parts).every((each) => programsIn(wanted).includes(each));
    return sharesAddress && hasPrograms && storageOf(parts) === storageOf(wanted);
  };
  const others = services.filter((each) => !named.includes(each.name));
  return services.find((each) => each.name === name) ?? others.find(isSame);
}
