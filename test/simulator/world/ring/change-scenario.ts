/** A ring on knet whose corosync.conf is changed again and again, under traffic and faults. */

import { SeededRandom } from "../random.ts";
import { healthyLeft, notAsPlanned } from "./change-checker.ts";
import { CHANGES, MISHAPS, withNodes } from "./changes.ts";
import { checkAll, type Violation } from "./checker.ts";
import { confText, type Plan } from "./conf.ts";
import { type RunResult, resultOf } from "./scenario.ts";
import { VOTE_EDITS, VOTE_TOOLS } from "./vote-changes.ts";
import { World } from "./world.ts";

const ROUNDS = 4;
const VOTE_ROUNDS = 2;
/** Longer than the longest token and consensus together: who is going to be lost, is by then. */
const WATCH_MS = 5_000;
/** The bound within which all must be right once all have the same file. */
const SETTLE_MS = 20_000;
const STEP_MS = 500;
/** A ring is expected to keep its members at this rate of loss. */
const LOSS_MAX = 0.02;
const TOTEM = { token: 1_000, token_coefficient: 0, seqno_unchanged_const: 3 };

export function runChanges(seed: number): RunResult {
  const run = new ChangeRun(seed);
  try {
    return resultOf(seed, run.world, run.play());
  } catch (error) {
    return resultOf(seed, run.world, [{ rule: "exception", text: String((error as Error).stack) }]);
  }
}

class ChangeRun {
  readonly world: World;
  readonly #random: SeededRandom;
  #plan: Plan;
  /** Files that are not the plan's, by node. */
  readonly #strayFiles = new Map<number, string>();
  /** Nodes that the ring may lose in this round. */
  readonly #ailing = new Set<number>();

  constructor(seed: number) {
    const r = new SeededRandom(~seed);
    this.#random = r;
    const nodes = [1, 2, 3, 4, 5].slice(0, r.between(2, 5));
    this.#plan = withNodes(
      { nodes, links: r.pick([[0], [0, 1]]), twoNode: false, totem: TOTEM },
      nodes,
    );
    this.world = new World({
      seed,
      nodes: nodes.length,
      file: (id) => ({
        text: this.#strayFiles.get(id) ?? confText(this.#plan),
        takesMs: r.pick([1, 1, 5, 300]),
      }),
    });
    this.world.weather.loss = Math.min(this.world.weather.loss, LOSS_MAX);
  }

  play(): Violation[] {
    const { world } = this;
    let found = this.#settle();
    for (let round = 0; round < ROUNDS && found.length === 0; round += 1) found = this.#round();
    if (found.length > 0) return found;
    // A node that starts on the last file gets in only if its key and links are really in use.
    world.crash(this.#random.pick(world.ids));
    world.calm();
    found = this.#settle();
    for (let round = 0; round < VOTE_ROUNDS && found.length === 0; round += 1)
      found = this.#voteRound();
    for (const node of world.up.values()) node.sendLoad(50);
    world.queue.runUntil(world.queue.nowMs + 4 * STEP_MS);
    return [...found, ...checkAll(world)];
  }

  #round(): Violation[] {
    const r = this.#random;
    const marks = [...this.world.up.values()].map((node) => [node, node.seen.length] as const);
    const before = this.#plan;
    const [name, change] = r.pick(Object.entries(CHANGES));
    this.#plan = change(before, r);
    this.world.tell(`${name}: ${JSON.stringify(this.#plan)}`);
    this.#ailing.clear();
    const staying = before.nodes.filter((id) => this.#plan.nodes.includes(id));
    const [strays, strikes] = [r.chance(0.4), r.chance(0.4)];
    if (strays) this.#stray(r.pick(staying), before);
    if (strikes) this.#soon(() => this.#strike(r.pick(staying)));
    this.#startAndStop(before);
    this.#soon(() => this.#reload(r.pick(staying)));
    this.#pass(WATCH_MS);
    if (strays || strikes) this.#mend();
    const wrong = this.#settle();
    const healthy = new Map(marks.filter(([{ id }]) => !this.#ailing.has(id)));
    return [...healthyLeft(healthy, strikes || this.world.weather.loss > 0), ...wrong];
  }

  /** Votes are changed with the tools and in single files. One reload of the common file undoes it all. */
  #voteRound(): Violation[] {
    const { world } = this;
    const r = this.#random;
    for (let left = r.between(1, 4); left > 0; left -= 1) {
      const node = world.up.get(r.pick(world.ids))!;
      if (r.chance(0.6)) {
        const [name, use] = r.pick(Object.entries(VOTE_TOOLS));
        world.tell(`${name} on ${node.id}`);
        node.process.run(() => use(node.member, this.#plan, r));
      } else {
        const [name, edit] = r.pick(Object.entries(VOTE_EDITS));
        world.tell(`file of ${node.id}: ${name}`);
        this.#strayFiles.set(node.id, edit(this.#plan, node.id, r));
        this.#reload(r.pick(world.ids));
      }
      this.#pass(2 * STEP_MS);
    }
    this.#strayFiles.clear();
    this.#reload(r.pick(world.ids));
    this.#pass(2 * STEP_MS);
    return this.#settle();
  }

  #stray(id: number, before: Plan): void {
    const [name, text] = this.#random.pick(Object.entries(MISHAPS));
    this.world.tell(`file of ${id}: ${name}`);
    this.#strayFiles.set(id, text(before, this.#plan));
  }

  #strike(id: number): void {
    const fault = this.#random.pick(["pause", "crash", "cut"]);
    if (fault === "pause") return this.world.pause(id, this.#random.between(20, 600));
    this.#ailing.add(id);
    if (fault === "crash") this.world.crash(id);
    else this.world.partition([id]);
  }

  /** New nodes start and removed ones stop, just before the reload or just after it. */
  #startAndStop(before: Plan): void {
    const { world } = this;
    world.ids = this.#plan.nodes;
    for (const id of new Set(before.nodes).symmetricDifference(new Set(world.ids))) {
      this.#ailing.add(id);
      this.#soon(() => (world.ids.includes(id) ? world.boot(id) : world.crash(id)));
    }
  }

  /** The administrator puts the files right, restarts some who were out, and reloads everywhere. */
  #mend(): void {
    const { world } = this;
    this.#strayFiles.clear();
    world.heal();
    for (const id of this.#ailing) if (this.#random.chance(0.5)) world.crash(id);
    for (const id of world.ids) {
      world.boot(id);
      this.#reload(id);
    }
    this.#pass(WATCH_MS);
  }

  #reload(id: number): void {
    const node = this.world.up.get(id);
    node?.process.run(() => node.member.reconfiguration.everywhere(() => {}));
  }

  #soon(act: () => void): void {
    this.world.queue.after(this.#random.between(0, 40), act);
  }

  #settle(): Violation[] {
    const wrong = (): Violation[] => notAsPlanned(this.world, this.#plan);
    for (let ms = 0; ms < SETTLE_MS && wrong().length > 0; ms += STEP_MS) this.#pass(STEP_MS);
    return wrong();
  }

  /** Time passes under traffic. */
  #pass(ms: number): void {
    const { queue, up, ids } = this.world;
    const r = this.#random;
    for (let at = 20; at < ms; at += 2 * STEP_MS) {
      queue.after(at, () => up.get(r.pick(ids))?.sendLoad(r.between(0, 3_000), r.chance(0.3)));
    }
    queue.runUntil(queue.nowMs + ms);
  }
}
