/** Stands in for pacemaker-fenced. */
import { ExitCode } from "../../../../foundations/base/mod.ts";
import { OpStatus } from "../../../executor/mod.ts";
import type { FenceHistoryEntry, LocalCommand, LocalReply, WatchLine } from "../../tools/local.ts";
import { type Attributes, orZero, tag, word } from "../lrmd/xml.ts";
import { FORGET_NODE, formality, type Service, served, type Tool } from "./service.ts";
import { FenceOption, FenceState } from "./words.ts";

/** Tools up to Pacemaker 2.1.2 read only `st_rc`, a negative errno. */
const SUCCESS = { "rc-code": ExitCode.OK, "op-status": OpStatus.DONE, st_rc: 0 };
const FAILURE = { "op-status": OpStatus.ERROR, st_rc: -201 };
const FAILURE_BY_CODE: Record<number, Attributes> = {
  [ExitCode.NOSUCH]: { "op-status": OpStatus.NO_FENCE_DEVICE, st_rc: -19 },
  [ExitCode.TIMEOUT]: { "op-status": OpStatus.TIMEOUT, st_rc: -62 },
  [ExitCode.INSUFFICIENT_PRIV]: { "op-status": OpStatus.INVALID, st_rc: -13 },
  [ExitCode.UNIMPLEMENT_FEATURE]: { "op-status": OpStatus.NOT_SUPPORTED, st_rc: -95 },
};

function outcome(code: number, reason: string | null): Attributes {
  if (code === ExitCode.OK) return SUCCESS;
  return { "rc-code": code, ...(FAILURE_BY_CODE[code] ?? FAILURE), "exit-reason": reason };
}

function reply(tool: Tool, result: Attributes = SUCCESS, data = ""): void {
  const [st_op, st_callid] = [tool.request.get("st_op"), tool.request.get("st_callid")];
  const head = { t: "stonith-ng", st_op, st_callid, st_clientid: tool.session };
  tool.reply(tag("st-reply", { ...head, ...result }, tag("st_calldata", {}, data)));
}

function ask<K extends LocalCommand>(
  tool: Tool,
  command: K,
  body: object,
  then: (value: LocalReply<K>) => void = () => reply(tool),
): void {
  tool.ask(command, body, (answer) =>
    answer.ok ? then(answer.value) : reply(tool, outcome(answer.error.code, answer.error.message)),
  );
}

function whoFencedWhom(entry: FenceHistoryEntry): Attributes {
  return {
    st_target: entry.target,
    st_device_action: entry.action,
    st_origin: entry.origin,
    st_delegate: entry.delegate,
    st_clientname: entry.client,
  };
}

function historyEntry(entry: FenceHistoryEntry): string {
  const completedMs = Math.floor(entry.completedMs ?? 0);
  return tag("st_execute", {
    ...whoFencedWhom(entry),
    st_date: Math.floor(completedMs / 1000),
    st_date_nsec: (completedMs % 1000) * 1_000_000,
    st_state: FenceState[entry.state],
    "exit-reason": entry.exitReason,
  });
}

function notify(tool: Tool, topic: string, result: Attributes = SUCCESS, data = ""): void {
  const head = { t: "st_notify", subt: topic, st_op: topic, ...result };
  tool.event(tag("notify", head, tag("st_calldata", {}, data)));
}

function endedIn(line: WatchLine): FenceHistoryEntry[] {
  return line.type === "fencing" ? line.entries.filter(({ state }) => state !== "pending") : [];
}

/** stonith_admin takes its exit code from this when it comes before the reply. */
function failureOf({ delegate, exitReason }: FenceHistoryEntry): Attributes {
  return outcome(delegate === null ? ExitCode.NOSUCH : ExitCode.ERROR, exitReason);
}

function follow(tool: Tool, topic: string): void {
  if (topic === "st_notify_history")
    tool.watch(topic, { fencing: true }, () => notify(tool, topic));
  if (topic !== "st_notify_fence") return;
  tool.watch(topic, { fencing: true }, (line, last) => {
    const told = new Set(endedIn(last).map(({ id }) => id));
    for (const entry of endedIn(line).filter(({ id }) => !told.has(id))) {
      const result = entry.state === "success" ? SUCCESS : failureOf(entry);
      notify(tool, topic, result, tag(topic, { ...whoFencedWhom(entry), st_remote_op: entry.id }));
    }
  });
}

const target = { st_target: word.optional(), st_callopt: orZero };
const action = { ...target, st_device_action: word, st_timeout: orZero };

export const fencerService: Service = {
  kindIn: "st_op",
  dataIn: "st_calldata",
  refuse: (tool) => reply(tool, outcome(ExitCode.UNIMPLEMENT_FEATURE, "Not from a remote node")),
  requests: [
    formality("register", "A tool says who it is", (tool) => reply(tool)),
    FORGET_NODE,
    served(
      "st_notify",
      "Follows fencing",
      { st_notify_activate: word.default(""), st_notify_deactivate: word.default("") },
      (tool, topics) => {
        follow(tool, topics.st_notify_activate);
        tool.unwatch(topics.st_notify_deactivate);
        tool.acknowledge(tag("ack", { status: 0 }));
      },
    ),
    served("st_query", "Fence devices", target, (tool, { st_target }) =>
      ask(tool, "fenceDevices", { target: st_target }, ({ devices }) =>
        reply(tool, SUCCESS, devices.map((id) => tag("st_device_id", { id, agent: "" })).join("")),
      ),
    ),
    served("st_fence_history", "Shows or forgets fencing history", target, (tool, fields) => {
      const call = { node: fields.st_target };
      if (fields.st_callopt & FenceOption.cleanUp) return ask(tool, "fenceHistoryCleanup", call);
      ask(tool, "fenceHistory", call, ({ entries }) =>
        reply(tool, SUCCESS, tag("st_history", {}, entries.map(historyEntry).join(""))),
      );
    }),
    served(
      "st_execute",
      "Asks a fence device",
      { ...action, st_device_id: word },
      (tool, asked) => {
        const call = { device: asked.st_device_id, action: asked.st_device_action };
        ask(tool, "fenceDeviceAction", { ...call, timeoutS: asked.st_timeout || null }, (done) =>
          reply(tool, { ...outcome(done.code, done.exitReason), st_output: done.output }),
        );
      },
    ),
    served(
      "st_fence",
      "Fences a node, or confirms that it is down",
      { ...action, st_tolerance: orZero, st_delay: orZero },
      (tool, { st_target: node, ...asked }) => {
        if (asked.st_callopt & FenceOption.confirm) return ask(tool, "fenceConfirm", { node });
        ask(tool, "fence", {
          node,
          action: asked.st_device_action,
          timeoutS: asked.st_timeout || null,
          toleranceS: asked.st_tolerance,
          delayS: asked.st_delay,
        });
      },
    ),
  ],
};
