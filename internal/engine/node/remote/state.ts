import { Ocf, withoutInstance } from "../../../foundations/base/mod.ts";
import {
  activeBeforeHistoryLoss,
  callIdOf,
  historiesOf,
  isBundlePart,
  isEmptied,
  isGuest,
  isPending,
  LAST_SEEN,
  lastOperation,
  lastSeenOn,
} from "../../../foundations/cib/mod.ts";
import type { Element } from "../../../foundations/xml/mod.ts";
import {
  type CibChange,
  findNodeState,
  forgetUnlocked,
  isUnderWay,
  nodeStateUpdate,
  showsStopped,
  transientAttributesPath,
} from "../../controller/mod.ts";
import { OpStatus } from "../../executor/mod.ts";
import { checkedWatchdogs, WATCHDOG_CHECKED } from "../../fencer/mod.ts";
import { recordActiveResources } from "../join.ts";
import type { RemoteLink } from "./link.ts";

/** A timeout tells nothing. */
const ANSWERED = new Set([OpStatus.DONE, OpStatus.ERROR].map(String));
const SOMETHING_FOUND = new Set(
  [Ocf.ok, Ocf.promoted, Ocf.failedPromoted, Ocf.degraded, Ocf.degradedPromoted].map(String),
);

const RUNNING = new Set<string | null>([Ocf.ok, Ocf.promoted].map(String));

/** Exit codes of a probe: not installed, not running. */
const INACTIVE = new Set<string | null>(["5", "7"]);

function stateChange(name: string, up: boolean, more: Record<string, string> = {}): CibChange {
  const node = { uuid: name, name, remote: true };
  const input = nodeStateUpdate(node, { inCcm: up }, up ? "remote_node_up" : "remote_node_down");
  for (const [key, value] of Object.entries(more)) input.first("node_state")!.set(key, value);
  return { operation: "modify", scope: "status", input, allowCreate: true };
}

/** How often a node's connection was made anew. Unlike the history, this outlasts a refresh. */
export function connectionSerial(state: Element | null): number {
  return Number(state?.get("connection_serial")) || 0;
}

/** A remote node is connected: its history is void, it will be probed. */
export function upChanges(
  cib: Element,
  { name, address, serial, watchdogPassedMs }: RemoteLink,
  keeps: { attributes: boolean; locks: boolean },
): CibChange[] {
  // For the next engine: a bundle's addresses stand nowhere in the configuration.
  const where = { connection_addr: address.host, connection_port: String(address.port) };
  const checked = watchdogPassedMs !== null || checkedWatchdogs(cib).has(name);
  return [
    ...forgetUnlocked(cib, { uuid: name, name, remote: true }, keeps.locks),
    ...(keeps.attributes ? [] : [forgetAttributes(name)]),
    stateChange(name, true, {
      node_fenced: "0",
      node_left: "0",
      node_gone: "0",
      node_in_maintenance: "0",
      ...where,
      connection_serial: String(serial),
      ...(checked && { [WATCHDOG_CHECKED]: String(watchdogPassedMs ?? 0) }),
    }),
  ];
}

export function mayRun(history: Element): boolean {
  const last = lastOperation(history);
  return last === undefined || !showsStopped(last);
}

/** The agent may just lack something there. Kept in mind, it would be probed again despite `resource-discovery=never`. */
function hasOnlyFailedProbe(history: Element): boolean {
  const operations = history.elements("lrm_rsc_op");
  const isRefusedProbe = (op: Element): boolean =>
    op.get("operation") === "monitor" &&
    op.get("interval") === "0" &&
    ANSWERED.has(op.get("op-status") ?? "") &&
    !SOMETHING_FOUND.has(op.get("rc-code") ?? "");
  return operations.length > 0 && operations.every(isRefusedProbe);
}

/**
 * What ran there by the history that is void now, or by an earlier one and was not probed since.
 * `livesOn`: its daemon is the same, and has stopped nothing by itself.
 */
export function recordActiveOnRemote(
  cib: Element,
  name: string,
  { also = [], livesOn = true }: { also?: string[]; livesOn?: boolean } = {},
): CibChange[] {
  const state = findNodeState(cib, name);
  const ids =
    state === null || isEmptied(state, isGuest(cib, name))
      ? new Set<string>()
      : activeBeforeHistoryLoss(state);
  for (const history of state?.descendants("lrm_resource") ?? []) {
    if (!mayRun(history)) ids.delete(history.id);
    else if (!hasOnlyFailedProbe(history)) ids.add(history.id);
  }
  for (const id of also) ids.add(id);
  return [
    // Its probes cannot be counted on: they need the connection.
    ...recordActiveResources(cib, { uuid: name, name, remote: true }, [...ids], false),
    ...(state === null ? [] : recordLastSeen(state, livesOn)),
  ];
}

function recordLastSeen(state: Element, livesOn: boolean): CibChange[] {
  const seen = lastSeenOn(state);
  for (const history of historiesOf(state).filter(runsWell)) {
    const last = lastOperation(history)!;
    seen.set(history.id, last.get("operation") === "promote" || last.get("rc-code") !== "0");
  }
  const words = [...seen].map(([id, isPromoted]) => (isPromoted ? `${id}=promoted` : id));
  const text = livesOn ? words.join(" ") : "";
  if (text === (state.get(LAST_SEEN) ?? "")) return [];
  const input = nodeStateUpdate({ uuid: state.id, name: state.id }, {}, "do_state_transition");
  input.first("node_state")!.set(LAST_SEEN, text);
  return [{ operation: "modify", scope: "status", input }];
}

/** Its last operation has left it running, nothing is under way, and no monitor has failed since. */
function runsWell(history: Element): boolean {
  const last = lastOperation(history);
  if (last === undefined || showsStopped(last) || isUnderWay(history)) return false;
  const since = history.elements("lrm_rsc_op").filter((op) => callIdOf(op) >= callIdOf(last));
  return since.every((op) => op.get("op-status") === "0" && RUNNING.has(op.get("rc-code")));
}

/** Its history was erased, or is about to be, and does not tell again yet of all that ran there. */
export function awaitsProbes(cib: Element, { name, serial, erasures }: RemoteLink): boolean {
  const state = findNodeState(cib, name);
  if (state === null || erasures > 0 || connectionSerial(state) < (serial ?? 0)) return true;
  const isConfigured = (id: string): boolean =>
    cib.first("configuration")?.byId(withoutInstance(id), "primitive") != null ||
    isBundlePart(cib, id);
  const hasResult = (history: Element): boolean =>
    history.elements("lrm_rsc_op").some((op) => !isPending(op));
  return [...activeBeforeHistoryLoss(state)].some(
    (id) => isConfigured(id) && !historiesOf(state, id).some(hasResult),
  );
}

/** What this driver has erased, has under way, and heard after the last result in the CIB, which is another partition's. */
export function missedChanges(cib: Element, link: RemoteLink): CibChange[] {
  const { name, resources } = link;
  const state = findNodeState(cib, name);
  if (state?.get("in_ccm") !== "true") return [];
  const last = state
    .descendants("lrm_rsc_op")
    .reduce((most, op) => Math.max(most, callIdOf(op)), 0);
  // Only pending entries tell a next driver what is under way.
  const history = resources.history({ verbatim: true });
  const update = (): CibChange => {
    const node = { uuid: name, name, remote: true };
    const input = nodeStateUpdate(node, {}, "do_state_transition", [history]);
    return { operation: "modify", scope: "status", input, allowCreate: true };
  };
  // The CIB tells of a former connection, whose call ids say nothing of ours.
  if ((link.serial ?? 0) > connectionSerial(state)) {
    return [
      ...upChanges(cib, link, { attributes: true, locks: true }),
      ...recordActiveOnRemote(cib, name),
      update(),
    ];
  }
  const isMissed = (op: Element): boolean =>
    callIdOf(op) > last || isMissedReport(state, op) || isChanging(op) || endsPending(state, op);
  for (const op of history.descendants("lrm_rsc_op")) if (!isMissed(op)) op.remove();
  for (const each of history.descendants("lrm_resource")) if (each.first() === null) each.remove();
  const erasures = resources.missedErasures(state);
  if (erasures.length > 0) erasures.unshift(...recordActiveOnRemote(cib, name));
  return history.descendants("lrm_resource").length === 0 ? erasures : [...erasures, update()];
}

/** It has no call id yet, and the next DC must not start the service elsewhere or build on it. */
function isChanging(op: Element): boolean {
  return isPending(op) && op.get("operation") !== "monitor";
}

/** A slow operation ends after others that have higher call ids. */
function endsPending(state: Element, op: Element): boolean {
  const recorded = historiesOf(state, op.parent!.id)[0]?.child("lrm_rsc_op", op.id);
  if (recorded == null || !isPending(recorded) || isPending(op)) return false;
  return recorded.get("transition-key") === op.get("transition-key");
}

/** A recurring monitor tells each change once, under its first call id. It counts while that monitor is in force. */
function isMissedReport(state: Element, op: Element): boolean {
  const [recorded] = historiesOf(state, op.parent!.id);
  if (recorded === undefined || isPending(op) || !(Number(op.get("interval")) > 0)) return false;
  const same = recorded.elements("lrm_rsc_op").filter((each) => callIdOf(each) === callIdOf(op));
  const last = lastOperation(recorded);
  const inForce =
    same.length > 0 && last !== undefined && !isPending(last) && callIdOf(last) < callIdOf(op);
  const changedAt = (each: Element): number => Number(each.get("last-rc-change"));
  return inForce && !same.some((each) => each.id === op.id && changedAt(each) >= changedAt(op));
}

export function watchdogChecked(name: string, waitMs: number): CibChange {
  return stateChange(name, true, { [WATCHDOG_CHECKED]: String(waitMs) });
}

/** It was fenced or let go without services, and has not been connected since. */
export function isKnownDown(state: Element | null): boolean {
  if (state?.get("in_ccm") !== "false") return false;
  const lastOperations = state.descendants("lrm_rsc_op").filter(({ id }) => id.endsWith("_last_0"));
  const empty = lastOperations.every(
    (op) => op.get("operation") === "stop" || INACTIVE.has(op.get("rc-code")),
  );
  return empty && (state.get("node_left") === "1" || state.get("node_fenced") === "1");
}

export function inMaintenance(state: Element | null): boolean {
  return state?.get("node_in_maintenance") === "1";
}

/** A remote node's connection was stopped; `inOrder`: it had not been lost before. */
export function downChanges(
  { name, stopping }: RemoteLink,
  inOrder: boolean,
  disarmed: boolean,
): CibChange[] {
  const facts = {
    node_left: inOrder ? "1" : "0",
    node_gone: stopping ? "1" : "0",
    ...(disarmed && { [WATCHDOG_CHECKED]: "0" }),
  };
  return [forgetAttributes(name), stateChange(name, false, facts)];
}

/** Whether its daemon has answered a try. Nothing else is touched: another member may be connecting by now. */
export function presenceChanges(cib: Element, name: string, answered: boolean): CibChange[] {
  const state = findNodeState(cib, name);
  const gone = answered ? "0" : "1";
  if (state?.get("in_ccm") !== "false" || (state.get("node_gone") ?? "0") === gone) return [];
  const input = nodeStateUpdate({ uuid: name, name, remote: true }, {}, "remote_node_down");
  input.first("node_state")!.set("node_gone", gone);
  return [{ operation: "modify", scope: "status", input }];
}

function forgetAttributes(name: string): CibChange {
  return { operation: "delete", scope: "status", xpath: transientAttributesPath({ name }) };
}

/** The remote nodes that came or went between two CIBs. */
export function remoteArrivals(before: Element, after: Element): [string, "member" | "lost"][] {
  const [were, are] = [connected(before), connected(after)];
  return [...were.symmetricDifference(are)].map((name) => [
    name,
    are.has(name) ? "member" : "lost",
  ]);
}

function connected(cib: Element): Set<string> {
  const states = cib.first("status")?.elements("node_state") ?? [];
  const up = states.filter(
    (each) => each.get("remote_node") === "true" && each.get("in_ccm") === "true",
  );
  return new Set(up.map(({ id }) => id));
}
