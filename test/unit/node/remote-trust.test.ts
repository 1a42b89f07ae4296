/** How far a cluster node relies on what a remote node's daemon says. */
import { expect, test } from "bun:test";
import { extension, tag } from "../../../internal/node/remote/lrmd/xml.ts";
import { Element, printXml } from "../../../internal/xml/mod.ts";
import { Wire } from "../../harness/remote-wire.ts";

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

function isVouchedFor({ changes }: Wire): boolean {
  return changes.some(({ input }) => input && printXml(input).includes('watchdog_checked="10000"'));
}

test("its watchdog counts once it has outlived the check, and then losing the cluster fences it", async () => {
  const wire = withWatchdog("r1", true);
  wire.alter = (payload) => payload.replace('lrmd_watchdog="10000ms"', "");
  await wire.start();
  expect([wire.exited, isVouchedFor(wire)]).toEqual([false, true]);
  wire.links.selfFence("r1");
  expect(wire.order("start", OWN)).toBe(false);
});

test("without a watchdog it ends at the check, and is not counted on", async () => {
  const wire = withWatchdog("r1", true);
  wire.alter = (payload) => (wire.exited ? "" : payload);
  await wire.start();
  expect([wire.exited, isVouchedFor(wire)]).toEqual([true, false]);
});

test.each([
  ["a guest", "vm", true],
  ["our own daemon", "r1", false],
])("%s is neither checked nor counted on", async (_, resource, stock) => {
  const wire = withWatchdog(resource, stock);
  await wire.start();
  expect([wire.exited, isVouchedFor(wire)]).toEqual([false, false]);
});
