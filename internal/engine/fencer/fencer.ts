import { type Instant, localTime, shell } from "../../foundations/base/mod.ts";
import { localDate } from "../../foundations/cib/mod.ts";
import { HUMAN } from "../../foundations/events/mod.ts";
import type { Element } from "../../foundations/xml/mod.ts";
import { isSbdAgent } from "../sbd/mod.ts";
import { levelsFor, readConfiguration } from "./configuration.ts";
import { Context } from "./context.ts";
import { delays } from "./device-parameters.ts";
import { DeviceQueue, type Work } from "./device-queue.ts";
import { Devices } from "./devices.ts";
import { devicesOf, HeadStart } from "./head-start.ts";
import { History, isPending } from "./history.ts";
import { offerTerms } from "./offer.ts";
import { Operation, type Outcome, STATUS_CANCELLED } from "./operation.ts";
import type { Offer } from "./plan.ts";
import { PowerCheck } from "./power-check.ts";
import { PowerReports } from "./power-reports.ts";
import type {
  FenceAction,
  FenceDevice,
  FenceMessage,
  FenceRecord,
  FenceRequest,
  FenceResult,
  FencerEffect,
  FencerEvent,
  FencerOptions,
  Fencing,
} from "./types.ts";
import {
  fencesItself,
  isMeantFor,
  safeWaitMs,
  WATCHDOG_AGENT,
  WATCHDOG_DEVICE,
} from "./watchdog.ts";

const NO_DEVICE = { exitStatus: 105, status: 10 };

/**
 * The fencer of one node. A request becomes a query that all fencers see in the same order, so that
 * all agree which operations are under way: one for the same target and action joins the first.
 */
export class Fencer {
  readonly #context: Context;
  readonly #queue: DeviceQueue;
  readonly #devices: Devices;
  readonly #headStart: HeadStart;
  readonly #reports: PowerReports;
  readonly #power: PowerCheck;
  readonly #history = new History();
  /** Operations that this node leads, by id. */
  readonly #operations = new Map<string, Operation>();
  /** Requests sent as queries that have not come back yet, by operation id. */
  readonly #asked = new Map<string, FenceRequest>();
  /** Who on this node waits for which operation. */
  readonly #waiting = new Map<string, FenceRequest[]>();
  #members: string[] = [];
  /** The CIB, if time alone can change what it says. */
  #dated: Element | null = null;

  constructor(options: FencerOptions) {
    this.#context = new Context(options);
    this.#queue = new DeviceQueue(this.#context);
    this.#devices = new Devices(this.#context, this.#queue);
    this.#reports = new PowerReports(this.#context, this.#queue, this.#devices);
    this.#headStart = new HeadStart(
      this.#context,
      this.#queue,
      this.#devices,
      this.#reports,
      (request) => this.#fence(request),
    );
    const fencingUnderWay = (): boolean => this.#history.pending().length > 0;
    this.#power = new PowerCheck(this.#context, this.#reports, this.#devices, fencingUnderWay);
  }

  step(event: FencerEvent, now: Instant): FencerEffect[] {
    this.#context.begin(now);
    this.#take(event);
    return this.#context.end();
  }

  /** Newest first; null stands for all targets. */
  history(target: string | null): FenceRecord[] {
    return this.#history.list(target);
  }

  /** An operation that is to switch it off or reboot it is under way. */
  isFencing(target: string): boolean {
    return this.#history.pending().some((each) => each.target === target && each.action !== "on");
  }

  /** Ids of this node's devices; with a target, of those known to fence it. */
  devices(target: string | null): string[] {
    const found = target === null ? this.#devices.all() : this.#devices.known(target);
    const ids = found.map((device) => device.id);
    const { watchdog } = this.#devices.configuration;
    const itself = target === null ? watchdog !== null : fencesItself(watchdog, target);
    return itself ? [...ids, WATCHDOG_DEVICE] : ids;
  }

  /** Null when the configuration does not ask that node to fence itself. */
  watchdogWaitMs(target: string): number | null {
    const { watchdog } = this.#devices.configuration;
    return watchdog !== null && isMeantFor(watchdog, target) ? watchdog.waitMs : null;
  }

  /** Whether a device other than the watchdog may be asked to fence that node. */
  hasDeviceFor(target: string): boolean {
    const devices = devicesOf(this.#devices.configuration.clusterDevices, target);
    return devices.some(({ agent }) => agent !== "fence_watchdog");
  }

  #configure(cib: Element): void {
    const { now, options, self } = this.#context;
    const date = localDate(localTime(now.wallMs, options.timeZone));
    this.#devices.configure(readConfiguration(cib, self, date, options));
    this.#power.configured();
  }

  #take(event: FencerEvent): void {
    if (this.#dated !== null && choosesDevices(event)) this.#configure(this.#dated);
    switch (event.type) {
      case "cib": {
        const dates = event.cib.first("configuration")?.descendants("date_expression") ?? [];
        this.#dated = dates.length > 0 ? event.cib.clone() : null;
        this.#configure(event.cib);
        const { watchdog } = this.#devices.configuration;
        const unfit = watchdog?.unfit ?? null;
        if (unfit !== null && fencesItself(watchdog, this.#context.self))
          this.#context.emit({ type: "unfit", reason: unfit });
        break;
      }
      case "members":
        this.#membersChanged(event.names);
        break;
      case "message":
        this.#message(event.from, event.message);
        break;
      case "silent":
        this.#power.silent(event.target, event.silence);
        break;
      case "fence":
        if (event.split) this.#headStart.grant(event.request, event.split);
        else this.#fence(event.request);
        break;
      case "confirm":
        this.#confirm(event.requestId, event.target, event.client);
        break;
      case "history-cleanup":
        this.#send({ kind: "history-cleanup", target: event.target });
        break;
      case "device":
        this.#device(event);
        break;
      case "cancel":
        this.#queue.withdraw(event.run);
        break;
      case "list":
        this.#list(event.requestId, event.device);
        break;
      case "run-done":
        this.#queue.runDone(event.run, event.outcome);
        break;
      case "timer":
        this.#context.fire(event.id);
        break;
    }
  }

  #send(message: FenceMessage, to: string | null = null): void {
    this.#context.emit({ type: "send", to, message });
  }

  // --- Requests of this node ------------------------------------------------------------------

  #fence(request: FenceRequest): void {
    const { target, action, toleranceMs } = request;
    if (toleranceMs > 0) {
      const since = this.#context.now.monotonicMs - toleranceMs;
      const recent = this.#history.recentSuccess(target, action, since);
      if (recent !== undefined) {
        this.#reply(request, recent);
        return;
      }
    }
    const id = this.#context.options.uuid();
    this.#asked.set(id, request);
    this.#send({
      kind: "query",
      id,
      target,
      action,
      client: request.client,
      timeoutMs: request.timeoutMs,
      delayMs: request.delayMs,
    });
  }

  #confirm(requestId: string, target: string, client: string): void {
    const action: FenceAction = "off";
    const request: FenceRequest = {
      requestId,
      target,
      action,
      client,
      timeoutMs: 0,
      delayMs: 0,
      toleranceMs: 0,
    };
    const record = this.#newRecord(this.#context.options.uuid(), this.#context.self, request);
    this.#waiting.set(record.id, [request]);
    const outcome = { ok: true, exitStatus: 0, status: 0, reason: "", delegate: HUMAN };
    this.#broadcastEnd(record, outcome);
  }

  #newRecord(
    id: string,
    origin: string,
    of: { target: string; action: FenceAction; client: string },
  ): FenceRecord {
    return {
      id,
      target: of.target,
      action: of.action,
      origin,
      client: of.client,
      delegate: null,
      state: "query",
      completedMs: 0,
      exitStatus: 0,
      status: -1,
      reason: "",
    };
  }

  #broadcastEnd(record: FenceRecord, outcome: Outcome, tookMs = 0): void {
    const { ok, exitStatus, status, reason, delegate } = outcome;
    const ended: FenceRecord = {
      ...record,
      state: ok ? "done" : "failed",
      completedMs: this.#context.now.wallMs,
      exitStatus,
      status,
      reason,
      delegate,
    };
    this.#send({ kind: "result", record: ended, tookMs });
  }

  #reply(request: FenceRequest, record: Omit<Outcome, "ok">): void {
    const { requestId, target, action } = request;
    const { exitStatus, status, reason, delegate } = record;
    const result: FenceResult = {
      requestId,
      target,
      action,
      exitStatus,
      status,
      reason,
      delegate,
    };
    this.#context.emit({ type: "reply", result });
  }

  // --- Messages -------------------------------------------------------------------------------

  #message(from: string, message: FenceMessage): void {
    switch (message.kind) {
      case "query":
        this.#query(from, message);
        break;
      case "offers": {
        const { id, offers } = message;
        this.#operations.get(id)?.offered(from, offers);
        this.#disownUnknown(id);
        break;
      }
      case "execute":
        this.#execute(from, message);
        break;
      case "executed": {
        this.#operations.get(message.operation)?.executed(message.token, message.outcome);
        break;
      }
      case "self-fence":
        if (message.target === this.#context.self) this.#context.emit({ type: "self-fence" });
        else
          this.#context.emit({
            type: "cut-off",
            target: message.target,
            operation: message.operation,
          });
        break;
      case "result":
        this.#ended(message.record, message.tookMs);
        break;
      case "history":
        if (message.unknown !== undefined) this.#history.dropPending(message.unknown);
        for (const { id, origin } of message.records.filter(isPending))
          if (origin === this.#context.self) this.#disownUnknown(id);
        this.#headStart.durations.merge(message.tookMs ?? {});
        // What nobody leads any more would never end, and later requests would join it.
        this.#history.merge(
          message.records.filter((each) => !isPending(each) || this.#members.includes(each.origin)),
        );
        break;
      case "history-cleanup":
        this.#history.clean(message.target);
        break;
    }
  }

  /**
   * A node that has just joined cannot know that a request has joined an earlier one, and takes it for an operation.
   * That would never end, and its target would start nothing meanwhile.
   */
  #disownUnknown(id: string): void {
    if (this.#history.get(id) === undefined)
      this.#send({ kind: "history", records: [], unknown: id });
  }

  #query(from: string, query: Query): void {
    const request = this.#asked.get(query.id);
    this.#asked.delete(query.id);
    this.#reports.withdraw();
    const { target, action } = query;
    const pending = this.#history.pending();
    const first = pending.find((record) => record.target === target && record.action === action);
    const leader = this.#leaderOf(from, query);
    if (request !== undefined) this.#wait(first?.id ?? query.id, request);
    if (first !== undefined) {
      this.#context.log(
        "info",
        `Fencing (${action}) of ${target} is already in progress; the request of ${query.client} waits for its result`,
      );
      return;
    }
    const record = this.#newRecord(query.id, leader, query);
    this.#history.put(record);
    this.#headStart.durations.begin(
      record,
      this.#context.now.monotonicMs + Math.max(0, query.delayMs),
    );
    if (leader === this.#context.self) this.#lead(query.id, query);
    else
      this.#context.record({
        kind: "fencing-requested",
        node: target,
        action,
        client: query.client,
        coordinator: leader,
      });
    this.#devices.find(query, (devices) => {
      const usable = devices.filter((device) => !this.#goesUnread(device, query));
      const offers = usable.map((device) => this.#offer(device, query));
      this.#send({ kind: "offers", id: query.id, offers }, leader);
    });
  }

  /**
   * Who leads an operation: the node that was asked, unless it is to go down itself and others are
   * there. It would not live to say that it went well, and would be fenced once more for being lost.
   */
  #leaderOf(from: string, { target, action }: Query): string {
    if (from !== target || action === "on") return from;
    return this.#members.find((name) => name !== target) ?? from;
  }

  #wait(id: string, request: FenceRequest): void {
    this.#waiting.set(id, [...(this.#waiting.get(id) ?? []), request]);
  }

  /** This node leads the operation from here on. */
  #lead(id: string, request: Fencing): void {
    const levels = levelsFor(this.#devices.configuration, request.target);
    const beganMs = this.#context.now.monotonicMs;
    const conclude = (outcome: Outcome): void => {
      const record = this.#history.get(id);
      const tookMs = Math.floor(this.#context.now.monotonicMs - beganMs);
      if (record !== undefined) this.#broadcastEnd(record, outcome, tookMs);
    };
    const operation = new Operation(this.#context, id, request, {
      members: this.#members,
      levels,
      devices: this.#devices.configuration.clusterDevices,
      watchdogMs: this.#selfFencingMs(request),
      conclude,
      release: () => this.#operations.delete(id),
    });
    this.#operations.set(id, operation);
    const { target, action, client } = request;
    this.#context.record({
      kind: "fencing-requested",
      node: target,
      action,
      client,
      coordinator: null,
    });
  }

  /** How long to wait for the target's watchdog; null when it has none to count on. */
  #selfFencingMs({ target, action }: Fencing): number | null {
    const { watchdog } = this.#devices.configuration;
    if (watchdog === null || !fencesItself(watchdog, target)) return null;
    const { options } = this.#context;
    const proof = options.watchdogProofOf?.(options.nodeIdOf(target) ?? 0);
    if (proof === "failed") {
      this.#context.log(
        "warning",
        `The watchdog of ${target} has failed its test, so waiting does not fence that node`,
      );
      return null;
    }
    const watchdogTimeoutMs = Math.max(options.watchdogTimeoutMs ?? 0, Number(proof) || 0);
    if (action === "on" || options.leftDisarmed?.(target) !== true)
      return safeWaitMs(watchdog, { ...options, watchdogTimeoutMs });
    this.#context.log(
      "warning",
      `No watchdog will reset ${target}, which was stopped with services running: start the ` +
        `cluster there, or power it off and run '${shell`pcs stonith confirm ${target}`}'`,
    );
    return null;
  }

  /** A poison pill counts as delivered even if no watcher reads it. SBD stops with the cluster. */
  #goesUnread({ agent }: FenceDevice, { target, action }: Fencing): boolean {
    if (!isSbdAgent(agent) || action === "on") return false;
    if (this.#context.options.lacksSbdWatcher?.(target) === true) {
      this.#context.log(
        "warning",
        `This node cannot send a poison pill to ${target}, because SBD does not run here with disks: run ` +
          "'pcs stonith sbd enable' with the disks and restart the cluster, or delete the fence device",
      );
      return true;
    }
    if (this.#context.options.leftDisarmed?.(target) !== true) return false;
    this.#context.log(
      "warning",
      `No poison pill will reset ${target}, which was stopped with services running: start the ` +
        `cluster there, or power it off and run '${shell`pcs stonith confirm ${target}`}'`,
    );
    return true;
  }

  #offer(device: FenceDevice, query: Query): Offer {
    const off = this.#members.includes(query.target) ? [] : this.#reports.sayingOff(query.target);
    return {
      ...(off.some(({ id }) => id === device.id) && { saysOff: true }),
      node: this.#context.self,
      device: device.id,
      verified: this.#devices.isVerified(device.id),
      ...offerTerms(device, this.#context.options.agentInfo(device.agent), query),
    };
  }

  /** We were chosen to do it. */
  #execute(from: string, order: Execute): void {
    const answer = (outcome: Outcome): void => {
      const { operation, token } = order;
      this.#send({ kind: "executed", operation, token, outcome }, from);
    };
    const device = this.#devices.get(order.device);
    if (device === undefined) {
      const reason = `the fence device ${order.device} is no longer available on this node`;
      answer({ ok: false, ...NO_DEVICE, reason, delegate: null });
      return;
    }
    const { action, target, timeoutMs } = order;
    const done = (work: Work): void => answer(this.#outcome(work));
    // The second half of a reboot is better late than never.
    const powersUp = action === "on" && this.#history.get(order.operation)?.action === "reboot";
    const owner = powersUp ? null : order.operation;
    const start = (): void => this.#queue.perform(device, action, target, timeoutMs, done, owner);
    const delayMs = this.#delayOf(device, order);
    if (delayMs <= 0) {
      start();
      return;
    }
    this.#context.log(
      "notice",
      `Delaying fencing (${action}) of ${target} with ${device.id} by ${delayMs}ms`,
    );
    this.#context.setTimer(`f:delay:${order.operation}`, delayMs, start);
  }

  #outcome(work: Work): Outcome {
    const { ok, status, reason } = work;
    return { ok, exitStatus: ok ? 0 : 1, status, reason, delegate: this.#context.self };
  }

  /** What was asked for, the device's base, and a random part up to its maximum. */
  #delayOf(device: FenceDevice, order: Execute): number {
    if (order.delayMs < 0 || order.action === "on") return 0;
    const { baseMs, maxMs } = delays(device, order.target);
    const span = maxMs - baseMs;
    const extra = span > 0 ? this.#context.options.random() % (span + 1) : 0;
    return order.delayMs + baseMs + extra;
  }

  /** An operation ended: every node hears it at the same place of the order, and dates it itself. */
  #ended(told: FenceRecord, tookMs = 0): void {
    const { monotonicMs, wallMs } = this.#context.now;
    const record = { ...told, completedMs: wallMs };
    const pending = this.#history.get(record.id);
    if (pending !== undefined && record.state === "done") this.#headStart.measure(pending);
    this.#history.witness(record, monotonicMs);
    // What still waits for its turn would hit the target when it is back.
    this.#context.clearTimer(`f:delay:${record.id}`);
    this.#queue.withdraw(record.id);
    if (record.state === "done" && record.action !== "on") this.#reports.forget(record.target);
    if (record.delegate === HUMAN) this.#spare(record.target);
    const byUs = record.origin === this.#context.self;
    const sawBegin = pending !== undefined && this.#headStart.durations.sawBegin(pending);
    this.#context.emit({ type: "notify", record, byUs, tookMs, sawBegin });
    const { action, target, delegate, client, reason } = record;
    const isBack =
      record.status === STATUS_CANCELLED &&
      [target, record.origin].every((name) => this.#members.includes(name));
    const end = { delegate, succeeded: record.state === "done", reason, ...(isBack && { isBack }) };
    this.#context.record({ kind: "fencing-ended", node: target, action, client, ...end });
    const waiting = this.#waiting.get(record.id) ?? [];
    this.#waiting.delete(record.id);
    if (record.state === "done" && action !== "on")
      waiting.push(...this.#headStart.callOff(target));
    for (const request of waiting) this.#reply(request, record);
  }

  /** Somebody may be repairing it, and services wait for the fencing to end. */
  #spare(target: string): void {
    this.#queue.spare(target);
    for (const operation of this.#operations.values()) {
      if (operation.request.target === target) operation.confirmed();
    }
  }

  // --- Membership -----------------------------------------------------------------------------

  #membersChanged(names: string[]): void {
    const before = this.#members;
    this.#members = names;
    this.#power.membersChanged(names);
    const come = names.filter((name) => !before.includes(name));
    for (const name of come) {
      this.#queue.spare(name);
      this.#reports.forget(name);
    }
    for (const request of come.flatMap((name) => this.#headStart.callOff(name))) {
      const reason = `the fencing was cancelled, because ${request.target} has rejoined the cluster`;
      this.#reply(request, { exitStatus: 1, status: 1, reason, delegate: null });
    }
    const left = before.filter((name) => !names.includes(name));
    // A node that was cut off from the leader may have told all that it failed, while it goes on.
    const awaited = [...this.#waiting.keys()].flatMap((id) => this.#history.get(id) ?? []);
    for (const record of new Set([...this.#history.pending(), ...awaited])) {
      if (!left.includes(record.origin)) continue;
      // Nobody leads it any more. Whoever needs it asks again.
      const reason = `${record.origin}, which coordinated the fencing, has left the cluster`;
      const failure = { state: "failed", exitStatus: 1, status: STATUS_CANCELLED, reason } as const;
      this.#ended({ ...record, ...failure });
    }
    for (const operation of this.#operations.values()) {
      if (come.includes(operation.request.target)) operation.returned();
      else if (come.length > 0) operation.joined();
      for (const name of left) operation.left(name);
    }
    const stayed = before.filter((name) => names.includes(name)).sort();
    if (come.length > 0 && stayed[0] === this.#context.self) {
      const records = this.#history.list(null).reverse();
      this.#send({ kind: "history", records, tookMs: this.#headStart.durations.all() });
    }
  }

  // --- Devices on this node -------------------------------------------------------------------

  #device(event: Extract<FencerEvent, { type: "device" }>): void {
    const { run, operation, timeoutMs, agent, parameters } = event;
    const finish = (work: Work): void => this.#deviceDone(run, work);
    if (operation === "remove") {
      this.#devices.remove(event.device);
      finish({ ok: true, code: 0, status: 0, reason: "", output: "", runMs: 0 });
      return;
    }
    if (operation === "register" && agent !== WATCHDOG_AGENT) {
      this.#devices.register({ id: event.device, agent, parameters, source: "api" });
    }
    if (agent === WATCHDOG_AGENT || (agent === "" && event.device === WATCHDOG_DEVICE)) {
      this.#watchdogDevice(event.device, finish);
      return;
    }
    const device = this.#devices.get(event.device);
    if (device === undefined) {
      const reason = `No such device: ${event.device}`;
      const missing = { ok: false, code: 1, status: 10, output: "", runMs: 0 };
      finish({ ...missing, reason, errno: "ENODEVICE" });
      return;
    }
    const monitored = (work: Work): void => {
      this.#devices.verify(device.id, work.ok);
      finish(work);
    };
    this.#queue.perform(device, "monitor", null, timeoutMs, monitored, run);
  }

  /** Self-fencing needs no agent: it works where it is configured. */
  #watchdogDevice(id: string, finish: (work: Work) => void): void {
    let reason = "";
    if (this.#devices.configuration.watchdog === null)
      reason = "Watchdog fence device not configured";
    else if (id !== WATCHDOG_DEVICE)
      reason = `${WATCHDOG_AGENT} works only in a fence device that is named '${WATCHDOG_DEVICE}'`;
    const ok = reason === "";
    finish({ ok, code: ok ? 0 : 1, status: ok ? 0 : 10, reason, output: "", runMs: 0 });
  }

  #deviceDone(run: string, work: Work): void {
    const common = { stdout: work.output, stderr: "", error: work.reason, runMs: work.runMs };
    if (work.errno !== undefined) {
      const outcome = { outcome: "failed", code: 0, errno: work.errno, ...common } as const;
      this.#context.emit({ type: "device-done", run, outcome });
      return;
    }
    const outcome = {
      outcome: work.status === 2 ? ("timeout" as const) : ("exited" as const),
      code: work.ok ? 0 : 1,
      ...common,
    };
    this.#context.emit({ type: "device-done", run, outcome });
  }

  #list(requestId: string, id: string): void {
    const done = (exitStatus: number, targets: string[], reason: string): void =>
      this.#context.emit({ type: "list-done", requestId, exitStatus, targets, reason });
    const device = this.#devices.get(id);
    if (device === undefined) {
      done(NO_DEVICE.exitStatus, [], `No such device: ${id}`);
      return;
    }
    this.#queue.perform(device, "list", null, 60_000, (work) => {
      const lines = work.output.split("\n").filter((line) => line.trim() !== "");
      done(work.ok ? 0 : 1, work.ok ? lines : [], work.reason);
    });
  }
}

type Query = Extract<FenceMessage, { kind: "query" }>;

type Execute = Extract<FenceMessage, { kind: "execute" }>;

function choosesDevices(event: FencerEvent): boolean {
  if (event.type === "message") return event.message.kind === "query";
  return event.type === "fence" || event.type === "device" || event.type === "list";
}
