/** The primary's shutdown waits for each receiver of its log. Which of them does the agent end beforehand? */
import { expect, test } from "bun:test";
import { beforeDemotion } from "../../../../internal/resource-agents/postgresql/agent/demotion.ts";
import { stopServer } from "../../../../internal/resource-agents/postgresql/agent/processes.ts";
import type { Instance } from "../../../../internal/resource-agents/postgresql/mod.ts";

/** All have received the whole log, but the last two have not confirmed its end. */
const SENDERS = [
  { name: "b", isOurs: true, isLogical: false, flushed: 9_000 },
  { name: "c", isOurs: true, isLogical: false, flushed: 9_000 },
  { name: "debezium", isOurs: false, isLogical: true, flushed: 8_000 },
  { name: "barman", isOurs: false, isLogical: false, flushed: 8_000 },
].map((each, pid) => ({ ...each, pid, written: 9_000 }));

test.each([
  ["a switch", { promote: ["b"], stop: [] }, ["barman"]],
  ["a stop without a successor", { promote: [], stop: ["a", "b", "c"] }, []],
])("before %s", async (_, notified, expected) => {
  const ended: string[] = [];
  const notes = new Map<string, unknown>([["promoted", true]]);
  await beforeDemotion({
    node: "a",
    notes,
    notified: { ...notified, active: ["a", "b", "c"] },
    server: { state: () => "running" },
    local: {
      isPrimary: async () => true,
      checkpoint: async () => {},
      sending: async () => ({ flushed: 9_000, senders: SENDERS }),
      endSenders: async (pids: number[]) => ended.push(...pids.map((pid) => SENDERS[pid]!.name)),
    },
  } as unknown as Instance);
  expect(ended).toEqual(expected);
  expect(notes.get("consumers")).toEqual([2]);
});

test.each([
  ["confirms the last changes is left alone", 1_000, ["stop"]],
  ["has stalled is ended after a while, by a second signal", Infinity, ["stop", "end 2", "end 2"]],
])("a logical consumer that %s", async (_, confirmsAtMs, expected) => {
  let [nowMs, endsAtMs] = [0, confirmsAtMs];
  const done: string[] = [];
  await stopServer(
    {
      notes: { get: (name: string) => (name === "consumers" ? [2] : null), forget() {} },
      machine: {
        nowMs: () => nowMs,
        sleep: async (ms: number) => {
          nowMs += ms;
        },
      },
      cluster: { lacksQuorum: async () => false },
      server: {
        state: () => (nowMs < endsAtMs ? "ending" : "absent"),
        signal: (what: string) => done.push(what),
        endChildren: (pids: number[]) => {
          done.push(`end ${pids}`);
          if (done.length > 2) endsAtMs = nowMs;
        },
        kill: () => false,
      },
    } as unknown as Instance,
    60_000,
  );
  expect(done).toEqual(expected);
  expect(nowMs).toBeWithin(1_000, 4_000);
});
