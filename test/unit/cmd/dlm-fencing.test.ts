/** When DLM is told that a node has been fenced, and when we ask for the fencing ourselves. */
import { expect, test } from "bun:test";
import { fenceForDlm, type Standing } from "../../../cmd/agent/dlm-fencing.ts";

const success = (completedMs: number, action = "reboot") => [
  { action, state: "success", completedMs },
];
const pending = [{ action: "reboot", state: "pending", completedMs: null }];

/** The node is missed at 1000 s. Returns the outcome, the seconds waited and our own requests. */
async function outcome(
  historyAt: (seconds: number) => unknown,
  joinedMs = 0,
  { rebootFails = null as string | null, standing = "other" as Standing, ownPendingS = 0 } = {},
) {
  let [nowMs, requests] = [0, 0];
  const failure = await fenceForDlm(
    { failedMs: 1_000_000, joinedMs, detectionMs: 8_000 },
    {
      nowMs: () => nowMs,
      async sleep(ms) {
        nowMs += ms;
      },
      async fencings() {
        const ofNode = historyAt(nowMs / 1000) as never;
        return ofNode === null ? null : { ofNode, isOwnPending: nowMs <= ownPendingS * 1000 };
      },
      standing: async () => standing,
      async reboot() {
        requests += 1;
        return rebootFails;
      },
    },
  );
  return [failure, nowMs / 1000, requests];
}

test("the cluster's own fencing is awaited, however long its delay", async () => {
  const history = (s: number) => (s < 5 ? [] : s < 90 ? pending : success(1_090_000));
  expect(await outcome(history)).toEqual([null, 90, 0]);
});

test("the fencing that made the node fail counts", async () => {
  expect(await outcome(() => success(995_000, "off"))).toEqual([null, 0, 0]);
});

test.each([
  ["there is none", [], 0],
  ["the last one is long ago", success(900_000), 0],
  ["the node has come back since", success(995_000), 997_000],
  ["it was only unfenced", success(1_001_000, "on"), 0],
  ["it has failed", [{ action: "reboot", state: "failed", completedMs: 1_001_000 }], 0],
])("we ask for a fencing when %s", async (_, history, joinedMs) => {
  expect(await outcome(() => history, joinedMs)).toEqual([null, 30, 1]);
});

test("a split in which the cluster lets the other side go first is not overtaken", async () => {
  const history = (s: number) => (s < 120 ? [] : success(1_120_000));
  expect(await outcome(history, 0, { standing: "unclean" })).toEqual([null, 120, 0]);
});

test("after a healed split the higher id waits longer, and nobody asks while it is being fenced", async () => {
  expect(await outcome(() => [], 0, { standing: "back-and-first" })).toEqual([null, 150, 1]);
  expect(await outcome(() => [], 0, { ownPendingS: 100 })).toEqual([null, 130, 1]);
});

test("an engine that restarts is awaited", async () => {
  expect(await outcome((s) => (s < 60 ? null : success(1_001_000)))).toEqual([null, 60, 0]);
});

test("without a successful fencing DLM is never told of one", async () => {
  expect(await outcome(() => [], 0, { rebootFails: "no device" })).toEqual(["no device", 30, 1]);
  expect(await outcome(() => pending)).toEqual([expect.stringContaining("has not fenced"), 600, 0]);
});
