import { diskStateText } from "../../engine/sbd/mod.ts";
import { ownerOf } from "../../foundations/cib/mod.ts";
import { english, say } from "../../foundations/messages/mod.ts";
import { SURVIVES } from "../../ring/qdevice/mod.ts";
import { acknowledgementOf } from "./acknowledged.ts";
import {
  notRunning,
  ofDiscarded,
  ofGoingAlone,
  ofLostAddresses,
  withoutQuorum,
} from "./bad-night.ts";
import { finding, findingId, gravestFirst, isOfCheck, messagesOf } from "./finding.ts";
import { byCause } from "./held-down.ts";
import { FINDINGS, type FindingKind } from "./kinds.ts";
import { addressesCutOff } from "./link-addresses.ts";
import type { Facts, Finding, NodeState, Overview, ResourceState, Ring } from "./model.ts";
import { addressesUnreached, providersFailing } from "./reach.ts";
import { commitsWaiting, databaseRemarks, decisionsNeeded, replicasBehind } from "./replication.ts";
import { nounOf, ofDisabled, ofInstances, ofResource } from "./resource-findings.ts";
import { assess, gradeOf } from "./verdict.ts";

const ORDER = Object.keys(FINDINGS);

/** Whether all is well, and if not, what to do next. `checked` are the findings of `muster check`. */
export function judge(facts: Facts, checked: readonly Finding[] = []): Overview {
  const current = byCause(facts, [...ofCluster(facts)]).sort(
    (a, b) => ORDER.indexOf(a.kind) - ORDER.indexOf(b.kind),
  );
  const counting = (all: Finding[]): Finding[] =>
    gravestFirst(all).filter((each) => acknowledgementOf(each, facts) === null);
  const findings = adviseToWait(adviseToRestore(counting([...current, ...checked])));
  return { ...assessed(facts, findings), health: gradeOf(counting(current)) };
}

/** The verdict from these findings, which have the gravest first. */
export function assessed(facts: Facts, findings: Finding[]): Overview {
  const assessment = assess(facts, findings);
  // This older field has no value for "unknown", and must not say "ok" instead.
  const verdict =
    gradeOf(findings) === "ok" && assessment.overall === "unknown" ? "warning" : gradeOf(findings);
  const health = gradeOf(findings.filter((each) => !isOfCheck(each)));
  return { ...facts, health, verdict, assessment, findings };
}

/** The cluster cannot simply be started on a machine that was installed anew. */
function adviseToRestore(findings: Finding[]): Finding[] {
  return findings.map((each) => {
    const blank =
      each.kind === "offline" &&
      findings.find(({ id }) => id === findingId("node-reinstalled", each.subject));
    if (!blank) return each;
    const messages = { ...messagesOf(each), next: messagesOf(blank).next };
    return { ...each, messages, next: blank.next, command: [], fix: blank.fix };
  });
}

/** A rolling restart brings its node back by itself, and nobody should do that while it is half patched. */
function adviseToWait(findings: Finding[]): Finding[] {
  const rolling = findings.find(({ kind }) => kind === "rolling");
  if (rolling === undefined) return findings;
  const next = say("rolling.wait", { subject: rolling.subject });
  return findings.map((each) => {
    const isOfTurn =
      each.id === findingId("offline", rolling.subject) ||
      (each.trait === "one-failure" && each.severity === "warning");
    if (!isOfTurn) return each;
    const messages = { ...messagesOf(each), next };
    return { ...each, messages, next: english(next), command: [], fix: rolling.fix };
  });
}

function* ofWatchdogs({ fencing, ring }: Facts): Generator<Finding> {
  if (fencing.watchdog && !fencing.livesOnDisks && ring?.flags.includes("2Node"))
    yield finding("watchdog-pair");
  for (const { node, disks } of fencing.sbd ?? []) {
    if (disks === null) yield finding("sbd-ended", node);
    for (const disk of disks ?? []) {
      const detail = `${disk.path}: ${diskStateText(disk)}`;
      if (disk.state !== "ok") yield finding(`sbd-disk-${disk.state}`, node, [], detail);
    }
  }
}

/** A node that `muster rolling` has emptied knows nothing of the cluster until it has joined again. */
function isOutForItsTurn({ rolling, seenFrom, engine, quorate, dc, nodes }: Facts): boolean {
  if (rolling?.node !== seenFrom || rolling.stopped) return false;
  if (engine !== "running") return true;
  const self = nodes.find(({ name }) => name === seenFrom);
  return self?.standby === true && (!quorate || dc === null || self.state !== "standby");
}

function* ofCluster(facts: Facts): Generator<Finding> {
  const { engine, seenFrom } = facts;
  if (isOutForItsTurn(facts)) return yield finding("own-turn", seenFrom);
  yield* ofLostAddresses(facts);
  if (engine !== "running")
    return yield engine === "stopped" ? notRunning(facts) : finding(engine, seenFrom);
  if (!facts.quorate) yield withoutQuorum(facts);
  yield* [...ofGoingAlone(facts), ...ofDiscarded(facts)];
  if (facts.dc === null) yield finding("no-dc");
  if (facts.maintenance)
    yield finding("maintenance-mode", "", ["property", "set", "maintenance-mode=false"]);
  if (facts.stopAll) yield finding("stop-all", "", ["property", "set", "stop-all-resources=false"]);
  if (facts.rolling !== undefined) {
    const { node, stopped, reason } = facts.rolling;
    const kind = stopped ? "rolling-stopped" : "rolling";
    yield { ...finding(kind, node, [], reason), fix: "muster rolling status" };
  }
  if (facts.job !== undefined)
    yield { ...finding("job", facts.job.kind, [], ownerOf(facts.job)), nodes: [] };
  if (facts.unsaved !== undefined) yield finding("unsaved", seenFrom, [], facts.unsaved);
  for (const { node, reason } of facts.unsavedElsewhere ?? [])
    yield finding("unsaved", node, [], reason);
  for (const { recipient, reason } of facts.undelivered ?? [])
    yield {
      ...finding("alert-undelivered", recipient, [], reason),
      nodes: [],
      fix: "muster alert test",
    };
  yield* ofVotes(facts);
  yield* ofWatchdogs(facts);
  yield* ofFencing(facts);
  for (const node of facts.nodes)
    yield* [
      ...ofNode(facts, node),
      ...ofHealth(node),
      ...ofConnectivity(node),
      ...ofUnstopped(facts, node),
      ...ofFenceHistory(facts, node),
    ];
  for (const resource of facts.resources)
    yield* [...ofResource(facts, resource), ...ofInstances(facts, resource)];
  yield* [...commitsWaiting(facts), ...decisionsNeeded(facts), ...replicasBehind(facts)];
  yield* [...addressesUnreached(facts), ...providersFailing(facts)];
  yield* [...databaseRemarks(facts), ...addressesCutOff(facts), ...ofDisabled(facts)];
  for (const id of facts.invalid) yield finding("invalid", id);
  for (const id of facts.moved) yield ofMove(facts, id);
  for (const { node, address } of brokenLinks(facts.ring))
    yield finding("link-down", node, [], address);
}

/** Links that are down although their peer is a member. */
export function brokenLinks(ring: Ring | null): { link: number; node: string; address: string }[] {
  const members = new Set(ring?.members.map(({ name }) => name));
  return (ring?.links ?? []).flatMap(({ link, peers }) =>
    peers
      .filter((peer) => !peer.connected && members.has(peer.node))
      .map((peer) => ({ link, ...peer })),
  );
}

/** A quorum device whose daemon has stopped shows in the votes alone. */
function ofVotes({ ring, nodes, seenFrom }: Facts): Finding[] {
  if (ring === null) return [];
  if (ring.device?.connected === false) return [finding("arbitrator-unreachable", seenFrom)];
  const { total, expected } = ring.votes;
  const present = ring.members.filter(({ nodeId }) => nodeId !== 0).length;
  const complete = present >= nodes.filter(({ type }) => type === "member").length;
  if (!complete) return [];
  if (total < expected) return [finding("votes-missing", "", [], `${total}/${expected}`)];
  // This node counts all votes even if the device gives another node none.
  return ring.device?.survives === SURVIVES.arbitrator
    ? [finding("votes-missing", "", [], say("detail.device-does-not-vote"))]
    : [];
}

function ofFencing({ fencing, resources }: Facts): Finding[] {
  if (!fencing.enabled) return fencing.stateless ? [] : [finding("fencing-off")];
  const bare = fencing.targets.filter(({ fenceable }) => fenceable === "no");
  const hasDevice = resources.some(({ agent }) => agent.startsWith("stonith:"));
  if (!hasDevice && bare.length === fencing.targets.length) return [finding("no-device")];
  return bare.map(({ node }) => finding("unfenceable", node));
}

/** A device that passes its monitor may still be unable to switch a node. */
function* ofFenceHistory({ fencing }: Facts, { name, state }: NodeState): Generator<Finding> {
  if (state === "unclean") return;
  const own = fencing.history.filter(({ target, cancelled }) => target === name && !cancelled);
  const off = own.find(({ action }) => action !== "on");
  const on = own.find(({ action }) => action === "on");
  if (off?.state === "pending") yield finding("being-fenced", name);
  const failed = [off, on].find((last) => last?.state === "failed");
  if (failed === undefined) return;
  const detail = `${failed.action}: ${failed.exitReason ?? failed.state}`;
  yield finding("fencing-failed-before", name, ["stonith", "history", "cleanup", name], detail);
}

function ofHealth({ name, healthy, attributes }: NodeState): Finding[] {
  if (healthy) return [];
  const reports = Object.entries(attributes).filter(([key]) => key.startsWith("#health"));
  return [finding("unhealthy", name, [], reports.map((pair) => pair.join("=")).join(", "))];
}

function ofConnectivity({ name, connectivity = [] }: NodeState): Finding[] {
  return connectivity.length === 0
    ? []
    : [finding("ping-fails", name, [], connectivity.join(", "))];
}

/** pcs has no `clear` for a fence device. */
function ofMove({ resources }: Facts, id: string): Finding {
  const isDevice = resources.some((each) => each.id === id && nounOf(each) === "stonith");
  return finding("moved", id, isDevice ? [] : ["resource", "clear", id]);
}

/** What a node that should be empty still has. Neither standby nor a shutdown stops the unmanaged. */
function ofUnstopped(facts: Facts, { name, state, maintenance }: NodeState): Finding[] {
  if (state !== "offline" && state !== "leaving" && state !== "standby") return [];
  const active = facts.resources.filter(({ instances }) =>
    instances.some(({ node }) => node === name),
  );
  const unmanaged = active.filter(({ managed }) => !managed);
  if (state === "offline") return unmanaged.map(({ id }) => finding("left-behind", id, [], name));
  const naming = (kind: FindingKind, left: ResourceState[]): Finding[] =>
    left.length === 0 ? [] : [finding(kind, name, [], left.map(({ id }) => id).join(", "))];
  if (unmanaged.length > 0 && !maintenance && !facts.maintenance)
    return naming(`${state}-unstopped`, unmanaged);
  return state === "standby"
    ? naming("standby-active", active)
    : naming("leaving-in-maintenance", unmanaged);
}

function ofStandby({ name, standbyUntil }: NodeState): Finding {
  if (standbyUntil === undefined) return finding("standby", name, ["node", "unstandby", name]);
  return standbyUntil === "cleanup"
    ? finding("standby-until-cleanup", name, ["resource", "cleanup", `node=${name}`])
    : finding("standby-until-reboot", name);
}

/** A node that is in the ring has power, and its cluster has been started by halves. */
function withoutEngine({ fencing, ring }: Facts, found: Finding): Finding {
  const { subject } = found;
  if (!ring?.members.some(({ name }) => name === subject)) return found;
  const next = say(fencing.watchdog ? "only-ring-runs.watchdog" : "only-ring-runs", { subject });
  return { ...found, messages: { ...messagesOf(found), next }, next: english(next) };
}

/** The node's last fencing is a cause, so that an acknowledgement of one absence does not hide the next loss. */
function ofAbsence(facts: Facts, { name, type }: NodeState): Finding {
  const found =
    type === "member"
      ? withoutEngine(facts, finding("offline", name, ["cluster", "start", name]))
      : finding("disconnected", name);
  const fencing = facts.fencing.history.find(
    ({ target, action, state }) => target === name && action !== "on" && state === "success",
  );
  return fencing === undefined ? found : { ...found, causes: [`fenced:${fencing.id}`] };
}

function ofNode(facts: Facts, node: NodeState): Finding[] {
  const { name, state, type } = node;
  if (state === "online" || type === "bundle") return [];
  // Nobody should end the standby of a node that is half patched.
  if (state === "standby") return facts.rolling?.node === name ? [] : [ofStandby(node)];
  if (state === "maintenance") return [finding(state, name, ["node", "unmaintenance", name])];
  if (state === "offline") return [ofAbsence(facts, node)];
  if (state === "joining") return [withoutEngine(facts, finding(state, name))];
  // Not even an old failure may lead to switching it off: it can be on the side that has the quorum.
  if (node.spared) return [finding("unclean-spared", name)];
  const last = facts.fencing.history.find(
    (each) => each.target === name && each.state !== "pending" && !each.cancelled,
  );
  if (state === "unclean" && last?.state === "failed") {
    return [
      finding("fencing-failed", name, ["stonith", "confirm", name, "--yes"], last.exitReason ?? ""),
    ];
  }
  return [finding(state, name)];
}
