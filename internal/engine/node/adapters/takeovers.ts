/**
 * An address without data does not wait for the fencing of its node, but it is never taken from a node that still
 * answers for it. The steps are those of "The early address" in internal/safety.md.
 */
import {
  earlyAddressOf,
  type FollowedAddress,
  historiesOf,
  propertiesOf,
  reportAttribute,
  statesOf,
} from "../../../foundations/cib/mod.ts";
import type { Element } from "../../../foundations/xml/mod.ts";
import { findNodeState, isZero, showsRunning } from "../../controller/mod.ts";
import { parseReport, QUESTION_MS, type Report } from "../../health/mod.ts";
import type { Parts } from "../parts.ts";
import type { HealthAdapter } from "./health.ts";

/** Switches limit the rate of ARP packets, so only one address is announced in this time. */
const REMINDER_MS = 2_000;

/** A start that the DC has ordered. The executor does not know of it yet, so it is no reason for a reset. */
interface Held {
  /** This node, or a remote node that is connected to it. */
  node: string;
  address: FollowedAddress;
  transitionKey: string;
  carryOut(isVacant: boolean): void;
  members: string;
  sinceMs: number;
  timeoutMs: number;
  /** The id of its watch; null while nobody is asked. */
  watch: number | null;
  /** Why it has had to wait longer than the questions take. */
  obstacle?: "answered" | "cannot-ask";
}

export class Takeovers {
  readonly #parts: Parts;
  /** By resource. */
  readonly #held = new Map<string, Held>();
  /** What was started while a node was absent, and still runs, with its node. The first is next to be announced. */
  readonly #taken = new Map<string, string>();

  constructor(parts: Parts) {
    this.#parts = parts;
  }

  /** Step 2: whether this start has to wait. If so, it is carried out or declined later. */
  holds(
    { resource, timeoutMs }: { resource: string; timeoutMs: number },
    node: string,
    transitionKey: string,
    carryOut: Held["carryOut"],
  ): boolean {
    const address = this.#addressOf(resource);
    if (address === null || !this.#isReached(node)) return false;
    if (!this.#mayRunElsewhere(resource, node)) {
      // A node that counts as fenced may only be paused, or have been confirmed by mistake.
      if (this.#isNodeAbsent()) this.#take(resource, node);
      return false;
    }
    this.#end(resource, "declined");
    const [members, sinceMs] = [this.#members(), this.#parts.now.monotonicMs];
    const start = { node, address, transitionKey, carryOut, members, sinceMs, timeoutMs };
    this.#held.set(resource, { ...start, watch: null });
    this.review();
    return true;
  }

  /** The host has a new result of its questions. */
  answered(node: string, watch: number, { state }: Report): void {
    for (const [resource, held] of this.#held) {
      if (held.node !== node || held.watch !== watch) continue;
      if (state !== "passing") held.obstacle = state === "failing" ? "answered" : "cannot-ask";
      if (this.#goesOn(resource, held) && state === "passing") this.#end(resource, "silent");
    }
  }

  review(): void {
    for (const [resource, held] of this.#held) this.#goesOn(resource, held);
    if (this.#held.size > 0) this.#parts.effects.setTimer("node:takeovers", QUESTION_MS);
  }

  /** Whether the start still depends on the questions. */
  #goesOn(resource: string, held: Held): boolean {
    const { membership, now } = this.#parts;
    // Step 4: the order was decided for other members. And a DC that waits for it cannot try a fencing again.
    const isOutdated =
      held.members !== this.#members() ||
      !this.#isReached(held.node) ||
      membership.quorum?.quorate !== true ||
      now.monotonicMs - held.sinceMs > held.timeoutMs;
    if (isOutdated) return this.#end(resource, "declined");
    if (!this.#mayRunElsewhere(resource, held.node)) return this.#end(resource, "fenced");
    // Step 3: a node that has lost this network hears nobody.
    const health = this.#healthOf(held.node);
    if (health !== undefined && this.#hasNetwork(resource, held.node)) {
      held.watch ??= health.watch({ kind: "vacancy", ...held.address });
      return true;
    }
    held.obstacle = "cannot-ask";
    this.#stopAsking(held);
    return false;
  }

  #stopAsking(held: Held): void {
    if (held.watch !== null) this.#healthOf(held.node)?.setWatch(held.watch, null);
    held.watch = null;
  }

  /** Guests and replicas ask nothing. */
  #isReached(node: string): boolean {
    return node === this.#parts.options.nodeName || this.#parts.remoteHealth.has(node);
  }

  /** Undefined for a remote node that cannot ask. */
  #healthOf(node: string): HealthAdapter | undefined {
    const { health, options, remoteHealth } = this.#parts;
    return node === options.nodeName ? health : remoteHealth.of(node);
  }

  #end(resource: string, outcome: "silent" | "fenced" | "declined"): false {
    const { effects, now } = this.#parts;
    const held = this.#held.get(resource);
    if (held === undefined) return false;
    this.#held.delete(resource);
    this.#stopAsking(held);
    const { node, obstacle, sinceMs, transitionKey } = held;
    const waitedMs = now.monotonicMs - sinceMs;
    const wait = { resource, node, outcome, waitedMs };
    effects.record({ kind: "address-awaited", ...wait, ...(obstacle && { obstacle }) });
    if (outcome === "declined") effects.send({ kind: "acknowledge", transitionKey, ok: false });
    else held.carryOut(outcome === "silent");
    if (outcome !== "declined") this.#take(resource, node);
    return false;
  }

  #take(resource: string, node: string): void {
    this.#taken.set(resource, node);
    this.#parts.effects.setTimer("node:reminder", REMINDER_MS);
  }

  #isNodeAbsent(): boolean {
    const { cib, membership, names } = this.#parts;
    const isFencedRemote = (state: Element): boolean =>
      state.get("node_fenced") === "1" && state.get("in_ccm") === "false";
    return (
      membership.nodes().length < names.configured.length || statesOf(cib).some(isFencedRemote)
    );
  }

  /**
   * Step 5: this node is back, and its peers have taken over meanwhile. It records its copies as strays, so that only
   * those are stopped. That needs no clock. To be called before its join.
   */
  giveWay(): void {
    const { cib, executor, nowMs, options } = this.#parts;
    const peers = statesOf(cib).filter(
      (state) => state.id !== String(options.nodeId) && !isZero(state.get("crmd")),
    );
    for (const resource of executor.local.services) {
      if (!peers.some(runs(resource)) || this.#addressOf(resource) === null) continue;
      this.#taken.delete(resource);
      executor.local.disown(resource, nowMs);
    }
  }

  /** Step 6: a node that has come, gone or been fenced may have had these addresses for a moment. */
  announce(taken: Iterable<[resource: string, node: string]> = this.#taken): void {
    const { effects, executor, membership, options, remotes } = this.#parts;
    for (const [resource, node] of taken) {
      const resources = node === options.nodeName ? executor.local : remotes.resourcesOn(node);
      if (resources?.isStopped(resource) !== false) this.#taken.delete(resource);
      else if (membership.quorum?.quorate === true) this.#healthOf(node)?.announce(resource);
    }
    if (this.#taken.size > 0) effects.setTimer("node:reminder", REMINDER_MS);
  }

  /** An absent node may resume, answer for its addresses and be reset, all without a sign in the ring. */
  remind(): void {
    const [next] = this.#taken;
    if (next === undefined || !this.#isNodeAbsent()) return;
    this.#taken.delete(next[0]);
    this.#taken.set(...next);
    this.announce([next]);
  }

  /** Without fencing, no wait would ever end. */
  #addressOf(resource: string): FollowedAddress | null {
    const primitive = this.#parts.cib.first("configuration")?.byId(resource, "primitive");
    const address = primitive ? earlyAddressOf(primitive) : null;
    return address && propertiesOf(this.#parts).get("stonith-enabled") ? address : null;
  }

  /** A node that is lost or unseen may run anything. In a planned move, the stop is recorded before the start is ordered. */
  #mayRunElsewhere(resource: string, node: string): boolean {
    const { cib, membership, names, options } = this.#parts;
    const present = new Set(membership.nodes().map(({ nodeId }) => nodeId));
    const isUnfenced = names.configured.some(
      ({ nodeId, uuid }) =>
        nodeId !== options.nodeId &&
        !present.has(nodeId) &&
        findNodeState(cib, uuid)?.get("expected") !== "down",
    );
    // These include the remote nodes.
    const others = statesOf(cib).filter((state) => state.get("uname") !== node);
    return isUnfenced || others.some(runs(resource));
  }

  #hasNetwork(resource: string, node: string): boolean {
    const name = reportAttribute("network", resource);
    const [report] = this.#parts.attributes.query({ name, node });
    return parseReport(report?.value ?? "").state !== "failing";
  }

  #members(): string {
    const { group, membership } = this.#parts;
    return `${membership.quorum?.members} ${group.synced} ${group.members.map(({ pid }) => pid)}`;
  }
}

function runs(resource: string): (state: Element) => boolean {
  return (state) => historiesOf(state, resource).some(showsRunning);
}
