import type { RunOutcome } from "../../../internal/engine/executor/mod.ts";
import type { NodeEffect } from "../../../internal/engine/node/mod.ts";
import { Ocf, withoutInstance } from "../../../internal/foundations/base/mod.ts";
import { ClientView } from "./clients/view.ts";

/** How an operation of a resource is to go; what is left out goes well. */
export interface AgentScript {
  /** Exit code instead of the honest one. */
  rc?: number;
  /** Milliseconds that it takes; more than its timeout: it hangs. */
  takesMs?: number;
  /** Says that all is well and does nothing. */
  lies?: boolean;
  /** Every second time it fails. */
  flaps?: boolean;
  /** Its process cannot be made, with this errno. Only E2BIG is no sign of a sick machine. */
  errno?: string;
  /** It prints colours, control characters and a megabyte. */
  babbles?: boolean;
  /** A stop succeeds, but a process stays in the unit's cgroup for as long as this script holds. */
  leaves?: boolean;
}

export interface Trace {
  atMs: number;
  node: string;
  resource: string;
  action: string;
  rc: number;
}

/** An operation begins (`rc` null) or ends, as it really happens on a machine. */
export interface Deed extends Omit<Trace, "rc"> {
  rc: number | null;
  /** It is a node's own probe of whether it is empty, which no DC waits for. */
  isLook: boolean;
  /** What the agent is told as `CRM_meta_NAME`. */
  meta(name: string): string | undefined;
  parameter(name: string): string | undefined;
}

/** How long an agent takes that nothing ails. */
const AGENT_MS = 50;

export type AgentRun = Pick<Extract<NodeEffect, { type: "run" }>, "action" | "env" | "timeoutMs">;

/** Begins an operation of an agent that really runs, and calls back with its exit code. What it returns kills the agent. */
export type RealAgent = (node: string, run: AgentRun, done: (code: number) => void) => () => void;

/** The one parameter that agents declare where they can reload. */
export const RELOADABLE = "note";
const RELOADING =
  `<resource-agent><version>1.1</version><parameters><parameter name="${RELOADABLE}" reloadable="1"/>` +
  '</parameters><actions><action name="reload-agent"/></actions></resource-agent>';

const RUNNING = 0;
export const PROMOTED = 8;
/** Reported to listeners for an operation that outlived its timeout; no agent's exit code. */
export const TIMED_OUT = -1;
/** The same for one that its engine killed, and for one whose parameters fit into no process. */
export const KILLED = -2;
export const NOT_STARTED = -3;
const SIGKILL = 9;
export const SILENT = { stdout: "", stderr: "" };
export const BABBLE = {
  stdout: "<&\u0001".repeat(350_000),
  stderr: "ocf-exit-reason:\u001b[31m<failed> &\u0000\uffff\ud800\u001b[0m\n",
};

/** A service that migrates is suspended on one node and resumed on the other. */
export function effectOf(action: string): string {
  return action === "migrate_to" ? "stop" : action === "migrate_from" ? "start" : action;
}

/** What really runs on the simulated machines, whatever the cluster thinks of it. */
export class World {
  /** `NODE/RESOURCE` to its role. */
  #active = new Map<string, "started" | "promoted">();
  readonly #died = new Set<string>();
  /** `NODE/RESOURCE`, with the script that has left a process there. */
  readonly #leftovers = new Map<string, AgentScript>();
  #scripts = new Map<string, AgentScript>();
  #flapped = new Set<AgentScript>();
  /** Resources whose stop was a lie, or that were abandoned: to be active twice is not the cluster's doing. */
  readonly deceived = new Set<string>();
  /** Nodes that a device said it had switched off, and had not. */
  readonly undead = new Set<string>();
  /** Nodes that an administrator has asked to be fenced, until they next lose power. */
  readonly condemned = new Set<string>();
  /** Every operation that changed something, and every failure. */
  readonly trace: Trace[] = [];
  /** Times at which a resource was active on two nodes. */
  readonly violations: string[] = [];
  /** Resources that may be active on many nodes, without instance numbers. */
  readonly clones = new Set<string>();
  /** Addresses that may start while a silent node still has them: `address-watch.ts` judges those. */
  readonly earlyAddresses = new Set<string>();
  /** Fence agents print what {@link AgentScript.babbles} does. */
  devicesBabble = false;
  /** A changed parameter reloads a service, and does not restart it. */
  agentsReload = false;
  /** Told of every operation. */
  readonly listeners: ((deed: Deed) => void)[] = [];
  /** By node: told of the operations there in place of the listeners, which know only members. */
  readonly apart = new Map<string, (deed: Deed) => void>();
  /** Told when a machine loses power. */
  readonly onPowerOff: ((node: string) => void)[] = [];
  /** By resource. All other agents are made up. */
  readonly realAgents = new Map<string, RealAgent>();
  readonly clients: ClientView = new ClientView(this);
  readonly #excuse: (what: string) => void;

  /** `excuse` is told of each second copy that a lie has caused. */
  constructor(excuse: (what: string) => void = () => {}) {
    this.#excuse = excuse;
  }

  /** `key`: `NODE/RESOURCE/ACTION`; `*` for any node, `w*` for `w1`, `w2` and so on. Null makes it honest again. */
  script(key: string, script: AgentScript | null): void {
    if (script === null) this.#scripts.delete(key);
    else this.#scripts.set(key, script);
  }

  /** The units whose stop has left a process on this node. */
  leftoversOn(node: string): string[] {
    return [...this.#leftovers]
      .filter(([key]) => key.startsWith(`${node}/`))
      .filter(([, script]) => this.#scripts.values().some((each) => each === script))
      .map(([key]) => key.slice(node.length + 1));
  }

  /** Nodes on which a resource is active. */
  where(resource: string): string[] {
    const suffix = `/${resource}`;
    const keys = [...this.#active.keys()].filter((key) => key.endsWith(suffix));
    return keys.map((key) => key.slice(0, -suffix.length)).sort();
  }

  runs(node: string, resource: string): boolean {
    return this.#active.has(`${node}/${resource}`);
  }

  isPromoted(node: string, resource: string): boolean {
    return this.#active.get(`${node}/${resource}`) === "promoted";
  }

  /** What is active on a node. */
  activeOn(node: string): string[] {
    const prefix = `${node}/`;
    const keys = [...this.#active.keys()].filter((key) => key.startsWith(prefix));
    return keys.map((key) => key.slice(prefix.length));
  }

  /** A resource is handed to a node whose agent has done nothing yet. */
  arrive(node: string, resource: string, nowMs: number): void {
    this.#effect(node, resource, "start", nowMs);
  }

  /** A resource dies by itself. */
  kill(node: string, resource: string): void {
    if (this.#active.delete(`${node}/${resource}`)) this.#died.add(`${node}/${resource}`);
  }

  /** What has died on this node, and has not been stopped since. The cluster still counts it as active there. */
  diedOn(node: string): string[] {
    return [...this.#died].flatMap((key) =>
      key.startsWith(`${node}/`) ? key.slice(node.length + 1) : [],
    );
  }

  /** Everything on a machine is gone. */
  powerOff(node: string): void {
    for (const tell of this.onPowerOff) tell(node);
    this.undead.delete(node);
    this.condemned.delete(node);
    for (const unit of this.leftoversOn(node)) this.#leftovers.delete(`${node}/${unit}`);
    for (const resource of this.diedOn(node)) this.#died.delete(`${node}/${resource}`);
    for (const key of this.#active.keys()) {
      if (key.startsWith(`${node}/`)) this.#active.delete(key);
    }
  }

  /** Makes all agents honest and quick again. */
  clearScripts(): void {
    this.#scripts.clear();
  }

  /** An operation begins; how long it will take, in milliseconds. */
  begin(node: string, run: AgentRun, nowMs: number): number {
    this.#tell(node, run, nowMs, null);
    return this.#scriptOf(node, run).takesMs ?? AGENT_MS;
  }

  /** The operation takes effect, as seen by whoever asked for it. `realCode` is the exit code of a real agent. */
  finish(node: string, run: AgentRun, nowMs: number, realCode?: number): RunOutcome {
    const isDone = realCode === RUNNING && run.action !== "monitor";
    const script =
      realCode === undefined ? this.#scriptOf(node, run) : isDone ? {} : { rc: realCode };
    const takes = script.takesMs ?? AGENT_MS;
    const text = { ...(script.babbles ? BABBLE : SILENT), runMs: Math.min(takes, run.timeoutMs) };
    if (script.errno !== undefined) {
      this.#tell(node, run, nowMs, script.errno === "E2BIG" ? NOT_STARTED : 1);
      return { outcome: "failed", code: 0, ...text, errno: script.errno, error: script.errno };
    }
    if (takes > run.timeoutMs) return { ...this.timeOut(node, run, nowMs), ...text };
    if (run.action === "meta-data") {
      return {
        outcome: "exited",
        code: 0,
        ...text,
        stdout: this.agentsReload ? RELOADING : "<resource-agent/>",
      };
    }
    const resource = run.env["OCF_RESOURCE_INSTANCE"] ?? "";
    const code = this.#outcome(script, node, resource, run.action, nowMs);
    if (run.action !== "monitor" || code !== script.rc) {
      this.trace.push({ atMs: nowMs, node, resource, action: run.action, rc: code });
    }
    this.#tell(node, run, nowMs, code);
    return { outcome: "exited", code, ...text };
  }

  timeOut(node: string, run: AgentRun, nowMs: number): RunOutcome {
    this.#tell(node, run, nowMs, TIMED_OUT);
    return { outcome: "timeout", code: 0, ...SILENT, runMs: run.timeoutMs };
  }

  /** The service manager answers with an error, and does nothing. */
  refuse(node: string, run: AgentRun, nowMs: number): RunOutcome {
    this.#tell(node, run, nowMs, 1);
    return { outcome: "failed", code: 0, ...SILENT, runMs: 0, errno: "EIO", error: "refused" };
  }

  /** The agent is killed before it has done anything. */
  interrupt(node: string, run: AgentRun, nowMs: number): RunOutcome {
    this.#tell(node, run, nowMs, KILLED);
    return { outcome: "signalled", code: SIGKILL, ...SILENT, runMs: 0 };
  }

  #outcome(
    script: AgentScript,
    node: string,
    resource: string,
    action: string,
    nowMs: number,
  ): number {
    if (script.rc !== undefined) return script.rc;
    if (script.flaps === true && !this.#flapped.delete(script)) {
      this.#flapped.add(script);
      return 1;
    }
    if (script.leaves && this.#active.has(`${node}/${resource}`))
      this.#leftovers.set(`${node}/${resource}`, script);
    if (script.lies !== true) return this.#effect(node, resource, action, nowMs);
    if (action === "stop" && this.#active.has(`${node}/${resource}`)) this.deceived.add(resource);
    return RUNNING;
  }

  #tell(node: string, run: AgentRun, atMs: number, rc: number | null): void {
    const resource = run.env["OCF_RESOURCE_INSTANCE"] ?? "";
    const parameter: Deed["parameter"] = (name) => run.env[`OCF_RESKEY_${name}`];
    const isLook = "MUSTER_SEEK_LEFTOVERS" in run.env;
    const meta: Deed["meta"] = (name) => parameter(`CRM_meta_${name}`);
    const own = this.apart.get(node);
    for (const listener of own ? [own] : this.listeners) {
      listener({ atMs, node, resource, action: run.action, rc, isLook, meta, parameter });
    }
  }

  #scriptOf(node: string, run: AgentRun): AgentScript {
    const name = `${run.env["OCF_RESOURCE_INSTANCE"] ?? ""}/${run.action}`;
    const of = (key: string): AgentScript | undefined =>
      this.#scripts.get(`${node}/${key}`) ?? this.#scripts.get(`*/${key}`);
    return of(name) ?? of(name.replace(/\d+\//, "*/")) ?? {};
  }

  #effect(node: string, resource: string, action: string, nowMs: number): number {
    const key = `${node}/${resource}`;
    switch (effectOf(action)) {
      case "start":
      case "demote":
        this.#active.set(key, "started");
        this.#check(resource, nowMs);
        return RUNNING;
      case "promote":
        this.#active.set(key, "promoted");
        this.#checkPromoted(resource, nowMs);
        return RUNNING;
      case "stop":
        this.#died.delete(`${node}/${resource}`);
        this.#active.delete(key);
        return RUNNING;
      case "monitor": {
        const role = this.#active.get(key);
        return role === undefined ? Ocf.notRunning : role === "promoted" ? PROMOTED : RUNNING;
      }
      default:
        return RUNNING;
    }
  }

  #checkPromoted(resource: string, nowMs: number): void {
    const promoted = this.where(resource).filter((node) => this.isPromoted(node, resource));
    this.#once(promoted, "promoted", resource, nowMs);
  }

  #check(resource: string, nowMs: number): void {
    if (this.earlyAddresses.has(resource) || this.clones.has(withoutInstance(resource))) return;
    this.#once(this.where(resource), "active", resource, nowMs);
  }

  #once(nodes: string[], role: "active" | "promoted", resource: string, nowMs: number): void {
    if (nodes.length < 2) return;
    const known = nodes.filter((node) => !this.undead.has(node));
    if (known.length < 2 || (role === "active" && this.deceived.has(resource)))
      this.#excuse(`a service is ${role} twice`);
    else this.violations.push(`${nowMs}: ${resource} is ${role} on ${known.join(" and ")}`);
  }
}
