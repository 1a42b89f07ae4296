import {
  ExitCode,
  execStatusText,
  exitText,
  localTime,
  PACEMAKER_VERSION,
  type TimeZone,
} from "../../../foundations/base/mod.ts";
import { configurationCopy, type DateTime, localDate } from "../../../foundations/cib/mod.ts";
import type { Element } from "../../../foundations/xml/mod.ts";
import { type OperationResult, OpStatus } from "../../executor/mod.ts";
import type { FenceRecord } from "../../fencer/mod.ts";
import type { NodeEffect } from "../types.ts";
import { type AlertCall, type AlertKind, BUILT_IN_ALERT, readAlerts } from "./config.ts";
import { type AlertOutcome, AlertQueue } from "./queue.ts";
import { formatTime } from "./time.ts";

export interface AlertsOptions {
  timeZone: TimeZone;
  emit(effect: NodeEffect): void;
  nowMs(): number;
}

/**
 * Calls the configured alert agents for what happens in the cluster. An agent that hangs or fails
 * holds up nothing but its own later calls.
 */
export class Alerts {
  readonly #options: AlertsOptions;
  #cib: Element | null = null;
  /** Counts calls; agents order by it. */
  #sequence = 0;
  /** By id of the alert or recipient, while it has calls under way. */
  readonly #queues = new Map<string, AlertQueue>();

  constructor(options: AlertsOptions) {
    this.#options = options;
  }

  configure(cib: Element): void {
    this.#cib = cib.first("configuration")?.first("alerts") ? configurationCopy(cib) : null;
  }

  node(node: { name: string; uuid: string }, state: "member" | "lost"): void {
    this.#event("node", null, { node: node.name, nodeid: node.uuid, desc: state });
  }

  fencing(record: FenceRecord): void {
    const ok = record.exitStatus === ExitCode.OK;
    const why = ok
      ? ""
      : ` (${record.reason === "" ? exitText(record.exitStatus) : record.reason})`;
    const result = ok ? "OK" : statusText(record.status, record.exitStatus);
    const by = record.delegate ?? "the cluster";
    this.#event("fencing", null, {
      node: record.target,
      desc:
        `Operation ${record.action} of ${record.target} by ${by} for ` +
        `${record.client}@${record.origin}: ${result}${why} (ref=${record.id})`,
      task: "st_notify_fence",
      rc: String(ok ? 0 : fencingError(record.status)),
    });
  }

  /** `node` is where it was executed. Probes that found what was expected are no news. */
  resource(node: string, result: OperationResult, targetRc: number): void {
    const { request, status, rc } = result;
    const probe = request.action === "monitor" && request.intervalMs === 0;
    if (probe && status === OpStatus.DONE && rc === targetRc) return;
    this.#event("resource", null, {
      node,
      rsc: request.resource,
      task: request.action,
      interval: String(request.intervalMs),
      target_rc: String(targetRc),
      status: String(status),
      rc: String(rc),
      exec_time: String(Math.round(result.execTimeMs)),
      desc: statusText(status, rc),
    });
  }

  attribute(node: { name: string; uuid: string }, name: string, value: string | null): void {
    this.#event("attribute", name, {
      node: node.name,
      // A remote node's id is its name, and agents expect a number.
      nodeid: /^\d+$/.test(node.uuid) ? node.uuid : "0",
      attribute_name: name,
      attribute_value: value ?? "",
    });
  }

  /** An agent's run ended. */
  done(run: string, outcome: AlertOutcome): void {
    const id = run.slice("al/".length, run.lastIndexOf("/"));
    const queue = this.#queues.get(id);
    queue?.done(run, outcome);
    if (queue?.idle === true) this.#queues.delete(id);
  }

  #event(kind: AlertKind, attribute: string | null, values: Record<string, string>): void {
    if (this.#cib === null) return;
    // Rules go by time, too.
    for (const call of readAlerts(this.#cib, this.#now())) {
      if (call.path === BUILT_IN_ALERT || !call.kinds.has(kind)) continue;
      if (attribute !== null && call.attributes?.has(attribute) === false) continue;
      this.#call(call, { kind, ...values });
    }
  }

  #call(call: AlertCall, values: Record<string, string>): void {
    const { environment: configured, path, timeoutMs, timestampFormat: format } = call;
    const nowMs = this.#options.nowMs();
    const seconds = Math.floor(nowMs / 1000);
    const zone = this.#options.timeZone(seconds);
    const all: Record<string, string> = {
      ...values,
      version: PACEMAKER_VERSION,
      node_sequence: String(++this.#sequence),
      recipient: call.recipient ?? "",
      timestamp_epoch: String(seconds),
      timestamp_usec: String(Math.floor((nowMs - seconds * 1000) * 1000)).padStart(6, "0"),
    };
    if (format !== "") all["timestamp"] = formatTime(format, nowMs, zone.offset / 60, zone.name);
    const env = { ...configured };
    for (const [name, value] of Object.entries(all)) env[`CRM_alert_${name}`] = value;
    const queue = this.#queues.get(call.id) ?? new AlertQueue(call.id, this.#options.emit);
    this.#queues.set(call.id, queue);
    queue.add({ type: "run-alert", run: `al/${call.id}/${this.#sequence}`, path, env, timeoutMs });
  }

  #now(): DateTime {
    return localDate(localTime(this.#options.nowMs(), this.#options.timeZone));
  }
}

/** The legacy error number that agents get for fencing that failed. */
function fencingError(status: number): number {
  switch (status) {
    case OpStatus.TIMEOUT:
      return -62;
    case OpStatus.NO_FENCE_DEVICE:
      return -19;
    default:
      return -201;
  }
}

/** What came of an operation, in words: its exit code's where it ran to its end. */
function statusText(status: number, rc: number): string {
  return status === OpStatus.DONE ? exitText(rc) : execStatusText(status);
}
