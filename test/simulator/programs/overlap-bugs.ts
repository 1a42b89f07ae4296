/** Each removes a tie, or a step of "Why transitions may overlap" in internal/safety.md. */
import type { Bug } from "./hunt.ts";

const TESTS = "simulator/tests/operations/independent-recovery";
const BY_SEEDS = { independent: true, kinds: ["beside-a-slow-operation"], faults: 30 };

export const OVERLAP_BUGS: readonly Bug[] = [
  {
    name: "group-does-not-tie",
    file: "engine/scheduler/ties.ts",
    from: "const top = resource.top(true);",
    to: "const top = resource;",
    test: ["unit/engine/scheduler/ties", "group"],
  },
  {
    name: "colocation-does-not-tie",
    file: "engine/scheduler/ties.ts",
    from: "this.#tie([primary, dependent],",
    to: "this.#tie([primary],",
    ...BY_SEEDS,
    says: "overlaps the tied",
  },
  {
    name: "order-does-not-tie",
    file: "engine/scheduler/ties.ts",
    from: "sides.filter((each) => each !== null)",
    to: "[]",
    ...BY_SEEDS,
    says: "overlaps the tied",
  },
  {
    name: "optional-order-does-not-delay",
    file: "engine/scheduler/ties.ts",
    from: "this.#follow(firstResource!, thenResource!, task, tie);",
    to: "",
    test: [TESTS, "wait optional order"],
  },
  {
    name: "guest-is-not-tied-to-its-machine",
    file: "engine/scheduler/ties.ts",
    from: "this.#tie([connection.launcher, connection],",
    to: "this.#tie([],",
    test: ["unit/engine/scheduler/ties", "guest"],
  },
  {
    name: "utilization-does-not-tie",
    file: "engine/scheduler/ties.ts",
    from: "ws.resources.filter(hasUtilization)",
    to: "[]",
    test: ["unit/engine/scheduler/ties", "utilization"],
  },
  {
    name: "attribute-does-not-tie",
    file: "engine/scheduler/ties.ts",
    from: "    this.#readAttributes();",
    to: "",
    test: [TESTS, "wait attribute"],
  },
  {
    name: "deleted-resource-does-not-tie",
    file: "engine/scheduler/ties.ts",
    from: "orphan && actions.some",
    to: "false && actions.some",
    test: [TESTS, "wait deleted resource"],
  },
  {
    name: "removed-tie-is-forgotten",
    file: "engine/controller/withhold.ts",
    from: "new Set(sets.values().flatMap(({ members }) => members))",
    to: 'new Set(actions.map(({ resource }) => resource?.id ?? ""))',
    test: [TESTS, "wait removed constraint"],
  },
  {
    name: "busy-is-judged-after-the-decision",
    file: "engine/controller/transitions.ts",
    from: "    const withheld = withheldFrom(",
    to: "    this.noteInput();\n    const withheld = withheldFrom(",
    test: [TESTS, "ends while the scheduler runs"],
  },
  {
    name: "freed-set-is-not-decided",
    file: "engine/controller/transitions.ts",
    from: "if (!isWanted && sets.size === 0) return false;",
    to: "if (!isWanted) return false;",
    ...BY_SEEDS,
  },
  {
    name: "waiter-is-not-withheld",
    file: "engine/controller/withhold.ts",
    from: "?? []) withheld.add(synapse);",
    to: "?? []) void synapse;",
    test: ["unit/engine/controller/withhold", "withheld too"],
  },
  {
    name: "set-is-withheld-in-part",
    file: "engine/controller/withhold.ts",
    from: "withheld.add(sibling);",
    to: "void sibling;",
    test: ["unit/engine/controller/withhold", "withheld whole"],
  },
  {
    name: "fencing-passes-a-migration",
    file: "engine/controller/withhold.ts",
    from: "? busy.operatingNodes",
    to: "? new Set<string>()",
    test: [TESTS, "waits for a migration"],
  },
  {
    name: "dc-leaves-while-others-are-busy",
    file: "engine/controller/withhold.ts",
    from: "isOfRemoteNode || node === dc",
    to: "isOfRemoteNode || !dc",
    test: [TESTS, "DC's shutdown"],
  },
  {
    name: "limits-count-for-one-transition",
    file: "engine/controller/transitions.ts",
    from: "new Transition(id, walked, this.#slots)",
    to: "new Transition(id, walked, (this.#slots = new Slots(this.#options.jobLimit)))",
    test: [TESTS, "limits count"],
  },
  {
    name: "early-fencing-is-not-announced",
    file: "engine/controller/dc.ts",
    from: 'if (action !== "on") this.#unannounced',
    to: 'if (action !== "on" && !this.#actions.isFencing(target)) this.#unannounced',
    test: [TESTS, "power loss during a slow promotion"],
  },
];
