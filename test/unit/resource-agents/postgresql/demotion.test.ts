/** The primary's shutdown waits for each receiver of its log. Which of them does the agent end beforehand? */
import { expect, test } from "bun:test";
import { beforeDemotion } from "../../../../internal/resource-agents/postgresql/agent/demotion.ts";
import type { Instance } from "../../../../internal/resource-agents/postgresql/mod.ts";

/** All have received the whole log, but the last two have not confirmed its end. */
const SENDERS = [
  { name: "b", isOurs: true, isLogical: false, flushed: 9_000 },
  { name: "c", isOurs: true, isLogical: false, flushed: 9_000 },
  { name: "debezium", isOurs: false, isLogical: true, flushed: 8_000 },
  { name: "barman", isOurs: false, isLogical: false, flushed: 8_000 },
].map((each, pid) => ({ ...each, pid, written: 9_000 }));

test.each([
  ["a switch", { promote: ["b"], stop: [] }, ["debezium", "barman"]],
  ["a stop without a successor", { promote: [], stop: ["a", "b", "c"] }, ["debezium"]],
])("before %s", async (_, notified, expected) => {
  const ended: string[] = [];
  await beforeDemotion({
    node: "a",
    notes: new Map([["promoted", true]]),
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
});
