/**
 * What a cluster node and a remote node have to say to each other. A session (session.ts) puts it into
 * Pacemaker's words; what those cannot hold travels between our own programs as JSON.
 */
import { z } from "zod";
import { ExitCode, Limits } from "../../../foundations/base/mod.ts";
import { isCheckProgram } from "../../../foundations/cib/mod.ts";
import {
  type AgentAction,
  type AgentMetadata,
  type AgentParameter,
  type OperationRequest,
  type OperationResult,
  OpStatus,
} from "../../executor/mod.ts";
import type { Vacancy, Watch } from "../../health/mod.ts";
import { WatchdogProof } from "../../sbd/mod.ts";
import { amount, type Fields, type MessageOf, message, reader } from "../message-schema.ts";
import { failed } from "../tools/asked.ts";
import { caller } from "../tools/calls.ts";
import type { LocalAnswer, LocalCommand, WatchLine } from "../tools/local.ts";

const text = z.string();
const id = z.number();

export const operationRequest = z.object({
  callId: z.number(),
  resource: text,
  agent: z.object({ class: text, provider: text.nullable(), type: text }),
  action: text,
  intervalMs: amount,
  timeoutMs: amount,
  startDelayMs: amount,
  parameters: z.record(text, text),
  userData: text,
} satisfies Fields<Omit<OperationRequest, "inBackground" | "seeksLeftovers">>);

const parameter = z.object({
  name: text,
  required: z.boolean(),
  unique: z.boolean(),
  reloadable: z.boolean(),
  private: z.boolean(),
  default: text.nullable(),
} satisfies Fields<AgentParameter>);

const action = z.object({
  name: text,
  timeoutMs: z.number().nullable(),
  intervalMs: z.number().nullable(),
  role: text.nullable(),
  onTarget: z.boolean(),
  automatic: z.boolean(),
} satisfies Fields<AgentAction>);

const metadata = z.object({
  version: text,
  parameters: z.array(parameter),
  actions: z.array(action),
  reloads: z.boolean(),
} satisfies Fields<AgentMetadata>);

const result = z.object({
  request: operationRequest,
  status: z.enum(OpStatus),
  rc: z.number(),
  exitReason: text,
  errno: text.optional(),
  onFail: z.literal("restart").optional(),
  output: text,
  queueTimeMs: amount,
  execTimeMs: amount,
  lastRunMs: amount,
  lastRcChangeMs: amount,
  metadata: metadata.nullable(),
} satisfies Fields<OperationResult>);

/** Those events of an executor that the cluster orders. */
const order = z.discriminatedUnion("type", [
  z.object({ type: z.literal("execute"), request: operationRequest }),
  z.object({ type: z.literal("cancel"), resource: text, action: text, intervalMs: amount }),
  z.object({ type: z.literal("forget"), resource: text }),
]);
export type ExecutorOrder = z.output<typeof order>;

const checkTarget = z.union([
  z.looseObject({ type: z.enum(["http", "https", "tcp"]), host: text, port: amount, path: text }),
  z.object({ type: z.literal("program"), path: text.refine(isCheckProgram) }),
]);

/** The optional settings pass as they are. */
const watch = z
  .discriminatedUnion("kind", [
    z.looseObject({ kind: z.literal("network"), ip: text, peers: z.array(text) }),
    z.object({ kind: z.literal("vacancy"), ip: text, nic: text }),
    z.looseObject({
      kind: z.literal("service"),
      resource: text,
      addresses: z.array(text),
      target: checkTarget,
      timeoutMs: amount,
      intervalMs: amount,
    }),
  ])
  .transform((value) => value as unknown as Watch | Vacancy);

/** Handed to a tool unread. */
function forTool<T>() {
  return z.looseObject({}).transform((value) => value as T);
}

/** `key`: whoever has the cluster's key. `driver`: of those, the one that said hello last. */
export const TO_REMOTE = [
  message("hello", "key", "A cluster node drives this node from now on", {
    remote: text,
    from: text,
    /** The cluster knows nothing of what runs there, so all operations end. */
    fresh: z.boolean(),
    /** The node was not fenced, so what has failed there still counts. Pacemaker and 0.1.0 do not tell. */
    notFenced: z.literal(true).exactOptional(),
    /** It answers `lease`. Pacemaker and 0.2.0 do not. */
    leases: z.literal(true).exactOptional(),
    /** The configuration promises this node's watchdog, so that counts from now on. */
    promised: z.literal(true).exactOptional(),
  }),
  message("order", "driver", "Operations for the executor", { events: z.array(order) }),
  message("ping", "driver", "Asks for a sign of life", {
    number: z.number(),
    /** The connection's monitor waits for it. */
    monitor: z.boolean().optional(),
  }),
  message("answer", "driver", "The answer to a tool", { id, answer: forTool<LocalAnswer>() }),
  message("watch-line", "driver", "News for a watching tool", { id, line: forTool<WatchLine>() }),
  message("lease", "driver", "The node may live for a watchdog timeout from its request", {
    askedMs: z.number(),
    /** The cluster fences this node by waiting for its watchdog. */
    required: z.boolean(),
    /** The configuration says so too, or is about to. A host before 0.8.0 does not know. */
    promised: z.boolean().exactOptional(),
    /** For so much longer. */
    forMs: amount.exactOptional(),
    /** When that is over, it may stop its services instead of being reset. */
    mayEmpty: z.literal(true).exactOptional(),
    /** The cluster has probed all its resources there since the connection was made. */
    isProbed: z.literal(true).exactOptional(),
    /** The node is being fenced, and is to feed its watchdog no more. */
    isLast: z.literal(true).exactOptional(),
  }),
  message("check", "driver", "Begins, changes or ends a health check", {
    id,
    watch: watch.nullable(),
  }),
  message(
    "check-verdict",
    "driver",
    "A resource's monitor is to fail for its health check, or no longer",
    {
      resource: text,
      failure: z.object({ reason: text }).nullable(),
    },
  ),
  message("bye", "driver", "The connection ends in order; nothing is left running", {
    /** Services do run on, and the cluster no longer counts on the watchdog for them. */
    disarm: z.literal(true).exactOptional(),
    /** No promise keeps the watchdog from being released. */
    isFree: z.literal(true).exactOptional(),
  }),
];

const tool = { id, ...caller.shape, pid: z.number() };
/** Name and body pass the endpoint of local requests next. */
const command = text
  .max(Limits.nameCharacters)
  .refine((name): boolean => name !== "watch")
  .transform((name) => name as LocalCommand);

/** `key`: the daemon that this node connected to, with the key. `tool`: then as a local request. */
export const FROM_REMOTE = [
  message("welcome", "key", "The answer to hello", {
    startState: text.optional(),
    /** No cluster node has driven this daemon, or the last said bye: it has none of the monitors. */
    restarted: z.boolean().optional(),
    /** Last results of the monitors that fail: whoever was told may not have lived to record them. */
    failing: z.array(result).optional(),
    /** The operations that started what runs there: its stops need their parameters. */
    running: z.array(operationRequest).optional(),
    /** It makes health checks. Pacemaker and releases before 0.8.0 do not. */
    checks: z.literal(true).exactOptional(),
    /** The timeout of its SBD watcher. Such a daemon keeps a promise. */
    watchdogMs: amount.exactOptional(),
  }),
  message("result", "key", "An operation on that node ended", { result }),
  message("queued", "key", "Operations that still wait for their turn", {
    transitionKeys: z.array(text),
  }),
  message("pong", "key", "A sign of life", { number: z.number() }),
  message("request", "tool", "A tool there asks", { ...tool, command, body: z.unknown() }),
  message("request-gone", "key", "The tool that asked went away", { id }),
  message("watch", "tool", "A tool there watches", { ...tool, what: z.unknown() }),
  message("watch-gone", "key", "The tool that watched went away", { id }),
  message("lease", "key", "A node with SBD asks whether it may go on living", {
    askedMs: z.number(),
    timeoutMs: amount,
    /** It has heard that the cluster counts on its watchdog. */
    required: z.boolean(),
    /** It has heard of the promise in the configuration. */
    promised: z.boolean().exactOptional(),
    proof: WatchdogProof.exactOptional(),
    /** Some host has told it `isProbed`. */
    isProbed: z.boolean().exactOptional(),
  }),
  message("check-sample", "key", "The result of a health check has changed", {
    id,
    report: text.max(Limits.nameCharacters),
    isLate: z.boolean(),
  }),
  message("check-monitors", "key", "The resources that a failed monitor would restart", {
    resources: z.array(text),
  }),
  message("stopping", "key", "That node is to be emptied and shut down", {}),
];

export const BESIDE_RESULT = [
  message("origin", "key", "What Pacemaker's form of a result leaves out", {
    ...operationRequest.pick({ agent: true, callId: true }).shape,
    ...result.pick({ metadata: true, errno: true, onFail: true }).shape,
  }),
];

export type ToRemote = MessageOf<typeof TO_REMOTE>;
export type FromRemote = MessageOf<typeof FROM_REMOTE>;
export type CheckNews = Extract<FromRemote, { kind: "check-sample" | "check-monitors" }>;
export type FromTool = Extract<FromRemote, { id: number }>;

export const BEYOND_FRAME = failed({
  code: ExitCode.DATAERR,
  message: `On a remote node a request or answer may hold ${Limits.remoteFrameBytes} bytes: use a cluster node`,
  legacy: -90,
});

export class BeyondFrame extends Error {}

export function withinFrame(payload: string): string {
  if (!fitsFrame(payload)) throw new BeyondFrame("a message is too large");
  return payload;
}

/** False when what `send` wrote was too large. */
export function fitted(send: () => void): boolean {
  try {
    send();
    return true;
  } catch (error) {
    if (error instanceof BeyondFrame) return false;
    throw error;
  }
}

function fitsFrame(payload: string): boolean {
  const most = Limits.remoteFrameBytes;
  // A character takes one to three bytes.
  if (payload.length * 3 <= most) return true;
  return payload.length <= most && new TextEncoder().encode(payload).length <= most;
}

export const readToRemote = reader(TO_REMOTE);
export const readFromRemote = reader(FROM_REMOTE);
export const readOrigin = reader(BESIDE_RESULT);
