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

/** Switches limit the rate of ARP packets, so only one address is announced in this time. */
const REMINDER_MS = 2_000;

/** A start that the DC has ordered. The executor does not know of it yet, so it is no reason for a reset. */
interface Held {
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
  /** What this node has started while another was absent, and still runs. The first is next to be announced. */
  readonly #taken = new Set<string>();

  constructor(parts: Parts) {
    this.#parts = parts;
  }

  /** Step 2: whether this start has to wait. If so, it is carried out or declined later. */
  holds(
    { resource, timeoutMs }: { resource: string; timeoutMs: number },
    transitionKey: string,
    carryOut: Held["carryOut"],
  ): boolean {
    const address = this.#addressOf(resource);
    if (address === null) return false;
    if (!this.#mayRunElsewhere(resource)) {
      // A node that counts as fenced may only be paused, or have been confirmed by mistake.
      if (this.#isNodeAbsent()) this.#take(resource);
      return false;
    }
    this.#end(resource, "declined");
    const [members, sinceMs] = [this.#members(), this.#parts.now.monotonicMs];
    const start = { address, transitionKey, carryOut, members, sinceMs, timeoutMs };
    this.#held.set(resource, { ...start, watch: null });
    this.review();
    return true;
  }

  /** The host has a new result of its questions. */
  answered(watch: number, { state }: Report): void {
    for (const [resource, held] of this.#held) {
      if (held.watch !== watch) continue;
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
    const { health, membership, now } = this.#parts;
    // Step 4: the order was decided for other members. And a DC that waits for it cannot try a fencing again.
    const isOutdated =
      held.members !== this.#members() ||
      membership.quorum?.quorate !== true ||
      now.monotonicMs - held.sinceMs > held.timeoutMs;
    if (isOutdated) return this.#end(resource, "declined");
    if (!this.#mayRunElsewhere(resource)) return this.#end(resource, "fenced");
    // Step 3: a node that has lost this network hears nobody.
    if (this.#hasNetwork(resource)) {
      held.watch ??= health.watch({ kind: "vacancy", ...held.address });
      return true;
    }
    held.obstacle = "cannot-ask";
    this.#stopAsking(held);
    return false;
  }

  #stopAsking(held: Held): void {
    if (held.watch !== null)
      this.#parts.effects.emit({ type: "health-watch", id: held.watch, watch: null });
    held.watch = null;
  }

  #end(resource: string, outcome: "silent" | "fenced" | "declined"): false {
    const { effects, now, options } = this.#parts;
    const held = this.#held.get(resource);
    if (held === undefined) return false;
    this.#held.delete(resource);
    this.#stopAsking(held);
    const { obstacle, sinceMs, transitionKey } = held;
    const waitedMs = now.monotonicMs - sinceMs;
    const wait = { resource, node: options.nodeName, outcome, waitedMs };
    effects.record({ kind: "address-awaited", ...wait, ...(obstacle && { obstacle }) });
    if (outcome === "declined") effects.send({ kind: "acknowledge", transitionKey, ok: false });
    else held.carryOut(outcome === "silent");
    if (outcome !== "declined") this.#take(resource);
    return false;
  }

  #take(resource: string): void {
    this.#taken.add(resource);
    this.#parts.effects.setTimer("node:reminder", REMINDER_MS);
  }

  #isNodeAbsent(): boolean {
    const { membership, names } = this.#parts;
    return membership.nodes().length < names.configured.length;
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
  announce(resources: Iterable<string> = this.#taken): void {
    const { effects, executor, health, membership } = this.#parts;
    for (const resource of resources) {
      if (executor.local.isStopped(resource)) this.#taken.delete(resource);
      else if (membership.quorum?.quorate === true) health.announce(resource);
    }
    if (this.#taken.size > 0) effects.setTimer("node:reminder", REMINDER_MS);
  }

  /** An absent node may resume, answer for its addresses and be reset, all without a sign in the ring. */
  remind(): void {
    const [next] = this.#taken;
    if (next === undefined || !this.#isNodeAbsent()) return;
    this.#taken.delete(next);
    this.#taken.add(next);
    this.announce([next]);
  }

  /** Without fencing, no wait would ever end. */
  #addressOf(resource: string): FollowedAddress | null {
    const primitive = this.#parts.cib.first("configuration")?.byId(resource, "primitive");
    const address = primitive ? earlyAddressOf(primitive) : null;
    return address && propertiesOf(this.#parts).get("stonith-enabled") ? address : null;
  }

  /** A node that is lost or unseen may run anything. In a planned move, the stop is recorded before the start is ordered. */
  #mayRunElsewhere(resource: string): boolean {
    const { cib, membership, names, options } = this.#parts;
    const present = new Set(membership.nodes().map(({ nodeId }) => nodeId));
    const isUnfenced = names.configured.some(
      ({ nodeId, uuid }) =>
        nodeId !== options.nodeId &&
        !present.has(nodeId) &&
        findNodeState(cib, uuid)?.get("expected") !== "down",
    );
    // These include the remote nodes.
    const others = statesOf(cib).filter(({ id }) => id !== String(options.nodeId));
    return isUnfenced || others.some(runs(resource));
  }

  #hasNetwork(resource: string): boolean {
    const { attributes, options } = this.#parts;
    const name = reportAttribute("network", resource);
    const [report] = attributes.query({ name, node: options.nodeName });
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
