import { expect, spyOn, test } from "bun:test";
import { Attributes } from "../../../../internal/engine/attributes/mod.ts";
import { GuardedCluster } from "../../../harness/guarded-cluster.ts";

test.each<[string, object, string]>([
  ["attributeClearFailures", { resource: {} }, "resource"],
  ["fence", { node: "node2", action: null }, "action"],
  ["fenceDevices", { target: 5 }, "target"],
  ["attributeUpdate", { name: "esc", value: "\x1b[31mRED" }, "value"],
  ["attributeUpdate", { name: "a\0", value: "1" }, "name"],
  ["attributeUpdate", { name: "a", value: "1", setId: "\ud800" }, "setId"],
  ["historyDelete", { node: "node1", resource: "x']|//acls|//a[@id='" }, "resource"],
  ["info", { caller: { user: "\x01" } }, "caller"],
])("%s %j is refused by the name of its field", (command, body, field) => {
  const cluster = new GuardedCluster();
  const before = [cluster.pids(), cluster.copies()];
  expect(cluster.ask("root", command, body)).toStartWith(`64 malformed request: ${field}: `);
  expect([cluster.pids(), cluster.copies()]).toEqual(before);
});

test("null stands for a field that is left out, and unknown fields are passed over", () => {
  const body = { name: "a", value: "ü😀\n", node: null, dampenMs: null, later: 1 };
  expect(new GuardedCluster().ask("root", "attributeUpdate", body)).toBe("0 {}");
});

/** As a node of 0.1.0 passes an update on. */
function update(name: string, value: unknown, more = {}) {
  const request = {
    task: "update",
    name,
    pattern: false,
    value,
    nodes: ["node1", "node2"],
    dampenMs: null,
    private: false,
    set: null,
    setType: "instance_attributes",
    user: "root",
    remote: false,
    ...more,
  };
  return { kind: "attributes", to: null, message: { kind: "change", request } };
}

test.each<[unknown]>([
  [update("", null, { task: "clear-failure", resource: {} })],
  [{ kind: "fencer", to: null, message: { kind: "result" } }],
  [{ kind: "change", serial: 1, reason: "client", requests: [{ operation: "bump" }, null] }],
  [{ kind: "idle", tokens: 5 }],
  [{ kind: "of a later version" }],
  [null],
])("a message between nodes that is none is dropped and told (%#)", (message) => {
  const cluster = new GuardedCluster();
  const before = [cluster.pids(), cluster.copies()];
  cluster.say(message);
  expect(cluster.log.filter((line) => line.includes("Dropped a message of node 2"))).toHaveLength(
    2,
  );
  expect([cluster.pids(), cluster.copies()]).toEqual(before);
});

test("a message that meets a defect is told, and stops nobody", () => {
  const cluster = new GuardedCluster();
  const node = cluster.machine("node1").node!;
  const defect = spyOn(Attributes.prototype, "step").mockImplementationOnce(() => {
    throw new Error("planted");
  });
  const body = { name: "a", value: "1" };
  try {
    const peer = { user: "root", pid: 1 };
    node.step(
      { type: "request", id: 1, command: "attributeUpdate", body, peer },
      cluster.machine("node1").now,
    );
  } finally {
    defect.mockRestore();
  }
  expect(JSON.stringify(cluster.effects)).toContain("could not be processed: Error: planted");
  cluster.ask("root", "attributeUpdate", body);
  for (const copy of cluster.copies()) expect(copy).toContain('name="a" value="1"');
});

test("a value that an older node let in holds up no other when the DC changes", () => {
  const cluster = new GuardedCluster();
  cluster.say(update("esc", "\x1b[31m"));
  cluster.say(update("master-web", "5"));
  const dc = cluster.machine(cluster.machine("node1").node!.dcName!);
  dc.killEngine();
  cluster.run(500);
  dc.startEngine();
  cluster.run(20_000);
  for (const copy of cluster.copies())
    expect(copy.match(/name="(master-web|esc)"/g)).toHaveLength(4);
});

test("an attribute with both kinds of quote in its name can be deleted", () => {
  const cluster = new GuardedCluster();
  for (const value of ["quoted", null]) {
    cluster.ask("root", "attributeUpdate", { name: `a'b"c`, value });
    expect(cluster.copies()[0]!.includes("quoted")).toBe(value !== null);
  }
});
