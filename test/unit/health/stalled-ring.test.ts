/** The network that an address follows can also carry the ring, which then stalls until it uses another link. */
import { expect, test } from "bun:test";
import {
  NetworkJudge,
  parseReport,
  printReport,
  type Report,
} from "../../../internal/health/mod.ts";

const PASSING: Report = { state: "passing" };
const LOST: Report = { state: "failing", miss: { code: "no-carrier", detail: "eth0" } };

test.each([
  ["has lost it too", LOST, false],
  ["still has it", PASSING, true],
])("a node that hears only itself waits for one that %s", (_, other, moves) => {
  const judge = new NetworkJudge("a");
  const at = (ms: number) => ({ monotonicMs: ms, wallMs: ms });
  const look = (ms: number, a: Report, b: Report) =>
    judge.judge({ now: at(ms), reports: new Map(Object.entries({ a, b })), mayRestart: false });
  judge.sampled(PASSING, at(0));
  look(0, PASSING, PASSING);
  judge.sampled(LOST, at(10_000));
  look(10_000, LOST, PASSING);
  const stalled = look(12_000, LOST, PASSING);
  expect(stalled.avoid).toBe(false);
  expect(look(12_500, parseReport(printReport(stalled.report)), other).avoid).toBe(moves);
});
