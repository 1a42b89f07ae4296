/**
 * Steps 8 and 9 of the argument in internal/safety.md. An orderly stop disarms the watchdog,
 * and in maintenance the services run on. No wait fences such a node. The
 * status that says so ends with the peers' engines, so the configuration records it too, as a node attribute.
 */
import { withoutInstance } from "../../../foundations/base/mod.ts";
import { historiesOf, propertiesOf } from "../../../foundations/cib/mod.ts";
import type { Element } from "../../../foundations/xml/mod.ts";
import {
  type ClusterNode,
  findNodeState,
  isLeaving,
  isZero,
  leftWithServices,
  showsRunning,
} from "../../controller/mod.ts";
import type { Parts } from "../parts.ts";
import { isInMaintenance, isManaged } from "../watched-services.ts";
import { lastingChange, lastingValue } from "./lasting-attribute.ts";

const MARK = "#left-running";
/**
 * An engine that has set marks has asked for its shutdown within this time, even if it has waited
 * for its probes.
 */
const ANNOUNCED_MS = 70_000;

/** Whether that node's services may be running while its watchdog is off. */
export function mayBeDisarmed(parts: Parts, name: string): boolean {
  const { cib, names } = parts;
  if (leftWithServices(cib, name)) return true;
  const node = names.configured.find((each) => each.name === name);
  if (node === undefined || !isMarked(parts, node)) return false;
  const state = findNodeState(cib, node.uuid);
  // Only an engine that has had quorum lets its node be reset for lack of it.
  const isArmed = state?.get("expected") === "member" && state.get("quorum_seen") !== "0";
  return !isArmed && !isDown(state);
}

/** Whether this node's last engine may have stopped in order, and left services running. */
export function wasLeftRunning({ cib, options }: Parts): boolean {
  return lastingValue(cib, options.nodeId, MARK) !== null;
}

/**
 * Marks the nodes with unmanaged services before this engine stops. The other members are marked
 * too, because this node would not hear of their stops.
 */
export function markBeforeStop(parts: Parts): void {
  if (parts.options.watchdog === null) return;
  for (const node of parts.membership.nodes())
    if (!isMarked(parts, node) && runsUnmanaged(parts, node)) setMark(parts, node, true);
}

/**
 * Whether a stopping engine may turn the watchdog off, and so may end. It may not while it has no right to feed
 * that watchdog: an absent node may have quorum, and count on the reset. Only a node that was seen to go down has not.
 */
export function mayDisarm({ cib, lease, membership, names, watchdog }: Parts): boolean {
  if (!lease.isInEffect || watchdog?.isUnwell !== true) return true;
  return names.configured.every(({ nodeId, uuid }) => {
    const state = findNodeState(cib, uuid) ?? lease.livingOn.forgotten.get(nodeId);
    return membership.quorum?.members.includes(nodeId) || state?.get("expected") === "down";
  });
}

/** A node takes its own mark away, and the DC sees to those of the nodes that are down. */
export class LeftRunningMarks {
  readonly #parts: Parts;
  /** Since when this node's mark has been needless, because every node would hear of its stop. */
  #needlessSinceMs: number | null = null;

  constructor(parts: Parts) {
    this.#parts = parts;
  }

  /** To be called each time that the watchdog is due to be fed. */
  review(): void {
    const parts = this.#parts;
    const { cib, group, leadership, membership, names, options } = parts;
    if (!group.synced || group.outbox.sending || membership.quorum?.quorate !== true) return;
    for (const node of names.configured) {
      if (node.nodeId === options.nodeId) this.#reviewOwn(node);
      else if (leadership.isDc && isDown(findNodeState(cib, node.uuid)) && !isMember(parts, node)) {
        const marked = isMarked(parts, node);
        if (marked !== leftWithServices(cib, node.name)) setMark(parts, node, !marked);
      }
    }
  }

  #reviewOwn(node: ClusterNode): void {
    const parts = this.#parts;
    const { cib, leaving, names, now } = parts;
    const mayEnd = isMarked(parts, node) && !leaving.stopping;
    const stays = (each: ClusterNode): boolean =>
      isMember(parts, each) && !isLeaving(findNodeState(cib, each.uuid));
    if (mayEnd && names.configured.every(stays)) this.#needlessSinceMs ??= now.monotonicMs;
    else this.#needlessSinceMs = null;
    const isNeedless = now.monotonicMs - (this.#needlessSinceMs ?? Infinity) > ANNOUNCED_MS;
    if (mayEnd && (isNeedless || !mayRunUnmanaged(parts, node))) setMark(parts, node, false);
  }
}

function isMember({ group }: Parts, node: ClusterNode): boolean {
  return group.members.some(({ nodeId }) => nodeId === node.nodeId);
}

function isMarked({ cib }: Parts, { nodeId }: ClusterNode): boolean {
  return lastingValue(cib, nodeId, MARK) !== null;
}

function setMark({ changes, cib }: Parts, node: ClusterNode, isOn: boolean): void {
  changes.own("client", [lastingChange(cib, node, MARK, isOn ? "true" : null)], null, null);
}

/** Whether the node has left in order, or was fenced. */
function isDown(state: Element | null): boolean {
  return state?.get("expected") === "down" && isZero(state.get("crmd"));
}

/** Whether a stop of the cluster on that node would leave a service running. */
function runsUnmanaged(parts: Parts, node: ClusterNode): boolean {
  return historiesOn(parts, node).some(
    (history) => showsRunning(history) && wouldStay(parts, node, withoutInstance(history.id)),
  );
}

/** Whether that node runs an unmanaged service, or has yet to be probed for one. */
function mayRunUnmanaged(parts: Parts, node: ClusterNode): boolean {
  const probed = new Set(historiesOn(parts, node).map(({ id }) => withoutInstance(id)));
  const isOpen = (primitive: Element): boolean =>
    isService(primitive) && !probed.has(primitive.id) && wouldStay(parts, node, primitive.id);
  return runsUnmanaged(parts, node) || primitivesOf(parts).some(isOpen);
}

/**
 * The parts of a bundle are not among the primitives. If they are unmanaged, the DC marks their
 * node once it is down.
 */
function wouldStay(parts: Parts, { name }: ClusterNode, resource: string): boolean {
  if (propertiesOf(parts).get("maintenance-mode") || isInMaintenance(parts.cib, name)) return true;
  return primitivesOf(parts).some(({ id }) => id === resource) && !isManaged(parts, name, resource);
}

function historiesOn({ cib }: Parts, { uuid }: ClusterNode): Element[] {
  const state = findNodeState(cib, uuid);
  return state === null ? [] : historiesOf(state).filter(isService);
}

function primitivesOf({ cib }: Parts): Element[] {
  return cib.first("configuration")?.first("resources")?.descendants("primitive") ?? [];
}

function isService(resource: Element): boolean {
  return resource.get("class") !== "stonith";
}
