/** Two nodes have given their files; node1, which was the DC, has not. */
import { expect, test } from "bun:test";
import { absences, operation, records, type Said, timeline } from "./records.ts";

const told = (...said: Said[]) => timeline(records("node2", said), records("node3", said));

test.each([
  ["node1", true],
  ["node2", false],
])("a guessed cause, when %s was the DC", (dc, isNamed) => {
  const { outages } = told(
    [0, `Designated Controller is ${dc}`],
    operation(1, "db_start_0", "node2"),
    [20, "Configuration 0.2.0 by root on node1"],
    operation(40, "db_stop_0", "node2"),
    operation(50, "db_start_0", "node2"),
    [60, "Designated Controller is node3"],
  );
  expect(outages[0]?.cause).toStartWith("probably");
  expect(outages[0]?.remedy.join().includes(`${dc}, which was the DC`)).toBe(isNamed);
});

test("a role that ended unseen hides no later outage", () => {
  const story = told(
    operation(1, "db_promote_0", "node1"),
    operation(100, "db_start_0", "node1"),
    operation(101, "db_promote_0", "node3"),
    operation(400, "db_demote_0", "node3"),
    operation(402, "db_promote_0", "node2"),
  );
  expect(absences(story)).toEqual(["db (promoted) 400-402"]);
});
