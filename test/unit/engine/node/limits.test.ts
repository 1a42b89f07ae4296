/** The limits of a node's endpoints: each is reached, and then passed by far. */

import { expect, test } from "bun:test";
import { Remoted } from "../../../../internal/engine/node/mod.ts";
import { newLink } from "../../../../internal/engine/node/remote/link.ts";
import { extension, tag } from "../../../../internal/engine/node/remote/lrmd/xml.ts";
import { RemoteTools } from "../../../../internal/engine/node/remote/tools.ts";
import { Limits } from "../../../../internal/foundations/base/mod.ts";
import { GuardedCluster } from "../../../harness/guarded-cluster.ts";
import { OPTIONS, Wire } from "../../../harness/remote-wire.ts";

const long = (length: number): string => "x".repeat(length);

test.each<[keyof typeof Limits, string, string, (size: number) => object]>([
  ["nameCharacters", "root", "attributeUpdate", (n) => ({ name: long(n), value: "1" })],
  ["attributeValueCharacters", "root", "attributeUpdate", (n) => ({ name: "a", value: long(n) })],
  ["callerGroups", "root", "info", (n) => ({ caller: { user: "u", groups: [...long(n)] } })],
  [
    "restrictedInputCharacters",
    "reader",
    "cib",
    (n) => ({ operation: "modify", input: "<nodes/>".padEnd(n) }),
  ],
])("%s", (limit, user, command, body) => {
  const cluster = new GuardedCluster();
  const most = Number(Limits[limit]);
  expect(cluster.ask(user, command, body(most))).toStartWith("0 ");
  expect(cluster.ask(user, command, body(most * 8))).toMatch(new RegExp(`^6[45] .*${most}`));
});

test.each<[keyof typeof Limits, string, object]>([
  ["waitingSearches", "cib", { operation: "query", xpath: "//node[1]" }],
  ["waitingRequests", "controllerStatus", { node: "nowhere" }],
  ["backlog", "attributeUpdate", { name: "a", value: null }],
])("%s", (limit, command, body) => {
  const cluster = new GuardedCluster();
  const most = Number(Limits[limit]);
  const ids = Array.from({ length: most * 3 }, () => cluster.send("root", command, body));
  expect(cluster.answerTo(ids[most - 1]!)?.ok).not.toBe(false);
  expect(JSON.stringify(cluster.answerTo(ids.at(-1)!))).toMatch(/too many/i);
  cluster.run(40_000);
  expect(cluster.ask("root", command, body)).not.toMatch(/too many/i);
});

test("searchRestMs", () => {
  const cluster = new GuardedCluster();
  const search = (user: string, xpath: string) =>
    cluster.send(user, "cib", { operation: "query", xpath });
  const endless = "//*[../..//*[../..//*[../..//*[../..//*[../..//*[../..//*]]]]]]";
  const ids = ["reader", "root"].flatMap((user) => [
    search(user, endless),
    search(user, "//node[1]"),
  ]);
  const answers = () => ids.map((id) => cluster.answerTo(id)?.ok);
  cluster.run(Limits.searchRestMs - 100);
  expect(answers()).toEqual([false, undefined, false, true]);
  cluster.run(200);
  expect(answers()).toEqual([false, true, false, true]);
});

test("attributeTableCharacters", () => {
  const cluster = new GuardedCluster();
  const set = (name: string, value: string | null) =>
    cluster.ask("root", "attributeUpdate", { name, value, private: true });
  const value = long(1_000_000);
  const fit = Math.floor(Limits.attributeTableCharacters / value.length);
  const answers = Array.from({ length: fit * 3 }, (_, index) => set(`a${index}`, value));
  expect(answers.lastIndexOf("0 {}")).toBe(fit - 1);
  expect(answers.at(-1)).toContain("delete some");
  expect([set("a0", null), set("b", value)]).toEqual(["0 {}", "0 {}"]);
});

test("complaintsPerMinute", () => {
  const cluster = new GuardedCluster();
  const told = () => cluster.log.filter((line) => line.includes("Refused shutdown")).length;
  for (let i = 0; i < 1000; i++) cluster.send("reader", "shutdown", {});
  expect(told()).toBe(Limits.complaintsPerMinute);
  cluster.run(61_000);
  cluster.send("reader", "shutdown", {});
  expect(told()).toBe(Limits.complaintsPerMinute + 1);
});

test("remoteRequests", () => {
  let [passed, refused] = [0, 0];
  const node = { request: () => passed++, requestGone() {}, watch() {}, watchGone() {} };
  const tools = new RemoteTools(node, () => refused++);
  const link = newLink("r1", { host: "r1", port: 3121 }, true);
  for (let id = 0; id < Limits.remoteRequests * 4; id++) {
    tools.message(link, { kind: "request", id, command: "info", body: {}, user: "root", pid: 1 });
  }
  expect([passed, refused]).toEqual([Limits.remoteRequests, Limits.remoteRequests * 3]);
});

test("remoteFrameBytes", async () => {
  const wire = new Wire();
  await wire.start();
  const most = Limits.remoteFrameBytes;
  for (const [id, output] of [long(most - 400), "ä".repeat(most * 0.75)].entries()) {
    wire.toRemote({
      type: "request",
      id,
      command: "info",
      body: {},
      peer: { user: "root", pid: 1 },
    });
    await wire.settle();
    const value = { output, changed: false, version: "0.1.0" };
    wire.links.answer(wire.asked[id]![0] as number, { ok: true, value });
    await wire.settle();
  }
  expect(wire.answers.map(({ ok }) => ok)).toEqual([true, false]);
  expect(JSON.stringify(wire.answers[1])).toContain("use a cluster node");
}, 300_000);

test("a remote node forwards only what is checked and small, and counts what is under way", () => {
  const remoted = new Remoted(OPTIONS);
  const now = { monotonicMs: 0, wallMs: 0 };
  remoted.step({ type: "opened", peer: 1, protocol: "lrmd" }, now);
  const hear = (message: object, lrmd_op = "muster") => {
    const head = { lrmd_op, lrmd_protocol_version: "1.2", lrmd_is_ipc_provider: true };
    return remoted.step(
      { type: "message", peer: 1, payload: tag("a", head, extension(message)) },
      now,
    );
  };
  const ask = (id: number, xpath: unknown, user = "reader") => {
    const [body, peer] = [
      { operation: "query", xpath },
      { user, pid: 1 },
    ];
    return remoted.step({ type: "request", id, command: "cib", body, peer }, now).at(-1)?.type;
  };
  hear({ kind: "hello", remote: "r1", from: "node1", fresh: true }, "register");
  expect(JSON.stringify(hear({ kind: "order", events: [null] }))).toContain("Dropped");
  const most = Limits.restrictedInputCharacters;
  expect([ask(1, long(most - 100)), ask(2, long(most * 8)), ask(3, [[]])]).toEqual([
    "send",
    "answer",
    "answer",
  ]);
  expect(ask(4, long(Limits.remoteFrameBytes), "root")).toBe("answer");
  expect(remoted.backlog(now)).toBe(1);
  hear({ kind: "answer", id: 1, answer: { ok: true, value: {} } });
  expect(remoted.backlog(now)).toBe(0);
});

test.each([
  ["reader", 20, 20],
  ["reader", 9_000, Limits.restrictedDeviceMs / 1000],
  ["root", 9_000, 9_000],
])("%s who asks for %d s may occupy a fence device for %d s", (user, timeoutS, grantedS) => {
  const guarded = new GuardedCluster();
  const input = '<primitive id="ipmi" class="stonith" type="fence_dummy"/>';
  guarded.ask("root", "cib", { operation: "create", scope: "resources", input });
  guarded.run(10_000);
  guarded.effects.length = 0;
  guarded.send(user, "fenceDeviceAction", { device: "ipmi", action: "monitor", timeoutS });
  expect(guarded.effects.find((each) => "stdin" in each)).toMatchObject({
    timeoutMs: grantedS * 1000,
  });
});
