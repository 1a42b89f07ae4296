/** What the attribute managers of the nodes say to each other, in the ring's order. */
import { z } from "zod";

/** Id of the attribute set in the CIB, and its element. */
const place = {
  set: z.string().nullable(),
  setType: z.enum(["instance_attributes", "utilization"]),
};

const request = z.object({
  task: z.enum([
    "update",
    "update-both",
    "update-delay",
    "clear-failure",
    "refresh",
    "peer-remove",
  ]),
  /** Name, or with `pattern` a regular expression over known names. */
  name: z.string(),
  pattern: z.boolean(),
  /** Null deletes. `value++`, `value--`, `value+=N`, `value-=N` are understood. */
  value: z.string().nullable(),
  /** Node names; empty means this node. */
  nodes: z.array(z.string()),
  /** Milliseconds to wait for further changes; null leaves the attribute's own (new: 0). */
  dampenMs: z.number().nullable(),
  private: z.boolean(),
  ...place,
  /** Who asked; the rights were checked on the node that was asked. */
  user: z.string(),
  /** The node is a remote or guest node. */
  remote: z.boolean(),
  /** clear-failure: resource (empty: all), operation and interval, else null. */
  resource: z.string().nullable().exactOptional(),
  operation: z.string().nullable().exactOptional(),
  intervalMs: z.number().nullable().exactOptional(),
  /** peer-remove: private values stay. */
  sparesPrivate: z.boolean().exactOptional(),
  /** Who waits until it has taken effect: on the node that asked, or on all. */
  wait: z.object({ token: z.string(), for: z.enum(["local", "cluster"]) }).exactOptional(),
});

const entry = z.object({
  name: z.string(),
  node: z.string(),
  value: z.string(),
  remote: z.boolean(),
  private: z.boolean(),
  ...place,
  dampenMs: z.number(),
});

/** A node of 0.1.0 holds whatever a client sent it: one bad entry must not cost the others. */
const entries = z
  .array(entry.nullable().catch(null))
  .transform((all) => all.filter((each) => each !== null));

export const attributeMessage = z.discriminatedUnion("kind", [
  z.object({ kind: z.literal("change"), request }),
  // What a node says of itself.
  z.object({
    kind: z.literal("own"),
    entries,
    /** For the first time since its engine was started. */
    fresh: z.boolean(),
    /** The writer is to put all of it into the CIB. */
    rewrite: z.boolean(),
  }),
  // What was held of a node while its engine was away.
  z.object({ kind: z.literal("kept"), node: z.string(), entries }),
  z.object({ kind: z.literal("remotes"), entries }),
]);

/** A change asked for by a tool or by the controller. */
export type AttributeRequest = z.output<typeof request>;
/** A value as it travels, with what is needed to make its attribute anew. */
export type Entry = z.output<typeof entry>;
export type AttributeMessage = z.output<typeof attributeMessage>;
