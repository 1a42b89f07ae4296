/** Each takes one step out of "The remote node" in internal/safety.md. */
import type { Bug } from "./hunt.ts";

const PROMISE = "simulator/tests/remote/promise";
const LEASE = "simulator/tests/remote/lease";
const EMPTYING = "simulator/tests/remote/emptying";

export const REMOTE_BUGS: readonly Bug[] = [
  {
    name: "saved-promise-comes-back",
    step: "remote node 1",
    file: "engine/node/watchdog/remote-promises.ts",
    from: "if (known.get(node) !== waitMs) this.withdraw(node);",
    to: ";",
    test: [PROMISE, "step 1"],
  },
  {
    name: "promise-outlives-the-watcher",
    step: "remote node 2",
    file: "engine/node/remote/inbox.ts",
    from: "!keepsPromise(link, welcome.watchdogMs, this.#options)",
    to: "false",
    test: [PROMISE, "step 2"],
  },
  {
    name: "watchdog-released-before-the-withdrawal",
    step: "remote node 3",
    file: "engine/node/remote/daemon-watchdog.ts",
    from: "if (this.#promised && !isFree) return;",
    to: "",
    test: [PROMISE, "step 3"],
  },
  {
    name: "grant-outlasts-its-host",
    step: "remote node 4",
    file: "engine/node/watchdog/remote-leases.ts",
    from: "Math.min(leftMs, mostMs)",
    to: "mostMs",
    test: [LEASE, "step 4"],
  },
  {
    name: "grants-are-not-waited-out",
    step: "remote node 5",
    file: "engine/node/watchdog/remote-leases.ts",
    from: "Math.max(granted?.dueMs ?? 0, inheritedMs)",
    to: "inheritedMs",
    test: [LEASE, "step 5"],
  },
  {
    name: "grants-of-a-crashed-engine-are-forgotten",
    step: "remote node 5",
    file: "engine/node/watchdog/remote-leases.ts",
    from: "Math.max(granted?.dueMs ?? 0, inheritedMs)",
    to: "(granted?.dueMs ?? 0)",
    test: [LEASE, "step 5"],
  },
  {
    name: "lost-host-has-granted-nothing",
    step: "remote node 6",
    file: "engine/node/watchdog/wait.ts",
    from: "this.#endOfLostGrants(nodeId, fullMs),",
    to: "0,",
    test: [LEASE, "step 6"],
  },
  {
    name: "daemon-believes-its-stop",
    step: "remote node 7",
    file: "engine/node/remote/daemon-emptying.ts",
    from: 'if (action === "stop") this.#stopped.add(resource);\n    else this',
    to: "this",
    test: [EMPTYING, "step 7"],
  },
  {
    name: "empty-daemon-obeys-a-late-start",
    step: "remote node 8",
    file: "engine/node/remote/remoted.ts",
    from: "return this.#disconnect();\n        for",
    to: ";\n        for",
    test: [EMPTYING, "step 8"],
  },
];
