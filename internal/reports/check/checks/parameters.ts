/** Parameters that contradict those of another resource or device, or the cluster around them. */

import {
  type FenceDevice,
  inStaticList,
  isBoardAgent,
  portOf,
} from "../../../engine/fencer/mod.ts";
import { isTrue } from "../../../foundations/base/mod.ts";
import { claimOf, isAnnouncedBy, knownAgent } from "../../../foundations/cib/mod.ts";
import { nameList, say } from "../../../foundations/messages/mod.ts";
import { type Cluster, idsOf, namesOf } from "../cluster.ts";
import type { Primitive } from "../primitives.ts";
import { parametersOf } from "../relations.ts";
import type { Check } from "../types.ts";

/** Intel AMT can share the address of its host. */
const AMT_AGENT = /^fence_amt/;
/** Parameters by which one address leads to several machines. */
const ROUTES = ["ipport", "target", "systems_uri"];
const LOCAL_FILE_SYSTEM = /^(ext[234]|xfs|btrfs)$/;

export const PARAMETER_CHECKS: readonly Check<Cluster>[] = [
  {
    id: "fence-plug-shared",
    about: "fencing",
    title: "one management board or plug that is configured for several nodes",
    basis: "computed",
    severity: "critical",
    *find({ fencing, working }) {
      const uses = fencing.clusterDevices.flatMap((device) =>
        namesOf(working.nodes)
          .filter((node) => inStaticList(device, node))
          .flatMap((node) => plugsOf(device, node).map((plug) => ({ plug, node, id: device.id }))),
      );
      for (const same of Map.groupBy(uses, ({ plug }) => plug).values()) {
        const nodes = [...new Set(same.map(({ node }) => node))];
        const resources = [...new Set(idsOf(same))];
        if (nodes.length > 1)
          yield {
            subject: resources.at(-1)!,
            nodes,
            resources,
            text: say("fence-plug-shared.text", {
              nodes: nameList(nodes),
              devices: nameList(resources),
            }),
          };
      }
    },
  },
  {
    id: "address-of-node",
    title: "a floating address or a fence device with a node's own address",
    basis: "computed",
    severity: "critical",
    *find({ primitives, conf, reports }) {
      const written = conf?.nodes.flatMap(({ addresses }) => [...addresses.values()]) ?? [];
      const own = written
        .flatMap((name) => [name, ...(reports[0]?.addresses[name] ?? [])])
        .filter((each) => !each.startsWith("127."));
      for (const primitive of primitives.filter(
        ({ resource }) =>
          isAnnouncedBy(resource.type) ||
          (isBoardAgent(resource.type) && !AMT_AGENT.test(resource.type)),
      )) {
        const address = addressIn(parametersOf(primitive));
        if (primitive.wanted && own.includes(address))
          yield {
            subject: primitive.id,
            resources: [primitive.id],
            text: say("address-of-node.text", { id: primitive.id, address }),
          };
      }
    },
  },
  {
    id: "configured-twice",
    title: "one address, device or unit under two resources",
    basis: "guessed",
    severity: "notice",
    *find({ primitives }) {
      for (const [claim, twins] of Map.groupBy(
        primitives.filter(({ wanted }) => wanted),
        ({ resource }) => claimOf(resource.xml),
      )) {
        // Each node may have a device or a unit of its own by that name.
        const places = twins.flatMap(({ possible }) => possible);
        if (
          claim === null ||
          twins.length < 2 ||
          (new Set(places).size === places.length && !isAnnouncedBy(twins[0]!.resource.type))
        )
          continue;
        const resources = idsOf(twins);
        yield {
          subject: resources.at(-1)!,
          resources,
          detail: claim,
          text: say("configured-twice.text", { resources: nameList(resources) }),
        };
      }
    },
  },
  {
    id: "clone-not-shareable",
    title: "a clone of an address or a file system that only one node may have",
    basis: "guessed",
    severity: "notice",
    find: ({ primitives }) =>
      primitives
        .filter(
          (primitive) =>
            primitive.wanted &&
            (primitive.resource.top().clone?.max ?? 1) > 1 &&
            primitive.possible.length > 1 &&
            isForOneNode(primitive),
        )
        .map(({ id }) => ({
          subject: id,
          resources: [id],
          text: say("clone-not-shareable.text", { id }),
        })),
  },
  {
    id: "no-notify",
    title: "a replicated resource whose agent needs `notify=true`",
    basis: "guessed",
    severity: "notice",
    find: ({ primitives }) =>
      primitives
        .filter(
          ({ wanted, resource }) =>
            wanted &&
            resource.top().promotable &&
            knownAgent(resource.type).needsNotify &&
            !resource.top().notify,
        )
        .map(({ resource }) => resource.top().id)
        .map((id) => ({
          subject: id,
          resources: [id],
          text: say("no-notify.text", { id }),
          command: ["resource", "meta", id, "notify=true"],
        })),
  },
  {
    id: "redis-promotes-stale",
    title: "a replicated Redis without `wait_last_known_master`",
    basis: "computed",
    severity: "warning",
    find: ({ primitives }) =>
      replicatedRedis(primitives)
        .filter((each) => !isTrue(parametersOf(each)["wait_last_known_master"] ?? null))
        .map(({ id }) => ({
          subject: id,
          resources: [id],
          text: say("redis-promotes-stale.text", { id }),
          command: ["resource", "update", id, "wait_last_known_master=true"],
        })),
  },
  {
    id: "redis-restarts-in-place",
    title: "a replicated Redis without `migration-threshold=1`",
    basis: "computed",
    severity: "warning",
    find: ({ primitives }) =>
      replicatedRedis(primitives)
        .filter(({ resource }) => resource.meta.get("migration-threshold") !== "1")
        .map(({ id }) => ({
          subject: id,
          resources: [id],
          text: say("redis-restarts-in-place.text", { id }),
          command: ["resource", "meta", id, "migration-threshold=1", "failure-timeout=10min"],
        })),
  },
  {
    id: "node-list-differs",
    title: "a database whose list of nodes lacks one on which it may run",
    basis: "guessed",
    severity: "notice",
    *find({ primitives }) {
      for (const primitive of primitives.filter(
        ({ wanted, resource }) => wanted && resource.top().promotable,
      )) {
        const parameters = parametersOf(primitive);
        const parameter = ["cluster_host_map", "wsrep_cluster_address", "node_list"].find(
          (name) => parameters[name],
        );
        if (parameter === undefined) continue;
        const listed = parameters[parameter]!.toLowerCase().split(/[\s,;:/?]+/);
        const nodes = namesOf(primitive.possible).filter(
          (name) => !listed.includes(name.toLowerCase()),
        );
        const { id } = primitive;
        if (nodes.length > 0)
          yield {
            subject: id,
            nodes,
            resources: [id],
            text: say("node-list-differs.text", { id, parameter, nodes: nameList(nodes) }),
          };
      }
    },
  },
];

function addressIn({ ip, ipaddr, ipv6addr }: Record<string, string | undefined>): string {
  return ip ?? ipaddr ?? ipv6addr ?? "";
}

/** Texts that are equal for the same plug of the same device. */
function plugsOf(device: FenceDevice, node: string): string[] {
  const { agent, parameters } = device;
  const address = addressIn(parameters);
  const place = [address || device.id, ...ROUTES.map((name) => parameters[name])].join(" ");
  if (address !== "" && isBoardAgent(agent)) return [place];
  const fixed = parameters["plug"] ?? parameters["port"];
  const plugs = fixed === undefined || fixed === "dynamic" ? portOf(device, node) : fixed;
  // Some agents call their TCP port `port`, so a fixed one counts only for a device with an address.
  return address === "" && fixed !== undefined
    ? []
    : plugs.split(",").map((plug) => `${place} ${plug}`);
}

function isForOneNode(primitive: Primitive): boolean {
  const { resource } = primitive;
  const { fstype = "", options = "", nic, vg_access_mode } = parametersOf(primitive);
  if (isAnnouncedBy(resource.type)) return !resource.unique && nic !== "lo";
  if (resource.type === "LVM-activate")
    return vg_access_mode === "system_id" || vg_access_mode === "tagging";
  return (
    resource.type === "Filesystem" &&
    LOCAL_FILE_SYSTEM.test(fstype) &&
    !/\b(ro|bind)\b/.test(options) &&
    !("force_clones" in parametersOf(primitive))
  );
}

export function replicatedRedis(primitives: readonly Primitive[]): Primitive[] {
  return primitives.filter(
    ({ wanted, agent, resource }) =>
      wanted && agent === "ocf:heartbeat:redis" && resource.top().promotable,
  );
}
