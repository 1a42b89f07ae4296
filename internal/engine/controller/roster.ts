import { propertiesOf, statesOf } from "../../foundations/cib/mod.ts";
import { recorded } from "../../foundations/events/mod.ts";
import { quorumChange } from "./bootstrap.ts";
import type { CibChange, ClusterNode, DcEffect, DcEvent, DcOptions, DcView } from "./dc-types.ts";
import { HAND_OVER_MS, stopsByItself } from "./hand-over.ts";
import { findNodeState } from "./node-state.ts";
import { arrivedChange, isZero, lostChanges, neverJoined, unseenChange } from "./presence.ts";
import type { Waits } from "./waits.ts";

/** How long a node whose engine died may take to start it again before it counts as failed. */
const RESPAWN_MS = 5_000;
/** Time for a ring that was started again with its engine to find its peers. */
const MERGE_MS = 3_000;
/** A network comes back port by port: so long the others may take after a peer or the arbitrator has brought quorum. */
const STRAGGLER_MS = 5_000;
/** The record of a lost node is awaited so long: a decision without it would count on the node. */
export const LOSS_MS = 2_000;

interface Controller {
  emit(effect: DcEffect): void;
  isFencing(node: string): boolean;
  /** A new decision is due; with a reason, the transition under way ends early. */
  reconsider(abortFor: string | null): void;
}

/** Who is in the ring and who has an engine: the DC waits for those that may come, and records the lost. */
export class Roster {
  members: ClusterNode[] = [];
  ring = new Set<number>();
  quorate = false;
  #hadQuorum = false;
  /** We have quorum, and so no other side has. */
  #soleQuorum = false;
  /** Nodes whose loss was recorded: the ring and the group each tell of it. */
  #lost = new Set<string>();
  readonly #options: DcOptions;
  readonly #waits: Waits;
  readonly #dc: Controller;

  constructor(options: DcOptions, waits: Waits, dc: Controller) {
    this.#options = options;
    this.#waits = waits;
    this.#dc = dc;
  }

  get quorumLost(): boolean {
    return this.#hadQuorum && !this.quorate;
  }

  /** Without quorum, a cluster node outside this partition may be the one that has it. */
  mayFence(node: string | null, view: DcView): boolean {
    if (this.quorate || propertiesOf(view).get("no-quorum-policy") === "ignore") return true;
    const member = this.#options.configured.find(({ name }) => name === node);
    return member === undefined || this.ring.has(member.nodeId);
  }

  setQuorum({ quorate, exclusive, ring }: Extract<DcEvent, { type: "quorum" }>): void {
    this.quorate = quorate;
    this.#soleQuorum = quorate && exclusive;
    this.#hadQuorum ||= quorate;
    this.ring = new Set(ring);
  }

  /** Given the ring before {@link setQuorum}, and whether it had quorum. */
  ringChanged(before: ReadonlySet<number>, had: boolean, view: DcView): void {
    const { quorate } = this;
    const arrived = this.#withoutEngine().filter(({ nodeId }) => !before.has(nodeId));
    this.#markPending(arrived, view);
    this.#shortenStartUpInSplit();
    if (quorate && !had) this.#awaitReturn(this.#withoutEngine(), view);
    if (quorate && !had) this.#awaitStragglers(view);
    // Now it is our stops that the others wait for.
    if (!quorate)
      for (const { name } of this.#options.configured) {
        this.#waits.release(`hand-over:${name}`);
        this.#waits.release(`straggler:${name}`);
      }
    const change = quorumChange(view.cib, quorate, had !== quorate);
    if (change !== null) this.#record([change]);
    for (const nodeId of before) if (!this.ring.has(nodeId)) this.#onRingLoss(nodeId, view);
  }

  /** The members whose recorded services the cluster has counted as running until now, even if they were lost. */
  answerable(view: DcView): string[] {
    if (!propertiesOf(view).get("stonith-enabled")) return [];
    return this.members
      .filter(({ uuid }) => findNodeState(view.cib, uuid)?.get("expected") === "member")
      .map(({ name }) => name);
  }

  markEngineless(view: DcView): void {
    // After a crash here, another engine may have crashed too: only the journal excuses a peer.
    if (!this.#options.lastEngineLeftServices) this.#markPending(this.#withoutEngine(), view);
  }

  /** Whoever has an engine is no longer lost or awaited. */
  welcomeMembers(): void {
    this.#lost.clear();
    for (const member of this.members) this.endWaitFor(member.name);
    this.#releaseStartUpWhenComplete();
  }

  left(node: ClusterNode, nodeDown: boolean, view: DcView): void {
    const orderly = findNodeState(view.cib, node.uuid)?.get("expected") === "down";
    if (nodeDown || orderly) this.#markLost(node, nodeDown, view);
    else this.#awaitRespawn(node);
  }

  /** Nodes that may only be late to start are not yet missing: nobody is fenced for being second. */
  waitForStartUp(uptimeMs: number, view: DcView): void {
    const left = propertiesOf(view).get("dc-deadtime") - uptimeMs;
    if (left > 0) this.#waits.add("start-up", left);
    this.#releaseStartUpWhenComplete();
    this.#shortenStartUpInSplit();
  }

  /** After a crash the missing side is not booting: it may have quorum too, and our head start runs. */
  #shortenStartUpInSplit(): void {
    const split = this.quorate && !this.#soleQuorum && this.#withoutEngine().length === 0;
    if (split && this.#options.lastEngineLeftServices && this.#waits.has("start-up"))
      this.#waits.add("start-up", MERGE_MS);
  }

  #releaseStartUpWhenComplete(): void {
    const present = new Set(this.members.map((node) => node.nodeId));
    if (this.#options.configured.every((node) => present.has(node.nodeId))) {
      this.#waits.release("start-up");
    }
  }

  #withoutEngine(): ClusterNode[] {
    const engines = new Set(this.members.map((node) => node.nodeId));
    return this.#options.configured.filter(
      ({ nodeId }) => this.ring.has(nodeId) && !engines.has(nodeId),
    );
  }

  /** Without a state the scheduler would fence a ring member as never seen. */
  #markPending(nodes: ClusterNode[], view: DcView): void {
    for (const node of nodes) {
      if (findNodeState(view.cib, node.uuid)?.has("in_ccm") === true) continue;
      this.#log("notice", `Node ${node.name} is pending: waiting for pacemaker to start there`);
      this.#record([arrivedChange(node, view.nowMs)]);
    }
  }

  /** Lost nodes have brought quorum back: it is not used to fence them while their engines start. */
  #awaitReturn(nodes: ClusterNode[], view: DcView): void {
    for (const { uuid, name } of nodes) {
      const lost = findNodeState(view.cib, uuid)?.get("expected") === "member";
      if (lost) this.#waits.add(`respawn:${name}`, propertiesOf(view).get("dc-deadtime"));
    }
  }

  #awaitStragglers(view: DcView): void {
    const properties = propertiesOf(view);
    if (!properties.get("stonith-enabled")) return;
    for (const { uuid, name, nodeId } of this.#options.configured) {
      const state = findNodeState(view.cib, uuid);
      const unseen = neverJoined(state) && properties.get("startup-fencing");
      const expected = unseen || state?.get("expected") === "member";
      if (expected && !this.ring.has(nodeId)) this.#waits.add(`straggler:${name}`, STRAGGLER_MS);
    }
  }

  /** A new DC finds nodes in the CIB that went away with or before the old one. */
  markAbsent(view: DcView): void {
    for (const state of statesOf(view.cib)) {
      if (state.get("remote_node") === "true") continue;
      const name = state.get("uname") ?? state.id;
      if (this.members.some((member) => member.name === name)) continue;
      const node = this.#options.configured.find((entry) => entry.name === name);
      const inRing = node !== undefined && this.ring.has(node.nodeId);
      if (isZero(state.get("crmd")) && (inRing || isZero(state.get("in_ccm")))) continue;
      const known = node ?? { uuid: state.id, name, nodeId: -1 };
      if (inRing && state.get("expected") === "member") this.#awaitRespawn(known);
      else this.#markLost(known, !inRing, view);
    }
  }

  /**
   * The node lives but its engine does not. Services run on; whoever supervises the engine starts
   * it again, so nothing is decided for a moment rather than fencing a healthy node.
   */
  #awaitRespawn(node: ClusterNode): void {
    this.#log("warning", `pacemakerd has exited on ${node.name}; waiting for it to restart`);
    this.#dc.reconsider(`pacemakerd has exited on ${node.name}`);
    this.#waits.add(`respawn:${node.name}`, RESPAWN_MS);
  }

  #markLost(node: ClusterNode, nodeDown: boolean, view: DcView): void {
    const state = findNodeState(view.cib, node.uuid);
    if (nodeDown) this.#lost.add(node.name);
    this.#dc.emit(recorded({ kind: "loss-recorded", node: node.name }));
    const orderly = state?.get("expected") === "down";
    const changes = lostChanges(node, state, nodeDown);
    // A loss that the transition under way brings about does not end it.
    const planned = orderly || this.#dc.isFencing(node.name);
    this.#dc.reconsider(planned ? null : `${node.name} is lost`);
    this.#waits.add("loss", LOSS_MS);
    if (nodeDown && this.#soleQuorum && stopsByItself(view, state)) this.#awaitHandOver(node);
    this.#record(changes, planned ? "state" : "membership");
  }

  #awaitHandOver({ name }: ClusterNode): void {
    const time = `${HAND_OVER_MS / 1000}s`;
    this.#log("notice", `Fencing is disabled: giving ${name} ${time} to stop its services`);
    this.#waits.add(`hand-over:${name}`, HAND_OVER_MS);
  }

  endWaitFor(node: string): void {
    this.#waits.release(`respawn:${node}`);
    this.#waits.release(`hand-over:${node}`);
    this.#waits.release(`straggler:${node}`);
  }

  /** The ring lost a node whose engine was gone already. */
  #onRingLoss(nodeId: number, view: DcView): void {
    const node = this.#options.configured.find((entry) => entry.nodeId === nodeId);
    if (node === undefined || this.members.some((member) => member.nodeId === nodeId)) return;
    const state = findNodeState(view.cib, node.uuid);
    const awaited = this.#waits.has(`respawn:${node.name}`);
    this.#waits.release(`respawn:${node.name}`);
    const recorded = isZero(state?.get("in_ccm") ?? null) || this.#lost.has(node.name);
    if (awaited || !recorded) this.#markLost(node, true, view);
    else if (neverJoined(state)) this.#record([unseenChange(node)]);
  }

  onRespawnExpired(name: string, view: DcView): void {
    const node = this.#options.configured.find((entry) => entry.name === name);
    if (node === undefined || this.members.some((member) => member.name === name)) return;
    this.#log("error", `pacemakerd did not restart on ${name} in time`);
    this.#markLost(node, !this.ring.has(node.nodeId), view);
  }

  #record(changes: CibChange[], reason: "membership" | "state" = "membership"): void {
    this.#dc.emit({ type: "change", reason, changes });
  }

  #log(level: "notice" | "warning" | "error", message: string): void {
    this.#dc.emit({ type: "log", level, message });
  }
}
