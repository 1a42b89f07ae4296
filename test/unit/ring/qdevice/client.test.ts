/** corosync-qdevice against a scripted arbitrator that answers as the original corosync-qnetd does. */
import { expect, test } from "bun:test";
import { ok } from "../../../../internal/foundations/base/mod.ts";
import { DeviceClient } from "../../../../internal/ring/qdevice/mod.ts";
import { encodeMessage, MessageReader } from "../../../../internal/ring/qdevice/protocol.ts";

const settings = ok({
  clusterName: "pair",
  host: "arbiter",
  port: 5403,
  ipVersion: 4,
  tls: "off",
  algorithm: "lms",
  tieBreaker: "lowest",
  keepActive: true,
  waitForAll: false,
  timeoutMs: 10_000,
  syncTimeoutMs: 30_000,
  heartbeatMs: 8_000,
  connectTimeoutMs: 8_000,
  heuristics: null,
} as const);

function view(members: number[], seq: number) {
  const ring = { rep: members[0]!, seq };
  return {
    nodeId: 2,
    members,
    settings,
    configured: [1, 2],
    ring,
    quorate: true,
    expectedVotes: 3,
  };
}

test("after a vote that the original's lms gave by outdated lists, the node has it decide again", () => {
  const queue: (() => void)[] = [];
  const settle = () => {
    while (queue.length > 0) queue.shift()!();
  };
  let ring = view([2], 4).ring;
  /** Its answers to the next lists of members or of quorum. It sends none unasked. */
  let votes: ("ack" | "nack")[] = ["ack", "ack"];
  const client = new DeviceClient(view([2], 4), {
    clock: { monotonicMs: () => 0, wallMs: () => 0, timer: () => () => {} },
    random: { uint32: () => 0 },
    log: { write: () => {} },
    runCommand: () => () => {},
    poll: (_, done) => queue.push(done),
    dial(_, events) {
      const reader = new MessageReader();
      const answer = (message: Parameters<typeof encodeMessage>[0]) =>
        queue.push(() => events.received(encodeMessage(message)));
      return {
        send(bytes) {
          reader.add(bytes);
          const read = reader.next();
          if (read?.ok !== true) throw new Error("the client sent a broken message");
          const { type, seq, list } = read.value;
          if (type === "preinit") answer({ type: "preinit-reply", seq, tls: "off" });
          if (type === "init") answer({ type: "init-reply", seq });
          if (list === "membership" || list === "quorum")
            answer({ type: "node-list-reply", seq, list, ring, vote: votes.shift() });
        },
        startTls: () => {},
        close: () => {},
      };
    },
  } as ConstructorParameters<typeof DeviceClient>[1]);
  settle();
  expect([client.status.casts, votes]).toEqual([true, []]);

  // Node 1 is back, but the arbitrator still sees it alone, and takes the two for sides of a split.
  votes = ["nack", "ack", "ack"];
  ring = view([1, 2], 8).ring;
  client.update(view([1, 2], 8));
  settle();
  expect([client.status.casts, votes]).toEqual([true, ["ack"]]);
});
