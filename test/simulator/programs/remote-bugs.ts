/** Each takes one step out of "The remote node" in internal/safety.md. */
import type { Bug } from "./hunt.ts";

const PROMISE = "simulator/tests/remote/promise";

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
];
