/** Two nodes lose each other, and both still reach the third. */
import { expect, test } from "bun:test";
import { running, service } from "../clusters.ts";

test.each([
  [1, 2, "both ways"],
  [2, 3, "both ways"],
  [1, 2, "one way"],
])(
  "cut between node%d and node%d, %s: nobody counts as fenced before its reset",
  (one, other, ways) => {
    const cluster = running({
      resources: service("s"),
      packets: true,
      watchdogMs: 5_000,
      properties: { "stonith-watchdog-timeout": "6s" },
      device: { pcmk_host_list: "none" },
    });
    const events: string[] = [];
    cluster.onReset.push(() => events.push("reset"));
    cluster.ring.cutOneWay(one, other);
    if (ways === "both ways") cluster.ring.cutOneWay(other, one);
    const counts = () => cluster.log.some((line) => line.includes("assumed complete"));
    expect(cluster.runUntil(counts, 40_000)).toBe(true);
    expect([events, cluster.world.violations]).toEqual([["reset"], []]);
  },
  600_000,
);
