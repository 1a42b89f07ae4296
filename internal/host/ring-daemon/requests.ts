/** Every request of the ring's socket: who may send it, and what it must look like. */

import * as z from "zod/mini";
import { Limits } from "../../foundations/base/mod.ts";
import { CMAP_TYPES } from "../../foundations/corosync-conf/mod.ts";
import type { RingOp, RingRequest } from "../clients/mod.ts";
import type { RingRight } from "./rights.ts";

function request<Shape extends z.core.$ZodShape>(
  right: RingRight,
  shape: Shape,
): { right: RingRight; schema: z.ZodMiniObject<z.core.util.Writeable<Shape>> } {
  return { right, schema: z.object(shape) };
}

const key = z.string().check(z.regex(/^[\w.\-/:]{3,255}$/));
const text = z.string().check(z.maxLength(Limits.ringValueChars));

/** By the request's `op`. */
export const RING_REQUESTS = {
  status: request("read", {}),
  quorum: request("read", {}),
  "quorum-watch": request("read", {}),
  counters: request("read", {}),
  groups: request("read", {}),
  cmap: request("read", { map: z.optional(z.enum(["icmap", "stats"])) }),
  "cmap-set": request("manage", {
    key,
    type: z.enum(CMAP_TYPES),
    value: z.union([z.number(), text]),
  }),
  "cmap-delete": request("manage", { key }),
  "cmap-clear": request("manage", { what: z.optional(text) }),
  "expected-votes": request("manage", { votes: z.uint32() }),
  votes: request("manage", { nodeId: z.uint32(), votes: z.uint32() }),
  "cancel-wait-for-all": request("manage", {}),
  "go-on-alone": request("manage", {}),
  "device-register": request("manage", {}),
  "device-poll": request("manage", {
    ring: z.object({ rep: z.uint32(), seq: z.number() }),
    casts: z.nullable(z.boolean()),
    validMs: z.number().check(z.minimum(0)),
    connected: z.boolean(),
  }),
  "device-unregister": request("manage", {}),
  blackbox: request("manage", {}),
  reload: request("manage", {}),
  "reopen-logs": request("manage", {}),
  kill: request("manage", { nodeId: z.uint32(), reason: z.optional(text) }),
  contact: request("manage", { leaving: z.array(z.uint32()).check(z.maxLength(256)) }),
  "known-dead": request("manage", {
    nodeId: z.uint32(),
    heardAt: z.number(),
    forMs: z.number(),
  }),
  shutdown: request("manage", { force: z.optional(z.boolean()) }),
} satisfies { [Op in RingOp]: { right: RingRight; schema: z.ZodMiniType<RingRequest<Op>> } };

/**
 * The frame that joins a process group; see rightToJoin. The name must come off the wire as it went
 * in, or another spelling (with a byte order mark, say) would lead into the engine's group.
 */
export const JOIN_REQUEST = z.object({
  group: z.string().check(
    z.regex(/^\P{C}+$/u),
    z.refine((name) => Buffer.byteLength(name) < 128),
  ),
});

/** A request that the ring turns down; the tool shows the message. */
export class Refusal extends Error {
  override name = "Refusal";
}
