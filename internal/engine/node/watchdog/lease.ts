import { assert, ExitCode, isQuorumExclusive } from "../../../foundations/base/mod.ts";
import { propertiesOf } from "../../../foundations/cib/mod.ts";
import type { RingContact } from "../../../foundations/ports/mod.ts";
import type { Element } from "../../../foundations/xml/mod.ts";
import { findNodeState, nodeStateUpdate } from "../../controller/mod.ts";
import { LEASE_ATTRIBUTE, leaseMs, PROOF_ATTRIBUTE } from "../../sbd/mod.ts";
import type { Parts } from "../parts.ts";
import { recordLastingProof } from "./lasting-proof.ts";
import { LivingOn } from "./living-on.ts";

/** A question that the ring has not answered within this time is asked again. */
const ANSWER_MS = 2_000;
const STEPS_UP = ["start", "promote", "migrate_from"];

/**
 * For how long this node is entitled to run services. The steps are those of "The lease" in internal/safety.md.
 */
export class Lease {
  /** The last moment at which this node's ring is known to have had all its members, and quorum. */
  confirmedMs = -Infinity;
  readonly #parts: Parts;
  readonly livingOn: LivingOn;
  #isConfigured = false;
  /** With `two_node`, both sides of a split have quorum. */
  #isExclusive = true;
  /** Nodes whose last engine did not know these rules. */
  readonly #olderNodes = new Set<number>();
  /** Set by each new configuration, since one that was pushed may lack the record. */
  #isProofDue = false;
  #askedMs = -Infinity;
  #announced: string | null = null;
  /** Transition keys of starts that were not carried out. */
  readonly #refused: string[] = [];

  constructor(parts: Parts) {
    this.#parts = parts;
    this.livingOn = new LivingOn(parts);
  }

  /** This node is fenced by its watchdog alone, and its ring and all its peers know these rules. */
  get isPossible(): boolean {
    const { fencer, membership, names, options } = this.#parts;
    if (options.watchdog === null || (options.watchdog.watcher?.disks ?? 0) > 0) return false;
    // The fencer reads the configuration only when the members have agreed on it.
    if (membership.hasJoined && fencer.watchdogWaitMs(options.nodeName) === null) return false;
    return (
      membership.tokenMs !== undefined &&
      !names.configured.some(({ nodeId }) => this.#olderNodes.has(nodeId))
    );
  }

  get isInEffect(): boolean {
    return this.#isConfigured && this.#isExclusive && this.isPossible;
  }

  get lengthMs(): number {
    const { membership, options } = this.#parts;
    const { tokenMs = 0, consensusMs = 0, deviceSyncMs } = membership;
    return leaseMs(options.watchdog?.timeoutMs ?? 0, { tokenMs, consensusMs, deviceSyncMs });
  }

  /**
   * Step 2: this node may run services for one lease from a confirmed moment, and only while it has
   * quorum.
   */
  get isHeld(): boolean {
    const { membership, now } = this.#parts;
    return (
      membership.quorum?.quorate === true && now.monotonicMs < this.confirmedMs + this.lengthMs
    );
  }

  /**
   * How long the DC waits for the engine of an unseen node whose ring runs; undefined: as configured. Every loss of quorum
   * makes such a node unseen again, and nothing starts until it is fenced. Waiting for its watchdog
   * does that node no harm, but a fence device would restart it whenever it is slow to boot.
   */
  get pendingMs(): number | undefined {
    const { cib, membership } = this.#parts;
    if (membership.quorum?.quorate !== true) return undefined;
    const properties = propertiesOf(this.#parts);
    if (!this.isInEffect || properties.configured("node-pending-timeout") !== undefined)
      return undefined;
    const resources = cib.first("configuration")?.first("resources");
    const hasDevice = ["primitive", "template"]
      .flatMap((kind) => resources?.descendants(kind) ?? [])
      .some((each) => each.get("class") === "stonith" && each.get("type") !== "fence_watchdog");
    return hasDevice ? undefined : Math.max(1_000, properties.get("dc-deadtime"));
  }

  doubt(): string | null {
    return this.#parts.emptying.doubt();
  }

  /** The rules cannot hold where a node is to start services without quorum. */
  configure(): void {
    const properties = propertiesOf(this.#parts);
    this.#isConfigured =
      properties.get("watchdog-lease") &&
      properties.get("no-quorum-policy") !== "ignore" &&
      !startsWithoutQuorum(this.#parts.cib);
    this.#isProofDue = true;
    this.ask();
  }

  quorumChanged(): void {
    this.#isExclusive = isQuorumExclusive(this.#parts.membership.quorum!);
    this.ask();
  }

  /**
   * To be called when the members have agreed on a CIB. False if they tell this node that it counts
   * as fenced while it still runs services.
   */
  mayJoin(): boolean {
    const { cib, effects, executor, fencer, group, leaving, options, watchdog } = this.#parts;
    const offers = group.offers();
    for (const [nodeId, { knowsLease }] of offers)
      if (knowsLease) this.#olderNodes.delete(nodeId);
      else this.#olderNodes.add(nodeId);
    if (watchdog === null || fencer.watchdogWaitMs(options.nodeName) === null) return true;
    const records = [...offers.values()].flatMap(({ lineage }) => lineage?.fenced ?? []);
    // The lineage names this very run, but also while its fencing is only pending.
    const wasFenced = (nodeId: number): boolean =>
      records.some(({ run }) => run === offers.get(nodeId)?.lineage?.run) &&
      findNodeState(cib, String(nodeId))?.get("expected") === "down";
    for (const nodeId of offers.keys().filter(wasFenced))
      if (nodeId !== options.nodeId) effects.afterwards(() => this.#expect(nodeId));
    const { services } = executor.local;
    if (!wasFenced(options.nodeId) || services.length === 0) return true;
    effects.log(
      "error",
      `This node counts as fenced, but still runs ${services.join(", ")}: resetting it`,
    );
    watchdog.resetNow();
    leaving.exit(ExitCode.FATAL);
    return false;
  }

  /**
   * Records that a node which has outlived its fencing is expected again. If it leaves instead of
   * joining, it has to be fenced once more.
   */
  #expect(nodeId: number): void {
    const { changes, names } = this.#parts;
    const input = nodeStateUpdate(
      names.byId(nodeId),
      { expected: "member" },
      "peer_update_callback",
    );
    changes.own(
      "membership",
      [{ operation: "modify", scope: "status", input, allowCreate: true }],
      null,
      null,
    );
  }

  /**
   * Announces this node's lease and proof again, because the peers delete the attributes of a node
   * that they have lost.
   */
  joined(): void {
    const { attributes, options } = this.#parts;
    if (options.watchdog && options.watchdogProof)
      attributes.set(PROOF_ATTRIBUTE, String(options.watchdogProof));
    if (this.isInEffect) this.#announced = null;
    this.#announce();
  }

  #announce(): void {
    const value = this.isInEffect ? String(this.lengthMs) : null;
    if (value !== this.#announced) this.#parts.attributes.set(LEASE_ATTRIBUTE, value);
    this.#announced = value;
  }

  /** To be called each time that the watchdog is due to be fed. */
  tick(): void {
    const { effects, group, membership, now } = this.#parts;
    if (this.#isProofDue && group.synced && membership.quorum?.quorate) {
      this.#isProofDue = false;
      recordLastingProof(this.#parts);
    }
    this.livingOn.tick();
    if (group.synced) this.#announce();
    if (now.monotonicMs - this.#askedMs > ANSWER_MS) this.ask();
    for (const transitionKey of this.#refused.splice(0))
      effects.send({ kind: "acknowledge", transitionKey, ok: false });
  }

  ask(): void {
    const { effects, lastVotes, now } = this.#parts;
    const { leaving } = lastVotes;
    if (!this.isPossible || (!this.#isConfigured && leaving.length === 0)) return;
    this.#askedMs = now.monotonicMs;
    effects.emit({ type: "ask-contact", askedMs: this.#askedMs, leaving });
  }

  answered(askedMs: number, contact: RingContact): void {
    const { lastVotes, membership, resetWaits } = this.#parts;
    this.#askedMs = -Infinity;
    // The answer can overtake the messages of the ring before.
    if (membership.quorum?.ringId.seq !== BigInt(contact.ringSeq)) return;
    lastVotes.answered(contact);
    if (contact.confirmedMs === null) return;
    // Step 2: counted from the question, a slow answer can only shorten the lease.
    assert(askedMs <= this.#parts.now.monotonicMs, "the ring has answered before it was asked");
    this.confirmedMs = Math.max(this.confirmedMs, askedMs - contact.confirmedMs);
    resetWaits.answered(contact);
  }

  /**
   * Step 3: nothing may start while the peers may be waiting for this node's reset. An empty node
   * outlives that wait, and would then count as fenced while it runs a service.
   */
  get #mayStart(): boolean {
    const { fencer, options, watchdog } = this.#parts;
    if (watchdog !== null && fencer.isFencing(options.nodeName)) return false;
    return !this.isInEffect || this.isHeld;
  }

  /**
   * The DC hears of a refusal with the next feeding, so that it does not ask again without a pause.
   */
  refuses(action: Element, transitionKey: string): boolean {
    if (this.#mayStart || !STEPS_UP.includes(action.get("operation") ?? "")) return false;
    if (action.first("primitive")?.get("class") === "stonith") return false;
    this.#parts.effects.log(
      "warning",
      `${action.get("operation_key")} is not carried out, because this node is being fenced or is not sure of its quorum`,
    );
    this.#refused.push(transitionKey);
    return true;
  }
}

/** Whether some resource, or the defaults, have `requires=nothing`. */
function startsWithoutQuorum(cib: Element): boolean {
  return (cib.first("configuration")?.descendants("meta_attributes") ?? [])
    .flatMap((set) => set.elements("nvpair"))
    .some((pair) => pair.get("name") === "requires" && pair.get("value") === "nothing");
}
