import { Ocf } from "../../../foundations/base/mod.ts";
import { isPending, jobBansIn, jobOfBan } from "../../../foundations/cib/mod.ts";
import type { Element } from "../../../foundations/xml/mod.ts";
import { QuorumPolicy, Role } from "../model/constants.ts";
import type { Node } from "../model/node.ts";
import type { WorkingSet } from "../model/working-set.ts";
import { addDoubt } from "../safety/facts.ts";
import { addActiveNode } from "./active-nodes.ts";
import { opsOf } from "./history-index.ts";
import type { HistoryOp } from "./history-op.ts";
import { compareAge, compareTransitions } from "./op-age.ts";
import { fenceLostNode } from "./resulting-state.ts";

/**
 * The one operation of a kind in a resource's history. Where several would fit there is none: the
 * original looks for a single match and takes many for no answer, so what a node said in two
 * monitors does not speak against a migration.
 */
function findOp(
  ws: WorkingSet,
  resource: string,
  task: string,
  node: string,
  other: string | null,
  wantedRc: string | null,
): Element | null {
  const peer = task === "migrate_to" ? "migrate_target" : "migrate_source";
  const found = opsOf(ws, node, resource).filter(
    (op) => op.get("operation") === task && (other === null || op.get(peer) === other),
  );
  const op = found.length === 1 ? found[0]! : null;
  if (op === null || wantedRc === null) return op;
  return op.get("rc-code") === wantedRc && op.get("op-status") === "0" ? op : null;
}

const STATE_TASKS = new Set(["start", "stop", "migrate_to", "migrate_from"]);

/** Between two nodes the original goes by their clocks, in whole seconds. */
function isNewer(ws: WorkingSet, a: Element, b: Element): boolean {
  const apart = ws.corrects.migrationAge && a.get("on_node") !== b.get("on_node");
  return ((apart ? compareTransitions(a, b) : 0) || compareAge(a, b)) > 0;
}

function newerStateThan(ws: WorkingSet, resource: string, node: string, op: Element): boolean {
  for (const other of opsOf(ws, node, resource)) {
    if (other === op) continue;
    if (STATE_TASKS.has(other.get("operation") ?? "") && isNewer(ws, other, op)) return true;
  }
  return false;
}

/** Whether the node has state newer than a migration, by the half that ran there if there is one. */
function newerThanMigration(
  ws: WorkingSet,
  resource: string,
  node: string,
  to: Element | null,
  from: Element | null,
): boolean {
  let op = (from ?? to)!;
  if (to !== null && isNode(op.get("migrate_source"), node)) op = to;
  const monitor = findOp(ws, resource, "monitor", node, null, "7");
  if (monitor !== null && isNewer(ws, monitor, op)) return true;
  return newerStateThan(ws, resource, node, op);
}

/** No results at all for the resource on that node (pending ones aside). */
function unknownOn(ws: WorkingSet, resource: string, node: string): boolean {
  return opsOf(ws, node, resource).every((op) => (op.get("rc-code") ?? "193") === "193");
}

/** A remote node comes online only when its own history is read: a service there would be overlooked. */
function isOnline(ws: WorkingSet, node: Node | null): boolean {
  if (node === null) return false;
  if (!ws.corrects.migrationToRemote || !node.isRemote || node.historyUnpacked) return node.online;
  return ws.cib.first("status")?.child("node_state", node.id)?.get("in_ccm") === "true";
}

function isNode(name: string | null, node: string): boolean {
  return name?.toLowerCase() === node.toLowerCase();
}

/** Where from and where to; null where that is missing, or the entry stands on another node. */
function names(
  ws: WorkingSet,
  op: HistoryOp,
  here: "source" | "target",
): { source: string; target: string } | null {
  const source = op.xml.get("migrate_source");
  const target = op.xml.get("migrate_target");
  const ignore = (why: string): null => {
    ws.problem("error", `Ignoring resource history entry ${op.xml.id} ${why}`);
    return null;
  };
  if (source === null || target === null)
    return ignore("without migrate_source and migrate_target");
  const found = { source, target };
  if (isNode(found[here], op.node.name)) return found;
  return ignore(`because migrate_${here}='${found[here]}' does not match ${op.node.name}`);
}

function recoverWithoutMigration(op: HistoryOp): void {
  op.resource.failed = true;
  op.resource.stopIfFailed = true;
  op.resource.allowMigrate = false;
}

/** What was handed to a node out of reach may run there, and a side without quorum fences nobody. */
function beyondFrozenSide(ws: WorkingSet, target: string): boolean {
  const frozen = !ws.haveQuorum && ws.config.noQuorumPolicy === QuorumPolicy.freeze;
  return frozen && ws.findNode(target)?.unclean === true;
}

/** A migrate_to that succeeded (read on the source). */
export function migratedTo(ws: WorkingSet, op: HistoryOp): void {
  const found = names(ws, op, "source");
  if (found === null) return;
  const { source, target } = found;
  const resource = op.resource;
  const sourceNewer = newerStateThan(ws, resource.id, source, op.xml);
  const from = findOp(ws, resource.id, "migrate_from", target, source, null);
  let fromStatus = "-1";
  let fromRc = "0";
  if (from !== null) {
    if (sourceNewer) return;
    fromRc = from.get("rc-code") ?? "0";
    fromStatus = from.get("op-status") ?? "-1";
  }
  const targetNewer = newerThanMigration(ws, resource.id, target, op.xml, from);
  if (sourceNewer && targetNewer) return;
  const arrived = from !== null && fromRc === "0" && fromStatus === "0";
  if (arrived || (!sourceNewer && beyondFrozenSide(ws, target))) {
    // All that is missing is the stop on the source.
    resource.currentRole = Role.stopped;
    resource.dangling.unshift(op.node);
    return;
  }
  resource.currentRole = Role.started;
  const targetNode = ws.findNode(target);
  const activeOnTarget = !targetNewer && isOnline(ws, targetNode);
  if (fromStatus !== "-1") {
    if (activeOnTarget) addActiveNode(ws, resource, targetNode!, true);
    else recoverWithoutMigration(op);
    return;
  }
  const unprobed = isOnline(ws, targetNode) && unknownOn(ws, resource.id, target);
  const sourceNode = ws.findNode(source);
  // No migration is finished for a source that is lost.
  const arriving = unprobed
    ? from !== null
    : activeOnTarget && (from !== null || sourceNode?.online);
  if (ws.corrects.connectionHandover && resource.isConnection && !sourceNewer && !arriving) {
    // It is made anew. The original counts it as failed, and fences a node that is well.
    resource.unclaimed = true;
    resource.allowMigrate = false;
    return;
  }
  if (unprobed) {
    addDoubt(ws, targetNode!, resource.probedId, "result-missing");
    return;
  }
  if (activeOnTarget) {
    addActiveNode(ws, resource, targetNode!, false);
    if (sourceNode?.online) {
      resource.partialTarget = targetNode!;
      resource.partialSource = sourceNode;
    }
  } else if (!sourceNewer) {
    if (!targetNewer && targetNode !== null) {
      addDoubt(ws, targetNode, resource.id, "migration-cut");
      noteLeftOn(ws, op, targetNode);
    }
    recoverWithoutMigration(op);
  }
}

/** A member that has left without a stop, as in maintenance, runs on what was sent to it. A fenced one has no history. */
function noteLeftOn(ws: WorkingSet, { resource, node: source }: HistoryOp, target: Node): void {
  if (!ws.corrects.migrationTargetLeft || target.isRemote || target.unclean) return;
  if (resource.isConnection || unknownOn(ws, resource.id, target.name)) return;
  if (target.maintenance) addActiveNode(ws, resource, target, false);
  // The resource learns of its source's maintenance only after this.
  else if (!source.maintenance) fenceLostNode(ws, resource, target);
}

/** The target of this migrate_to has finished nothing for the resource since. */
export function mayHaveArrived(ws: WorkingSet, { resource, xml }: HistoryOp): boolean {
  const results = opsOf(ws, xml.get("migrate_target") ?? "", resource.id).filter(
    (op) => !isPending(op),
  );
  return results.length > 0 && !results.some((op) => isNewer(ws, op, xml));
}

/** Whether a recovery from this failure would do more harm than leaving the resource alone. */
export function isLeftAfterMigration(ws: WorkingSet, { task, rc, resource }: HistoryOp): boolean {
  if (resource.isConnection) return false;
  // The guest has arrived, and an agent that lacks its definition would report a stop that it has not done.
  if (task === "migrate_from") return rc === Ocf.notInstalled && ws.corrects.unfitMigrationTarget;
  if (task !== "migrate_to" || resource.launched.length > 0) return false;
  // The command probes both ends. If it dies, its ban expires, and the usual recovery follows.
  const isOfCommand = (ban: Element): boolean =>
    ban.get("rsc") === resource.id && jobOfBan(ban) !== "drill";
  return jobBansIn(ws.cib).some(isOfCommand) && ws.corrects.commandedMigration;
}

/** A migrate_to that failed (read on the source). */
export function failedMigrateTo(ws: WorkingSet, op: HistoryOp): void {
  const found = names(ws, op, "source");
  if (found === null) return;
  const { source, target } = found;
  const resource = op.resource;
  resource.currentRole = Role.started;
  const from = findOp(ws, resource.id, "migrate_from", target, source, "0");
  if (
    !unknownOn(ws, resource.id, target) &&
    !newerThanMigration(ws, resource.id, target, op.xml, from)
  ) {
    const node = ws.findNode(target);
    if (isOnline(ws, node)) addActiveNode(ws, resource, node!, false);
  } else if (!newerStateThan(ws, resource.id, source, op.xml)) {
    resource.dangling.unshift(op.node);
  }
}

/** A migrate_from that failed (read on the target). */
export function failedMigrateFrom(ws: WorkingSet, op: HistoryOp): void {
  const found = names(ws, op, "target");
  if (found === null) return;
  const { source, target } = found;
  const resource = op.resource;
  resource.currentRole = Role.started;
  const to = findOp(ws, resource.id, "migrate_to", source, target, "0");
  // What has replaced the source's record is newer, whatever the two clocks say, and speaks for itself.
  if (ws.corrects.migrationAge && to === null) return;
  if (
    !unknownOn(ws, resource.id, source) &&
    !newerThanMigration(ws, resource.id, source, to, op.xml)
  ) {
    const node = ws.findNode(source);
    if (isOnline(ws, node)) addActiveNode(ws, resource, node!, true);
  }
}
