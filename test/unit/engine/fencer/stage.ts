/** Fencers of several nodes, and configurations for them. */

import {
  type FenceAgentInfo,
  type FenceMessage,
  type FenceRecord,
  type FenceRequest,
  type FenceResult,
  Fencer,
  type FencerEffect,
  type FencerEvent,
} from "../../../../internal/engine/fencer/mod.ts";
import type { Silence, SpawnResult } from "../../../../internal/foundations/ports/mod.ts";
import { parseXml } from "../../../../internal/foundations/xml/mod.ts";

export const INFO: FenceAgentInfo = {
  parameters: ["plug", "ip"],
  actions: ["on", "off", "reboot", "status", "monitor", "list", "metadata"],
  automaticUnfence: false,
  onTarget: false,
};

export function device(
  id: string,
  parameters: Record<string, string>,
  agent = "fence_test",
): string {
  const pairs = Object.entries(parameters).map(
    ([name, value]) => `<nvpair id="${id}-${name}" name="${name}" value="${value}"/>`,
  );
  return (
    `<primitive id="${id}" class="stonith" type="${agent}">` +
    `<instance_attributes id="${id}-i">${pairs.join("")}</instance_attributes></primitive>`
  );
}

export function cib(resources: string, rest = "") {
  const parsed = parseXml(
    `<cib><configuration><crm_config/><nodes/><resources>${resources}</resources>${rest}` +
      "</configuration></cib>",
  );
  if (!parsed.ok) throw new Error(parsed.error.message);
  return parsed.value;
}

export const ok: SpawnResult = { outcome: "exited", code: 0, stdout: "", stderr: "", runMs: 10 };
export const bad: SpawnResult = { ...ok, code: 1, stderr: "Unable to connect\n" };

type Run = Extract<FencerEffect, { type: "run" }> & { node: string };

/** Fencers on a ring; the test answers for the agents. */
export class Cluster {
  fencers = new Map<string, Fencer>();
  members: string[] = [];
  queue: { from: string; to: string | null; message: FenceMessage }[] = [];
  runs: Run[] = [];
  timers = new Map<string, { node: string; id: string; delayMs: number }>();
  replies: FenceResult[] = [];
  kills: string[] = [];
  dead: Silence[] = [];
  notices: { node: string; record: FenceRecord; byUs: boolean }[] = [];
  done: Extract<FencerEffect, { type: "device-done" | "list-done" }>[] = [];
  now = 1_000_000;
  /** Of each node's wall clock. */
  aheadMs: Record<string, number> = {};
  offset = 0;
  #uuid = 0;
  info: FenceAgentInfo | null = INFO;
  /** Nodes that said they do not feed their watchdog any more, or must not run. */
  out: { node: string; effect: "self-fence" | "unfit" }[] = [];
  readonly watchdogMs: number | null;

  constructor(
    document: ReturnType<typeof cib>,
    names = ["n1", "n2", "n3"],
    watchdogMs: number | null = null,
  ) {
    this.watchdogMs = watchdogMs;
    for (const name of names) this.add(name, document);
    this.membership(names);
  }

  add(name: string, document: ReturnType<typeof cib>): void {
    const uuid = () => `op-${++this.#uuid}`;
    const agentInfo = () => this.info;
    const common = { random: () => 2500, uuid, agentInfo, watchdogTimeoutMs: this.watchdogMs };
    const timeZone = () => ({ offset: this.offset, name: "" });
    const nodeIdOf = (node: string) => Number(node.slice(1));
    this.fencers.set(
      name,
      new Fencer({ nodeName: name, nodeIdOf, timeZone, bothSidesMayFence: () => false, ...common }),
    );
    this.send(name, { type: "cib", cib: document });
  }

  membership(names: string[]): void {
    this.members = names;
    for (const name of names) this.send(name, { type: "members", names });
    this.deliver();
  }

  send(node: string, event: FencerEvent): void {
    const now = { monotonicMs: this.now, wallMs: this.now + (this.aheadMs[node] ?? 0) };
    for (const effect of this.fencers.get(node)!.step(event, now)) {
      if (effect.type === "send") this.queue.push({ from: node, ...effect });
      else if (effect.type === "run") this.runs.push({ ...effect, node });
      else if (effect.type === "set-timer")
        this.timers.set(`${node}${effect.id}`, { node, ...effect });
      else if (effect.type === "clear-timer") this.timers.delete(`${node}${effect.id}`);
      else if (effect.type === "self-fence" || effect.type === "unfit")
        this.out.push({ node, effect: effect.type });
      else if (effect.type === "kill") this.kills.push(effect.run);
      else if (effect.type === "known-dead") this.dead.push(effect.silence);
      else if (effect.type === "reply") this.replies.push(effect.result);
      else if (effect.type === "notify") this.notices.push({ node, ...effect });
      else if (effect.type === "device-done" || effect.type === "list-done") this.done.push(effect);
    }
  }

  deliver(): void {
    for (let next = this.queue.shift(); next !== undefined; next = this.queue.shift()) {
      const { from, to, message } = next;
      const wire = JSON.parse(JSON.stringify(message)) as FenceMessage;
      const receivers = to === null ? this.members : this.members.filter((name) => name === to);
      for (const name of receivers) this.send(name, { type: "message", from, message: wire });
    }
  }

  fence(node: string, part: Partial<FenceRequest> = {}, targetFirst = false): void {
    const request: FenceRequest = {
      requestId: `r${this.replies.length}`,
      target: "n3",
      action: "reboot",
      timeoutMs: 60_000,
      delayMs: 0,
      toleranceMs: 0,
      client: "test.1",
      ...part,
    };
    this.send(node, { type: "fence", request, split: { turns: Number(targetFirst), lateMs: 0 } });
    this.deliver();
  }

  /** `patient`: the pause before another try passes too. */
  answer(outcome: SpawnResult, patient = true): Run {
    const run = this.runs.shift()!;
    this.now += outcome.runMs;
    this.send(run.node, { type: "run-done", run: run.run, outcome });
    this.deliver();
    if (patient && [...this.timers.keys()].some((id) => id.includes("retry"))) this.fire(/retry/);
    return run;
  }

  fire(match: RegExp): void {
    const found = [...this.timers].find(([, timer]) => match.test(timer.id))!;
    this.timers.delete(found[0]);
    this.now += found[1].delayMs;
    this.send(found[1].node, { type: "timer", id: found[1].id });
    this.deliver();
  }
}

export const HOSTS = { pcmk_host_list: "n1 n2 n3", ip: "10.0.0.1" };
