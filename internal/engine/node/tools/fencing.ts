/** Requests to the fencer, and its replies as the tools get them. */
import { ExitCode, Limits } from "../../../foundations/base/mod.ts";
import { type FenceResult, type FencerEffect, STATUS_CANCELLED } from "../../fencer/mod.ts";
import type { Parts } from "../parts.ts";
import { DONE, failed, type Handler } from "./asked.ts";
import type { FenceHistoryEntry, LocalAnswer } from "./local.ts";
import { viewFor } from "./views.ts";
import { PEER_TIMEOUT_MS } from "./waiting.ts";

const FENCE_TIMEOUT_S = 120;
const DEVICE_TIMEOUT_S = 60;

export const fence: Handler<"fence"> = ({ effects, waiting }, call, asked) => {
  const { timeoutS = FENCE_TIMEOUT_S, delayS = 0, toleranceS = 0, client = "stonith_admin" } = call;
  const fencing = {
    target: call.node,
    action: call.action,
    timeoutMs: timeoutS * 1000,
    delayMs: delayS < 0 ? -1 : delayS * 1000,
    toleranceMs: toleranceS * 1000,
    // `TOOL.PID` for the history; tools may have put their number there themselves.
    client: /\.\d+$/.test(client) ? client : `${client}.${asked.peer.pid}`,
  };
  waiting.add(asked, { timeoutMs: fencing.timeoutMs + Limits.fenceOvertimeMs }, (requestId) =>
    effects.toFencer({ type: "fence", request: { requestId, ...fencing } }),
  );
};

export const fenceConfirm: Handler<"fenceConfirm"> = ({ effects, waiting }, { node }, asked) => {
  const client = `stonith_admin.${asked.peer.pid}`;
  waiting.add(asked, {}, (requestId) =>
    effects.toFencer({ type: "confirm", requestId, target: node, client }),
  );
};

export const fenceHistory: Handler<"fenceHistory"> = (parts, { node }, { answer }) => {
  answer({ ok: true, value: { entries: historyEntries(parts, node) } });
};

export const fenceHistoryCleanup: Handler<"fenceHistoryCleanup"> = (parts, { node }, asked) => {
  parts.effects.send({ kind: "fence-cleanup", node: node ?? null });
  asked.answer(DONE);
};

export const fenceDevices: Handler<"fenceDevices"> = ({ fencer }, { target }, { answer }) => {
  answer({ ok: true, value: { devices: fencer.devices(target ?? null) } });
};

/** Tools that ask the same share one run: a queue of them at the device would hold up fencing. */
export const fenceDeviceAction: Handler<"fenceDeviceAction"> = (parts, call, asked) => {
  const { device, timeoutS = DEVICE_TIMEOUT_S } = call;
  const operation = call.action === "list" ? "list" : "monitor";
  const mostMs = viewFor(parts.cib, asked.peer) === null ? Infinity : Limits.restrictedDeviceMs;
  const timeoutMs = Math.min(mostMs, Math.max(0, timeoutS) * 1000);
  const wait = { timeoutMs: timeoutMs + PEER_TIMEOUT_MS, key: `${operation} ${device}` };
  parts.waiting.add(asked, wait, (run) =>
    parts.effects.toFencer(
      operation === "list"
        ? { type: "list", requestId: run, device }
        : { type: "device", run, device, agent: "", operation, parameters: {}, timeoutMs },
    ),
  );
};

export function fenceAnswer({ exitStatus, delegate, action, reason }: FenceResult): LocalAnswer {
  if (exitStatus === 0) return { ok: true, value: { delegate, action } };
  const why = exitStatus === ExitCode.NOSUCH ? "No such device" : "Fencing failed";
  return failed({ code: exitStatus, message: reason || why, legacy: -1 });
}

export function deviceAnswer(
  done: Extract<FencerEffect, { type: "device-done" | "list-done" }>,
): LocalAnswer {
  if (done.type === "device-done") {
    const { outcome, stdout, error } = done.outcome;
    // An agent that could not be started has no exit code.
    const code = outcome === "failed" ? ExitCode.ERROR : done.outcome.code;
    return { ok: true, value: { code, output: stdout, exitReason: error ?? null } };
  }
  const output = done.targets.map((target) => `${target}\n`).join("");
  return { ok: true, value: { code: done.exitStatus, output, exitReason: done.reason || null } };
}

/** Newest first. */
export function historyEntries({ fencer }: Parts, node?: string): FenceHistoryEntry[] {
  return fencer.history(node ?? null).map((record) => ({
    id: record.id,
    target: record.target,
    action: record.action,
    state: record.state === "done" ? "success" : record.state === "failed" ? "failed" : "pending",
    client: record.client,
    origin: record.origin,
    delegate: record.delegate,
    completedMs: record.completedMs === 0 ? null : record.completedMs,
    exitReason: record.reason === "" ? null : record.reason,
    ...(record.status === STATUS_CANCELLED && { cancelled: true }),
  }));
}
