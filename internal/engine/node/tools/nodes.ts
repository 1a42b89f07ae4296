/** Requests about nodes and their controllers. */

import { ExitCode } from "../../../foundations/base/mod.ts";
import { removalChanges } from "../../controller/mod.ts";
import { toWire } from "../group/messages.ts";
import { leftWithoutStopping, routerOf } from "../remote/takeover.ts";
import { DONE, failed, type Handler, stillMember } from "./asked.ts";
import { quorumNote } from "./cib.ts";
import { clusterInfo } from "./info.ts";
import { viewFor } from "./views.ts";
import { PEER_TIMEOUT_MS } from "./waiting.ts";

/** For a tool on a remote node, "this node" is that one. */
export const info: Handler<"info"> = (parts, _call, { peer, answer }) => {
  const { remote } = peer;
  const view = viewFor(parts.cib, peer);
  const sight = {
    ...(view?.isPartial && ({ partialView: true } as const)),
    ...(view?.hidesConfiguration && ({ hiddenConfiguration: true } as const)),
  };
  const there = remote === undefined ? {} : { nodeName: remote, uuid: remote, nodeId: 0 };
  answer({ ok: true, value: { ...clusterInfo(parts), ...there, ...sight } });
};

export const waitIdle: Handler<"waitIdle"> = ({ effects, waiting }, call, asked) => {
  const wait = { timeoutMs: call.timeoutMs || PEER_TIMEOUT_MS, idle: true };
  waiting.add(asked, wait, (token) => effects.send({ kind: "wait-idle", token }));
};

export const controllerStatus: Handler<"controllerStatus"> = (parts, { node }, asked) => {
  const { effects, options, waiting } = parts;
  if (node === options.nodeName && clusterInfo(parts).state === "starting") {
    return asked.answer({ ok: true, value: { node, state: "S_PENDING", isDc: false } });
  }
  waiting.add(asked, {}, (token) => effects.send({ kind: "ask-status", to: node ?? null, token }));
};

export const removeNode: Handler<"removeNode"> = (parts, { node }, { peer, answer }) => {
  const { attributes, changes, membership } = parts;
  if (membership.nodes().some(({ name }) => name === node)) return answer(stillMember(node));
  const connected = routerOf(parts.cib, node) !== undefined;
  if (!connected) attributes.request({ task: "peer-remove", nodes: [node], user: peer.user });
  const inUse = connected || leftWithoutStopping(parts.cib, node);
  const requests = removalChanges(node, inUse).map(toWire);
  changes.ofClient(requests, peer, (result) =>
    answer(
      "failure" in result ? failed(result.failure) : { ok: true, value: quorumNote(parts, result) },
    ),
  );
};

export const shutdown: Handler<"shutdown"> = ({ leaving }, _call, { peer, answer }) => {
  if (peer.remote !== undefined) {
    const message =
      "pacemakerd cannot be shut down from a remote node: run the command on a cluster node";
    return answer(failed({ code: ExitCode.USAGE, message, legacy: -22 }));
  }
  leaving.stop();
  answer(DONE);
};

export const refreshCheck: Handler<"refreshCheck"> = ({ sharedCheck }, _call, { answer }) => {
  sharedCheck.refresh();
  answer(DONE);
};

/** A remote node is not trusted with advice that root follows on the cluster nodes. */
export const shareCheck: Handler<"shareCheck"> = (
  { sharedCheck },
  { result },
  { peer, answer },
) => {
  if (peer.remote === undefined) sharedCheck.share(result);
  answer(DONE);
};
