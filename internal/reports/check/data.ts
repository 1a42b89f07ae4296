/** The services whose clients would find other data after a move, and what a node has to look at to know. */

import type { Node, WorkingSet } from "../../engine/scheduler/mod.ts";
import {
  followedAddressOf,
  knownAgent,
  knownFamily,
  primitivesWithData,
  servicesOf,
} from "../../foundations/cib/mod.ts";
import { DEFAULT_TOKEN_MS } from "../../foundations/corosync-conf/mod.ts";
import { nameList, say } from "../../foundations/messages/mod.ts";
import { type Cluster, idsOf, usesNetwork } from "./cluster.ts";
import { areaOf } from "./data-folders.ts";
import { allPrimariesOf, isAddress, isStorage, type Primitive } from "./primitives.ts";
import { parametersOf, Relations } from "./relations.ts";
import type { Check } from "./types.ts";
import { unitsOf } from "./units.ts";

export interface DataWatch {
  resource: string;
  /** Their processes are looked at, and their `StateDirectory`. */
  units: string[];
  /** It is a program of ocf:muster:process. */
  isProgram: boolean;
  /** The folders that its parameters name as its data. */
  named: string[];
  /** The folders that the cluster mounts wherever the service runs. */
  mounted: string[];
  /** It has storage whose folders the configuration does not name, such as a ZFS pool. */
  hasOtherMounts: boolean;
}

export const DATA_CHECKS: readonly Check<Cluster>[] = [
  {
    id: "data-stays-behind",
    title: "a service that keeps data on its node's own disk, and can move",
    basis: "observed",
    severity: "warning",
    *find({ primitives, reports, working }) {
      for (const primitive of primitives) {
        const { id } = primitive;
        const seen = reports.filter(({ localData }) => localData?.[id]?.length);
        const moving = seen.length === 0 ? [] : movingWith(primitive, primitives);
        if (moving.length === 0) continue;
        const folders = [...new Set(seen.flatMap(({ localData }) => localData![id]!))];
        yield {
          subject: id,
          // No node is named, so that an acknowledgement outlasts a move.
          resources: idsOf([...new Set([primitive, ...moving])]),
          // Without fencing, each split leaves two copies that differ.
          ...(working.config.stateless &&
            !working.config.fencingEnabled && { severity: "critical" }),
          causes: [...new Set(folders.map(areaOf))],
          text: say("data-stays-behind.text", {
            id,
            folders: nameList(folders),
            nodes: nameList(seen.map(({ node }) => node)),
          }),
          next: say("data-stays-behind.next", { id }),
        };
      }
    },
  },
  {
    id: "data-without-fencing",
    title: "storage or a database in a stateless cluster",
    basis: "computed",
    severity: "critical",
    *find({ working: { config, cib } }) {
      const resources =
        config.stateless && !config.fencingEnabled ? idsOf(primitivesWithData(cib)) : [];
      if (resources.length > 0)
        yield { resources, text: say("data-without-fencing.text", { ids: nameList(resources) }) };
    },
  },
  {
    id: "data-with-short-token",
    title: "storage or a database in a cluster that gives a silent node up early",
    basis: "computed",
    severity: "warning",
    *find({ conf, working: { config, cib } }) {
      const { token = Infinity, consensus = 0 } = conf?.timers ?? {};
      const isShort = config.fencingEnabled && token < DEFAULT_TOKEN_MS && usesNetwork(conf!);
      const resources = isShort ? idsOf(primitivesWithData(cib)) : [];
      const values = { ids: nameList(resources), seconds: ((token + consensus) / 1000).toFixed(1) };
      if (resources.length > 0)
        yield {
          resources,
          text: say("data-with-short-token.text", values),
          fix: `pcs cluster config update totem token=${DEFAULT_TOKEN_MS}`,
        };
    },
  },
  {
    id: "address-waits-for-fencing",
    title: "an address without data that waits for a watchdog, although it could move sooner",
    basis: "computed",
    severity: "notice",
    *find({ working }) {
      const { cib, config, resourcesById } = working;
      if (!config.fencingEnabled || !config.haveWatchdog) return;
      const withData = new Set(idsOf(primitivesWithData(cib)));
      for (const { kind, addresses, resources } of servicesOf(cib)) {
        if (kind !== "cloned" || resources.some((id) => withData.has(id))) continue;
        for (const { id } of addresses) {
          const address = resourcesById.get(id);
          if (address?.needsFencing && !address.top().isClone && followedAddressOf(address.xml))
            yield {
              subject: id,
              resources: [id],
              text: say("address-waits-for-fencing.text", { id }),
              command: ["resource", "meta", id, "requires=quorum"],
            };
        }
      }
    },
  },
];

/** What takes the clients of a service to another node: the service itself, or the addresses of a clone. */
function movingWith(primitive: Primitive, all: readonly Primitive[]): Primitive[] {
  const { resource } = primitive;
  const { isClone, promotable, unique } = resource.top();
  const canMove = ({ wanted, possible, resource }: Primitive): boolean =>
    wanted && possible.length > 1 && !resource.top().isClone;
  if (!isClone) return [primitive].filter(canMove);
  if (promotable || unique || knownFamily(resource.type).replicates) return [];
  return all.filter(
    (each) =>
      isAddress(each.resource) &&
      canMove(each) &&
      allPrimariesOf(each.resource).some(({ xml }) => xml === resource.xml),
  );
}

/** For the services that run on this node. Without a node, for those that run anywhere. */
export function dataWatchesOf(
  working: WorkingSet,
  all: readonly Primitive[],
  node?: Node,
): DataWatch[] {
  const relations = new Relations(working, all);
  return all.flatMap((primitive) => {
    const { id, agent, resource, activeOn } = primitive;
    const { datadir, pgdata } = parametersOf(primitive);
    const units = resource.cls === "ocf" || isStorage(resource) ? [] : unitsOf(primitive);
    const isProgram = agent === "ocf:muster:process";
    const usual = resource.provider === "heartbeat" ? knownAgent(agent).dataFolder : undefined;
    const folder = datadir ?? pgdata ?? usual;
    const named = folder?.startsWith("/") ? [folder] : [];
    const isHere = activeOn.some((each) => each === (node ?? each));
    if (!isHere || (!isProgram && units.length + named.length === 0)) return [];
    if (movingWith(primitive, all).length === 0) return [];
    const storage = all.filter(
      (each) => isStorage(each.resource) && !relations.canPart(each, primitive),
    );
    return {
      resource: id,
      units,
      isProgram,
      named,
      mounted: storage.flatMap((each) => parametersOf(each)["directory"] ?? []),
      hasOtherMounts: storage.some(({ resource }) => /^ZFS$|\.mount$/.test(resource.type)),
    };
  });
}
