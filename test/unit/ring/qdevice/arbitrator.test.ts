import { expect, test } from "bun:test";
import { Limits } from "../../../../internal/foundations/base/mod.ts";
import {
  Arbitrator,
  type ArbitratorOptions,
  encodeMessage,
  type Message,
  MessageReader,
} from "../../../../internal/ring/qdevice/mod.ts";
import { EventQueue } from "../../../simulator/world/mod.ts";
import { Process } from "../../../simulator/world/qdevice/network.ts";

/** An arbitrator, and nodes that say only what a test has them say. */
function site(rules: Partial<Message> = {}, options: Partial<ArbitratorOptions> = {}) {
  const queue = new EventQueue(0);
  const log: string[] = [];
  const arbitrator = new Arbitrator(
    { tls: "on", certificateRequired: true, mostClients: 10, ...options },
    new Process(queue).clock,
    { write: (_, text) => log.push(text) },
  );
  const pass = (ms = 1) => queue.runUntil(queue.nowMs + ms);

  function connect() {
    const node = { vote: "none", error: "no error", closed: false, answers: true };
    const reader = new MessageReader();
    const send = (message: Message) => events.received(encodeMessage({ seq: 1, ...message }));
    const hear = (bytes: Uint8Array) => {
      reader.add(bytes);
      const read = reader.next();
      if (!read?.ok) throw new Error("the arbitrator sent no whole message");
      const { type, seq, vote, error } = read.value;
      node.error = error ?? node.error;
      if (vote === "ack" || vote === "nack" || vote === "wait") node.vote = vote;
      if (type === "vote-info" && node.answers)
        queue.after(0, () => send({ type: "vote-info-reply", seq }));
    };
    const close = () => Object.assign(node, { closed: true });
    const events = arbitrator.accept({ send: hear, startTls() {}, close }, "here");
    return Object.assign(node, { send, events });
  }

  function join(nodeId: number, size = 2, own: Partial<Message> = {}, certificate?: string | null) {
    const node = connect();
    const list = (ids: number[]) => ids.map((id) => ({ nodeId: id }));
    node.send({ type: "preinit", clusterName: own.clusterName ?? "c" });
    if (certificate !== undefined) {
      node.send({ type: "starttls" });
      node.events.secured(certificate);
    }
    const usual = { algorithm: "ffsplit", heartbeatMs: 8_000, tieBreaker: "lowest" } as const;
    node.send({ nodeId, ring: { rep: 0, seq: 0 }, ...usual, ...rules, ...own, type: "init" });
    node.send({ type: "set-option", keepActive: rules.keepActive ?? true });
    const all = Array.from({ length: size }, (_, at) => at + 1);
    node.send({ type: "node-list", list: "first-config", nodes: list(all) });
    const report = (seq: number, members: number[], heuristics?: "pass" | "fail") => {
      const ring = { rep: members[0]!, seq };
      node.send({ type: "node-list", list: "membership", ring, nodes: list(members), heuristics });
      pass();
    };
    return Object.assign(node, { report });
  }

  /** A whole cluster splits into these sides; returns the nodes that have the vote. */
  function split(...sides: number[][]) {
    const all = sides.flat().sort();
    const nodes = all.map((id) => join(id, all.length));
    for (const node of nodes) node.report(4, all);
    for (const side of sides) for (const id of side) nodes[id - 1]!.report(8, side);
    return all.filter((id) => nodes[id - 1]!.vote === "ack");
  }

  return { connect, join, split, pass, log };
}

test.each<[Partial<Message>, number[][], number[]]>([
  [{}, [[2], [1]], [1]],
  [{ tieBreaker: "highest" }, [[1], [2]], [2]],
  [
    { tieBreaker: 3 },
    [
      [1, 2],
      [3, 4],
    ],
    [3, 4],
  ],
  [{}, [[1], [2, 3, 4]], [2, 3, 4]],
  [{}, [[1], [2], [3]], []],
  [{}, [[1], [2], [3, 4]], [3, 4]],
  [{ algorithm: "lms" }, [[1], [2], [3]], [1]],
  [{ algorithm: "lms" }, [[1], [2, 3]], [2, 3]],
  [
    { algorithm: "lms", tieBreaker: 4 },
    [
      [1, 2],
      [3, 4],
    ],
    [3, 4],
  ],
  [{ algorithm: "2nodelms", tieBreaker: "highest" }, [[1], [2]], [2]],
  [{ algorithm: "test" }, [[1], [2]], [1, 2]],
])("%j, split into %j: the vote goes to %j", (rules, sides, winners) => {
  expect(site(rules).split(...sides)).toEqual(winners);
});

test.each<[Partial<Message>, string[]]>([
  [{}, ["nack", "ack"]],
  [{ keepActive: false }, ["ack", "nack"]],
  [{ algorithm: "lms", keepActive: false }, ["nack", "ack"]],
])("%j: node 1 returns alone while node 2 has the vote: %j", (rules, votes) => {
  const { join } = site(rules);
  const two = join(2);
  two.report(8, [2]);
  const one = join(1);
  one.report(12, [1]);
  expect([one.vote, two.vote]).toEqual(votes);
});

test("a vote for a standing ring moves only when its node gives it up, or has been silent for 12 s", () => {
  const { join, pass } = site();
  const [one, two] = [join(1), join(2)];
  one.report(8, [1], "fail");
  one.answers = false;
  pass(1_000);
  two.report(8, [2], "pass");
  pass(10_000);
  expect(two.vote).toBe("wait");
  pass(1_100);
  expect([one.closed, two.vote]).toEqual([true, "ack"]);
});

test.each([
  [false, "ack"],
  [true, "wait"],
])("a node that its peer has lost answers: %p; a second later the peer has %s", (answers, vote) => {
  const { join, pass } = site();
  const [one, two] = [join(1), join(2)];
  for (const node of [one, two]) node.report(4, [1, 2]);
  one.answers = answers;
  two.report(8, [2]);
  pass(1_000);
  expect(two.vote).toBe(vote);
});

test("clusters are kept apart by name", () => {
  const { join } = site();
  const nodes = [join(1), join(2, 2, { clusterName: "d" })];
  for (const [at, node] of nodes.entries()) node.report(8, [at + 1]);
  expect(nodes.map(({ vote }) => vote)).toEqual(["ack", "ack"]);
});

test.each<[number, Partial<Message>, string | null | undefined, string]>([
  [2, {}, "d", 'its certificate is for the cluster "d"'],
  [2, {}, null, "it has no certificate"],
  [2, {}, undefined, "TLS is required"],
  [1, {}, "c", "is connected already"],
  [2, { algorithm: "lms" }, "c", "another algorithm"],
  [2, { tieBreaker: 2 }, "c", "another tie breaker"],
  [2, { heartbeatMs: 999 }, "c", "out of range"],
  [3, {}, "c", "invalid list of configured nodes"],
])("node %d with %j and the certificate %p gets no vote: %s", (id, own, certificate, why) => {
  const { join, log } = site();
  const one = join(1, 2, {}, "c");
  one.report(8, [1]);
  const other = join(id, 2, own, certificate);
  other.report(12, [id], "pass");
  expect([other.closed, other.vote, one.vote]).toEqual([true, "none", "ack"]);
  expect(log.at(-1)).toContain(why);
});

test("the limits of clients, of handshakes and of their time", () => {
  const { connect, join, pass } = site({}, { mostClients: 1 });
  const idle = Array.from({ length: Limits.qnetdHandshakes }, connect);
  expect(join(1).closed).toBe(false);
  expect(idle.filter(({ closed }) => closed)).toEqual([idle[0]!]);
  expect(join(2).closed).toBe(true);
  pass(Limits.qnetdHandshakeMs);
  expect(idle.every(({ closed }) => closed)).toBe(true);
});
