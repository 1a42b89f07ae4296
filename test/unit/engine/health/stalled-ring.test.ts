/** The network that a check depends on can also carry the ring, which then stalls until it uses another link. */
import { describe, expect, test } from "bun:test";
import {
  NetworkJudge,
  parseReport,
  printReport,
  type Report,
  ServiceJudge,
} from "../../../../internal/engine/health/mod.ts";
import type { HealthCheck } from "../../../../internal/foundations/cib/mod.ts";

const PASSING: Report = { state: "passing" };
const LOST: Report = { state: "failing", miss: { code: "no-carrier", detail: "eth0" } };
const NO_BACK_END: Report = { state: "failing", miss: { code: "status", detail: "503" } };

function clonedService() {
  const check = { timeoutMs: 2000, intervalMs: 1000, isFollowed: false, restart: null };
  const judge = new ServiceJudge("a", check as HealthCheck, true, true);
  judge.started();
  return judge;
}

describe.each([
  ["the network of an address", () => new NetworkJudge("a"), LOST],
  ["a cloned service", clonedService, NO_BACK_END],
])("%s", (_, newJudge, failing) => {
  test.each([
    ["fails too", failing, false],
    ["still passes", PASSING, true],
  ])("a node that hears only itself waits for one that %s", (_, other, moves) => {
    const judge = newJudge();
    const at = (ms: number) => ({ monotonicMs: ms, wallMs: ms });
    const look = (ms: number, a: Report, b: Report) =>
      judge.judge({ now: at(ms), reports: new Map(Object.entries({ a, b })), mayRestart: false });
    judge.sampled(PASSING, at(0));
    look(0, PASSING, PASSING);
    judge.sampled(failing, at(10_000));
    look(10_000, failing, PASSING);
    const stalled = look(12_000, failing, PASSING);
    expect(stalled.avoid).toBe(false);
    expect(look(12_500, parseReport(printReport(stalled.report)), other).avoid).toBe(moves);
  });
});
