import { perObject } from "../../../foundations/base/mod.ts";
import { cibVersion, formatVersion } from "../../../foundations/cib/mod.ts";
import type { Element } from "../../../foundations/xml/mod.ts";
import { clusterProperty } from "../../controller/mod.ts";
import type { Parts } from "../parts.ts";
import type { ClusterInfo } from "./local.ts";

/** Every tool asks, and each change makes a new root. */
const factsOf = perObject((cib: Element) => ({
  dcVersion: clusterProperty(cib, "dc-version"),
  version: formatVersion(cibVersion(cib)),
  remotes: (cib.first("status")?.elements("node_state") ?? [])
    .filter((state) => state.get("remote_node") === "true")
    .map((state) => ({
      name: state.get("uname") ?? state.id,
      state: state.get("in_ccm") === "true" ? "member" : "lost",
    })),
}));

/** This node's view of the cluster, as the tools get it. */
export function clusterInfo(parts: Parts): ClusterInfo {
  const { cib, group, leadership, membership, names, options } = parts;
  const { dcVersion, version, remotes } = factsOf(cib);
  const { own: unsaved, others: unsavedElsewhere } = parts.diskTrouble;
  const { aheadMs } = parts.dcClock;
  const { undelivered } = parts.incidents;
  return {
    nodeId: options.nodeId,
    nodeName: options.nodeName,
    uuid: String(options.nodeId),
    clusterName: options.clusterName,
    pid: options.pid,
    dc: leadership.dcName,
    dcVersion: leadership.dcName === null ? null : dcVersion,
    quorate: membership.quorum?.quorate ?? false,
    state: stateName(parts),
    peers: names.all().map(({ nodeId, uuid, name, since, member }) => ({
      nodeId,
      uuid,
      name,
      member,
      engine: group.members.some((each) => each.nodeId === nodeId),
      since,
    })),
    remotes,
    cibVersion: version,
    startedAt: Math.floor(options.startedAt.wallMs / 1000),
    transitions: { ...parts.controller.transitions },
    ...(Math.abs(aheadMs) >= 1_000 && { dcAheadMs: aheadMs }),
    ...(unsaved !== null && { unsaved }),
    ...(unsavedElsewhere.length > 0 && { unsavedElsewhere }),
    ...(undelivered.length > 0 && { undelivered }),
  };
}

function stateName({ group, leaving, membership }: Parts): ClusterInfo["state"] {
  if (!membership.connected) return "disconnected";
  if (leaving.stopping) return "stopping";
  return group.synced ? "running" : "starting";
}
