import { expect, test } from "bun:test";
import { type ClusterEvent, record, recorded } from "../../../internal/events/mod.ts";
import { openLog } from "../../../internal/host/daemon/mod.ts";
import { linesOf } from "../../../internal/timeline/mod.ts";

/** The log of node1 after these events, without its first two lines. */
async function logOf(dc: string, ...events: ClusterEvent[]): Promise<string[]> {
  let text = "";
  const file = async (bytes: Uint8Array) => {
    text += Buffer.from(bytes).toString();
    return bytes.length;
  };
  const log = openLog({ program: "pacemakerd", file, fileLevel: "info", errorLevel: null });
  record(log, { kind: "engine-started", node: "node1", id: 1 });
  record(log, { kind: "dc", node: dc });
  for (const event of events) record(log, event);
  await log.flush();
  return text.trimEnd().split("\n").slice(2);
}

const failed = (node: string): ClusterEvent => ({
  kind: "operation",
  resource: "web",
  task: "start",
  intervalMs: 0,
  node,
  transition: "1:2:0:x",
  phase: "failed",
  rc: 1,
  result: "Error occurred",
  reason: "no disk",
});
const FENCED: ClusterEvent = {
  kind: "fencing-ended",
  node: "node2",
  action: "reboot",
  client: "pacemaker-controld",
  delegate: "node1",
  succeeded: true,
  reason: "",
};
const RESULT =
  /pacemaker-controld \[\d+\] notice: Result of start operation for web on node1: Error occurred \(no disk\) \|/;
const UNEXPECTED =
  /pacemaker-schedulerd \[\d+\] warning: Unexpected result \(Error occurred: no disk\) was recorded for start of web on node\d at \w{3} \w{3} /;

test.each<[string, string, ClusterEvent, RegExp[]]>([
  ["a failure on the DC", "node1", failed("node1"), [RESULT, UNEXPECTED]],
  ["a failure here", "node2", failed("node1"), [RESULT]],
  ["the DC's news of a failure", "node1", failed("node2"), [UNEXPECTED]],
  ["a bystander's", "node2", failed("node2"), [/pacemakerd \[\d+\] info: Operation web_start_0/]],
  ["a lost node", "node2", { kind: "node-lost", node: "node3" }, [/Node node3 state is now lost/]],
  [
    "a decision to fence",
    "node1",
    { kind: "fencing-decided", node: "node2", remote: false, reason: "it is gone" },
    [/warning: Cluster node node2 will be fenced/, /warning: Scheduling node node2 for fencing/],
  ],
  [
    "a fencing",
    "node1",
    FENCED,
    [/Operation 'reboot' targeting node2 by node1 .*: OK/, /Peer node2 was terminated \(reboot\)/],
  ],
])("%s has Pacemaker's lines, and the reports read it once", async (_, dc, event, expected) => {
  const lines = await logOf(dc, event);
  expect(lines).toEqual(expected.map((pattern) => expect.stringMatching(pattern)));
  const clock = { nowMs: Date.now(), zone: [{ sinceMs: 0, offset: 0 }] };
  expect(linesOf("node1", lines, clock, () => {}).map(({ text }) => text)).toEqual([
    recorded(event).message,
  ]);
});

test("a node is named as a member when it joins, and again after its loss", async () => {
  const snapshot = (...members: string[]): ClusterEvent => ({
    kind: "snapshot",
    members,
    oldestMs: 0,
    instances: [],
  });
  const lines = await logOf(
    "node1",
    snapshot("a"),
    snapshot("a", "b"),
    { kind: "node-lost", node: "a" },
    snapshot("a", "b"),
  );
  expect(lines.map((line) => /Node (\w state is now \w+)/.exec(line)![1])).toEqual([
    "a state is now member",
    "b state is now member",
    "a state is now lost",
    "a state is now member",
  ]);
});
