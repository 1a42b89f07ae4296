import type { FenceAgentInfo } from "../../../internal/engine/fencer/mod.ts";
import type { SimulatedCluster } from "./cluster.ts";
import { type FenceOrder, IS_OFF } from "./devices.ts";

export const POWER_AGENT: FenceAgentInfo = {
  parameters: ["plug"],
  actions: ["on", "off", "reboot", "status", "monitor", "metadata"],
  automaticUnfence: false,
  onTarget: false,
};

const ANSWER_MS = 100;
/** The manual says that an "on" counts for six minutes. */
const RECENT_MS = 360_000;

/** How the power device of one node differs from a good one. */
export interface PowerFlaw {
  /** It reads the state at once, and answers so much later. */
  takesMs?: number;
  /** It tells this state, whatever the true one is. It still switches the right machine. */
  stale?: "on" | "off";
  /** It reads and switches a machine outside the cluster, which is in this state. */
  miswired?: "on" | "off";
}

/** What power devices answer to `status`, in runs in which silent members are asked about. */
export class PowerStatus {
  readonly flaws = new Map<string, PowerFlaw>();
  readonly questions: (FenceOrder & { atMs: number })[] = [];
  readonly #cluster: SimulatedCluster;
  /** The last "on" about each node, and how often the node had lost power by then. */
  readonly #lastOn = new Map<string, { atMs: number; lives: number }>();
  readonly #misreported = new Set<string>();
  /** For each node whose device last gave a wrong "off", how often the node had lost power by then. */
  readonly #wronglyOff = new Map<string, number>();

  constructor(cluster: SimulatedCluster) {
    this.#cluster = cluster;
  }

  isMiswired(node: string): boolean {
    return this.flaws.get(node)?.miswired !== undefined;
  }

  /**
   * True once after a device has changed from "on" to "off" for a running node that the asker could
   * not reach. Nobody could tell that from a loss of power, so it may cost a fencing.
   */
  takeMisreport(node: string): boolean {
    return this.#misreported.delete(node);
  }

  /** Whether the last answer about the node was such a wrong "off", given in this life of its machine. */
  wasWronglyOff(node: string, life: number): boolean {
    return this.#wronglyOff.get(node) === life;
  }

  /** Calls back with the agent's exit code, null when it was timed out. */
  ask(order: FenceOrder, timeoutMs: number, done: (code: number | null) => void): void {
    const { queue, fencing } = this.#cluster;
    const asker = this.#cluster.machine(order.by);
    const { lives } = asker;
    const flaw = this.flaws.get(order.target) ?? {};
    const takesMs = flaw.takesMs ?? ANSWER_MS;
    const target = this.#cluster.machine(order.target);
    const state = flaw.miswired ?? flaw.stale ?? (target.powered ? "on" : "off");
    this.questions.push({ ...order, atMs: queue.nowMs });
    queue.after(Math.min(takesMs, timeoutMs), () => {
      if (asker.lives !== lives) return;
      asker.whenRunning(() => {
        if (takesMs > timeoutMs) return done(null);
        done(fencing === "fails" ? 1 : this.#answer(order, state));
      });
    });
  }

  #answer({ by, target }: FenceOrder, state: "on" | "off"): number {
    const cluster = this.#cluster;
    const { nodeId, lives, powered } = cluster.machine(target);
    const { nowMs } = cluster.queue;
    if (state === "on") {
      this.#lastOn.set(target, { atMs: nowMs, lives });
      this.#wronglyOff.delete(target);
      return 0;
    }
    const on = this.#lastOn.get(target);
    const recent = on?.lives === lives && nowMs - on.atMs <= RECENT_MS;
    if (powered && recent && !cluster.ring.reaches(cluster.machine(by).nodeId, nodeId)) {
      cluster.note(by, "device", `says that ${target} has no power, which is wrong`);
      this.#misreported.add(target);
      this.#wronglyOff.set(target, lives);
    }
    return IS_OFF;
  }
}
