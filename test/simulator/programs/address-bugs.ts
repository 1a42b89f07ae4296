/** Each takes one of steps 3 to 6 out of "Why an address may move before the fencing" in internal/README.md. */
import type { Bug } from "./hunt.ts";

const file = "engine/node/adapters/takeovers.ts";
const TESTS = "simulator/tests/fencing/early-address";
const RANDOM = { init: true, independent: true, faults: 3 };

export const ADDRESS_BUGS: readonly Bug[] = [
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
    file,
    from: 'if (isOutdated) return this.#end(resource, "declined");',
    to: "",
    test: [TESTS, "step 4"],
  },
  {
    name: "former-copy-does-not-give-way",
    file,
    from: "executor.local.disown(resource, nowMs);",
    to: "",
    test: [TESTS, "step 5"],
  },
  {
    name: "second-copy-is-not-announced",
    file,
    from: "health.announce(resource);",
    to: "void health;",
    ...RANDOM,
    kinds: ["lost-address"],
    says: "has not announced",
  },
];
