/** Answers the tools as the engine does, from the copy. */

import { cleanupOf, removalChanges } from "../../../engine/controller/mod.ts";
import type { LocalAnswer, LocalCommand, LocalRequest } from "../../../engine/node/mod.ts";
import { ExitCode, err, ok } from "../../../foundations/base/mod.ts";
import {
  CibFailures,
  cibVersion,
  formatVersion,
  recordedNodeName,
} from "../../../foundations/cib/mod.ts";
import { parseXml, printXml } from "../../../foundations/xml/mod.ts";
import { type ClusterCopy, warning } from "../../../reports/forecast/mod.ts";
import type { EngineStandIn } from "../frame/environment.ts";
import type { Trial } from "./trial.ts";

type Handler<K extends LocalCommand> = (
  copy: ClusterCopy,
  call: LocalRequest<K>,
  trial: Trial,
) => LocalAnswer<K>;

/** These only look, and at nothing that the copy holds. */
const LOOKING = new Set<LocalCommand>(["info", "attributeQuery", "fenceHistory", "fenceDevices"]);
const DONE = ok({});

const refused = (code: number, message: string) => err({ code, message, legacy: -1 });
const noMember = (node: string) =>
  refused(ExitCode.NOHOST, `Node ${node} is not a member of the cluster`);

const cib: Handler<"cib"> = (copy, { input, ...call }, trial) => {
  const parsed = input === undefined ? null : parseXml(input);
  if (parsed?.ok === false) return refused(ExitCode.DATAERR, parsed.error.message);
  const applied = trial.request(copy, { ...call, ...(parsed && { input: parsed.value }) });
  if (!applied.ok) return applied;
  const { output, changed } = applied.value;
  if (call.operation === "upgrade" && !changed) return err(CibFailures.schemaUnchanged);
  const version = formatVersion(cibVersion(copy.cib));
  return ok({ output: output && printXml(output, { pretty: true }), changed, version });
};

const waitIdle: Handler<"waitIdle"> = (copy, { timeoutMs = Infinity }) => {
  const begun = copy.journal.elapsed;
  copy.settle();
  const { expectedMs, longestMs } = copy.journal.elapsed;
  if (longestMs - begun.longestMs > timeoutMs) {
    copy.unknowns.add(
      `Whether the cluster is done within the ${timeoutMs / 1000} s that the command waits.`,
    );
  }
  return expectedMs - begun.expectedMs > timeoutMs
    ? refused(ExitCode.TIMEOUT, "Timer expired")
    : DONE;
};

const historyDelete: Handler<"historyDelete"> = (copy, { node, resource }) => {
  const isOnline = copy.original.nodesByName.get(node)?.online === true;
  if (!isOnline && cleanupOf(copy.cib, node, resource).offline === null) return noMember(node);
  copy.forgetHistory(node, resource);
  return DONE;
};

const reprobe: Handler<"reprobe"> = (copy, { node }) => {
  if (node !== undefined && !copy.isOnline(node)) return noMember(node);
  for (const { name, online } of copy.original.nodes) {
    if (online && name === (node ?? name)) copy.forgetHistory(name);
  }
  return DONE;
};

const fence: Handler<"fence"> = (copy, { node: given, action, timeoutS = 0 }) => {
  const node = recordedNodeName(copy.cib, given) ?? given;
  if (copy.options.canFence?.(copy.cib, node) === false)
    return refused(ExitCode.NOSUCH, "No such device");
  copy.confirmDown(node);
  copy.journal.fence(node, timeoutS * 1000);
  return ok({ delegate: null, action });
};

const fenceConfirm: Handler<"fenceConfirm"> = (copy, { node: given }) => {
  const node = recordedNodeName(copy.cib, given) ?? given;
  if (copy.isOnline(node)) copy.warn(warning("confirmed-while-running", { node }));
  copy.confirmDown(node);
  return DONE;
};

const removeNode: Handler<"removeNode"> = (copy, { node }, trial) => {
  copy.abandon(node);
  const { online = false, isRemote = false } = copy.settle().nodesByName.get(node) ?? {};
  if (online && !isRemote) {
    return refused(ExitCode.UNSAFE, `Node ${node} is a member of the cluster`);
  }
  const connected = online && !copy.abandoned.has(node);
  for (const change of removalChanges(node, connected)) trial.request(copy, change);
  return DONE;
};

const attributeClearFailures: Handler<"attributeClearFailures"> = (copy, call) => {
  copy.clearFailures(call);
  return DONE;
};

const attributeUpdate: Handler<"attributeUpdate"> = (copy, { node, name, value = null }) => {
  if (node === undefined)
    return refused(
      ExitCode.USAGE,
      "A dry run cannot tell which node is meant: name the node in the command",
    );
  copy.setAttribute(node, name, value);
  return DONE;
};

const HANDLERS: { [K in LocalCommand]?: Handler<K> } = {
  cib,
  waitIdle,
  historyDelete,
  reprobe,
  fence,
  fenceConfirm,
  removeNode,
  attributeClearFailures,
  attributeUpdate,
  fenceHistoryCleanup: () => DONE,
};

/** `acted` is called when a request did something that the configuration does not show. */
export async function engineOf(trial: Trial, acted: () => void): Promise<EngineStandIn> {
  // Before the tool runs: from then on, reading the real CIB would lead here too.
  const copy = await trial.copy();
  return async (command, call) => {
    if (LOOKING.has(command)) return null;
    if (!copy.ok) return refused(ExitCode.DISCONNECT, "Transport endpoint is not connected");
    const handler = HANDLERS[command];
    if (handler === undefined)
      return refused(ExitCode.UNIMPLEMENT_FEATURE, `A dry run cannot simulate '${command}'`);
    const answer = handler(copy.value, call, trial);
    if (answer.ok && command !== "cib" && command !== "waitIdle") {
      trial.changed = copy.value;
      trial.doubtRights();
      acted();
    }
    return answer;
  };
}
