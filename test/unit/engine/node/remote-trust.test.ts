/** How far a cluster node relies on what a remote node's daemon says. */
import { expect, test } from "bun:test";
import { checkedWatchdogs } from "../../../../internal/engine/fencer/mod.ts";
import { extension, tag } from "../../../../internal/engine/node/remote/lrmd/xml.ts";
import { Element, printXml } from "../../../../internal/foundations/xml/mod.ts";
import { Wire } from "../../../harness/remote-wire.ts";
import { sbdWords } from "../../../harness/sbd-words.ts";

const [OWN, FOREIGN] = ["7:1:0:uuid", "8:1:0:uuid"];

test("it cannot acknowledge an action that it was not given", async () => {
  const wire = new Wire();
  await wire.start();
  wire.alter = (payload) => payload.replace(OWN, FOREIGN);
  wire.order("notify", OWN);
  await wire.settle();
  expect(wire.runs).toEqual(["notify d"]);
  expect(wire.outcomes.flatMap(({ acknowledge }) => acknowledge ?? [])).toEqual([]);
});

test("it cannot put off the deadline of such an action", async () => {
  const queued: string[] = [];
  const wire = new Wire({ queued: (keys) => void queued.push(...keys) });
  await wire.start();
  wire.order("start", OWN);
  const news = extension({ kind: "queued", transitionKeys: [OWN, FOREIGN] });
  const payload = tag("lrmd_notify", { lrmd_op: "muster" }, news);
  wire.links.event(wire.connected!, { type: "message", payload });
  expect(queued).toEqual([OWN]);
});

/** In a cluster with stonith-watchdog-timeout=10s, whose only resource has that id. */
function withWatchdog(id: string, stock: boolean): Wire {
  const configuration = new Element("configuration", {}, [new Element("primitive", { id })]);
  const cib = new Element("cib", {}, [configuration]);
  const wire = new Wire({ cib: () => cib, watchdogWaitMs: () => 10_000 });
  wire.stock = stock;
  return wire;
}

function sbdSignsOn(wire: Wire): void {
  for (const payload of sbdWords()) wire.links.event(wire.connected!, { type: "message", payload });
}

function isVouchedFor({ changes }: Wire): boolean {
  return changes.some(({ input }) => input && printXml(input).includes('watchdog_checked="10000"'));
}

test("its watchdog counts once it has outlived the check, and then losing the cluster fences it", async () => {
  const wire = withWatchdog("r1", true);
  wire.alter = (payload) => payload.replace('lrmd_watchdog="10000ms"', "");
  await wire.start();
  expect(isVouchedFor(wire)).toBe(false);
  sbdSignsOn(wire);
  expect([wire.exited, isVouchedFor(wire)]).toEqual([false, true]);
  wire.links.selfFence("r1");
  expect(wire.order("start", OWN)).toBe(false);
});

test("without a watchdog it ends at the check, and is not counted on", async () => {
  const wire = withWatchdog("r1", true);
  wire.alter = (payload) => (wire.exited ? "" : payload);
  await wire.start();
  sbdSignsOn(wire);
  expect([wire.exited, isVouchedFor(wire)]).toEqual([true, false]);
});

test.each([
  ["a guest", "vm", true],
  ["our own daemon", "r1", false],
])("%s is neither checked nor counted on", async (_, resource, stock) => {
  const wire = withWatchdog(resource, stock);
  await wire.start();
  sbdSignsOn(wire);
  expect([wire.exited, isVouchedFor(wire)]).toEqual([false, false]);
});

/** Whether the watchdog still counts after the connection has ended in maintenance. */
async function countsAfter(lastOperation: string, end: (wire: Wire) => void): Promise<boolean> {
  const last = { id: "d_last_0", operation: lastOperation, "rc-code": "0" };
  const history = new Element("lrm_resource", { id: "d" }, [new Element("lrm_rsc_op", last)]);
  const facts = { id: "r1", uname: "r1", node_in_maintenance: "1", watchdog_checked: "10000" };
  const state = new Element("node_state", facts, [new Element("lrm", {}, [history])]);
  const cib = new Element("cib", {}, [new Element("status", {}, [state])]);
  const wire = new Wire({ cib: () => cib });
  wire.stock = true;
  await wire.start();
  wire.changes.length = 0;
  end(wire);
  await wire.settle();
  for (const { input } of wire.changes) {
    const checked = input?.first("node_state")?.get("watchdog_checked") ?? null;
    if (checked !== null) state.set("watchdog_checked", checked);
  }
  expect(wire.order("start", OWN)).toBe(false);
  return checkedWatchdogs(cib).has("r1");
}

const isStopped = (wire: Wire): void => wire.toRemote({ type: "stop" });
const isLost = (wire: Wire): void =>
  wire.links.event(wire.connected!, { type: "closed", reason: "reset" });
const isDisabled = (wire: Wire): void => wire.operate("stop");

test("its watchdog does not count once it was let go with services running", async () => {
  expect(await countsAfter("start", isStopped)).toBe(false);
  expect(await countsAfter("start", isDisabled)).toBe(false);
});

test("it still counts when the node was lost, or had nothing running", async () => {
  expect(await countsAfter("start", isLost)).toBe(true);
  expect(await countsAfter("stop", isStopped)).toBe(true);
});

test("it still counts when the connection is stopped because its monitor has timed out", async () => {
  const timesOut = (wire: Wire): void => {
    wire.reachable = false;
    wire.operate("monitor", 60_000);
    const timer = wire.effects.findLast(
      (each) => "id" in each && String(each.id).startsWith("r:run:"),
    );
    wire.links.timer((timer as { id: string }).id.slice("r:".length));
    wire.operate("stop");
  };
  expect(await countsAfter("start", timesOut)).toBe(true);
});

test.each([
  ["0", undefined],
  ["10000", "state"],
])("only a check with news breaks a transition off (on record: %s)", async (recorded, reason) => {
  const configuration = new Element("configuration", {}, [new Element("primitive", { id: "r1" })]);
  const state = new Element("node_state", { id: "r1", uname: "r1", watchdog_checked: recorded });
  const cib = new Element("cib", {}, [configuration, new Element("status", {}, [state])]);
  const reasons: (string | undefined)[] = [];
  const wire = new Wire({
    cib: () => cib,
    watchdogWaitMs: () => 10_000,
    change: ([first], why) => {
      if (first?.input?.first("node_state")?.get("watchdog_checked") === "10000") reasons.push(why);
    },
  });
  wire.stock = true;
  wire.alter = (payload) => payload.replace('lrmd_watchdog="10000ms"', "");
  await wire.start();
  sbdSignsOn(wire);
  expect(reasons).toStrictEqual([reason]);
});
