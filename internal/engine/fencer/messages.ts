/** What the fencers of the nodes say to each other, in the ring's order. */
import { z } from "zod";

const text = z.string();
/** JSON has null for a time that could not be read. */
const ms = z
  .number()
  .nullable()
  .transform((value) => value ?? 0);
const deed = { target: text, action: z.enum(["off", "reboot", "on"]) };
const times = { timeoutMs: ms, delayMs: ms };
const end = { exitStatus: z.number(), status: z.number(), reason: text, delegate: text.nullable() };

const offer = z.object({
  node: text,
  device: text,
  verified: z.boolean(),
  timeoutMs: ms,
  required: z.boolean(),
  cycle: z.object({ off: ms, on: z.number().nullable() }).optional(),
  saysOff: z.boolean().optional(),
});

const record = z.object({
  id: text,
  ...deed,
  origin: text,
  client: text,
  state: z.enum(["query", "exec", "done", "duplicate", "failed"]),
  completedMs: z.number(),
  ...end,
});

export const fenceMessage = z.discriminatedUnion("kind", [
  // Who can fence the target? Each answers the leader with its offers.
  z.object({ kind: z.literal("query"), id: text, ...deed, ...times, client: text }),
  z.object({ kind: z.literal("offers"), id: text, offers: z.array(offer) }),
  // From the leader to the node that it chose, and back.
  z.object({
    kind: z.literal("execute"),
    operation: text,
    token: text,
    device: text,
    ...deed,
    ...times,
  }),
  z.object({
    kind: z.literal("executed"),
    operation: text,
    token: text,
    outcome: z.object({ ok: z.boolean(), ...end }),
  }),
  // The target is to stop feeding its watchdog.
  z.object({ kind: z.literal("self-fence"), operation: text, target: text }),
  z.object({
    kind: z.literal("result"),
    record,
    /** Since it began, by its leader's clock. 0 of a confirmation by hand. */
    tookMs: z.number().optional(),
  }),
  // For nodes that joined.
  z.object({
    kind: z.literal("history"),
    records: z.array(record),
    /** By target: how long its last fencing took. */
    tookMs: z.record(text, z.number()).optional(),
    /** The id of an operation that the sender was expected to lead, and does not know. */
    unknown: text.optional(),
  }),
  z.object({ kind: z.literal("history-cleanup"), target: text.nullable() }),
]);

export type FenceMessage = z.output<typeof fenceMessage>;
