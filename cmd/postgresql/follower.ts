/** Brings a node to stream from the primary, one step at each turn. `internal/postgresql/return.ts` decides which. */
import {
  beginOf,
  forkOf,
  lsnNumber,
  type Promotion,
  stepOfReturn,
} from "../../internal/postgresql/mod.ts";
import { connectionTo } from "./access.ts";
import { forgetPermanent, isOrdered, published, readProperty, setState } from "./cluster.ts";
import { historyFile, readMark, rewindMark, writeMark } from "./data.ts";
import { Failure, hasNote, type Instance, note, noted, textOf } from "./instance.ts";
import type { Progress } from "./position.ts";
import { stopServer } from "./processes.ts";
import { isRefused, must, outputOf, psqlWords, run } from "./programs.ts";
import {
  copy,
  countCommits,
  cutTornRecord,
  ensureRoomForCopy,
  isTooOld,
  type OldData,
  type Primary,
  rewind,
} from "./repairs.ts";
import { changeSettings } from "./settings.ts";
import { slotToUse } from "./slots.ts";

const QUERY_MS = 30_000;
/** How long the replay may stand still before the agent looks for the cause, and while the archive is asked. */
const STALL_MS = { primary: 5_000, archive: 120_000 };
/** A copy burdens the primary, so each failure lengthens the pause. */
const COPY_PAUSE_MS = { first: 10_000, most: 600_000 };
/** How long commits may wait for another standby, or for room for a rewind, before this node copies the database for their sake. */
const NEEDED_MS = 10_000;

type Pause = "eager" | "busy" | "idle" | "failed";
/** Runs the work, shows its failure in the status, and returns whether it succeeded. */
type Attempt = (task: string, work: () => Promise<unknown>) => Promise<boolean>;

export class Follower {
  readonly #db: Instance;
  readonly #attempt: Attempt;
  #counted: { range: string; commits: number | null } | null = null;
  #cutAt: number | null = null;
  #stall = { at: "", sinceMs: 0, hasRestarted: false };
  #copies = { notBeforeMs: 0, pauseMs: 0, hasOne: false };
  #commitsWait: { timeline: number; sinceMs: number } | null = null;
  /** Where the primary's log ended when a restored backup began to follow it. */
  #goal: { timeline: number; lsn: number } | null = null;

  constructor(db: Instance, attempt: Attempt) {
    this.#db = db;
    this.#attempt = attempt;
  }

  /** A restored backup may lack commits that this node once acknowledged, so it gets no vote until it has caught up. */
  async hasCaughtUp({ timeline }: Promotion, { position }: Progress): Promise<boolean> {
    if (readMark(this.#db)?.role !== "backup") return true;
    if (this.#goal?.timeline !== timeline || position.lsn < this.#goal.lsn) return false;
    await writeMark(this.#db, { role: "follows", timeline });
    return true;
  }

  /** `isQuiet`: a standby that only turns to a new primary does not say so. */
  async step(record: Promotion, own: Progress, isQuiet: boolean): Promise<Pause> {
    const db = this.#db;
    let primary!: Primary;
    if (!(await this.#attempt("connection", async () => (primary = await findPrimary(db, record)))))
      return "idle";
    const { position, replayed } = own;
    const history = textOf(historyFile(db, position.timeline));
    const fork = forkOf({ timeline: position.timeline, history }, primary);
    const range = `${fork} ${replayed}`;
    const [system, adopted] = (await readProperty(db, "outside-last-promotion")).split(" ");
    const isNeeded = await this.#isNeeded(record);
    const step = stepOfReturn({
      record,
      own: position,
      rewind: rewindMark(db),
      adopted: system === record.system ? Number(adopted) : 0,
      isOrdered: await isOrdered(db, "rejoin", record),
      fork,
      provenFrom: beginOf(record.unproven, primary),
      isNeeded,
      replayed,
      commits: this.#counted?.range === range ? this.#counted.commits : undefined,
    });
    if (step === "wait") return "busy";
    if (step === "follow") return this.#connect(record, primary, own, fork, isQuiet);
    await changeSettings(db, { upstream: "" });
    switch (step) {
      case "copy":
        return this.#copy(primary, "kept");
      case "displace":
        return this.#copy(primary, "displaced");
      case "rewind":
        return this.#rewind(primary, own, fork, isNeeded);
      case "count":
        this.#counted = { range, commits: await countCommits(db, own, fork) };
        return "eager";
      case "foreign":
        await setState(db, `foreign ${record.timeline}`);
        return "idle";
      case "diverged":
        // The cluster has gone on without this timeline, so its high number must not win a later election.
        if (position.timeline >= record.timeline)
          await writeMark(db, { role: "outside", timeline: record.timeline });
        await setState(db, `diverged ${record.timeline} ${this.#counted?.commits ?? "unknown"}`);
        return "idle";
    }
  }

  async #isNeeded({ primary, timeline }: Promotion): Promise<boolean> {
    const doWait = (await published(this.#db, "lag")).get(primary) === "commits-wait";
    if (!doWait) this.#commitsWait = null;
    else if (this.#commitsWait?.timeline !== timeline)
      this.#commitsWait = { timeline, sinceMs: performance.now() };
    return performance.now() - (this.#commitsWait?.sinceMs ?? Infinity) >= NEEDED_MS;
  }

  async #connect(
    record: Promotion,
    primary: Primary,
    own: Progress,
    fork: number,
    isQuiet: boolean,
  ): Promise<Pause> {
    const db = this.#db;
    const { position, replayed, requested } = own;
    if (!isQuiet || noted(db, "state") !== "") await setState(db, "connecting");
    const isTorn = position.timeline < record.timeline && replayed === fork && requested > fork;
    if (isTorn && this.#cutAt !== fork) {
      if (!(await this.#attempt("repair", () => cutTornRecord(db, own, fork)))) return "failed";
      this.#cutAt = fork;
      return "eager";
    }
    const { timeline, lsn } = primary;
    if (this.#goal?.timeline !== timeline) this.#goal = { timeline, lsn };
    // A server that has just been rewound has its mark already.
    const marks = position.kind === "used" && position.origin === "cluster";
    const [slot, isMarked] = await Promise.all([
      slotToUse(db, record.primary),
      !marks || this.#attempt("mark", () => writeMark(db, { role: "follows", timeline })),
    ]);
    if (!isMarked) return "failed";
    await changeSettings(db, { upstream: record.primary, slot });
    return position.kind === "used" ? this.#watchStall(primary, own) : "busy";
  }

  async #watchStall(primary: Primary, { position, replayed }: Progress): Promise<Pause> {
    const db = this.#db;
    const [at, nowMs] = [`${primary.timeline} ${replayed}`, performance.now()];
    if (this.#stall.at !== at) this.#stall = { at, sinceMs: nowMs, hasRestarted: false };
    const stalledMs = nowMs - this.#stall.sinceMs;
    if (stalledMs < STALL_MS.primary) return "busy";
    if (await isTooOld(db, primary, position.lsn)) {
      const hasArchive = noted(db, "restore-command") !== "";
      if (!hasArchive || stalledMs > STALL_MS.archive)
        return this.#copy(primary, this.#copies.hasOne ? "worthless" : "kept");
      if (!hasNote(db, "uses-archive")) note(db, "uses-archive");
    } else if (!this.#stall.hasRestarted) {
      // A server that has heard of an abandoned timeline looks for no other until it starts again.
      this.#stall.hasRestarted = true;
      await stopServer(db, db.timeoutMs);
    }
    return "idle";
  }

  async #copy(primary: Primary, old: OldData): Promise<Pause> {
    const [db, copies] = [this.#db, this.#copies];
    if (performance.now() < copies.notBeforeMs) return "idle";
    await changeSettings(db, { upstream: "" });
    if (!(await this.#attempt("copy", () => ensureRoomForCopy(db, primary)))) return "failed";
    const isCopied = await this.#attempt("copy", () => copy(db, primary, old));
    copies.notBeforeMs = performance.now() + copies.pauseMs;
    copies.pauseMs = Math.min(copies.pauseMs * 2 + COPY_PAUSE_MS.first, COPY_PAUSE_MS.most);
    if (!isCopied) return "failed";
    copies.hasOne = true;
    await forgetPermanent(`${db.id}-rejoin`, db.node);
    return "eager";
  }

  async #rewind(primary: Primary, own: Progress, fork: number, isNeeded: boolean): Promise<Pause> {
    const db = this.#db;
    const question = ["select timeline_id from pg_control_checkpoint()"];
    const words = psqlWords(db, `${primary.connection} dbname=postgres`, question);
    const answer = await run(db, words, { timeoutMs: QUERY_MS });
    // pg_rewind needs an ordinary connection, and before version 16 none can be reserved for it. If the clients that fill the
    // primary wait for this very standby, only a copy ends that.
    if (isRefused(answer) && isNeeded) return this.#copy(primary, "kept");
    if (!(await this.#attempt("rewind", async () => outputOf(answer)))) return "idle";
    // pg_rewind sees the new timeline only after the primary's first checkpoint.
    if (Number(answer.output) !== primary.timeline) return "busy";
    await setState(db, "rewinding");
    if (!(await this.#attempt("rewind", () => rewind(db, primary, own, fork)))) return "failed";
    await forgetPermanent(`${db.id}-rejoin`, db.node);
    return "eager";
  }
}

/** This needs no ordinary connection, so a primary that is full answers too. */
async function findPrimary(db: Instance, record: Promotion): Promise<Primary> {
  const connection = connectionTo(db, record.primary);
  const commands = [
    "IDENTIFY_SYSTEM",
    ...(record.timeline > 1 ? [`TIMELINE_HISTORY ${record.timeline}`] : []),
  ];
  const words = psqlWords(db, `${connection} replication=true`, commands);
  const [identity = "", ...file] = (await must(db, words, { timeoutMs: QUERY_MS })).split("\n");
  const [system, timeline, lsn = ""] = identity.split("|");
  if (system !== record.system || Number(timeline) !== record.timeline)
    throw new Failure(`${record.primary} runs another database or timeline`);
  const history = file.join("\n").replace(/^[^|]*\|/, "");
  return { connection, timeline: record.timeline, lsn: lsnNumber(lsn), history };
}
