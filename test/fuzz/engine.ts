/** Requests and messages for running engines. */
import assert from "node:assert";
import { Reassembler } from "../../internal/engine/node/group/chunks.ts";
import { readFromRemote, readToRemote } from "../../internal/engine/node/remote/messages.ts";
import type { Call, CallName } from "../../internal/engine/node/tools/calls.ts";
import { GuardedCluster } from "../harness/guarded-cluster.ts";
import type { Target } from "./mutator.ts";

const [node, resource] = ["node2", "web"];

/** All but those that are meant to end an engine; fencing is asked for a node that is not there. */
export const REQUESTS = Object.entries({
  cib: {
    operation: "modify",
    xpath: "//primitive",
    input: '<primitive id="web" description="a"/>',
    allowCreate: true,
  },
  watch: { cib: true },
  info: {},
  refreshCheck: {},
  shareCheck: { result: "{}" },
  attributeUpdate: {
    name: "a",
    value: "value+=1",
    node,
    kind: "both",
    dampenMs: 5,
    setId: "s",
    regex: false,
    wait: "cluster",
  },
  attributeQuery: { name: "a", node },
  attributeClearFailures: { resource, operation: "monitor", intervalMs: 10, node },
  historyDelete: { node, resource },
  resourceFail: { node, resource, class: "ocf", provider: "pacemaker", type: "Dummy" },
  reprobe: { node },
  waitIdle: { timeoutMs: 10 },
  controllerStatus: { node },
  removeNode: { node: "gone", nodeId: 9 },
  fence: { node: "gone", action: "off", timeoutS: 1, delayS: 0, toleranceS: 1 },
  fenceConfirm: { node: "gone" },
  fenceHistory: { node },
  fenceHistoryCleanup: { node },
  fenceDevices: { target: node },
  fenceDeviceAction: { device: "fence", action: "list", timeoutS: 1 },
} satisfies { [K in Exclude<CallName, "shutdown">]: Call<K> });

/** An exception that the engine outlives is a finding too. */
function assertNoDefect(cluster: GuardedCluster): void {
  const defect = cluster.effects.find((effect) => "defect" in effect && effect.defect);
  assert(defect === undefined, JSON.stringify(defect));
}

const localRequests: Target = (change) => {
  const cluster = new GuardedCluster();
  const pids = cluster.pids();
  let id = 0;
  for (let i = 0; i < 10; i++) {
    const [command, body] = change.pick(REQUESTS);
    id = cluster.send(change.pick(["root", "root", "reader"]), command, change.json(body));
    cluster.run(50);
  }
  assertNoDefect(cluster);
  assert.deepEqual(cluster.pids(), pids);
  return cluster.answerTo(id)?.ok === true;
};

let overheard: unknown[] | undefined;

/** What engines say to each other when they serve the requests above, and when one comes back. */
function overhear(): unknown[] {
  const cluster = new GuardedCluster();
  const messages: unknown[] = [];
  const multicast = cluster.ring.multicast.bind(cluster.ring);
  cluster.ring.multicast = (sender, payload, ...rest) => {
    messages.push(JSON.parse(Buffer.from(new Reassembler().add("", payload)!).toString()));
    return multicast(sender, payload, ...rest);
  };
  for (const [command, body] of REQUESTS) {
    cluster.send("root", command, body);
    cluster.run(500);
  }
  cluster.machine(node).killEngine();
  cluster.run(500);
  cluster.machine(node).startEngine();
  cluster.run(5_000);
  return messages;
}

const groupMessages: Target = (change) => {
  overheard ??= overhear();
  const cluster = new GuardedCluster();
  let logged = 0;
  // An engine ends on purpose when a member that has the key claims its name.
  for (let i = 0; i < 20 && cluster.machine("node2").engine !== null; i++) {
    logged = cluster.log.length;
    cluster.say(change.json(change.pick(overheard)));
  }
  assertNoDefect(cluster);
  return !cluster.log.slice(logged).some((line) => line.includes("Dropped a message"));
};

const REMOTE_MESSAGES = [
  { kind: "hello", remote: "r", from: node, fresh: true },
  { kind: "order", events: [{ type: "cancel", resource, action: "monitor", intervalMs: 5 }] },
  { kind: "request", id: 1, user: "a", groups: ["b"], pid: 2, command: "info", body: {} },
];

const remoteMessages: Target = (change) => {
  const text = JSON.stringify(change.json(change.pick(REMOTE_MESSAGES)));
  return readToRemote(text).ok || readFromRemote(text).ok;
};

export const engineTargets = {
  "local-requests": localRequests,
  "group-messages": groupMessages,
  "remote-messages": remoteMessages,
};
