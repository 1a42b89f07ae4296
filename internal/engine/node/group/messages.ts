/** What the engines of a cluster say to each other, in the ring's order. JSON on the wire. */

import { z } from "zod";
import { Limits, type Result } from "../../../foundations/base/mod.ts";
import type { CibRequest, CibStamp } from "../../../foundations/cib/mod.ts";
import { parseXml, printXml } from "../../../foundations/xml/mod.ts";
import { attributeMessage } from "../../attributes/mod.ts";
import type { CibChange, HistoryResult } from "../../controller/mod.ts";
import { fenceMessage } from "../../fencer/mod.ts";
import { LONGEST_MEMORY } from "../alerts/look.ts";
import { amount, type Fields, type MessageOf, message, reader } from "../message-schema.ts";
import { cibOperation } from "../tools/calls.ts";
import { offeredLineage } from "./lineage.ts";

const text = z.string();
const token = text;
/** A node's name; null: all. */
const to = text.nullable();

const offer = z.object({
  name: text,
  /** `[admin_epoch, epoch, num_updates]`. */
  version: z.tuple([amount, amount, amount]),
  digest: text,
  /** It agreed on a CIB before and has been running since. */
  live: z.boolean(),
  /** All that was changed since it last agreed was changed with quorum (or its disk says so). */
  quorate: z.boolean(),
  /**
   * Its configuration is as it was stored with quorum, and it has only waited for quorum since it
   * started; absent from a member of an older version.
   */
  asStored: z.boolean().exactOptional(),
  /** Its configuration has no resource; absent from a member of an older version. */
  blank: z.boolean().exactOptional(),
  /** The copy's baseline (see baseline.ts); absent from a member of an older version. */
  ground: z.tuple([amount, amount]).readonly().exactOptional(),
  /** Absent from a member of an older version. */
  lineage: offeredLineage.exactOptional(),
  isDc: z.boolean(),
  stopping: z.boolean(),
  /** It knows the rules of node/watchdog, and their messages. */
  knowsLease: z.boolean().exactOptional(),
  /** It knows the messages of node/shared-check.ts. */
  sharesCheck: z.boolean().exactOptional(),
  /** Its clock. A member that tells it is of 0.8.0 or later. */
  wallMs: z.number().exactOptional(),
  featureSet: text,
  /** The edition of the rules that it judges changes by, see cib-rules.ts. */
  rules: z.number().exactOptional(),
  /** Seconds that its engine has been up. */
  ageS: z.number(),
});
export type Offer = z.output<typeof offer>;

/** A CIB request as it travels: XML as text. */
export type WireRequest = Omit<CibRequest, "input"> & { input?: string };

// A node of 0.1.0 passes on whatever its client put into the fields that have a `catch`, and applies
// the change all the same. To drop it here would make the copies differ.
const flag = z.boolean().catch(false).exactOptional();
const wireRequest = z.object({
  operation: cibOperation,
  scope: text.exactOptional(),
  xpath: text.exactOptional(),
  matches: z
    .array(z.array(z.tuple([text, text, z.number()])))
    .catch([])
    .exactOptional(),
  matchedIn: text.exactOptional(),
  input: text.exactOptional(),
  allowCreate: flag,
  scoreUpdate: flag,
  noChildren: flag,
  nodePath: flag,
  user: text.exactOptional(),
  groups: z.array(text).catch([]).exactOptional(),
  stamp: z.object({ origin: text, client: text, user: text, lastWritten: text }).exactOptional(),
} satisfies Fields<WireRequest>);

const historyResult = z.object({
  node: text,
  resource: text,
  task: text,
  intervalMs: amount,
  callId: amount,
  status: z.number(),
  rc: z.number(),
  transitionKey: text,
} satisfies Fields<HistoryResult>);

/** `node`: the remote node concerned; absent: the node that gets the order. */
const ofResource = { node: text.exactOptional(), resource: text };
const localOrder = z.discriminatedUnion("order", [
  z.object({ order: z.literal("history-delete"), ...ofResource }),
  z.object({
    order: z.literal("fail"),
    ...ofResource,
    class: text,
    provider: text.nullable(),
    type: text,
    reason: text.exactOptional(),
  }),
  // Drops the record of a resource's last failure, as far as it is of this operation.
  z.object({
    order: z.literal("failure-clear"),
    ...ofResource,
    operation: text.nullable(),
    intervalMs: z.number().nullable(),
  }),
  z.object({
    order: z.literal("reprobe"),
    node: text.optional(),
    withRemotes: z.boolean().optional(),
  }),
]);
export type LocalOrder = z.output<typeof localOrder>;

/**
 * `engine`: a member of the group, into which the ring lets only root and hacluster. `source`: the
 * member whose offer won. A field that is added must be optional: older members do not send it.
 */
export const GROUP_MESSAGES = [
  message("offer", "engine", "A member and its CIB, when the group changed", { offer }),
  message("image", "source", "The whole CIB", { xml: text }),
  message("change", "engine", "CIB requests that all apply, each with its user's rights", {
    serial: z.number(),
    requests: z.array(wireRequest),
    reason: z.enum([
      "client",
      "attributes",
      "history",
      "state",
      "membership",
      "fenced",
      "join",
      "bootstrap",
      "image",
    ]),
    result: historyResult.exactOptional(),
  }),
  message("attributes", "engine", "Between attribute managers", { to, message: attributeMessage }),
  message("fencer", "engine", "Between fencers", { to, message: fenceMessage }),
  message("execute", "engine", "An action of the DC's graph for a node's executor", {
    to: text,
    action: text,
    transitionKey: text,
  }),
  message("acknowledge", "engine", "An action that leaves no history was done", {
    transitionKey: text,
    ok: z.boolean(),
  }),
  message("queued", "engine", "Operations that still wait for their turn", {
    transitionKeys: z.array(text),
  }),
  message("job-limit", "engine", "How many operations the sender takes at a time", {
    jobs: z.number().positive(),
  }),
  message("shutdown", "engine", "Everything on a node is stopped; it may go", { to: text }),
  message("clock", "engine", "The sender's time has jumped", { wallMs: z.number() }),
  message("vote-leaving", "engine", "The sender's ring ends after its engine", {}),
  message(
    "resetting",
    "engine",
    "The sender obeys a fencing order, and feeds its watchdog no more",
    {},
  ),
  message(
    "remote-released",
    "engine",
    "The sender grants no more to a remote node that is being fenced",
    {
      node: text,
      operation: text,
      /** In this time, the reset is due by the sender's grants. */
      dueInMs: amount,
      /** The daemon lives on grants alone. Absent if the sender has never been connected to it. */
      isLeased: z.boolean().exactOptional(),
    },
  ),
  message("wait-idle", "engine", "Asks the DC to say when it has nothing to do", { token }),
  message("idle", "engine", "The DC has nothing to do", { tokens: z.array(token) }),
  message("ask-status", "engine", "Asks for a controller's state", { to, token }),
  message("status", "engine", "A controller's state", {
    token,
    node: text,
    state: text,
    isDc: z.boolean(),
    loadPerCore: z.number().nonnegative().optional(),
  }),
  message("local", "engine", "Delete history on a node, fail a resource there, or probe anew", {
    to,
    token: token.nullable(),
    order: localOrder,
  }),
  message("done", "engine", "What a tool waits for has ended", { token, error: text.nullable() }),
  message("fence-cleanup", "engine", "Forget fencing history", { node: text.nullable() }),
  message("check-wanted", "engine", "Asks the DC to repeat `muster check`, if that is due", {
    to: text,
  }),
  message("checked", "engine", "The result of `muster check`, for all nodes", {
    result: text.max(Limits.checkResultCharacters),
    agoMs: amount,
  }),
  message(
    "reported",
    "engine",
    "The built-in alert has told a recipient of the faults until then",
    {
      recipient: text,
      agoMs: amount,
      memory: text.max(LONGEST_MEMORY).optional(),
      error: text.optional(),
    },
  ),
];

export type GroupMessage = MessageOf<typeof GROUP_MESSAGES>;
export type ChangeMessage = Extract<GroupMessage, { kind: "change" }>;

const read = reader(GROUP_MESSAGES);
const encoder = new TextEncoder();
const decoder = new TextDecoder();

export function encodeMessage(said: GroupMessage): Uint8Array {
  return encoder.encode(JSON.stringify(said));
}

/** Or why it is none; every member finds the same. */
export function decodeMessage(payload: Uint8Array): Result<GroupMessage> {
  return read(decoder.decode(payload));
}

export function toWire(request: CibRequest): WireRequest {
  const { input, ...rest } = request;
  return input === undefined ? rest : { ...rest, input: printXml(input) };
}

/** Null when the XML inside is not well-formed; every member finds the same. */
export function fromWire(wire: WireRequest): CibRequest | null {
  const { input, ...rest } = wire;
  if (input === undefined) return rest;
  const parsed = parseXml(input);
  return parsed.ok ? { ...rest, input: parsed.value } : null;
}

/** The controller's changes as requests, with who and when for the CIB's root. */
export function changeRequests(changes: CibChange[], stamp: CibStamp): WireRequest[] {
  return changes.map((change) => toWire({ ...change, stamp }));
}

/** It may bring a saved CIB's status along. A patch holds all that two CIBs differ in. */
export function isWholesale({ operation, input }: WireRequest): boolean {
  return ["erase", "replace", "apply_patch"].includes(operation) || /^<cib[\s>]/.test(input ?? "");
}

/** Only the requests of a tool name a user. */
export function isByTool({ requests }: Pick<ChangeMessage, "requests">): boolean {
  return requests.some(({ user }) => user !== undefined);
}
