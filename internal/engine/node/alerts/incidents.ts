import { localTime } from "../../../foundations/base/mod.ts";
import { localDate } from "../../../foundations/cib/mod.ts";
import type { ClusterEvent } from "../../../foundations/events/mod.ts";
import { OpStatus, type RunOutcome } from "../../executor/mod.ts";
import type { GroupMessage } from "../group/messages.ts";
import type { Parts } from "../parts.ts";
import { BUILT_IN_ALERT, builtInRecipients, type Recipient } from "./config.ts";
import { type Look, readAnswer } from "./look.ts";
import { senderOf } from "./sender.ts";
import { Unreported } from "./unreported.ts";

/** An incident is over when the DC has had nothing to do for this long. */
const QUIET_MS = 5_000;
/** After this long, the message is sent although the cluster is still busy or has no quorum. */
const LONGEST_WAIT_MS = 60_000;
/** No event tells of a link or an arbitrator that is lost, so the agent also runs at intervals. */
const LOOK_MS = { usual: 60_000, soon: 15_000 };
const RETRY = { firstMs: 10_000, longestMs: 600_000, forMs: 86_400_000 };
const TICK_MS = { busy: 1_000, idle: 5_000 };
/** A fault may be dated a little earlier than it is noted here. */
const STAMP_SLACK_MS = 500;
const MOST_RECIPIENTS = 1_000;
const RUN_PREFIX = "incident/";
const ORDERS: ClusterEvent["kind"][] = [
  "configuration-changed",
  "shutdown-requested",
  "engine-stopping",
  "snapshot",
];

/** Times are on this node's monotonic clock. */
interface Delivery {
  /** Its address and options. When they are corrected, the next try comes at once. */
  settings: string;
  /** The recipient has been told of the faults up to this time. */
  reportedMs: number;
  /** When the last successful look began, and when the next is due. */
  lookedMs: number;
  dueMs: number;
  running: { begunMs: number; hasFaults: boolean } | null;
  failures: number;
  timedOut: boolean;
  memory: string;
  /** Why the last message was not delivered. */
  error: string | undefined;
}

/**
 * Decides when the built-in alert agent runs; the agent decides whether there is anything to send. Every
 * member notes each fault, and only one runs the agent: normally the DC. It then tells all members the result. So a
 * later sender sends what is still due, and nothing else.
 */
export class IncidentAlerts {
  readonly #parts: Parts;
  readonly #unreported = new Unreported();
  /** By the id of the recipient. */
  readonly #deliveries = new Map<string, Delivery>();
  #busyMs = 0;
  #orderedMs = -Infinity;
  #tickMs: number | null = null;
  #lackedQuorum = false;
  /** When this node last found itself without quorum. */
  #cutOffMs = Infinity;
  /** This node has made the latest look, and has had quorum since then. */
  #hasLatest = false;

  constructor(parts: Parts) {
    this.#parts = parts;
  }

  get undelivered(): { recipient: string; reason: string }[] {
    return [...this.#deliveries].flatMap(([recipient, { error }]) =>
      error !== undefined && this.#recipients().some(({ id }) => id === recipient)
        ? { recipient, reason: error }
        : [],
    );
  }

  /** Is told of every event that this node records. */
  see(event: ClusterEvent): void {
    if (!this.#isConfigured) return;
    if (event.kind === "quorum" && !event.quorate)
      [this.#cutOffMs, this.#hasLatest] = [this.#nowMs, false];
    if (ORDERS.includes(event.kind)) this.#orderedMs = this.#nowMs;
    if (this.#unreported.note(event, this.#nowMs)) this.#busyMs = this.#nowMs;
    if (this.#tickMs !== TICK_MS.busy) this.#tickAfter(TICK_MS.busy);
  }

  #tickAfter(ms: number): void {
    this.#tickMs = ms;
    this.#parts.effects.setTimer("node:incidents", ms);
  }

  tick(): void {
    const { leadership, membership } = this.#parts;
    const nowMs = this.#nowMs;
    const quorate = membership.quorum?.quorate === true;
    const recipients = this.#recipients();
    const reported = recipients.flatMap(({ id, heartbeat }) =>
      heartbeat ? [] : this.#deliveryTo(id).reportedMs,
    );
    // This node is back in a cluster that went on without it, and that has reported its loss.
    const isBack = this.#lackedQuorum && quorate && leadership.state === "S_NOT_DC";
    this.#unreported.advance(
      isBack ? nowMs : Math.max(Math.min(...reported), nowMs - RETRY.forMs),
      nowMs,
    );
    if (!quorate || leadership.dcName !== null) this.#lackedQuorum = !quorate;
    const isSender = this.#isSender;
    if (!quorate || !isSender || this.#isBusy) this.#busyMs = nowMs;
    for (const recipient of isSender ? recipients : [])
      if (quorate || !recipient.heartbeat) this.#lookIfDue(recipient);
    this.#tickMs = null;
    if (!this.#unreported.isEmpty) this.#tickAfter(TICK_MS.busy);
    // No event tells a node that it has become the sender.
    else if (this.#isConfigured) this.#tickAfter(TICK_MS.idle);
  }

  #lookIfDue(recipient: Recipient): void {
    const nowMs = this.#nowMs;
    const delivery = this.#deliveryTo(recipient.id);
    const settings = JSON.stringify(recipient);
    if (settings !== delivery.settings) Object.assign(delivery, { settings, dueMs: nowMs });
    const faults = recipient.heartbeat ? null : this.#unreported.after(delivery.reportedMs);
    if (delivery.running !== null) return;
    if (nowMs < delivery.dueMs && (faults === null || delivery.failures > 0)) return;
    const waits =
      faults === null
        ? this.#parts.leaving.stopping && !recipient.heartbeat
        : nowMs - this.#busyMs < QUIET_MS && nowMs - faults.firstMs < LONGEST_WAIT_MS;
    if (waits) return;
    delivery.running = { begunMs: nowMs, hasFaults: faults !== null };
    const sinceMs = faults && Math.max(faults.sinceMs - STAMP_SLACK_MS, delivery.reportedMs);
    this.#run(recipient, sinceMs ?? nowMs, faults?.texts ?? []);
  }

  #run(
    { id, address, options, heartbeat, timeoutMs }: Recipient,
    sinceMs: number,
    faults: string[],
  ): void {
    const { effects, nowMs: wallMs } = this.#parts;
    const { memory, lookedMs, error, timedOut } = this.#deliveryTo(id);
    const look: Look = {
      memory,
      ordered: this.#orderedMs >= lookedMs,
      busy: this.#isBusy,
      undelivered: error !== undefined,
      withoutFiles: timedOut,
      heartbeat,
      options,
    };
    const env = {
      CRM_alert_recipient: address,
      MUSTER_ALERT_SINCE: String(Math.floor(wallMs - (this.#nowMs - sinceMs))),
      MUSTER_ALERT_UNTIL: String(Math.floor(wallMs)),
      MUSTER_ALERT_FAULTS: faults.join("\n"),
      MUSTER_ALERT_LOOK: JSON.stringify(look),
    };
    effects.emit({ type: "run-alert", run: RUN_PREFIX + id, path: BUILT_IN_ALERT, env, timeoutMs });
  }

  /** The agent has ended. */
  done(run: string, outcome: RunOutcome): void {
    const nowMs = this.#nowMs;
    const recipient = run.slice(RUN_PREFIX.length);
    const delivery = this.#deliveryTo(recipient);
    const { begunMs = nowMs, hasFaults = false } = delivery.running ?? {};
    const answer = readAnswer(outcome.stdout);
    delivery.running = null;
    delivery.timedOut = outcome.outcome === "timeout";
    if (outcome.outcome === "exited" && outcome.code === 0) {
      if (hasFaults) delivery.reportedMs = begunMs;
      delivery.memory = answer.memory ?? delivery.memory;
      delivery.dueMs = begunMs + (answer.soon ? LOOK_MS.soon : LOOK_MS.usual);
      Object.assign(delivery, { lookedMs: begunMs, failures: 0, error: undefined });
    } else this.#failed(recipient, answer.error, outcome);
    this.#hasLatest = this.#parts.membership.quorum?.quorate === true;
    this.#share(recipient);
  }

  /** A node that returns may become the DC, so it has to know what was told without it. */
  nodeJoined(): void {
    if (this.#hasLatest) for (const recipient of this.#deliveries.keys()) this.#share(recipient);
  }

  #share(recipient: string): void {
    const { memory, error, reportedMs } = this.#deliveryTo(recipient);
    const agoMs = Math.floor(Math.min(this.#nowMs - reportedMs, RETRY.forMs));
    this.#parts.effects.send({ kind: "reported", recipient, agoMs, memory, error });
  }

  #failed(
    recipient: string,
    refusal: string | undefined,
    { outcome, code, error }: RunOutcome,
  ): void {
    const delivery = this.#deliveryTo(recipient);
    const isHeartbeat = this.#recipients().some(
      ({ id, heartbeat }) => id === recipient && heartbeat,
    );
    const pauseMs = Math.min(
      RETRY.firstMs * 2 ** delivery.failures,
      isHeartbeat ? LOOK_MS.usual : RETRY.longestMs,
    );
    const why = refusal ?? error ?? `${outcome} ${code}`;
    // One run that broke off may have had nothing to send.
    if (refusal !== undefined || delivery.failures > 0) delivery.error = why;
    delivery.failures += 1;
    delivery.dueMs = this.#nowMs + pauseMs;
    const next = `trying again in ${pauseMs / 1000} s; 'muster alert test' shows the cause`;
    this.#parts.effects.log(
      "warning",
      `Sending the alert to ${recipient} failed (${why}); ${next}`,
    );
  }

  /** The sender has told a recipient of all faults up to `agoMs` ago. An age needs no common clock. */
  reported({
    recipient,
    agoMs,
    memory = "",
    error,
  }: Extract<GroupMessage, { kind: "reported" }>): void {
    const delivery = this.#deliveryTo(recipient);
    const untilMs = this.#nowMs - agoMs;
    // The side with quorum has told of the split. What this node saw of it is no second incident.
    const coversSplit =
      this.#parts.group.outvoted &&
      delivery.reportedMs < this.#cutOffMs &&
      this.#cutOffMs < untilMs;
    delivery.reportedMs = Math.max(delivery.reportedMs, coversSplit ? this.#nowMs : untilMs);
    this.#hasLatest = false;
    Object.assign(delivery, { memory, error });
  }

  #deliveryTo(id: string): Delivery {
    const known = this.#deliveries.get(id);
    if (known !== undefined) return known;
    if (this.#deliveries.size >= MOST_RECIPIENTS)
      this.#deliveries.delete(this.#deliveries.keys().next().value!);
    const never = { reportedMs: -Infinity, lookedMs: -Infinity, dueMs: -Infinity };
    const delivery = {
      ...never,
      settings: "",
      running: null,
      failures: 0,
      timedOut: false,
      memory: "",
      error: undefined,
    };
    this.#deliveries.set(id, delivery);
    return delivery;
  }

  get #isSender(): boolean {
    const { cib, leadership, membership, options } = this.#parts;
    const { dcName } = leadership;
    const members = membership.nodes().map(({ name }) => name);
    return dcName !== null && senderOf(cib, dcName, members) === options.nodeName;
  }

  /** Only the DC knows of its transitions. Another sender goes by the operations that are pending. */
  get #isBusy(): boolean {
    const { cib, leadership } = this.#parts;
    if (leadership.state !== "S_NOT_DC") return leadership.state !== "S_IDLE";
    const operations = cib.first("status")?.descendants("lrm_rsc_op") ?? [];
    return operations.some((each) => Number(each.get("op-status")) === OpStatus.PENDING);
  }

  /** Also while a rule disables it. */
  get #isConfigured(): boolean {
    const alerts = this.#parts.cib.first("configuration")?.first("alerts")?.elements() ?? [];
    return alerts.some((alert) => alert.get("path") === BUILT_IN_ALERT);
  }

  #recipients(): Recipient[] {
    const { cib, nowMs, timeZone } = this.#parts;
    return builtInRecipients(cib, localDate(localTime(nowMs, timeZone)));
  }

  get #nowMs(): number {
    return this.#parts.now.monotonicMs;
  }
}
