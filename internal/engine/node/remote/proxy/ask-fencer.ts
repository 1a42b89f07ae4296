/** Questions to pacemaker-fenced. */
import { ExitCode, ok } from "../../../../foundations/base/mod.ts";
import type { Element } from "../../../../foundations/xml/mod.ts";
import { OpStatus } from "../../../executor/mod.ts";
import { DONE, failed } from "../../tools/asked.ts";
import type { FenceHistoryEntry } from "../../tools/local.ts";
import { type Attributes, tag } from "../lrmd/xml.ts";
import type { Asker, Question } from "./conversation.ts";
import { FenceOption, FenceState, ownWord } from "./words.ts";

const TIMEOUT_S = 120;
const CLIENT = { t: "stonith-ng", st_clientname: "stonith_admin", st_callid: 1 };

export const FOLLOW_FENCING: Question = {
  server: "stonith-ng",
  xml: tag("notify", { ...CLIENT, st_op: "st_notify", st_notify_activate: "st_notify_history" }),
};

function question(op: string, data: Attributes, options = 0): Question {
  const { st_timeout = TIMEOUT_S, st_delay } = data;
  const st_callopt = options | FenceOption.synchronous;
  const inner = tag("st_calldata", {}, tag("st_device_id", data));
  const head = { ...CLIENT, st_op: op, st_callopt, st_timeout, st_delay };
  return { server: "stonith-ng", xml: tag("stonith_command", head, inner) };
}

/** Null when it went well. */
function failureOf(reply: Element) {
  if (Number(reply.get("st_rc") ?? reply.get("rc-code") ?? -1) === 0) return null;
  const noDevice = Number(reply.get("op-status")) === OpStatus.NO_FENCE_DEVICE;
  const message = reply.get("exit-reason") ?? (noDevice ? "No such device" : "Fencing failed");
  return failed({ code: noDevice ? ExitCode.NOSUCH : ExitCode.ERROR, message, legacy: -1 });
}

function historyEntry(entry: Element, index: number): FenceHistoryEntry {
  const text = (name: string): string => entry.get(name) ?? "";
  return {
    id: String(index),
    target: text("st_target"),
    action: text("st_device_action"),
    state: ownWord(FenceState, Number(text("st_state"))) ?? "pending",
    client: text("st_clientname"),
    origin: text("st_origin"),
    delegate: entry.get("st_delegate"),
    completedMs: Number(text("st_date")) * 1000 + Number(text("st_date_nsec")) / 1e6 || null,
    exitReason: entry.get("exit-reason"),
  };
}

export const fence: Asker<"fence"> = function* ({ node, action, ...call }) {
  const times = { st_timeout: call.timeoutS, st_tolerance: call.toleranceS, st_delay: call.delayS };
  const data = { st_target: node, st_device_action: action, ...times };
  const reply = yield question("st_fence", data, FenceOption.selfFencing);
  return failureOf(reply) ?? ok({ delegate: reply.get("st_delegate"), action });
};

export const fenceConfirm: Asker<"fenceConfirm"> = function* ({ node }) {
  const data = { st_target: node, st_device_action: "off" };
  return failureOf(yield question("st_fence", data, FenceOption.confirm)) ?? DONE;
};

export const fenceHistory: Asker<"fenceHistory"> = function* ({ node }) {
  const reply = yield { ...question("st_fence_history", { st_target: node }), repeatable: true };
  const entries = reply.descendants("st_execute").map(historyEntry);
  const date = ({ completedMs }: FenceHistoryEntry) => completedMs ?? Number.MAX_VALUE;
  return failureOf(reply) ?? ok({ entries: entries.toSorted((a, b) => date(b) - date(a)) });
};

export const fenceHistoryCleanup: Asker<"fenceHistoryCleanup"> = function* ({ node }) {
  const reply = yield question("st_fence_history", { st_target: node }, FenceOption.cleanUp);
  return failureOf(reply) ?? DONE;
};

export const fenceDevices: Asker<"fenceDevices"> = function* ({ target }) {
  const data = { st_target: target, st_device_action: "off" };
  // Without the option, the member that drives this node lists no device for itself.
  const reply = yield question("st_query", data, FenceOption.selfFencing);
  const devices = [...reply.walk()].filter((each) => each.has("agent")).map(({ id }) => id);
  return failureOf(reply) ?? ok({ devices });
};

export const fenceDeviceAction: Asker<"fenceDeviceAction"> = function* (call) {
  const reply = yield question("st_execute", {
    st_device_id: call.device,
    st_device_action: call.action,
    st_target: call.target,
    st_timeout: call.timeoutS,
  });
  // Pacemaker monitors a device only where it is started; its own tool, too, then asks for the list.
  if (call.action === "monitor" && failureOf(reply) !== null)
    return yield* fenceDeviceAction({ ...call, action: "list" });
  const { code = ExitCode.OK, message = null } = failureOf(reply)?.error ?? {};
  return ok({ code, output: reply.get("st_output") ?? "", exitReason: message });
};
