import { expect, test } from "bun:test";
import { moveOrder } from "../../../cmd/daily/main.ts";
import { snapshotOf } from "../../../internal/work/mod.ts";
import { TIME } from "../../harness/paper-cluster.ts";
import { addConstraint, replicated } from "../../harness/replicated.ts";
import { ban } from "../check/cases.ts";

test("an interrupted move is called given up only if the service has not moved", () => {
  const before = snapshotOf(replicated(), TIME);
  const moved = replicated({
    event: (copy) => {
      addConstraint(copy.cib, ban("data-clone", "node1"));
      copy.settle();
    },
  });
  const { givenUp } = moveOrder(before, { _: ["data"] } as never);
  expect(givenUp!(before.facts)).toBe("The move has been given up, and has left no constraint.");
  expect(givenUp!(snapshotOf(moved, TIME).facts)).toStartWith("The move was made all the same");
  expect(givenUp!(null)).toContain("data may still end up on another node");
});
