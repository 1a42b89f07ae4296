/** Every request of the local socket: what it holds, what it is for, and who may make it. */
import { z } from "zod";
import { Limits } from "../../../foundations/base/mod.ts";
import { xmlSafe } from "../../../foundations/xml/mod.ts";

/** Enforced in rights.ts. Where ACLs are switched off, only `privileged` refuses anybody. */
export type LocalRight =
  /** Whoever can open the socket: root, hacluster and the group haclient. */
  | "member"
  /** The same, and the caller sees and changes only what the ACLs allow. */
  | "acl"
  /** The ACLs must let the caller write the part of the CIB that the request bears on. */
  | "write"
  /** root and hacluster. */
  | "privileged";

function text(most: number) {
  const why =
    "contains a character that XML cannot store, such as a control character; leave it out";
  return z
    .string()
    .max(most)
    .refine((value) => xmlSafe(value) === value, why);
}

const name = text(Limits.nameCharacters);
/** Of a node, resource or agent. It becomes part of XPath expressions and lines of agents' input. */
const id = name.regex(/^[^'"\n\r]*$/, "contains a quote or a line break");
const anyId = id.exactOptional();
const flag = z.boolean().exactOptional();
const time = z.number().min(Number.MIN_SAFE_INTEGER).max(Number.MAX_SAFE_INTEGER).exactOptional();

export const cibOperation = z.enum([
  "query",
  "create",
  "modify",
  "delete",
  "delete_all",
  "replace",
  "erase",
  "bump",
  "apply_patch",
  "upgrade",
]);

/** Beside the fields of any request, as `caller`: in whose name root or hacluster makes it. */
export const caller = z.object({
  user: name.min(1),
  groups: z.array(name).max(Limits.callerGroups).exactOptional(),
});

function call<Right extends LocalRight, Shape extends z.ZodRawShape>(
  right: Right,
  about: string,
  fields: Shape,
) {
  return { right, about, schema: z.object(fields) };
}

export const CALLS = {
  cib: call("acl", "Query or change the CIB; a change is answered when it is on disk here", {
    operation: cibOperation,
    /** Section name (`resources`, `status` …); absent or `all`: the whole CIB. */
    scope: name.exactOptional(),
    xpath: z.string().exactOptional(),
    /** XML text. */
    input: z.string().exactOptional(),
    allowCreate: flag,
    scoreUpdate: flag,
    noChildren: flag,
    nodePath: flag,
    /** The program that asks, for "Last change" in the status. */
    client: z
      .string()
      .regex(/^[\w.-]{1,64}$/)
      .exactOptional(),
  }),
  watch: call("acl", "Follow the CIB, fencing, or membership, quorum and DC", {
    cib: flag,
    fencing: flag,
    cluster: flag,
  }),
  info: call("member", "This node, its peers, the DC and quorum", {}),
  attributeUpdate: call("write", "Update, delete or refresh a node attribute", {
    /** With `regex`, a POSIX extended expression over names. */
    name,
    regex: flag,
    /** Null deletes. `value++`, `value--` and `value+=N` are understood. */
    value: text(Limits.attributeValueCharacters).nullable().exactOptional(),
    /** Absent: this node. */
    node: anyId,
    isRemote: flag,
    /** Id of the set to write to, where not the standard one. */
    setId: anyId,
    setType: z.enum(["transient", "utilization"]).exactOptional(),
    /** update: value; both: value and dampening; delay: dampening only; refresh: write all again. */
    kind: z.enum(["update", "both", "delay", "refresh"]).exactOptional(),
    dampenMs: time,
    private: flag,
    /** When to answer: accepted here (default), or in effect here or on all members. */
    wait: z.enum(["none", "local", "cluster"]).exactOptional(),
  }),
  attributeQuery: call("acl", "Values of a node attribute", { name, node: anyId, allNodes: flag }),
  attributeClearFailures: call("write", "Forget fail counts and times of last failure", {
    resource: anyId,
    operation: anyId,
    intervalMs: time,
    node: anyId,
  }),
  historyDelete: call("write", "Delete a resource's history on a node; it is probed again", {
    node: id,
    /** As in the history (instances of clones may carry `:N`). */
    resource: id,
    /** For a remote node: the cluster node that drives it. */
    router: anyId,
  }),
  resourceFail: call("privileged", "Tell a node that a resource failed", {
    node: id,
    resource: id,
    class: id,
    provider: anyId,
    type: id,
    router: anyId,
  }),
  reprobe: call("write", "Probe everything again, on one node or all", { node: anyId }),
  waitIdle: call("member", "Wait until the DC has nothing left to do", { timeoutMs: time }),
  controllerStatus: call("member", "State of a node's controller, or the DC's", { node: anyId }),
  removeNode: call("write", "Forget a node that is not a member", {
    node: id,
    nodeId: z.number().exactOptional(),
  }),
  fence: call("write", "Fence a node and wait for the outcome", {
    node: id,
    action: z.enum(["off", "on", "reboot"]),
    /** Of the whole operation. */
    timeoutS: time,
    /** Added delay; -1 switches static and random delays off. */
    delayS: time,
    /** A success that recent counts. */
    toleranceS: time,
    /** Name of the tool for the history. */
    client: name.exactOptional(),
  }),
  fenceConfirm: call("write", "Confirm that a node is down", { node: id }),
  fenceHistory: call("member", "Fencing history, newest first", { node: anyId }),
  fenceHistoryCleanup: call("write", "Forget fencing history on all nodes", { node: anyId }),
  fenceDevices: call("member", "Fence devices, or those that can fence a node", { target: anyId }),
  fenceDeviceAction: call("member", "Monitor a fence device, or list its targets", {
    device: id,
    action: z.enum(["monitor", "list", "status", "metadata"]),
    target: anyId,
    timeoutS: time,
  }),
  refreshCheck: call(
    "member",
    "Have root repeat `muster check` on the DC, if its result is outdated",
    {},
  ),
  shareCheck: call("privileged", "Give the result of `muster check` to all nodes", {
    result: z.string().max(Limits.checkResultCharacters),
  }),
  shutdown: call("privileged", "Stop this node in an orderly way, as SIGTERM does", {}),
};

export type CallName = keyof typeof CALLS;
export type Call<K extends CallName> = z.output<(typeof CALLS)[K]["schema"]>;

const FROM_MEMORY = new Set([
  "watch",
  "info",
  "attributeQuery",
  "fenceHistory",
  "fenceDevices",
  "shutdown",
]);

/** Whether a request, checked or not, may put a message on the ring. */
export function needsRing(command: string, body: unknown): boolean {
  if (command === "cib") return (body as Partial<Call<"cib">> | null)?.operation !== "query";
  return !FROM_MEMORY.has(command);
}
