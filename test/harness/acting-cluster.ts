/** A cluster in memory that acts on its configuration whenever a command waits for it. */

import { applyPlan } from "../../internal/administration/config-file/mod.ts";
import { ok } from "../../internal/foundations/base/mod.ts";
import type { Element } from "../../internal/foundations/xml/mod.ts";
import { ClusterCopy, placementOf } from "../../internal/reports/forecast/mod.ts";
import { type Choices, MemoryCluster } from "./config-file.ts";
import { TIME } from "./paper-cluster.ts";
import { fakeRunner } from "./runner.ts";

const NODES = [1, 2, 3].map(
  (n) => `node {\nname: node${n}\nnodeid: ${n}\nring0_addr: 192.0.2.${n}\n}\n`,
);
const CONF = `nodelist {\n${NODES.join("")}}\n`;

export class ActingCluster extends MemoryCluster {
  nowMs = TIME.nowMs;
  interrupted = false;
  timesOut = false;
  canFence = true;
  /** How long the cluster stays busy in each wait. */
  busyMs = 0;
  /** Is called before each request of an apply that has its plan. */
  beforeStep = () => {};
  /** All that the cluster has done, such as "start a node1". */
  readonly steps: string[] = [];
  /** What the last apply found held down by a disabled resource. */
  heldBack: string[] = [];
  #applying = false;
  #tick = () => {};

  constructor(cib: Element) {
    super(cib);
    const { cib: store, tool } = this.env;
    const stepping =
      <A extends unknown[], R>(request: (...args: A) => R) =>
      (...args: A) => {
        if (this.#applying) this.beforeStep();
        return request(...args);
      };
    Object.assign(this.env, {
      cib: { ...store, standIn: false, read: stepping(store.read), write: stepping(store.write) },
      agentsOn: undefined,
      corosyncConf: { ...this.env.corosyncConf, read: async () => ok(CONF) },
      tool: stepping((argv: string[]) => {
        if (argv.includes("--wait")) return this.#wait();
        return argv[0] === "crm_attribute"
          ? tool(argv)
          : Promise.resolve({ code: 1, stdout: "", stderr: "" });
      }),
    });
    Object.defineProperty(this.env, "nowMs", { get: () => this.nowMs });
  }

  async #wait() {
    const endMs = this.nowMs + this.busyMs;
    while (this.nowMs < endMs)
      await new Promise<void>((resolve) => {
        this.#tick = resolve;
      });
    this.settle();
    return { code: this.timesOut ? 124 : 0, stdout: "", stderr: "" };
  }

  /** Where each resource runs once the cluster is at rest. */
  settle() {
    const copy = new ClusterCopy(this.cib, {
      ...TIME,
      nowMs: this.nowMs,
      canFence: () => this.canFence,
    });
    const placement = placementOf(copy.settle());
    this.cib = copy.cib;
    this.steps.push(
      ...copy.journal.steps.map(({ action, resource, node }) => `${action} ${resource} ${node}`),
    );
    return placement;
  }

  /** `muster apply --yes --wait`, with `--prune` unless that is turned off; null, or why it failed. */
  async deploy(text: string, choices: Choices = {}) {
    return this.carryOut(await this.plan(text, { prune: true, ...choices }));
  }

  async carryOut(planned: Parameters<typeof applyPlan>[1]) {
    const clock = {
      ...fakeRunner(
        () => this.nowMs,
        (ms) => {
          this.nowMs += ms;
          // A busy cluster also acts on a lease that has run out.
          if (this.busyMs > 0 && this.nowMs % 5_000 === 0) this.settle();
          this.#tick();
        },
      ),
      isInterrupted: () => this.interrupted,
    };
    this.#applying = true;
    try {
      const outcome = await applyPlan(this.env, planned, { waitS: 5, liftBans: [] }, clock);
      this.heldBack = outcome.heldBack ?? [];
      return outcome.failure;
    } finally {
      this.#applying = false;
    }
  }
}
