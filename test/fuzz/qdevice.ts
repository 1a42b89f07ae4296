/** What the arbitrator and a node's corosync-qdevice get from each other. */
import assert from "node:assert";
import type { DeviceSettings } from "../../internal/foundations/corosync-conf/mod.ts";
import {
  Arbitrator,
  Connection,
  encodeMessage,
  type Message,
  type StreamEvents,
} from "../../internal/ring/qdevice/mod.ts";
import type { Target } from "./mutator.ts";

const clock = { monotonicMs: () => 0, wallMs: () => 0, timer: () => () => {} };
const ring = { rep: 1, seq: 9 };
const nodes = [{ nodeId: 1 }, { nodeId: 2 }];
const rules = { algorithm: "ffsplit", heartbeatMs: 8_000, tieBreaker: "lowest" } as const;
const stream = (...messages: Message[]): Buffer => Buffer.concat(messages.map(encodeMessage));

const FROM_NODE = stream(
  { type: "preinit", seq: 1, clusterName: "c" },
  { type: "init", seq: 2, messages: [0, 1], nodeId: 1, ...rules, ring },
  { type: "set-option", seq: 3, keepActive: true },
  { type: "node-list", seq: 4, list: "first-config", nodes },
  { type: "node-list", seq: 5, list: "membership", ring, nodes, heuristics: "pass" },
  { type: "vote-info-reply", seq: 1 },
  { type: "heuristics-change", seq: 6, heuristics: "fail" },
  { type: "echo", seq: 7 },
);

const FROM_ARBITRATOR = stream(
  { type: "preinit-reply", seq: 1, tls: "off", certificateRequired: false },
  { type: "init-reply", error: "no error", options: [22, 23], seq: 2 },
  { type: "vote-info", seq: 1, vote: "ack", ring },
);

const qnetd: Target = (change) => {
  let [closed, lines] = [false, 0];
  const options = { tls: "off", certificateRequired: false, mostClients: 2 } as const;
  const arbitrator = new Arbitrator(options, clock, { write: () => (lines += 1) });
  const send = (): void => assert(!closed, "it sends on a connection that it has closed");
  const events = arbitrator.accept({ send, startTls() {}, close: () => (closed = true) }, "here");
  for (const piece of change.pieces(change.bytes(FROM_NODE))) events.received(piece);
  if (closed) assert(lines > 0 && arbitrator.status.clients === 0, "a refusal left no clean state");
  return arbitrator.status.clusters[0]?.nodes[0]?.lastVote === "ack";
};

const qdevice: Target = (change) => {
  let events: StreamEvents | undefined;
  let [lost, voted] = [false, false];
  const settings = { clusterName: "c", tls: "off", heuristics: null, ...rules } as DeviceSettings;
  const connection = new Connection(
    settings,
    { nodeId: 1, ring },
    {
      clock,
      dial(_, given) {
        events = given;
        return { send() {}, startTls() {}, close() {} };
      },
    },
    {
      joined() {},
      lost: () => (lost = true),
      message({ vote }) {
        assert(!lost && connection.hasJoined, "a message passed outside a session");
        voted ||= vote === "ack";
      },
    },
  );
  for (const piece of change.pieces(change.bytes(FROM_ARBITRATOR))) events!.received(piece);
  return voted;
};

export const qdeviceTargets = { qnetd, qdevice };
