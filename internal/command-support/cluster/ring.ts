import { err, ok, type Result, tieVotes } from "../../foundations/base/mod.ts";
import { readTieBreaker } from "../../foundations/corosync-conf/mod.ts";
import type { Element } from "../../foundations/xml/mod.ts";
import type { CmapEntry, QuorumAnswer, StatusAnswer } from "../../host/clients/mod.ts";
import { askRing } from "../../host/clients/mod.ts";
import { Paths, underRoot } from "../../host/os/mod.ts";
import type { PartitionVotes } from "../../reports/forecast/mod.ts";
import type { Ring } from "../../reports/status/mod.ts";
import { survivableLosses } from "../../ring/qdevice/mod.ts";

/** Shorter than the 10 s after which Prometheus gives a scrape up. */
export const PATIENCE_MS = 5_000;

/** Votes, links and timing of this node's ring; null when it does not answer. */
export async function readRing(): Promise<Ring | null> {
  const ring = await askForRing();
  return ring.ok ? ring.value : null;
}

/** `silent`: it is there, and stands still. A remote node has none, and a busy one turns readers away. */
export async function askForRing(): Promise<Result<Ring, "silent" | "unavailable">> {
  const socket = underRoot(Paths.ringSocket);
  const [quorum, status, stats] = await Promise.all([
    askRing(socket, "quorum", {}, PATIENCE_MS),
    askRing(socket, "status", {}, PATIENCE_MS),
    askRing(socket, "cmap", { map: "stats" }, PATIENCE_MS),
  ]);
  if (!quorum.ok && quorum.reason === "timeout") return err("silent");
  if (!quorum.ok || !status.ok || !stats.ok) return err("unavailable");
  const { ring, nodeId, quorate, flags, expectedVotes, highestExpected, totalVotes, neededVotes } =
    quorum.value;
  return ok({
    id: `${ring.rep.toString(16)}.${ring.seq.toString(16)}`,
    nodeId,
    quorate,
    flags,
    ...(quorum.value.isAlone && { isAlone: true }),
    votes: { expected: expectedVotes, highestExpected, total: totalVotes, needed: neededVotes },
    members: membersOf(quorum.value),
    ...deviceOf(quorum.value),
    links: linksOf(status.value, quorum.value),
    timing: {
      tokenRotation: spread(stats.value, "token_rotation"),
      lateness: spread(stats.value, "lateness"),
    },
  });
}

/** The votes of this node's partition, for a forecast; null when the ring does not answer. */
export async function readVotes(cib: Element): Promise<PartitionVotes | null> {
  const socket = underRoot(Paths.ringSocket);
  const quorum = await askRing(socket, "quorum", {});
  if (!quorum.ok || quorum.value.provider === null) return null;
  const breaksTies = quorum.value.flags.includes("AutoTieBreaker");
  const keys = breaksTies ? await askRing(socket, "cmap", {}) : null;
  return votesOf(quorum.value, keys?.ok ? keys.value : [], cib);
}

/** With the CIB's names: the ring knows a node without a `name` in corosync.conf by its address. */
export function votesOf(quorum: QuorumAnswer, keys: CmapEntry[], cib: Element): PartitionVotes {
  const { totalVotes: total, neededVotes: needed, device, flags, expectedVotes } = quorum;
  const nodes = cib.first("configuration")?.first("nodes");
  const rule = keys.find(({ key }) => key === "quorum.auto_tie_breaker_node");
  const members = membersOf({ ...quorum, device: null }).map(({ nodeId, name, votes }) => ({
    name: nodes?.child("node", String(nodeId))?.get("uname") ?? name,
    votes,
    hasDeviceVote:
      device !== null && quorum.nodes.some((node) => node.nodeId === nodeId && hasDeviceVote(node)),
  }));
  return {
    total,
    needed,
    members,
    ...(device && { device: { votes: device.votes, casts: device.casts } }),
    ...(flags.includes("AutoTieBreaker") && { tie: tieVotes(expectedVotes) }),
    ...(rule && { tieRule: readTieBreaker(String(rule.value)) }),
  };
}

function hasDeviceVote({ device }: QuorumAnswer["nodes"][number]): boolean {
  return device.startsWith("A,V,");
}

function membersOf({ members, names, nodes, device }: QuorumAnswer): Ring["members"] {
  const voters = members.map((nodeId) => ({
    nodeId,
    name: names[nodeId]?.name ?? String(nodeId),
    votes: nodes.find((node) => node.nodeId === nodeId)?.votes ?? 0,
  }));
  if (device !== null)
    voters.push({ nodeId: 0, name: "Qdevice", votes: device.casts ? device.votes : 0 });
  return voters;
}

function deviceOf({
  device,
  nodes,
  quorate,
  neededVotes: needed,
  totalVotes: total,
}: QuorumAnswer): Pick<Ring, "device"> {
  if (device === null) return {};
  const members = nodes.map((node) => ({ votes: node.votes, hasDeviceVote: hasDeviceVote(node) }));
  const survives = quorate ? survivableLosses({ needed, total, device, members }) : null;
  return { device: { connected: device.connected, casts: device.casts, survives } };
}

function linksOf(
  { links, nodeId, transport }: StatusAnswer,
  { names, members }: QuorumAnswer,
): Ring["links"] {
  return links.map(({ link, address, nodes }) => ({
    link,
    address,
    peers: nodes
      .filter((peer) => peer.nodeId !== nodeId)
      .map((peer) => ({
        node: names[peer.nodeId]?.name ?? peer.address,
        address: peer.address,
        // Only knet watches its links.
        connected: transport === "knet" ? peer.connected : members.includes(peer.nodeId),
      })),
  }));
}

function spread(stats: CmapEntry[], name: string): Ring["timing"]["lateness"] {
  const ms = (part: string): number =>
    Number(stats.find(({ key }) => key === `stats.muster.${name}.${part}_ms`)?.value ?? 0);
  return { medianMs: ms("p50"), p99Ms: ms("p99"), maxMs: ms("max") };
}
