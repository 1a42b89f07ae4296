/** A cluster on paper for whole jobs of planned work. It knows what really happens, and lists the harm. */

import { type Machine, Note } from "../../internal/administration/rolling/mod.ts";
import type { Snapshot } from "../../internal/administration/work/mod.ts";
import { unpackStatus } from "../../internal/engine/scheduler/mod.ts";
import { ok } from "../../internal/foundations/base/mod.ts";
import type { Element } from "../../internal/foundations/xml/mod.ts";
import { ClusterCopy, placementOf, setNodePair } from "../../internal/reports/forecast/mod.ts";
import { factsOf, type Ring } from "../../internal/reports/status/mod.ts";
import { SURVIVES } from "../../internal/ring/qdevice/mod.ts";
import { inspected } from "../unit/reports/check/cases.ts";
import { service, TIME } from "./paper-cluster.ts";
import { replicated } from "./replicated.ts";
import { fakeRunner } from "./runner.ts";

export type Moment = "before" | "between" | "absence";

const HEALTHY = replicated();
const REFUSED = inspected({
  resources: service("fs"),
  report: { invalid: [{ resource: "fs", reason: "why" }] },
}).findings.filter(({ kind }) => kind === "validation-fails");

export class PaperSite {
  readonly copy = new ClusterCopy(HEALTHY, TIME);
  readonly harm = new Set<string>();
  readonly notes = new Map<string, string>();
  readonly runner = fakeRunner(
    () => this.nowMs,
    (ms) => this.#advance(ms),
  );
  nowMs = TIME.nowMs;
  /** node2 does not reach the arbitrator. node3 has no vote. */
  lacksArbitrator = false;
  linkIsDown = false;
  /** Each of these two is about node2, which is the first choice after node1. */
  refusesService = false;
  killsService = false;
  /** The replica that is not in sync. */
  behind: string | null = null;
  hasRival = false;
  hasFailed = false;
  /** `between`: a job has taken its first step, or made its plan if it has only one. `absence`: a node is down. */
  at = (_moment: Moment): void => {};
  #due: { atMs: number; event(): void }[] = [];
  #seen: Pick<Snapshot, "cib" | "working" | "facts"> | null = null;

  later(ms: number, event: () => void): void {
    this.#due.push({ atMs: this.nowMs + ms, event });
  }

  #advance(ms: number): void {
    this.nowMs += ms;
    const { due = [], rest = [] } = Object.groupBy(this.#due, ({ atMs }) =>
      atMs <= this.nowMs ? "due" : "rest",
    );
    this.#due = rest;
    for (const { event } of due) this.happens(event);
  }

  /** Something that no job is to blame for. */
  happens(event: () => void): void {
    event();
    if (this.behind !== null) this.copy.setAttribute(this.behind, "master-data", "1000");
    this.copy.settle();
    this.#seen = null;
  }

  /** Something that a job does. */
  does(deed: () => void): void {
    const { steps } = this.copy.journal;
    const count = steps.length;
    this.happens(deed);
    for (const { action, resource, node } of steps.slice(count)) {
      if (action === "demote" && this.hasRival) this.harm.add("moved beside another job");
      if (action === "demote" && this.behind !== null)
        this.harm.add("switched with a stale replica");
      if (action !== "start" || resource !== "fs" || node !== "node2") continue;
      if (this.refusesService) this.harm.add("started where the check knew it to fail");
      if (this.killsService) this.later(5_000, () => this.#kill());
    }
    if (this.where("fs").length === 0) this.harm.add("took the service down");
  }

  #kill(): void {
    this.hasFailed = true;
    if (this.where("fs")[0] === "node2")
      this.copy.failResource(this.#view().working.resourcesById.get("fs")!);
  }

  where(id: string): string[] {
    return placementOf(this.#view().working).get(id)!.nodes;
  }

  standby(node: string, value: "on" | null): void {
    setNodePair(this.copy.cib, node, "instance_attributes", "standby", value);
  }

  takeDown(node: string, how: "stopNode" | "confirmDown"): void {
    const hadReplica = this.where("data").length > 1;
    this.does(() => this.copy[how](node));
    if (this.hasRival) this.harm.add("took a node down beside another job");
    if (this.lacksArbitrator && node === "node1") this.harm.add("lost the quorum");
    if (hadReplica && this.where("data").length < 2) this.harm.add("took the last replica");
    this.at("absence");
  }

  boot(node: string): void {
    this.copy.startNode(node);
    this.copy.setAttribute(node, "master-data", "10000");
  }

  #view() {
    if (this.#seen !== null) return this.#seen;
    const cib = this.copy.cib.clone();
    const working = unpackStatus(cib, TIME);
    this.#seen = { cib, working, facts: factsOf(working, "") };
    return this.#seen;
  }

  #look(seenFrom: string): Snapshot | null {
    const { cib, working, facts } = this.#view();
    const members = working.nodes
      .filter(({ online }) => online)
      .map(({ name, id }) => ({
        name,
        nodeId: Number(id),
        votes: Number(name !== "node3"),
        hasDeviceVote: name !== "node2" || !this.lacksArbitrator,
      }));
    if (!members.some(({ name }) => name === seenFrom)) return null;
    const total = members.reduce((sum, { votes }) => sum + votes, 1);
    const spread = { medianMs: 0, p99Ms: 0, maxMs: 0 };
    const ring: Ring = {
      id: "1.1",
      nodeId: 1,
      quorate: true,
      flags: [],
      members,
      votes: { expected: 3, highestExpected: 3, total, needed: 2 },
      links: [
        {
          link: 1,
          address: "",
          peers: [{ node: "node2", address: "", connected: !this.linkIsDown }],
        },
      ],
      device: {
        connected: true,
        casts: true,
        survives: SURVIVES[this.lacksArbitrator ? "arbitrator" : "either"],
      },
      timing: { tokenRotation: spread, lateness: spread },
    };
    const votes = { total, needed: 2, members, device: { votes: 1, casts: true } };
    return {
      cib,
      working,
      facts: { ...facts, seenFrom, ring },
      votes,
      time: { ...TIME, nowMs: this.nowMs },
      idle: true,
    };
  }

  readonly store = {
    read: async () => ok(this.copy.cib.clone()),
    write: async (_before: Element, after: Element) => {
      this.does(() => Object.assign(this.copy, { cib: after }));
      return ok(null);
    },
  };

  machine(node: string): Machine {
    const done = async (deed: () => void) => deed() ?? null;
    return {
      ...this.runner,
      bootId: "first",
      look: async () => this.#look(node),
      check: async () => ok(this.refusesService ? REFUSED : []),
      edit: async (change) => {
        let isChanged = false;
        this.does(() => {
          isChanged = this.#look(node) !== null && change(this.copy.cib);
        });
        return isChanged;
      },
      readNote: () => Note.nullable().parse(JSON.parse(this.notes.get(node) ?? "null")),
      writeNote: (note) => void this.notes.set(node, JSON.stringify(note)),
      runScript: () => done(() => this.at("between")),
      stopCluster: () => done(() => this.takeDown(node, "stopNode")),
      startCluster: () => done(() => this.happens(() => this.boot(node))),
      reboot: async () => "it is inhibited",
      log() {},
      pause: async () => {
        await this.runner.pause(1_000);
        await new Promise((resolve) => setImmediate(resolve));
      },
    };
  }
}
