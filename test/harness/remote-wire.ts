import type { CibChange } from "../../internal/engine/controller/mod.ts";
import {
  Executor,
  type ExecutorEvent,
  type RunOutcome,
} from "../../internal/engine/executor/mod.ts";
import type { LocalOutcome } from "../../internal/engine/node/history/local-outcome.ts";
import type { LocalAnswer, NodeEffect, RemoteProtocol } from "../../internal/engine/node/mod.ts";
import { Remoted } from "../../internal/engine/node/mod.ts";
import { RemoteLinks } from "../../internal/engine/node/remote/links.ts";
import type { RemoteLinksOptions } from "../../internal/engine/node/remote/options.ts";
import { localTime, UTC } from "../../internal/foundations/base/mod.ts";
import { localDate } from "../../internal/foundations/cib/mod.ts";
import { Element, printXml } from "../../internal/foundations/xml/mod.ts";
import { asFromPacemaker } from "../simulator/world/remote/connection.ts";

let peers = 0;

export const OPTIONS = {
  startedAt: { monotonicMs: 0, wallMs: 0 },
  uuid: () => "uuid",
  nodeName: "node1",
  ocfRoot: "/usr/lib/ocf",
  runFolder: "/run",
  operationLimit: 4,
  env: {},
};
const done = (code: number): RunOutcome => ({
  outcome: "exited",
  code,
  stdout: "",
  stderr: "",
  runMs: 1,
});

/** A cluster node's side and a remote node, with the wire between them in this object's hands. */
export class Wire {
  readonly effects: NodeEffect[] = [];
  readonly outcomes: LocalOutcome[] = [];
  readonly changes: CibChange[] = [];
  readonly asked: unknown[][] = [];
  readonly attributes: (string | null)[][] = [];
  readonly answers: LocalAnswer[] = [];
  readonly runs: string[] = [];
  /** Results of operations on the connection, as the executor would tell them to the DC. */
  readonly told: string[] = [];
  /** The daemon's number for this connection. */
  readonly peer = ++peers;
  protocol: RemoteProtocol = "lrmd";
  /** Each end takes the other for Pacemaker. */
  stock = false;
  /** Is applied to each message on its way. */
  alter = (payload: string): string => payload;
  /** By the daemon. */
  readonly logged: string[] = [];
  exited = false;
  lastDaemonTimer = "";
  /** What agents on the remote node end with. */
  code = 0;
  connected: string | null = null;
  reachable = true;
  nowMs = 1_000_000;
  /** By how much the wall clock was set. */
  steppedMs = 0;
  readonly #executor = new Executor(OPTIONS);
  readonly links: RemoteLinks;
  remoted = new Remoted(OPTIONS);
  #callId = 0;

  constructor(options: Partial<RemoteLinksOptions> = {}) {
    this.links = new RemoteLinks({
      health: { connected() {}, heard() {}, operationBegins() {}, operationEnded() {} },
      leases: { connected() {}, grant: () => ({ forMs: 0 }) },
      promises: { of: () => undefined, review: () => false, withdraw() {} },
      declined: () => {},
      cib: () => new Element("cib"),
      watch: () => {},
      mayGrantLease: () => true,
      fail: () => {},
      clearFailedStart: () => {},
      hasFenceDevice: () => false,
      request: (...words) => this.asked.push(words),
      queued: () => {},
      watchdogWaitMs: () => null,
      change: (changes) => {
        this.changes.push(...changes);
        // The driver tells by the serial that its connection has reached the CIB.
        const state = options.cib?.().first("status")?.first("node_state");
        for (const { input } of changes) {
          const serial = input?.first("node_state")?.get("connection_serial");
          if (serial) state?.set("connection_serial", serial);
        }
      },
      ...options,
      uuid: "1",
      nodeName: "node1",
      now: () => this.now,
      emit: (effect) => this.#emit(effect),
      execute: (event) => this.execute(event),
      record: (outcome, told) => {
        this.outcomes.push(outcome);
        told?.(null);
      },
      stop: () => this.operate("stop"),
      result: () => {},
      stopsOrphans: () => true,
      isMonitored: () => this.#executor.recurring().length > 0,
      isBeingFenced: () => false,
      hasQuorum: () => true,
      isReturning: () => false,
      catchUp: (done) => done(),
      shutdowns: { inherited: new Map(), set() {} },
      ruleInput: () => ({ now: localDate(localTime(this.nowMs, UTC)) }),
      hasOlderDc: () => false,
      isDeleted: () => false,
      deletedParameters: () => undefined,
      forgetAttributes: (node) => this.attributes.push(["forget", node]),
      setAttribute: (...words) => this.attributes.push(["set", ...words]),
      requestGone: () => {},
      watchGone: () => {},
    });
  }

  get now() {
    return { monotonicMs: this.nowMs, wallMs: this.nowMs + this.steppedMs };
  }

  /** An operation on the connection, ordered by the cluster. */
  operate(action: string, intervalMs = 0): void {
    this.#callId += 1;
    const request = {
      callId: this.#callId,
      resource: "r1",
      agent: { class: "ocf", provider: "pacemaker", type: "remote" },
      action,
      intervalMs,
      timeoutMs: 20_000,
      startDelayMs: 0,
      parameters: { server: "10.0.0.9" },
      userData: "",
    };
    this.execute({ type: "execute", request });
  }

  execute(event: ExecutorEvent): void {
    for (const effect of this.#executor.step(event, this.now)) {
      if (effect.type === "remote") this.links.operate(effect);
      // Meta-data of the connection's agent.
      if (effect.type === "run") {
        const { run } = effect;
        queueMicrotask(() => this.execute({ type: "run-done", run, outcome: done(1) }));
      }
      if (effect.type === "result") {
        const { request, rc, status } = effect.result;
        this.told.push(`${request.action} ${request.intervalMs}: ${rc}/${status}`);
      }
    }
  }

  #emit(effect: NodeEffect): void {
    this.effects.push(effect);
    if (effect.type === "remote-connect") {
      const { link } = effect;
      queueMicrotask(() => {
        if (!this.reachable) {
          this.links.event(link, { type: "closed", reason: "no route" });
          return;
        }
        this.connected = link;
        const { peer, protocol } = this;
        this.toRemote({ type: "opened", peer, protocol });
        this.links.event(link, { type: "opened", protocol });
      });
    }
    if (effect.type === "remote-send" && this.reachable) {
      const payload = this.alter(this.stock ? asFromPacemaker(effect.payload) : effect.payload);
      queueMicrotask(() => this.toRemote({ type: "message", peer: this.peer, payload }));
    }
  }

  toRemote(event: Parameters<Remoted["step"]>[0]): void {
    for (const effect of this.remoted.step(event, this.now)) {
      if (effect.type === "send" && effect.peer === this.peer && this.reachable) {
        const payload = this.alter(effect.payload);
        const link = this.connected!;
        queueMicrotask(() => this.links.event(link, { type: "message", payload }));
      }
      if (effect.type === "answer") this.answers.push(effect.answer);
      if (effect.type === "log") this.logged.push(effect.message);
      if (effect.type === "set-timer") this.lastDaemonTimer = effect.id;
      if (effect.type === "exit") this.exited = true;
      if (effect.type === "run" && effect.action !== "meta-data") {
        this.runs.push(`${effect.action} ${effect.env["OCF_RESOURCE_INSTANCE"]}`);
      }
      if (effect.type === "run") {
        const { run } = effect;
        queueMicrotask(() => this.toRemote({ type: "run-done", run, outcome: done(this.code) }));
      }
    }
  }

  async settle(): Promise<void> {
    for (let i = 0; i < 50; i++) await Promise.resolve();
  }

  async start(): Promise<void> {
    this.operate("start");
    await this.settle();
  }

  order(operation: string, transitionKey: string, intervalMs = 0, delayMs = 0): boolean {
    const xml =
      `<rsc_op id="7" operation="${operation}" operation_key="d_${operation}_0" on_node="r1" ` +
      'on_node_uuid="r1" router_node="node1"><primitive id="d" class="ocf" provider="pacemaker" ' +
      `type="Dummy"/><attributes CRM_meta_interval="${intervalMs}" ` +
      (delayMs > 0 ? `CRM_meta_start_delay="${delayMs}" ` : "") +
      'CRM_meta_timeout="20000" CRM_meta_on_node="r1"/></rsc_op>';
    return this.links.execute("r1", xml, transitionKey);
  }

  sent(): string[] {
    return this.effects.flatMap((effect) => (effect.type === "remote-send" ? effect.payload : []));
  }

  /** All that was recorded, as text. */
  recorded(): string {
    const inputs = this.outcomes.flatMap(({ changes }) => changes.map((change) => change.input));
    return inputs.map((input) => (input === undefined ? "" : printXml(input))).join("\n");
  }
}
