import { describe, expect, test } from "bun:test";
import type { NodeEffect } from "../../../../internal/engine/node/mod.ts";
import { Watchdog } from "../../../../internal/engine/node/watchdog/feeder.ts";
import type { RingQuorum } from "../../../../internal/foundations/ports/mod.ts";

function quorum(part: Partial<RingQuorum>): RingQuorum {
  const ringId = { rep: 1, seq: 1n };
  const votes = { expectedVotes: 3, totalVotes: 3, neededVotes: 2 };
  return { quorate: true, members: [1, 2, 3], ringId, ...votes, ...part };
}

const CALM = { isBeingFenced: false, countsOnWatchdog: false, consensusMs: 4400, deviceSyncMs: 0 };

/** A watchdog of 2 s whose timer the test lets expire. */
function watched(lastEngineLeftServices = false) {
  const orders: string[] = [];
  const delays: number[] = [];
  const emit = (effect: NodeEffect): void => {
    if (effect.type === "watchdog") orders.push(effect.order);
  };
  const context = {
    emit,
    setTimer: (delayMs: number) => delays.push(delayMs),
    cluster: () => CALM,
  };
  const watchdog = new Watchdog({ timeoutMs: 2000 }, lastEngineLeftServices, context);
  watchdog.start();
  /** What it does at its next turn, or does now. */
  const next = (act: () => void = () => watchdog.due()): string[] => {
    orders.length = 0;
    act();
    return [...orders];
  };
  return { watchdog, next, delays, orders };
}

describe("the watchdog", () => {
  test("is fed from the start, several times within its timeout", () => {
    const { delays, orders, next } = watched();
    expect(orders).toEqual(["feed"]);
    expect(next()).toEqual(["feed"]);
    expect(delays).toEqual([500, 500]);
  });

  test("starves when quorum is lost, and is fed again when it is back in time", () => {
    const { watchdog, next } = watched();
    watchdog.quorum(quorum({}));
    expect(next()).toEqual(["feed"]);
    watchdog.quorum(quorum({ quorate: false, members: [1], totalVotes: 1 }));
    expect(next()).toEqual([]);
    expect(next()).toEqual([]);
    watchdog.quorum(quorum({}));
    expect(next()).toEqual(["feed"]);
    watchdog.quorum(null);
    expect(next()).toEqual([]);
  });

  test("a node without its peer does not go by two_node's quorum", () => {
    const { watchdog, next } = watched();
    const both = { expectedVotes: 2, neededVotes: 1 };
    watchdog.quorum(quorum({ ...both, totalVotes: 2 }));
    expect(next()).toEqual(["feed"]);
    watchdog.quorum(quorum({ ...both, members: [1], totalVotes: 1 }));
    expect(next()).toEqual([]);
  });

  test.each([
    [3, 3, 1],
    [3, 3, 2],
    [4, 2, 1],
  ])(
    "nor with %d expected votes, %d of both nodes and %d of its own",
    (expectedVotes, both, own) => {
      const { watchdog, next } = watched();
      const pair = { expectedVotes, neededVotes: 1 };
      watchdog.quorum(quorum({ ...pair, members: [1, 2], totalVotes: both }));
      expect(next()).toEqual(["feed"]);
      watchdog.quorum(quorum({ ...pair, members: [1], totalVotes: own }));
      expect(next()).toEqual([]);
    },
  );

  test("an engine that takes over from one that died needs quorum from the start", () => {
    const { watchdog, next, orders } = watched(true);
    expect(orders).toEqual([]);
    watchdog.quorum(quorum({}));
    expect(next()).toEqual(["feed"]);
  });

  test("is never fed again once the cluster counts on it", () => {
    const { watchdog, next } = watched();
    watchdog.quorum(quorum({}));
    expect(next(() => watchdog.fenced())).toEqual([]);
    expect(next()).toEqual([]);
    expect(next(() => watchdog.leave(true))).toEqual([]);
  });

  test("is disarmed when the node leaves with nothing left behind, and only then", () => {
    const { watchdog, next } = watched();
    watchdog.quorum(quorum({}));
    expect(next(() => watchdog.leave(false))).toEqual([]);
    expect(next(() => watchdog.leave(true))).toEqual(["disarm"]);
    const idle = watched();
    expect(idle.next(() => idle.watchdog.leave(false))).toEqual(["disarm"]);
  });
});

describe("under the SBD watcher", () => {
  function report(disks: number, ring: Partial<RingQuorum>, cluster: Partial<typeof CALM> = {}) {
    const effects: NodeEffect[] = [];
    const emit = (effect: NodeEffect): void => void effects.push(effect);
    const context = { emit, setTimer: () => {}, cluster: () => ({ ...CALM, ...cluster }) };
    const watchdog = new Watchdog({ timeoutMs: 5000, watcher: { disks } }, false, context);
    watchdog.quorum(quorum(ring));
    watchdog.due();
    expect(effects.map(({ type }) => type)).toEqual(["sbd-report"]);
    return (effects[0] as Extract<NodeEffect, { type: "sbd-report" }>).report;
  }

  test("a node that is being fenced, or is alone of two, depends on its disks", () => {
    const alone = { members: [1], expectedVotes: 2, totalVotes: 1, neededVotes: 1 };
    expect(report(1, {})).toMatchObject({ state: "well", quorumLagMs: 4400 });
    expect(report(1, {}, { isBeingFenced: true }).state).toBe("unwell");
    expect(report(1, alone)).toMatchObject({ state: "unwell", quorumLagMs: 0 });
  });

  test("quorum replaces the disks only if the quorum device is as fast as the watchdog", () => {
    expect(report(1, {}, { deviceSyncMs: 30_000 }).replacesDisks).toBe(false);
    expect(report(1, {}, { deviceSyncMs: 4000 })).toMatchObject({
      replacesDisks: true,
      quorumLagMs: 8400,
    });
  });
});
