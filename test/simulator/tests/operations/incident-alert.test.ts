/** When the built-in alert agent runs, and on which node. */
import { afterEach, expect, mock, spyOn, test } from "bun:test";
import { Node } from "../../../../internal/engine/node/mod.ts";
import { Site } from "../../world/clients/site.ts";
import { running, service, setProperty, settle } from "../clusters.ts";

afterEach(() => mock.restore());

/** A cluster with the alert. Its agent ends at once, with `agent.code`; `sent` has the faults of each success. */
function withAlert(
  build = () => running({ resources: service("s", ['name="monitor" interval="2s"']) }),
) {
  const agent = { code: 0, runs: 0, beats: 0, periods: 0, memory: "" };
  const sent: string[] = [];
  const senders: Node[] = [];
  const { step } = Node.prototype;
  spyOn(Node.prototype, "step").mockImplementation(function (this: Node, event, now) {
    return step.call(this, event, now).flatMap((effect) => {
      if (effect.type !== "run-alert") return effect;
      const faults = effect.env["MUSTER_ALERT_FAULTS"]!.replaceAll("\n", "; ");
      if (JSON.parse(effect.env["MUSTER_ALERT_LOOK"]!).heartbeat) agent.beats += 1;
      if (faults !== "") agent.runs += 1;
      if (faults !== "" && agent.code === 0) sent.push(faults);
      if (effect.env["MUSTER_ALERT_SINCE"] !== effect.env["MUSTER_ALERT_UNTIL"]) agent.periods += 1;
      senders.push(this);
      // Its memory is all that it has sent.
      agent.memory = JSON.parse(effect.env["MUSTER_ALERT_LOOK"]!).memory;
      const outcome = {
        outcome: "exited",
        code: agent.code,
        stdout: JSON.stringify({ memory: agent.memory + faults }),
        stderr: "",
        runMs: 0,
      } as const;
      return step.call(this, { type: "run-done", run: effect.run, outcome }, now);
    });
  });
  const cluster = build();
  const input = `<configuration><alerts><alert id="notify" path="muster:incidents"><recipient id="to" value="root"/></alert></alerts></configuration>`;
  cluster.cib("node1", { operation: "modify", scope: "configuration", input, allowCreate: true });
  settle(cluster);
  cluster.run(10_000);
  const dc = cluster.call("node1", "info", {}).dc!;
  return { cluster, agent, sent, senders, dc };
}

const FAILED = "the monitor of s on node2 failed";
const crashOf = (node: string) => `${node} was lost; fencing (reboot) of ${node} succeeded`;
const sorted = (faults: string) => faults.split("; ").sort();

test("an incident is sent once, and the next DC does not send it again", () => {
  const { cluster, sent, dc } = withAlert();
  cluster.world.kill("node2", "s");
  cluster.run(15_000);
  expect(sent).toEqual([FAILED]);
  cluster.machine(dc).powerOff();
  cluster.run(90_000);
  expect(sent).toEqual([FAILED, crashOf(dc)]);
});

test("what the DC could not send before it died, the next DC sends", () => {
  const { cluster, agent, sent, dc } = withAlert();
  agent.code = 1;
  cluster.world.kill("node2", "s");
  cluster.run(45_000);
  expect(agent.runs).toBe(3);
  agent.code = 0;
  cluster.machine(dc).powerOff();
  cluster.run(90_000);
  expect(sent.map(sorted)).toEqual([sorted(`${FAILED}; ${crashOf(dc)}`)]);
});

test("a service that keeps failing makes one message, one when that ends, and a later failure another", () => {
  const { cluster, sent } = withAlert();
  for (let round = 0; round < 6; round++) {
    cluster.world.kill("node2", "s");
    cluster.run(20_000);
  }
  expect(sent).toEqual([FAILED]);
  cluster.run(60_000);
  expect(sent).toEqual([FAILED, `${FAILED} again`]);
  cluster.world.kill("node2", "s");
  cluster.run(15_000);
  expect(sent).toEqual([FAILED, `${FAILED} again`, FAILED]);
});

test("a shutdown in order is no incident, and a node without quorum still sends", () => {
  const { cluster, sent } = withAlert();
  cluster.machine("node3").shutDown();
  cluster.run(30_000);
  cluster.machine("node3").powerOff();
  cluster.run(30_000);
  expect(sent).toEqual([]);
  cluster.machine("node1").powerOff();
  cluster.run(90_000);
  expect(sent).toEqual(["node1 was lost"]);
});

test("a service that fails every three minutes is summed up", () => {
  const { cluster, sent } = withAlert();
  for (let round = 0; round < 8; round++) {
    cluster.world.kill("node2", "s");
    cluster.run(180_000);
  }
  cluster.run(600_000);
  expect(sent).toEqual([FAILED, FAILED, `${FAILED} again`]);
});

test("every node knows of a message that is not delivered, until it is", () => {
  const { cluster, agent } = withAlert();
  const undelivered = () =>
    cluster.machines.map(({ name }) => cluster.call(name, "info", {}).undelivered?.[0]?.recipient);
  agent.code = 1;
  cluster.world.kill("node2", "s");
  cluster.run(30_000);
  expect(undelivered()).toEqual(["to", "to", "to"]);
  agent.code = 0;
  cluster.run(60_000);
  expect(undelivered().filter(Boolean)).toEqual([]);
});

test("the heartbeat comes once a minute, and only with quorum", () => {
  const { cluster, agent } = withAlert();
  const input =
    '<alert id="notify"><instance_attributes id="o"><nvpair id="h" name="heartbeat" value="https://monitor.example.com/"/></instance_attributes></alert>';
  cluster.cib("node1", { operation: "modify", scope: "alerts", input });
  cluster.run(150_000);
  expect(agent.beats).toBe(3);
  cluster.ring.partition([[1], [2], [3]]);
  cluster.run(180_000);
  expect(agent.beats).toBe(3);
});

test("the other nodes know of a disk that hangs, until it works again", () => {
  const { cluster } = withAlert();
  const seenAfter = (trouble: string | null) => {
    cluster.machine("node1").engine!.step({ type: "disk-state", trouble });
    cluster.run(1_000);
    return cluster.call("node3", "info", {}).unsavedElsewhere;
  };
  expect(seenAfter("it hangs")).toEqual([{ node: "node1", reason: "it hangs" }]);
  expect(seenAfter(null)).toBeUndefined();
});

test("a DC that was cut off does not tell that again, and learns what the others have told", () => {
  const { cluster, agent, sent, dc } = withAlert();
  setProperty(cluster, "stonith-enabled", "false");
  const id = Number(dc.slice(-1));
  cluster.ring.partition([[1, 2, 3].filter((each) => each !== id), [id]]);
  cluster.run(35_000);
  expect(sent).toEqual([`${dc} was lost`]);
  cluster.ring.heal();
  cluster.run(150_000);
  expect(cluster.call("node1", "info", {}).dc).toBe(dc);
  expect([sent, agent.memory]).toEqual([[`${dc} was lost`], `${dc} was lost`]);
});

test("while the DC has lost the clients' network, another node sends", () => {
  const { cluster, agent, senders, dc } = withAlert(() => new Site().cluster);
  agent.periods = 0;
  const sendersDuring = (ms: number) => {
    senders.length = 0;
    cluster.run(ms);
    return cluster.machines.flatMap(({ name, node }) => (senders.includes(node!) ? name : []));
  };
  cluster.world.clients.unplugged.add(dc);
  expect(sendersDuring(200_000)).toEqual([dc === "node1" ? "node2" : "node1"]);
  expect(agent.periods).toBe(1);
  cluster.world.clients.unplugged.delete(dc);
  cluster.run(20_000);
  expect(sendersDuring(200_000)).toEqual([dc]);
  expect(agent.periods).toBe(1);
});

test("the node that stands in for the DC waits for the end of a slow move", () => {
  const { cluster, agent, dc } = withAlert(() => new Site().cluster);
  const { world } = cluster;
  agent.periods = 0;
  world.script("*/web/start", { takesMs: 30_000 });
  for (const node of [dc, ...world.where("address")]) world.clients.unplugged.add(node);
  cluster.run(25_000);
  expect(agent.periods).toBe(0);
  cluster.run(25_000);
  expect(agent.periods).toBe(1);
});
