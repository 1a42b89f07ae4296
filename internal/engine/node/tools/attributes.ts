/** Requests about transient node attributes. */

import { ExitCode, Limits } from "../../../foundations/base/mod.ts";
import { CibFailures } from "../../../foundations/cib/mod.ts";
import type { AttributeRequest } from "../../attributes/mod.ts";
import type { Parts } from "../parts.ts";
import type { Peer } from "../types.ts";
import { DONE, failed, type Handler } from "./asked.ts";
import { clusterInfo } from "./info.ts";
import type { AttributeUpdateCall } from "./local.ts";
import { accessToValues, type NodeAttribute } from "./rights.ts";
import { viewFor } from "./views.ts";

const TASKS = {
  update: "update",
  both: "update-both",
  delay: "update-delay",
  refresh: "refresh",
} as const;

const FULL = failed({
  code: ExitCode.CANTCREAT,
  message: `The node attributes would exceed ${Limits.attributeTableCharacters} characters: delete some`,
  legacy: -28,
});

export const attributeUpdate: Handler<"attributeUpdate"> = (parts, call, asked) => {
  const { attributes, membership, options, waiting } = parts;
  const request = attributeRequest(parts, call, asked.peer);
  if (!attributes.hasRoomFor(request)) return asked.answer(FULL);
  const { wait = "none" } = call;
  if (wait === "none") {
    // The answer first: the ring, once woken, takes the processor from us.
    asked.answer(DONE);
    return attributes.request(request);
  }
  const from = wait === "local" ? [options.nodeName] : membership.nodes().map(({ name }) => name);
  waiting.add(asked, { from }, (token) =>
    attributes.request({ ...request, wait: { token, for: wait } }),
  );
};

/** What names no node means the one where the tool is. */
function attributeRequest(parts: Parts, call: AttributeUpdateCall, peer: Peer): AttributeRequest {
  const node = call.node ?? peer.remote;
  const remote =
    node !== undefined &&
    (node === peer.remote || clusterInfo(parts).remotes.some(({ name }) => name === node));
  // Believed of a cluster node, it would turn that node's state into a remote node's.
  const saidRemote =
    call.isRemote === true &&
    node !== undefined &&
    !parts.names.all().some(({ name, uuid }) => name === node || uuid === node);
  return {
    task: TASKS[call.kind ?? "update"],
    name: call.name,
    pattern: call.regex === true,
    value: call.value ?? null,
    nodes: [node ?? parts.options.nodeName],
    dampenMs: call.dampenMs ?? null,
    private: call.private === true,
    set: call.setId ?? null,
    setType: call.setType === "utilization" ? "utilization" : "instance_attributes",
    user: peer.user,
    remote: remote || saidRemote,
  };
}

export const attributeQuery: Handler<"attributeQuery"> = (parts, call, { peer, answer }) => {
  const { attributes, options } = parts;
  const { name } = call;
  const one = call.node ?? peer.remote ?? options.nodeName;
  const of = call.allNodes === true ? null : one;
  const held: Required<NodeAttribute>[] = attributes.query({ name, node: of });
  // Agents take an error for a fault, also on a node that has only just joined, and after a delete.
  if (held.length === 0 && attributes.knows(name)) held.push({ name, node: one, value: null });
  const access = accessToValues(parts, peer, held);
  const values = held
    .filter((_, index) => access[index] !== "deny")
    .map(({ node, value }) => ({ node, value }));
  answer(
    values.length === 0 ? failed(CibFailures.noObject) : { ok: true, value: { name, values } },
  );
};

export const attributeClearFailures: Handler<"attributeClearFailures"> = (parts, call, asked) => {
  const { node, resource = null, operation = null, intervalMs = null } = call;
  const { user } = asked.peer;
  const nodes = node === undefined ? [] : [node];
  const request = { task: "clear-failure" as const, nodes, user, resource, operation, intervalMs };
  // The right was judged by the failures that are there: none must not cover one that is on its way.
  const restricted = viewFor(parts.cib, asked.peer) !== null;
  if (!restricted || parts.attributes.meant(request).length > 0) parts.attributes.request(request);
  asked.answer(DONE);
};
