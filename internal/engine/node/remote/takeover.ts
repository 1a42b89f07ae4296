import {
  callIdOf,
  historiesOf,
  holdersOf,
  inherited,
  isGuest,
  isPending,
  lastOperation,
  type RuleInput,
  statesOf,
  usualNvpairs,
} from "../../../foundations/cib/mod.ts";
import { type Element, xpathLiteral } from "../../../foundations/xml/mod.ts";
import {
  type CibChange,
  findNodeState,
  isLeaving,
  isUnderWay,
  leftRunning,
  nodeStatePath,
  operationKey,
  parseTransitionKey,
  recordedAgent,
  showsStopped,
} from "../../controller/mod.ts";
import { isConnection, type OperationResult } from "../../executor/mod.ts";
import { STARTS } from "../history/running-parameters.ts";
import type { RemoteLink } from "./link.ts";
import type { Origin } from "./lrmd/operation.ts";
import { connectionSerial } from "./state.ts";

/**
 * The history of the connections that an earlier engine of this node (`uuid`) open. Without those that
 * were ended or made elsewhere since: a driver that is thrown out has its healthy node fenced.
 */
export function connectionsToResume(cib: Element, uuid: string): Element[] {
  const taken = connectionsOfOthers(cib, uuid);
  return connectionsOf(findNodeState(cib, uuid))
    .filter(wasStarted)
    .filter(({ id }) => findNodeState(cib, id)?.get("in_ccm") !== "false")
    .filter(({ id }) => !taken.has(id));
}

/**
 * The history of guests' connections that such an engine had let go of for a migration. Without it nobody
 * would finish that, and a guest without a driver is restarted.
 */
export function connectionsHandedOver(cib: Element, uuid: string): Element[] {
  const taken = connectionsOfOthers(cib, uuid);
  return connectionsOf(findNodeState(cib, uuid)).filter((history) => {
    const last = lastOperation(history);
    if (last?.get("operation") !== "migrate_to" || !showsStopped(last)) return false;
    const isUp = findNodeState(cib, history.id)?.get("in_ccm") === "true";
    return history.has("container") && isUp && !taken.has(history.id);
  });
}

/** The machine or container behind a guest's connection, if by the CIB it runs on this member. */
export function machineHere(cib: Element, uuid: string, connection: Element): string | undefined {
  const [state, machine] = [findNodeState(cib, uuid), connection.get("container")];
  return state && machine && historiesOf(state, machine).some(wasStarted) ? machine : undefined;
}

/** Whether a guest's machine is leaving this member, and no other has taken it in yet. */
export function machineMigratesFrom(cib: Element, uuid: string, guest: string): boolean {
  const state = findNodeState(cib, uuid);
  const machine = state && historiesOf(state, guest)[0]?.get("container");
  if (!machine) return false;
  const last = historiesOf(state, machine).map(lastOperation)[0];
  if (last?.get("operation") !== "migrate_to") return false;
  const arrived = runningMembers(cib).some((each) => historiesOf(each, machine).some(wasStarted));
  return !arrived && (isPending(last) || showsStopped(last));
}

type Serial = Pick<RemoteLink, "name" | "serial">;

/** Connections of this node that others have made anew while they took it for lost. */
export function supersededConnections(cib: Element, uuid: string, links: Serial[]): string[] {
  if (runningMembers(cib).some(({ id }) => id === uuid)) return [];
  const taken = connectionsOfOthers(cib, uuid);
  const byHistory = openConnections(findNodeState(cib, uuid)).filter((id) => taken.has(id));
  // The others may not even know of one that has yet to come up.
  const isOutdated = ({ name, serial }: Serial): boolean =>
    serial === null ? taken.has(name) : connectionSerial(findNodeState(cib, name)) > serial;
  const bySerial = links.filter(isOutdated).map(({ name }) => name);
  return [...new Set([...byHistory, ...bySerial])];
}

/** Whether by the CIB this connection of the member is still open, and nobody has made another. */
export function isDrivenFrom(cib: Element, uuid: string, { name, serial }: Serial): boolean {
  const state = findNodeState(cib, name);
  if (state?.get("in_ccm") !== "true" || connectionSerial(state) > (serial ?? 0)) return false;
  const own = connectionsOf(findNodeState(cib, uuid)).filter(({ id }) => id === name);
  // A refresh may have erased it.
  return own.every(mayBeOpen) && !connectionsOfOthers(cib, uuid).has(name);
}

/** Remote nodes that have asked to shut down, and that no other member than this one drives. */
export function leavingThrough(cib: Element, member: string): string[] {
  const state = statesOf(cib).find((each) => each.get("uname") === member);
  if (state === undefined) return [];
  const taken = connectionsOfOthers(cib, state.id);
  const open = new Set(openConnections(state));
  // A refresh may have erased that it was the driver.
  const mayDrive = (id: string): boolean => open.has(id) || historiesOf(state, id).length === 0;
  return leavingNodes(cib).filter((id) => mayDrive(id) && !taken.has(id));
}

/**
 * Those whose connection ended with an earlier engine of this node, and that nobody resumes: it was
 * only starting, or a refresh had erased it. `noted`: those that had asked that engine.
 */
export function leavingUnresumed(cib: Element, uuid: string, noted: string[]): string[] {
  const taken = connectionsOfOthers(cib, uuid);
  const starting = connectionsOf(findNodeState(cib, uuid)).filter(isStarting);
  const own = new Set([...noted, ...starting.map(({ id }) => id)]);
  return leavingNodes(cib).filter((id) => own.has(id) && !taken.has(id));
}

/** Those that by the CIB, which may be another partition's, only this member is connected to. */
export function leavingFrom(cib: Element, uuid: string): string[] {
  const open = connectionsOf(findNodeState(cib, uuid)).filter(mayBeOpen);
  return leavingUnresumed(
    cib,
    uuid,
    open.map(({ id }) => id),
  );
}

function leavingNodes(cib: Element): string[] {
  return statesOf(cib)
    .filter((each) => each.get("remote_node") === "true" && isLeaving(each))
    .map(({ id }) => id);
}

/**
 * Forgets how a connection failed on members that have stopped since, and cannot clear that themselves.
 * With a reconnect interval it would count again once the node is back, and get it fenced. The stop stays
 * on record: a probe there could not run, and would hold up each later start.
 */
export function staleFailureChanges(cib: Element, name: string): CibChange[] {
  const running = new Set(runningMembers(cib).map(({ id }) => id));
  const failure = operationKey(name, "last_failure", 0);
  const isStale = (history: Element): boolean => {
    const last = lastOperation(history);
    return (
      history.child("lrm_rsc_op", failure) !== null && last !== undefined && showsStopped(last)
    );
  };
  return statesOf(cib)
    .filter((state) => !running.has(state.id) && historiesOf(state, name).some(isStale))
    .map((state) => ({
      operation: "delete",
      scope: "status",
      xpath: `${nodeStatePath({ name: state.get("uname") ?? "" })}//lrm_rsc_op[@id=${xpathLiteral(failure)}]`,
    }));
}

/**
 * It has asked to shut down or was emptied, and no other member than this one (`uuid`) has taken its
 * connection over or ended it.
 */
export function leavesFromHere(cib: Element, uuid: string, name: string): boolean {
  const state = findNodeState(cib, name);
  if (isLeaving(state)) return !connectionsOfOthers(cib, uuid).has(name);
  const others = runningMembers(cib).filter(({ id }) => id !== uuid);
  const inUse = others.some((other) => historiesOf(other, name).some(mayBeOpen));
  return state?.get("in_ccm") === "true" && !leftRunning(state) && !inUse;
}

/** Also while it moves on to a third member. */
function mayBeOpen(connection: Element): boolean {
  const last = lastOperation(connection);
  return last !== undefined && (!showsStopped(last) || last.get("operation") === "migrate_to");
}

function connectionsOfOthers(cib: Element, uuid: string): Set<string> {
  const others = runningMembers(cib).filter(({ id }) => id !== uuid);
  return new Set(others.flatMap(openConnections));
}

function openConnections(state: Element | null): string[] {
  return connectionsOf(state)
    .filter((each) => wasStarted(each) || isStarting(each))
    .map(({ id }) => id);
}

/** The cluster node that drives a remote node; undefined for any other node. */
export function routerOf(cib: Element, node: string): string | undefined {
  if (findNodeState(cib, node)?.get("remote_node") !== "true") return undefined;
  const drives = (state: Element): boolean =>
    connectionsOf(state).some((each) => each.id === node && wasStarted(each));
  return runningMembers(cib).find(drives)?.get("uname") ?? undefined;
}

/** A remote node that was let go while services ran on, as in maintenance, and that the scheduler still knows. */
export function leftWithoutStopping(cib: Element, node: string): boolean {
  const state = findNodeState(cib, node);
  if (state?.get("node_left") !== "1" || !leftRunning(state)) return false;
  return statesOf(cib).some((member) => historiesOf(member, node).length > 0);
}

/** Recorded as a member that does not run, or as a remote node that nobody drives. */
export function isDown(cib: Element, node: string): boolean {
  const state = statesOf(cib).find((each) => each.get("uname") === node);
  if (state === undefined) return false;
  return !runningMembers(cib).includes(state) && routerOf(cib, node) === undefined;
}

function runningMembers(cib: Element): Element[] {
  return statesOf(cib).filter((state) => !/^(0|offline)$/.test(state.get("crmd") ?? "0"));
}

function connectionsOf(state: Element | null): Element[] {
  const resources = state?.first("lrm")?.descendants("lrm_resource") ?? [];
  return resources.filter((resource) => isConnection(recordedAgent(resource)));
}

function isStarting(resource: Element): boolean {
  return resource
    .elements("lrm_rsc_op")
    .some((op) => isPending(op) && STARTS.has(op.get("operation") ?? ""));
}

/** Whether the last that was recorded of a connection left it up. */
function wasStarted(resource: Element): boolean {
  // Pacemaker gives migrations entries of their own.
  const last = resource
    .elements("lrm_rsc_op")
    .filter(({ id }) => /_(last|migrate_from)_0$/.test(id))
    .toSorted((a, b) => callIdOf(a) - callIdOf(b))
    .at(-1);
  if (last == null || last.get("rc-code") !== "0") return false;
  return ["start", "monitor", "migrate_from"].includes(last.get("operation") ?? "");
}

/**
 * Of what was under way on a remote node the order or the result may be lost: it is probed. A monitor
 * that has yet to answer is asked for again anyway.
 */
export function unfinishedChanges(name: string, state: Element | null): CibChange[] {
  return [...(state?.descendants("lrm_resource") ?? [])].filter(isUnderWay).map(({ id }) => ({
    operation: "delete",
    scope: "status",
    xpath: `${nodeStatePath({ name })}//lrm_resource[@id=${xpathLiteral(id)}]`,
  }));
}

/**
 * Pacemaker's daemon tells a monitor's failure once, even if nobody listens. So the monitors that
 * were well are marked as cancelled: the DC asks for them again, and they tell how things are.
 * They stay on record, for they run on until then: the DC has to end those that it no longer wants.
 * A mark would bring back a history that {@link unfinishedChanges} erases.
 */
export function renewalChanges({ resources }: RemoteLink, state: Element | null): CibChange[] {
  return monitorsOf(state)
    .filter((op) => wasWell(op) && !isUnderWay(op.parent!))
    .flatMap((op) => resources.renew(op));
}

/** Whether agents in this guest may keep attributes on its host, which a monitor is told of only once. */
export function usesHostAttributes(cib: Element, guest: string): boolean {
  if (!isGuest(cib, guest)) return false;
  const pairs = cib.first("configuration")?.descendants("nvpair") ?? [];
  return pairs.some((pair) => pair.get("name") === "container-attribute-target");
}

function wasWell(op: Element): boolean {
  return Number(op.get("rc-code")) === parseTransitionKey(op.get("transition-key") ?? "")?.targetRc;
}

/**
 * Agent and call id of an earlier driver's monitor whose results count. One that was well is renewed.
 * Until then it counts only after a move: without a driver it may have failed for want of the cluster's tools.
 */
export function inheritedMonitor(
  link: RemoteLink,
  state: Element | null,
  transitionKey: string,
): Origin | null {
  if (link.handedOver) return null;
  const monitors = [
    ...monitorsOf(state).filter((op) => !wasWell(op)),
    ...monitorsOf(link.inherited),
  ];
  const op = monitors.find((each) => each.get("transition-key") === transitionKey);
  if (op === undefined) return null;
  return { agent: recordedAgent(op.parent!), callId: callIdOf(op) };
}

function monitorsOf(history: Element | null): Element[] {
  const operations = history?.descendants("lrm_rsc_op") ?? [];
  return operations.filter((op) => Number(op.get("interval")) > 0 && callIdOf(op) > 0);
}

/** Whether a node's history has this result. */
export function isRecorded(
  state: Element | null,
  { status, rc, request }: OperationResult,
): boolean {
  const magic = `${status}:${rc};${request.userData}`;
  return (
    state?.descendants("lrm_rsc_op").some((op) => op.get("transition-magic") === magic) ?? false
  );
}

/** A connection's parameters as configured, else where the last engine found its node. */
export function lastParameters(
  cib: Element,
  name: string,
  rules: RuleInput,
): Record<string, string> {
  const state = findNodeState(cib, name);
  const [addr, port] = [state?.get("connection_addr"), state?.get("connection_port")];
  return { ...(addr && port && { addr, port }), ...configuredParameters(cib, name, rules) };
}

/** Parameters of a connection as configured; a guest node's stand with its container. */
export function configuredParameters(
  cib: Element,
  name: string,
  rules: RuleInput,
): Record<string, string> {
  const own = cib.byId(name, "primitive");
  if (own !== null)
    return Object.fromEntries(inherited(holdersOf(own), "instance_attributes", rules));
  const meta = cib
    .descendants("primitive")
    .map((primitive) => usualNvpairs(primitive, "meta_attributes"))
    .find((pairs) => pairs.get("remote-node") === name);
  const remote = [...(meta ?? [])].filter(([key]) => key.startsWith("remote-"));
  return Object.fromEntries(remote.map(([key, value]) => [key.slice("remote-".length), value]));
}
