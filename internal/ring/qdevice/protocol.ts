/**
 * The messages between corosync-qdevice and corosync-qnetd. A message is a type (u16), a length (u32)
 * and options; an option is a type (u16), a length (u16) and a value. Numbers are big endian.
 */
import { err, Limits, ok, type Result } from "../../foundations/base/mod.ts";
import type { TieBreaker } from "../../foundations/corosync-conf/mod.ts";
import type { RingId } from "./types.ts";

/** In each of these lists, the position is the number on the wire. */
const TYPES = [
  "preinit",
  "preinit-reply",
  "starttls",
  "init",
  "init-reply",
  "server-error",
  "set-option",
  "set-option-reply",
  "echo",
  "echo-reply",
  "node-list",
  "node-list-reply",
  "ask-for-vote",
  "ask-for-vote-reply",
  "vote-info",
  "vote-info-reply",
  "heuristics-change",
  "heuristics-change-reply",
] as const;
const ALGORITHMS = ["test", "ffsplit", "2nodelms", "lms"] as const;
const TLS_MODES = ["off", "on", "required"] as const;
const LISTS = ["first-config", "config", "membership", "quorum"] as const;
const VOTES = [null, "ack", "nack", "ask-later", "wait", "no-change"] as const;
const NODE_STATES = [null, "member", "dead", "leaving"] as const;
const HEURISTICS = [null, "pass", "fail"] as const;
const ERRORS = [
  "no error",
  "a needed message is not supported",
  "a needed option is not supported",
  "TLS is required",
  "unknown message",
  "the message is too long",
  "preinit must come first",
  "an option is missing",
  "unexpected message",
  "the message cannot be decoded",
  "internal error",
  "init must come first",
  "the algorithm is not supported",
  "the heartbeat interval is out of range",
  "the message does not fit the algorithm",
  "other nodes of this cluster use another tie breaker",
  "other nodes of this cluster use another algorithm",
  "a node with this cluster name and node id is connected already",
  "invalid list of configured nodes",
  "invalid list of members",
] as const;

export type Algorithm = (typeof ALGORITHMS)[number];
export type TlsMode = (typeof TLS_MODES)[number];
export type Vote = NonNullable<(typeof VOTES)[number]>;
export type HeuristicsResult = NonNullable<(typeof HEURISTICS)[number]>;
export type ProtocolError = (typeof ERRORS)[number];

interface ListedNode {
  nodeId: number;
  state?: NonNullable<(typeof NODE_STATES)[number]>;
}

interface Options {
  seq: number;
  clusterName: string;
  tls: TlsMode;
  certificateRequired: boolean;
  messages: number[];
  options: number[];
  error: ProtocolError;
  largestRequest: number;
  largestReply: number;
  nodeId: number;
  algorithms: number[];
  algorithm: Algorithm;
  heartbeatMs: number;
  ring: RingId;
  state: NonNullable<ListedNode["state"]>;
  list: (typeof LISTS)[number];
  vote: Vote;
  quorate: boolean;
  tieBreaker: TieBreaker;
  heuristics: HeuristicsResult;
  keepActive: boolean;
}

type Fields = { [Name in keyof Options]?: Options[Name] | undefined } & { nodes?: ListedNode[] };

/** Options are sent in the order of their keys. */
export type Message = { type: (typeof TYPES)[number] } & Fields;

interface Codec<T> {
  write(value: T): Buffer;
  /** Undefined for a value that is not valid. */
  read(bytes: Buffer): T | undefined;
}

function unsigned(size: number): Codec<number> {
  return {
    write(value) {
      const bytes = Buffer.alloc(size);
      bytes.writeUIntBE(value, 0, size);
      return bytes;
    },
    read: (bytes) => (bytes.length === size ? bytes.readUIntBE(0, size) : undefined),
  };
}

const [u8, u16, u32] = [unsigned(1), unsigned(2), unsigned(4)];

function oneOf<T>(number: Codec<number>, values: readonly (T | null)[]): Codec<T> {
  return {
    write: (value) => number.write(values.indexOf(value)),
    read: (bytes) => values[number.read(bytes) ?? -1] ?? undefined,
  };
}

const flag = oneOf(u8, [false, true]);

const numbers: Codec<number[]> = {
  write: (values) => Buffer.concat(values.map(u16.write)),
  read: (bytes) =>
    bytes.length % 2 === 0
      ? Array.from({ length: bytes.length / 2 }, (_, at) => bytes.readUInt16BE(2 * at))
      : undefined,
};

const LONGEST_NAME_BYTES = 1_024;

const text: Codec<string> = {
  write: (value) => Buffer.from(value),
  read: (bytes) =>
    bytes.length > 0 && bytes.length <= LONGEST_NAME_BYTES && !bytes.includes(0)
      ? bytes.toString()
      : undefined,
};

const ringId: Codec<RingId> = {
  write: ({ rep, seq }) =>
    Buffer.concat([u32.write(rep), u32.write(Math.floor(seq / 2 ** 32)), u32.write(seq % 2 ** 32)]),
  read(bytes) {
    const seq = bytes.length === 12 ? Number(bytes.readBigUInt64BE(4)) : Number.NaN;
    return Number.isSafeInteger(seq) ? { rep: bytes.readUInt32BE(0), seq } : undefined;
  },
};

const tieBreaker: Codec<TieBreaker> = {
  write: (rule) =>
    typeof rule === "number"
      ? Buffer.concat([u8.write(3), u32.write(rule)])
      : Buffer.concat([u8.write(rule === "lowest" ? 1 : 2), u32.write(0)]),
  read: (bytes) =>
    bytes.length === 5
      ? ([undefined, "lowest", "highest", bytes.readUInt32BE(1)] as const)[bytes[0]!]
      : undefined,
};

/** The version of the configuration (14) and a node's data centre (15) decide nothing, and are skipped. */
const OPTIONS: { [Name in keyof Options]: [type: number, codec: Codec<Options[Name]>] } = {
  seq: [0, u32],
  clusterName: [1, text],
  tls: [2, oneOf(u8, TLS_MODES)],
  certificateRequired: [3, flag],
  messages: [4, numbers],
  options: [5, numbers],
  error: [6, oneOf(u16, ERRORS)],
  largestRequest: [7, u32],
  largestReply: [8, u32],
  nodeId: [9, u32],
  algorithms: [10, numbers],
  algorithm: [11, oneOf(u16, ALGORITHMS)],
  heartbeatMs: [12, u32],
  ring: [13, ringId],
  state: [16, oneOf(u8, NODE_STATES)],
  list: [18, oneOf(u8, LISTS)],
  vote: [19, oneOf(u8, VOTES)],
  quorate: [20, flag],
  tieBreaker: [21, tieBreaker],
  heuristics: [22, oneOf(u8, HEURISTICS)],
  keepActive: [23, flag],
};
/** The one option that repeats, and that has options inside. */
const NODE_OPTION = 17;
const NAMES = new Map(
  Object.entries(OPTIONS).map(([name, [type]]) => [type, name as keyof Options]),
);
const HEADER_BYTES = 6;
const OPTION_HEADER_BYTES = 4;

/** The protocol has no version: each end lists what it knows. */
export const SUPPORTED = {
  messages: [...TYPES.keys()],
  options: Array.from({ length: OPTIONS.keepActive[0] + 1 }, (_, type) => type),
  algorithms: [...ALGORITHMS.keys()],
};

export function listsOption(options: readonly number[], name: keyof Options): boolean {
  return options.includes(OPTIONS[name][0]);
}

function encodeOptions(fields: Fields): Buffer {
  const option = (type: number, value: Buffer): Buffer[] => [
    u16.write(type),
    u16.write(value.length),
    value,
  ];
  return Buffer.concat(
    Object.entries(fields).flatMap(([name, value]) => {
      if (value === undefined) return [];
      if (name === "nodes")
        return (value as ListedNode[]).flatMap((node) => option(NODE_OPTION, encodeOptions(node)));
      const [type, codec] = OPTIONS[name as keyof Options];
      return option(type, (codec as Codec<unknown>).write(value));
    }),
  );
}

export function encodeMessage({ type, ...fields }: Message): Uint8Array {
  const body = encodeOptions(fields);
  return Buffer.concat([u16.write(TYPES.indexOf(type)), u32.write(body.length), body]);
}

/** Null when an option is cut short or has an invalid value. */
function decodeOptions(body: Buffer, insideNode: boolean): Fields | null {
  const fields: Fields = {};
  for (let at = 0; at < body.length; ) {
    const start = at + OPTION_HEADER_BYTES;
    if (start > body.length) return null;
    const type = body.readUInt16BE(at);
    at = start + body.readUInt16BE(at + 2);
    if (at > body.length) return null;
    const bytes = body.subarray(start, at);
    const name = NAMES.get(type);
    if (name !== undefined) {
      const value = OPTIONS[name][1].read(bytes);
      if (value === undefined) return null;
      Object.assign(fields, { [name]: value });
    } else if (type === NODE_OPTION && !insideNode) {
      const { nodeId, state } = decodeOptions(bytes, true) ?? {};
      if (nodeId === undefined) return null;
      fields.nodes ??= [];
      fields.nodes.push(state === undefined ? { nodeId } : { nodeId, state });
    }
  }
  return fields;
}

/** Cuts a byte stream into messages. After an error the stream cannot be read on. */
export class MessageReader {
  #unread: Buffer = Buffer.alloc(0);

  add(bytes: Uint8Array): void {
    this.#unread = Buffer.concat([this.#unread, bytes]);
  }

  /** Null until the next message is complete. */
  next(): Result<Message, ProtocolError> | null {
    const unread = this.#unread;
    if (unread.length < HEADER_BYTES) return null;
    const type = TYPES[unread.readUInt16BE(0)];
    const end = HEADER_BYTES + unread.readUInt32BE(2);
    if (type === undefined) return err("unknown message");
    if (end > Limits.qdeviceMessageBytes) return err("the message is too long");
    if (unread.length < end) return null;
    this.#unread = unread.subarray(end);
    const fields = decodeOptions(unread.subarray(HEADER_BYTES, end), false);
    return fields === null ? err("the message cannot be decoded") : ok({ type, ...fields });
  }

  /** Empties the reader, so that nothing that came before TLS counts as sent under it. */
  takeUnread(): Uint8Array {
    const unread = this.#unread;
    this.#unread = Buffer.alloc(0);
    return unread;
  }
}
