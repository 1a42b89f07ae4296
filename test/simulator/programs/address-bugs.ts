/** Each takes a step out of "The early address" in internal/safety.md. */
import type { Bug } from "./hunt.ts";

const file = "engine/node/adapters/takeovers.ts";
const TESTS = "simulator/tests/fencing/early-address";
const RANDOM = { init: true, independent: true, faults: 3 };

export const ADDRESS_BUGS: readonly Bug[] = [
  {
    name: "data-start-beside-the-address",
    step: "early address 1",
    file: "engine/scheduler/unpack/resources.ts",
    from: "resource.needsFencing = true;",
    to: "resource.needsQuorum = true;",
    test: [TESTS, "step 1"],
  },
  {
    name: "start-is-not-held",
    step: "early address 2",
    file,
    from: "return isUnfenced || others.some(runs(resource));",
    to: "return isUnfenced && others.length < 0;",
    test: [TESTS, "step 3: after"],
  },
  {
    name: "deaf-node-trusts-silence",
    step: "early address 3",
    file,
    from: "this.#hasNetwork(resource, held.node)",
    to: "held",
    test: [TESTS, "whose own network"],
  },
  {
    name: "one-lost-answer-suffices",
    step: "early address 3",
    file: "engine/health/address-questions.ts",
    from: "const UNANSWERED = 3;",
    to: "const UNANSWERED = 1;",
    test: ["unit/engine/health/address-questions", "lost"],
  },
  {
    name: "answers-are-ignored",
    file: "engine/health/address-questions.ts",
    from: "if (heard.has(address))",
    to: 'if (heard.has(""))',
    ...RANDOM,
    kinds: ["lost-address"],
    says: "answers for it",
  },
  {
    name: "held-start-outlives-the-quorum",
    step: "early address 4",
    file,
    from: 'if (isOutdated) return this.#end(resource, "declined");',
    to: "",
    test: [TESTS, "step 4"],
  },
  {
    name: "former-copy-does-not-give-way",
    step: "early address 5",
    file,
    from: "executor.local.disown(resource, nowMs);",
    to: "",
    test: [TESTS, "step 5"],
  },
  {
    name: "second-copy-is-not-announced",
    file,
    from: "this.#healthOf(node)?.announce(resource);",
    to: ";",
    step: "early address 6",
    test: [TESTS, "step 6"],
  },
];
