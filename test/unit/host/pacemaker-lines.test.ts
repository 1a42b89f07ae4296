import { expect, test } from "bun:test";
import { type ClusterEvent, record, recorded } from "../../../internal/foundations/events/mod.ts";
import { openLog } from "../../../internal/host/daemon/mod.ts";
import { linesOf } from "../../../internal/reports/timeline/mod.ts";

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

const GOT =
  /controld \[\d+\] notice: Transition 2 action 1 \(web_start_0 on node\d\): expected 'OK' but got 'Error occurred'/;

test.each<[string, string, ClusterEvent, RegExp[]]>([
  ["a failure on the DC", "node1", failed("node1"), [RESULT, UNEXPECTED, GOT]],
  ["a failure here", "node2", failed("node1"), [RESULT]],
  ["the DC's news of a failure", "node1", failed("node2"), [UNEXPECTED, GOT]],
  ["a bystander's", "node2", failed("node2"), [/pacemakerd \[\d+\] info: Operation web_start_0/]],
  ["a lost node", "node2", { kind: "node-lost", node: "node3" }, [/warning: Lost node3/]],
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
