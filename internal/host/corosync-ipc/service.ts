/** What a service gets from the server, and what it gives. */
import { Limits } from "../../foundations/base/mod.ts";
import type { RingAnswer, RingOp, RingReply, RingRequest } from "../clients/mod.ts";
import type { LibraryOrder, RingRight } from "../ring-daemon/mod.ts";
import { Cs, need, REQUEST_HEADER, reply, status, u32 } from "./messages.ts";

export interface LibraryClient {
  readonly right: RingRight;
  /** Copies the message. */
  event(message: Uint8Array): void;
}

export interface RingAccess {
  readonly nodeId: number;
  order(order: LibraryOrder): void;
  /** A group's message as it goes on the wire, in two pieces. Both are copied. */
  multicast(head: Uint8Array, payload: Uint8Array): void;
  ask<Op extends RingOp>(op: Op, request: RingRequest<Op>): Promise<RingAnswer<RingReply<Op>>>;
}

/** Null for a request that has no reply. */
export type Reply = Buffer | Promise<Buffer> | null;

/** One client's connection to one service. */
export interface Session {
  /** By the request's id. The request's bytes are valid only until the handler first waits. */
  handlers: Record<number, (request: Buffer) => Reply>;
  closed(): void;
}

export interface Service {
  open(client: LibraryClient): Session;
}

/** Throws, or rejects, with a `MalformedRequest`. */
export function handle(session: Session, request: Buffer): Reply {
  need(request, REQUEST_HEADER);
  const handler = session.handlers[u32(request, 0)];
  return handler === undefined ? status(Cs.NOT_SUPPORTED) : handler(request);
}

/** The ring begins a refusal with the name of Corosync's error code, where one fits. */
export function codeOf(answer: RingAnswer<unknown>): number {
  if (answer.ok) return Cs.OK;
  if (answer.reason !== "refused") return Cs.LIBRARY;
  const name = /^CS_ERR_([A-Z_]+)/.exec(answer.message)?.[1] ?? "";
  return Object.hasOwn(Cs, name) ? Cs[name as keyof typeof Cs] : Cs.INVALID_PARAM;
}

/** Has the ring carry out a request that changes something. Clients who may only read are refused. */
export async function change<Op extends RingOp>(
  ring: RingAccess,
  client: LibraryClient,
  op: Op,
  request: RingRequest<Op>,
): Promise<Buffer> {
  return status(client.right === "manage" ? codeOf(await ring.ask(op, request)) : Cs.ACCESS);
}

/** The iterations or trackers of one client. A request names one by the number at its byte 16. */
export class Handles<T> {
  readonly open = new Map<number, T>();
  #last = 0;

  /** The reply that tells the new handle. */
  add(value: T): Buffer {
    if (this.open.size >= Limits.libraryHandles) return status(Cs.NO_MEMORY);
    this.#last = (this.#last + 1) >>> 0;
    this.open.set(this.#last, value);
    return reply(32, { 24: this.#last });
  }

  get(request: Buffer): T | undefined {
    return this.open.get(u32(request, 16));
  }

  remove(request: Buffer): Buffer {
    return status(this.open.delete(u32(request, 16)) ? Cs.OK : Cs.BAD_HANDLE);
  }
}

/** What a client asks for when it starts to track quorum. */
export function trackFlags(flags: number): { now: boolean; changes: boolean } {
  const [current, changes, changesOnly] = [1, 2, 4];
  return {
    now: (flags & (current | changes)) !== 0,
    changes: (flags & (changes | changesOnly)) !== 0,
  };
}
