import { expect, test } from "bun:test";
import { ResultBatches } from "../../../internal/host/agents/mod.ts";
import { EventQueue } from "../../simulator/world/event-queue.ts";
import { queueClock } from "../../simulator/world/shared-disks.ts";

/** Each run is the times of its start and its end. A batch is given as "TIME: RUNS". */
function batchesOf(...runs: [number, number][]): string[] {
  const queue = new EventQueue(0);
  const sent: string[] = [];
  const batches = new ResultBatches<number>(queueClock(queue), (ids) =>
    sent.push(`${queue.nowMs}: ${ids}`),
  );
  for (const [id, [startMs, endMs]] of runs.entries()) {
    queue.at(startMs, () => batches.started(id));
    queue.at(endMs, () => batches.ended(id, id));
  }
  queue.runUntil(60_000);
  return sent;
}

test("a lone result does not wait", () => {
  expect(batchesOf([0, 5], [6, 9])).toEqual(["5: 0", "9: 1"]);
});

test("quick agents that have started together are reported with the last of them", () => {
  expect(batchesOf([0, 5], [0, 12], [1, 9])).toEqual(["12: 0,2,1"]);
});

test("no result waits longer than 20 ms", () => {
  expect(batchesOf([0, 5], [0, 20], [0, 9_000])).toEqual(["25: 0,1", "9000: 2"]);
});

test("a slow agent is not waited for", () => {
  expect(batchesOf([0, 9_000], [500, 505])).toEqual(["505: 1", "9000: 0"]);
});
