/** Each takes a step out of "The last node" in internal/safety.md. */
import type { Bug } from "./hunt.ts";

const file = "ring/member/alone.ts";
const TESTS = "simulator/tests/membership/last-node";

export const LAST_NODE_BUGS: readonly Bug[] = [
  {
    name: "two-survivors-keep-a-record",
    step: "last node 1",
    file,
    from: "stack.totem.members.length > 1;",
    to: "stack.totem.members.length > 9;",
    test: [TESTS, "step 1"],
  },
  {
    name: "node-is-admitted-before-the-erasure",
    step: "last node 2",
    file,
    from: 'this.#state = "ending";\n    return false;',
    to: 'this.#state = "ending";\n    return true;',
    test: [TESTS, "step 2"],
  },
  {
    name: "record-outlasts-the-arbitrator",
    step: "last node 3",
    file,
    from: 'this.#end("the arbitrator")',
    to: "void 0",
    test: [TESTS, "step 3"],
  },
  {
    name: "absent-nodes-are-always-confirmed",
    step: "last node 4",
    file: "engine/node/adapters/controller.ts",
    from: "quorum?.isAlone && isOther",
    to: "isOther",
    test: [TESTS, "step 4"],
  },
];
