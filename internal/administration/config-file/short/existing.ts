/** What an entry of `services:` takes over from the service that exists, and what it may not change about it. */
import { fingerprint, type Mapping } from "../format/data.ts";
import { resourcesIn } from "../mapping/resources.ts";
import { MOUNTS } from "../service/storage.ts";
import { DRBD, MOUNT, ofType, type Part, partsIn, serverOf, unitsIn } from "./parts.ts";

/** What is wrong with one word of a service, or without a word with the service as a whole. */
export type Mistake = [message: string, word?: string | undefined];

const POSTGRESQL = "ocf:muster:postgresql";

export function programsIn(parts: readonly Part[]): string[] {
  const isProgram = (type: string): boolean =>
    /^systemd:|:(postgresql|galera|redis|nfsserver)$/.test(type);
  return parts.map(({ type }) => type.replace(/\.service$/, "")).filter(isProgram);
}

export function storageOf(parts: readonly Part[]): string {
  const places = [...ofType(parts, MOUNT), ...ofType(parts, DRBD)].map(({ parameters }) =>
    fingerprint([
      parameters["device"] ?? parameters["drbd_resource"] ?? "",
      parameters["directory"] ?? "",
    ]),
  );
  return places.sort().join();
}

/** Names the server that a database's agent drives on each of these nodes. Two services must not share one. */
export function serversOf(parts: readonly Part[], nodes: readonly string[]): string[] {
  return parts
    .filter(({ type }) => /:(postgresql|galera|redis)$/.test(type))
    .flatMap(({ type, parameters: { cluster, datadir, port } }) =>
      nodes.map((node) => [type, cluster, datadir, port, node].join(" ")),
    );
}

export function whyNotChanged(name: string, wanted: Part[], parts: Part[]): Mistake | null {
  const kindOf = (all: Part[]): string =>
    programsIn(all).find((type) => type.startsWith("ocf:")) ??
    (unitsIn(all).length > 0 ? "units" : "");
  if (kindOf(wanted) !== kindOf(parts))
    return [
      `the cluster has a service '${name}' of another kind; give this one another name`,
      "kind",
    ];
  if (serverOf(wanted) !== serverOf(parts))
    return [
      `the other server would start without the data of ${name}. Delete the service by applying the file without it and with --prune, copy the data, and add it again`,
      "server",
    ];
  const [version, present] = [wanted, parts].map(
    (all) => ofType(all, POSTGRESQL)[0]?.parameters["version"],
  );
  if (version !== undefined && version !== present)
    return [
      present === undefined
        ? `${name} names no version so far. A version that differs from the running one would start without its data. If it runs version ${version}, first say so with 'pcs resource update ${ofType(parts, POSTGRESQL)[0]?.id} version=${version}'`
        : `${name} has version ${present}, and version ${version} would start without its data. To upgrade, see 'muster help database'`,
      "version",
    ];
  if (storageOf(wanted) !== storageOf(parts)) return ofOtherStorage(name, wanted, parts);
  const [willSpread, isSpread] = [wanted, parts].map((all) => ofType(all, "clone").length > 0);
  if (willSpread === isSpread) return null;
  const anew =
    "delete the service by applying the file without it and with --prune, and add it again";
  return [
    willSpread
      ? `${name} runs on one node, and would then run on all. To keep it on one, add 'address-first: yes'; otherwise ${anew}`
      : `${name} runs on all nodes, and would then run on one, as it does without an address or with a check that names the address. If you mean that, ${anew}`,
    "address",
  ];
}

function ofOtherStorage(name: string, wanted: Part[], parts: Part[]): Mistake {
  const foldersOf = (all: Part[]): string =>
    ofType(all, MOUNT)
      .map(({ parameters }) => parameters["directory"])
      .sort()
      .join();
  const isBare = foldersOf(wanted) === "" || foldersOf(parts) === "";
  return [
    `this would leave the data of ${name} behind, or hide them. To move them, delete the service by applying the file without it and with --prune, copy the data, and add it again`,
    isBare ? "data" : foldersOf(wanted) === foldersOf(parts) ? "device" : "directory",
  ];
}

/** The example names the mount point of several folders after the first unit, which may be another by now. */
export function keepMountPoint(example: Mapping, parts: readonly Part[]): void {
  const [own, present] = [partsIn(example["resources"]), parts].map((all) =>
    ofType(all, MOUNT)
      .map(({ parameters }) => parameters["directory"])
      .find((directory) => directory?.startsWith(`${MOUNTS}/`)),
  );
  const isOneFolder = ofType(partsIn(example["resources"]), MOUNT).length === 1;
  if (own === undefined || present === undefined || isOneFolder) return;
  for (const { entry } of resourcesIn(example["resources"])) {
    if (entry["agent"] !== MOUNT) continue;
    const parameters = entry["parameters"] as Record<string, string>;
    if (parameters["directory"] === own) parameters["directory"] = present;
    else parameters["device"] = present + parameters["directory"];
  }
}

/**
 * A pair that has grown goes on committing as before, and so does a database that somebody has set otherwise.
 * Without its version, the agent could choose another database.
 */
export function keepDatabaseSettings(data: Mapping, parts: readonly Part[]): void {
  const [database] = ofType(parts, POSTGRESQL);
  const entry = [...resourcesIn(data["resources"])].find(({ id }) => id === database?.id)?.entry;
  if (entry === undefined) return;
  const { synchronous: _, ...others } = entry["parameters"] as Mapping;
  const { synchronous, version } = database!.parameters;
  entry["parameters"] = {
    ...(synchronous && { synchronous }),
    ...(version && { version }),
    ...others,
  };
}
