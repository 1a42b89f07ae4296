import type { SimulatedCluster } from "./cluster.ts";
import type { FenceRun } from "./machine.ts";

/** Longer than any timeout. */
const HANG_MS = 3_600_000;
/** Exit code of a fence agent's `status`. */
export const IS_OFF = 2;

/** A fence agent at work. */
export interface FenceOrder {
  action: string;
  target: string;
  by: string;
}

/** The fencing devices, and the agents that speak to them. */
export class Devices {
  readonly #cluster: SimulatedCluster;
  /** So long before it acts a device has its order, and carries it out whatever becomes of the agent. */
  lagMs = 0;
  /** So long after a device has acted its agent says so. */
  answerMs = 0;
  /** Orders that were given and have not ended. */
  readonly underWay = new Set<FenceOrder>();
  /** Told before a device acts; `orphaned`: whoever gave the order has lost power since. */
  readonly onActing: ((order: FenceOrder, orphaned: boolean) => void)[] = [];
  /** Devices that answer no call, by id. */
  readonly dead = new Set<string>();
  /** How long single devices take, by id; the others take the cluster's `fencingMs`. */
  readonly takesMs = new Map<string, number>();
  /** How long a monitor takes, if not as long as a fencing. */
  monitorMs: number | undefined;
  /** Machines that do not boot when a device switches them on. */
  readonly broken = new Set<string>();
  /** What fences each target that is no member. */
  readonly others = new Map<string, () => void>();

  constructor(cluster: SimulatedCluster) {
    this.#cluster = cluster;
  }

  get isSwitching(): boolean {
    return this.underWay.values().some(acts);
  }

  /** Calls back with the agent's exit code, null when it was timed out. */
  run(by: string, run: FenceRun, done: (code: number | null) => void): void {
    const { queue, fencing } = this.#cluster;
    const order = readOrder(by, run.stdin);
    const monitorMs = order.action === "monitor" ? this.monitorMs : undefined;
    const fencingMs = monitorMs ?? this.takesMs.get(run.device) ?? this.#cluster.fencingMs;
    const machine = this.#cluster.machine(by);
    const { sbd, powerStatus } = this.#cluster;
    // No simulated machine writes a crash dump, so fence_kdump always waits in vain.
    const isMute = this.dead.has(run.device) || (run.agent === "fence_kdump" && acts(order));
    if (powerStatus !== null && !isMute && order.action === "status")
      return powerStatus.ask(order, run.timeoutMs, done);
    const isPill = sbd !== null && acts(order) && order.action !== "on";
    if (isPill && fencing !== "fails" && fencing !== "hangs")
      return sbd.fence(order, run.timeoutMs, done);
    const life = machine.lives;
    const takesMs = isMute || (fencing === "hangs" && acts(order)) ? HANG_MS : fencingMs;
    const late = takesMs > run.timeoutMs;
    const answer = (code: number): void => {
      if (this.answerMs === 0 || !acts(order)) return done(code);
      this.underWay.add(order);
      queue.after(this.answerMs, () => {
        this.underWay.delete(order);
        if (machine.lives === life) machine.whenRunning(() => done(code));
      });
    };
    this.underWay.add(order);
    queue.after(Math.min(takesMs, run.timeoutMs), () => {
      this.underWay.delete(order);
      // The agent is a process of its machine: it ends with its power, and waits with it.
      if (machine.lives === life) {
        machine.whenRunning(() => (late ? done(null) : answer(this.#act(order, false))));
      } else if (!late && machine.lives === life + 1 && queue.nowMs - machine.offMs < this.lagMs) {
        this.#act(order, true);
      }
    });
  }

  /** What a device does now, and its agent's exit code. */
  #act(order: FenceOrder, orphaned: boolean): number {
    const { action, target, by } = order;
    const cluster = this.#cluster;
    const { machines } = cluster;
    const miswired =
      cluster.powerStatus?.isMiswired(target) === true && cluster.fencing !== "fails";
    const fencing = miswired ? "lies" : cluster.fencing;
    const named = machines.find((each) => each.name === target);
    // A mailbox does not tell whether its machine has power.
    if (action === "status" && cluster.sbd !== null) return 0;
    if (action === "status") return fencing === "fails" ? 1 : named?.powered === false ? IS_OFF : 0;
    if (!acts(order)) return 0;
    if (cluster.sbd !== null) return action === "on" ? 0 : 1;
    if (this.others.has(target)) {
      if (action !== "on") this.others.get(target)!();
      return 0;
    }
    if (named === undefined || fencing === "fails") return 1;
    for (const tell of this.onActing) tell(order, orphaned);
    if ((fencing === "lies" || fencing === "wrong") && named.powered && action !== "on") {
      cluster.world.undead.add(target);
      cluster.note(by, "device", `says that it fenced ${target} (${action}), and did not`);
    }
    for (const tell of cluster.onConfirmed) tell(target, action);
    if (fencing === "lies") return 0;
    const others = machines.filter((each) => each !== named && each.name !== by);
    const hit = fencing === "wrong" ? (others[0] ?? named) : named;
    cluster.fenced.push({ atMs: cluster.queue.nowMs, target: hit.name, by, action });
    if (action !== "on") hit.powerOff();
    for (const tell of cluster.onFenced) tell(hit.name, by, action);
    if (action !== "on") cluster.bootLater(hit);
    else if (!this.broken.has(hit.name)) hit.powerOn();
    return 0;
  }
}

function readOrder(by: string, stdin: string): FenceOrder {
  const values = new Map(
    stdin.split("\n").map((line): [string, string] => {
      const at = line.indexOf("=");
      return [line.slice(0, at), line.slice(at + 1)];
    }),
  );
  const target = values.get("port") ?? values.get("plug") ?? values.get("nodename") ?? "";
  return { action: values.get("action") ?? "", target, by };
}

/** Whether it does something to a node. */
function acts({ action }: FenceOrder): boolean {
  return action === "on" || action === "off" || action === "reboot";
}
