/**
 * Where a copy of the CIB comes from. Versions only count changes, and both sides of a split can have
 * quorum (`two_node`). So a copy also records whose changes it holds, and which nodes its side has
 * fenced. `winning-copy.ts` and `discarded.ts` decide by these records.
 */
import { z } from "zod";
import { amount } from "../message-schema.ts";
import type { Baseline } from "./baseline.ts";

/** Older periods are forgotten. A new one begins only with the first change among other members. */
const MOST_PERIODS = 32;

/** Consecutive changes of the configuration that the same members applied. */
const period = z.object({
  /** `[admin_epoch, epoch]` before the first of them. */
  from: z.tuple([amount, amount]).readonly(),
  /** The node ids of these members. Empty for changes that the cluster made itself, and for the passing ones of a job. */
  members: z.array(amount),
});
export type Period = z.output<typeof period>;

/** The copy of a fenced node loses against the copy that has this record. */
const fencedNode = z.object({
  name: z.string(),
  /** The engine run that was fenced: only a copy with this `writer` loses. Null: any copy of that node. */
  run: z.string().nullable(),
  /** A person has declared it to be off, and this node has gone on alone. */
  isDeclared: z.boolean().optional(),
});
type FencedNode = z.output<typeof fencedNode>;

/** What is stored with a copy. */
export const lineageSchema = z.object({
  /** The engine run that last shared this copy with other nodes, or had it changed with quorum. */
  writer: z.string().nullable(),
  periods: z.array(period),
  /** Until they have joined again. */
  fenced: z.array(fencedNode),
  /** The attributes that tell of this node's discarded changes, until somebody deletes them. It is not offered. */
  discarded: z.object({ checkpoint: z.string(), details: z.string() }).optional(),
});
export type Lineage = z.output<typeof lineageSchema>;

/** `run` identifies the engine's process, from its start until it ends or has outlived its quorum. */
export const offeredLineage = lineageSchema.extend({ run: z.string() });
type OfferedLineage = z.output<typeof offeredLineage>;

export const NO_LINEAGE: Lineage = { writer: null, periods: [], fenced: [] };

interface Member {
  name: string;
  /** Absent from a member of an older version. */
  lineage?: OfferedLineage;
}

/**
 * Keeps the lineage of this node's copy. A side is in charge while it has quorum, or ignores its loss.
 * A fenced node's copy loses in two cases:
 *
 * - This side has been in charge ever since that node left it. It then has every change that the node
 *   had when it left. This is stored, and names the engine run, so that it no longer counts once the
 *   node has joined others or has been changed with quorum again.
 * - This side does not know what that node has, as after fencing a node that never came up, and its
 *   configuration was changed after the fencing. This counts only while this side stays in charge, unless
 *   this node goes on alone: what it has done since, such as a promotion, must outlast its restart.
 */
export class LineageKeeper {
  readonly #firstRun: string;
  #runs = 1;
  #writer: string | null;
  #periods: Period[];
  #fenced: FencedNode[];
  discarded: Lineage["discarded"];
  /** Engine runs by node name: the members, and those that left while this side was in charge. */
  readonly #followed = new Map<string, string>();
  /** Fenced nodes whose copies lose as soon as a tool changes the configuration here. */
  readonly #losingAtChange = new Set<string>();

  constructor(stored: Lineage, run: string) {
    this.#firstRun = run;
    this.#writer = stored.writer;
    this.#periods = stored.periods;
    this.#fenced = stored.fenced;
    this.discarded = stored.discarded;
  }

  get #run(): string {
    return this.#runs === 1 ? this.#firstRun : `${this.#firstRun}:${this.#runs}`;
  }

  /** As after a boot, the copy keeps its `writer`. */
  beginRun(): void {
    for (const [name, run] of this.#followed) if (run === this.#run) this.#followed.delete(name);
    this.#runs += 1;
  }

  /** A node can boot and join before its fence device has answered, so a pending fencing counts too. */
  offered(isBeingFenced: (name: string) => boolean = () => false): OfferedLineage {
    const pending = [...this.#followed]
      .filter(([name, run]) => run !== this.#run && isBeingFenced(name))
      .map(([name, run]) => ({ name, run }));
    const fenced = [...this.#fenced, ...pending];
    return { run: this.#run, writer: this.#writer, periods: this.#periods, fenced };
  }

  stored(): Lineage {
    const fenced = this.#fenced.filter(({ run, isDeclared }) => run !== null || isDeclared);
    const { discarded } = this;
    return {
      writer: this.#writer,
      periods: this.#periods,
      fenced,
      ...(discarded && { discarded }),
    };
  }

  /** The members have agreed on a copy; `holders` are those that offered it. */
  agreed(members: readonly Member[], holders: readonly Member[]): void {
    for (const { name, lineage } of members) {
      this.#losingAtChange.delete(name);
      if (lineage === undefined) this.#followed.delete(name);
      else this.#followed.set(name, lineage.run);
    }
    if (members.length > 1) this.#writer = this.#run;
    // A fencing may have ended since this node made its offer.
    const known = holders
      .flatMap(({ lineage }) => lineage ?? [])
      .map((lineage) => (lineage.run === this.#run ? this.offered() : lineage));
    this.#periods = known.map(({ periods }) => periods).find(({ length }) => length > 0) ?? [];
    this.#fenced = [];
    for (const record of known.flatMap(({ fenced }) => fenced))
      if (!members.some(({ name }) => name === record.name)) this.#addFenced(record);
  }

  /** The configuration was changed by a tool; `from` is its version before that. */
  changedByTool(from: Baseline, members: number[], inCharge: boolean, isAlone = false): void {
    this.#continuePeriod(from, members);
    if (!inCharge) return;
    this.#writer = this.#run;
    for (const name of this.#losingAtChange)
      this.#addFenced({ name, run: null, ...(isAlone && { isDeclared: true }) });
    this.#losingAtChange.clear();
  }

  changedByCluster(from: Baseline): void {
    this.#continuePeriod(from, []);
  }

  /** This side has fenced that node. True if that has to be stored. */
  fenced(name: string): boolean {
    this.#losingAtChange.add(name);
    const run = this.#followed.get(name);
    return run !== undefined && this.#addFenced({ name, run });
  }

  /** This side has no quorum, so the absent nodes may be making changes that count. */
  notInCharge(members: readonly string[]): void {
    for (const name of this.#followed.keys())
      if (!members.includes(name)) this.#followed.delete(name);
    this.#losingAtChange.clear();
    this.#fenced = this.stored().fenced;
  }

  #continuePeriod(from: Baseline, members: number[]): void {
    if (this.#periods.at(-1)?.members.join() === members.join()) return;
    this.#periods = [...this.#periods, { from, members }].slice(-MOST_PERIODS);
  }

  /** A node has at most two records: one with a run, and one without. */
  #addFenced(record: FencedNode): boolean {
    const old = this.#fenced.find(
      ({ name, run }) => name === record.name && (run === null) === (record.run === null),
    );
    this.#fenced = [...this.#fenced.filter((each) => each !== old), record];
    return old?.run !== record.run;
  }
}
