/** What the cluster does with a promotable clone, one transition after the other. A pair has an arbitrator. */

import { Ocf } from "../../../../../internal/foundations/base/mod.ts";
import type { Parameters } from "../../../../../internal/resource-agents/postgresql/mod.ts";
import type { Node } from "./node.ts";
import type { World } from "./world.ts";

const MONITOR_MS = 5_000;
export const FENCING_MS = 20_000;

type Plan = Partial<Parameters["notified"]>;

export class Manager {
  readonly #world: World;
  /** As by `muster move`. */
  wanted: Node | null = null;
  /** Their instances are to be stopped. */
  readonly banned = new Set<Node>();
  readonly failures: string[] = [];
  readonly #failed = new Set<Node>();
  readonly #monitoredMs = new Map<Node, number>();
  readonly #monitors = new Map<Node, Promise<unknown>>();
  readonly #lostMs = new Map<Node, number>();

  constructor(world: World) {
    this.#world = world;
  }

  async run(): Promise<never> {
    for (; ; await this.#world.time.sleep(250)) await this.#transition();
  }

  /** Monitors go on during a transition, and without quorum. */
  async watch(node: Node): Promise<never> {
    const { time } = this.#world;
    for (; ; await time.sleep(250)) {
      const isDue = time.nowMs >= (this.#monitoredMs.get(node) ?? 0) + MONITOR_MS;
      if (!isDue || node.role === "stopped" || this.#failed.has(node)) continue;
      const expected = node.role === "promoted" ? Ocf.promoted : Ocf.ok;
      const monitor = node.spawn("monitor").code.then((code) => {
        if (code !== expected) this.#fail(node, "monitor");
      });
      this.#monitors.set(node, monitor);
      await monitor;
      if (this.#monitoredMs.get(node) !== Infinity) this.#monitoredMs.set(node, time.nowMs);
    }
  }

  #fail(node: Node, action: string): void {
    if (node.role === "stopped") return;
    this.#failed.add(node);
    this.failures.push(`${action} on ${node.name}`);
  }

  get #active(): Node[] {
    return this.#world.members.filter(({ role }) => role !== "stopped");
  }

  async #transition(): Promise<void> {
    const { members, nodes, time } = this.#world;
    for (const node of nodes) if (node.role === "stopped") this.#failed.delete(node);
    for (const node of members) this.#lostMs.delete(node);
    if (2 * members.length < nodes.length + (nodes.length === 2 ? 0 : 1))
      return this.#lostMs.clear();
    const unclean = nodes.filter((node) => !members.includes(node) && !node.isFenced);
    for (const node of unclean) {
      if (!this.#lostMs.has(node)) this.#lostMs.set(node, time.nowMs);
      if (time.nowMs < this.#lostMs.get(node)! + FENCING_MS) return;
      if (node.isOn) node.powerOff();
      node.isFenced = true;
      await this.#notify("post-stop", { stop: [node.name] });
    }
    const ending = this.#active.filter((node) => this.#failed.has(node) || this.banned.has(node));
    if (ending.length > 0) return this.#stop(ending);
    const starting = members.filter((node) => node.role === "stopped" && !this.banned.has(node));
    await Promise.all(starting.map((node) => this.#act(node, "start", {}, "unpromoted")));
    await this.#choosePrimary();
  }

  async #stop(nodes: Node[]): Promise<void> {
    const stop = nodes.map(({ name }) => name);
    const primary = nodes.find(({ role }) => role === "promoted");
    if (primary !== undefined) await this.#demote(primary, { stop, demote: [primary.name] });
    for (const node of nodes) {
      const hasStopped = await this.#act(node, "stop", { stop }, "stopped");
      if (!hasStopped && node.isOn) node.powerOff();
    }
    await this.#notify("post-stop", { stop });
  }

  async #demote(node: Node, plan: Plan): Promise<void> {
    await this.#notify("pre-demote", plan);
    await this.#act(node, "demote", plan, "unpromoted");
  }

  /** The promotion of the best node, unless that has changed by then. */
  async #choosePrimary(): Promise<void> {
    const score = ({ attributes }: Node): number => Number(attributes.get("master-db") || NaN);
    const best = (): Node | undefined =>
      this.#active
        .filter((node) => score(node) >= 0 && (this.wanted ?? node) === node)
        .sort((a, b) => score(b) - score(a))[0];
    const [next, primary] = [best(), this.#active.find(({ role }) => role === "promoted")];
    if (next === undefined || next === primary || (primary && this.wanted === null)) return;
    const plan = { promote: [next.name], demote: primary ? [primary.name] : [] };
    const { members } = this.#world;
    const isAborted = (): boolean =>
      best() !== next || this.#failed.size > 0 || this.#world.members.length < members.length;
    if (primary !== undefined) await this.#demote(primary, plan);
    if (!isAborted()) await this.#notify("pre-promote", plan);
    if (!isAborted()) await this.#act(next, "promote", plan, "promoted");
    if (next.role === "promoted") this.wanted = null;
  }

  async #notify(notification: string, plan: Plan): Promise<void> {
    await Promise.all(this.#active.map((node) => this.#call(node, "notify", plan, notification)));
  }

  /** Even an action that has failed can have given the instance its role. */
  async #act(node: Node, action: string, plan: Plan, role: Node["role"]): Promise<boolean> {
    const { disk } = node;
    const boot = disk.read("/boot");
    const isDone = (await this.#call(node, action, plan)) === Ocf.ok;
    this.#world.note(`${action} on ${node.name} ${isDone ? "succeeds" : "fails"}`);
    if (!node.isOn || disk.read("/boot") !== boot) return false;
    node.role = role;
    this.#monitoredMs.set(node, -Infinity);
    if (!isDone) this.#fail(node, action);
    return isDone;
  }

  /** A node runs one operation of an instance at a time. */
  async #call(node: Node, action: string, plan: Plan, notification = ""): Promise<number> {
    const monitoredMs = this.#monitoredMs.get(node) ?? -Infinity;
    this.#monitoredMs.set(node, Infinity);
    await this.#monitors.get(node);
    const active = this.#active.map(({ name }) => name);
    const notified = { start: [], stop: [], promote: [], demote: [], active, ...plan };
    const code = node.isOn ? await node.spawn(action, { notification, notified }).code : Ocf.error;
    this.#monitoredMs.set(node, monitoredMs);
    return code;
  }
}
