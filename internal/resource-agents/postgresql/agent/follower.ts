/** Brings a node to stream from the primary, one step at each turn. `return.ts` decides which, and `stall.ts` what follows if that leads nowhere. */
import { beginOf, forkOf, startOfSegment } from "../log.ts";
import type { Promotion } from "../record.ts";
import { mayReplace, stepOfReturn } from "../return.ts";
import { slotName } from "../slots.ts";
import { Stall } from "../stall.ts";
import { forgetOrder, isOrdered, published, readAdopted, setState } from "./attributes.ts";
import { copy, type OldData, prepareCopy } from "./copy.ts";
import { historyFile, newestHistory, readMark, rewindMark, writeMark } from "./data.ts";
import { fillingDisk } from "./disk.ts";
import type { Instance } from "./instance.ts";
import { changeOfLimits } from "./limits.ts";
import { QueryFailure } from "./ports.ts";
import { asAnswer, type Progress } from "./position.ts";
import { isRunning, stopServer } from "./processes.ts";
import { cutTornRecord, rewind } from "./rewind.ts";
import { hasFailedToRecover } from "./server.ts";
import { changeSettings } from "./settings.ts";
import { slotToUse } from "./slots.ts";
import { findPrimary, isLogGone, type Primary } from "./source.ts";

/** A copy burdens the primary, so each failure lengthens the pause. */
const COPY_PAUSE_MS = { first: 10_000, most: 600_000 };
/** How long commits may wait for another standby, or for room for a rewind, before this node copies the database for their sake. */
const NEEDED_MS = 10_000;
/** The promotion has usually made this node's slot. So the primary is asked for it only if the server gets no log for this long. */
const SLOT_MS = 150;

/** How soon the next turn comes. done: the standby streams, and needs none. */
export type Pause = "eager" | "busy" | "idle" | "failed" | "done";
/** Runs the work, shows its failure in the status, and returns whether it succeeded. */
type Attempt = (task: string, work: () => Promise<unknown>) => Promise<boolean>;

/** What one turn has found out. */
interface Turn {
  record: Promotion;
  primary: Primary;
  own: Progress;
  /** Up to here, this node's log is the primary's. */
  fork: number;
  /** See `Return.isNeeded`. */
  isNeeded: boolean;
}

export class Follower {
  readonly #db: Instance;
  readonly #attempt: Attempt;
  #counted: { fork: number; replayed: number; commits: number | null } | null = null;
  #cutAt: number | null = null;
  #stall = new Stall();
  #segmentBytes: number | null = null;
  #copies = { notBeforeMs: 0, pauseMs: 0, hasOne: false };
  #wasOrdered = false;
  #commitsWait: { timeline: number; sinceMs: number } | null = null;
  /** Where the primary's log ended when a restored backup began to follow it. */
  #goal: { timeline: number; lsn: number } | null = null;

  constructor(db: Instance, attempt: Attempt) {
    this.#db = db;
    this.#attempt = attempt;
  }

  /** For a turn in which the standby cannot be expected to advance, as while it has no primary. */
  forgetStall(): void {
    this.#stall = new Stall();
  }

  /** `isQuiet`: a standby that only turns to a new primary does not say so. */
  async step(record: Promotion, own: Progress, isQuiet: boolean): Promise<Pause> {
    const db = this.#db;
    let primary!: Primary;
    if (
      !(await this.#attempt("connection", async () => (primary = await findPrimary(db, record))))
    ) {
      this.forgetStall();
      return "idle";
    }
    const { position } = own;
    const replayed = own.replay?.replayed ?? 0;
    const history = db.files.read(historyFile(db, position.timeline)) ?? "";
    const fork = forkOf({ timeline: position.timeline, history }, primary);
    const turn = { record, primary, own, fork, isNeeded: await this.#isNeeded(record) };
    const isCounted = this.#counted?.fork === fork && this.#counted.replayed === replayed;
    const commits = isCounted ? this.#counted!.commits : undefined;
    const step = stepOfReturn({
      record,
      own: position,
      rewind: rewindMark(db),
      adopted: await readAdopted(db, record),
      isOrdered: await this.#isOrdered(record),
      fork,
      provenFrom: beginOf(record.unproven, primary),
      isNeeded: turn.isNeeded,
      replayed,
      commits,
    });
    if (step === "wait") return this.#watch(turn, false);
    if (step === "follow") return this.#connect(turn, isQuiet);
    this.forgetStall();
    // A standby that was ordered to copy streams on for as long as the copy has no room.
    if (step === "copy") return this.#copy(turn, "kept");
    await changeSettings(db, { upstream: "" });
    const timeline = `${record.timeline}`;
    switch (step) {
      case "displace":
        return this.#copy(turn, "displaced");
      case "rewind":
        return this.#rewind(turn);
      case "count": {
        const counted = await db.programs.countCommits(position.timeline, fork, replayed);
        this.#counted = { fork, replayed, commits: counted };
        return "eager";
      }
      case "foreign":
        await setState(db, { step, timeline });
        return "idle";
      case "diverged":
        // The cluster has gone on without this timeline, so its high number must not win a later election.
        if (position.timeline >= record.timeline)
          await writeMark(db, { role: "outside", timeline: record.timeline });
        await setState(db, { step, timeline, ...(typeof commits === "number" && { commits }) });
        return "idle";
    }
  }

  /** A new order also ends the pause between two copies. */
  async #isOrdered(record: Promotion): Promise<boolean> {
    const isSo = await isOrdered(this.#db, "rejoin", record);
    if (isSo && !this.#wasOrdered) this.#copies.notBeforeMs = 0;
    this.#wasOrdered = isSo;
    return isSo;
  }

  async #isNeeded({ primary, timeline }: Promotion): Promise<boolean> {
    const doWait = (await published(this.#db, "lag")).get(primary) === "commits-wait";
    const nowMs = this.#db.machine.nowMs();
    if (!doWait) this.#commitsWait = null;
    else if (this.#commitsWait?.timeline !== timeline)
      this.#commitsWait = { timeline, sinceMs: nowMs };
    return nowMs - (this.#commitsWait?.sinceMs ?? Infinity) >= NEEDED_MS;
  }

  async #connect(turn: Turn, isQuiet: boolean): Promise<Pause> {
    const db = this.#db;
    const { record, primary, fork } = turn;
    const { position, replay } = turn.own;
    const isConnected = db.notes.get("upstream") === record.primary;
    const isStreaming = isConnected && replay !== null && replay.streams !== null;
    const isSilent = isStreaming || (isQuiet && db.notes.get("state") === "");
    if (!isSilent && !this.#stall.isSuspect) await setState(db, { step: "connecting" });
    const isOld = position.timeline < record.timeline;
    // A standby connects only once it has replayed its own log, and commits may be waiting for it.
    const isHeldUp = replay?.state === "read" && !isStreaming;
    if (isHeldUp && (isOld || turn.isNeeded)) await db.local.endReaders();
    const isTorn = isOld && !isStreaming && replay?.replayed === fork && replay.requested > fork;
    if (isTorn && !isHeldUp && this.#cutAt !== fork) {
      const cut = (): Promise<void> => cutTornRecord(db, position.timeline, fork);
      if (!(await this.#attempt("repair", cut))) return "failed";
      this.#cutAt = fork;
      this.forgetStall();
      return "eager";
    }
    const { timeline, lsn } = primary;
    if (this.#goal?.timeline !== timeline) this.#goal = { timeline, lsn };
    // A restored backup may lack commits that this node once acknowledged, so it gets no vote until it has caught up.
    const isBehind =
      position.origin === "backup" && !(isStreaming && position.lsn >= this.#goal.lsn);
    // A server that has just been rewound has its mark already.
    const mark = (): Promise<void> => writeMark(db, { role: "follows", timeline });
    if (replay !== null && !isBehind && !(await this.#attempt("mark", mark))) return "failed";
    const slot = isConnected ? db.notes.get("slot") : slotName(db.node);
    await changeSettings(db, { upstream: record.primary, slot });
    const pause = await this.#watch(turn, isStreaming);
    return pause === "done" && isBehind ? "busy" : pause;
  }

  /** Ends once the standby streams and advances, and applies the remedies of `stall.ts` while it stands still. */
  async #watch(turn: Turn, isStreaming: boolean): Promise<Pause> {
    const [db, stall] = [this.#db, this.#stall];
    const { record, primary, own } = turn;
    const { replay } = own;
    const limits = replay && (await changeOfLimits(db, replay));
    if (limits === "raised" || (limits === "lowered" && isStreaming)) {
      if (limits === "lowered") db.notes.set("has-lowered", true);
      await setState(db, { step: "starting" });
      return this.#restart();
    }
    const recovery = db.server.recovery();
    const isHalted = replay?.state === "paused" || recovery?.state === "stopped";
    // These two waits are the administrator's choice.
    const isExcused = replay?.state === "read" || replay?.state === "delayed";
    const hasAdvanced = stall.look(
      replay ? Math.max(replay.replayed, isHalted ? 0 : replay.requested) : await this.#reach(),
      isExcused || recovery?.state === "working",
      db.machine.nowMs(),
    );
    const hasAll = replay !== null && own.position.lsn >= primary.lsn;
    if (isStreaming && !isHalted && (hasAdvanced || hasAll || isExcused)) return "done";
    const isReceiving = isStreaming || (replay === null && (recovery?.received ?? null) !== null);
    if (db.notes.get("upstream") === record.primary && !isReceiving && stall.stillMs >= SLOT_MS)
      await changeSettings(db, { slot: await slotToUse(db, record.primary) });
    return stall.isSuspect ? this.#cure(turn, replay !== null && !isStreaming) : "busy";
  }

  /** How far a server has come that is not open. */
  async #reach(): Promise<number> {
    const { server, programs } = this.#db;
    const { file = null, received = null } = server.recovery() ?? {};
    if (file === null) return received ?? 0;
    this.#segmentBytes ??= (await programs.control()).segmentBytes;
    return Math.max(startOfSegment(file, this.#segmentBytes), received ?? 0);
  }

  async #cure(turn: Turn, isDisconnected: boolean): Promise<Pause> {
    const db = this.#db;
    const { primary, own } = turn;
    const isGone = isDisconnected && (await isLogGone(db, primary, own.position.lsn));
    const hasArchive = db.notes.get("restore-command") !== "";
    const remedy = this.#stall.nextRemedy({ isDisconnected, isLogGone: isGone, hasArchive });
    // The status keeps the error of a server that does not start.
    const isUp = own.position.kind !== "broken";
    if (remedy !== null && remedy !== "copy" && isUp) await setState(db, { step: "stalled" });
    if (remedy === "restart") return isUp ? this.#restart() : "idle";
    if (remedy === "archive") db.notes.set("uses-archive", true);
    if (remedy !== "copy") return "idle";
    if (isGone || (await this.#mayCopyHelp(turn)))
      return this.#copy(turn, this.#copies.hasOne ? "worthless" : "kept");
    this.#stall.beginAgain();
    return "idle";
  }

  /** Where the cause is unknown, one copy is tried, unless the cause is seen to lie outside the data. */
  async #mayCopyHelp({ record, own }: Turn): Promise<boolean> {
    const db = this.#db;
    if (this.#copies.hasOne || own.refusal || fillingDisk(db) !== undefined) return false;
    if (own.replay !== null || rewindMark(db) !== "") return true;
    if (!isRunning(db) && !(await hasFailedToRecover(db))) return false;
    const { system } = await db.programs.control();
    return mayReplace(record, { system, mark: readMark(db), newestHistory: newestHistory(db) });
  }

  /** The next turn starts it again. That also helps a server that has heard of an abandoned timeline, and looks for no other. */
  async #restart(): Promise<Pause> {
    await stopServer(this.#db, this.#db.timeoutMs);
    return "eager";
  }

  async #copy({ record, primary }: Turn, old: OldData): Promise<Pause> {
    const [db, copies] = [this.#db, this.#copies];
    if (db.machine.nowMs() < copies.notBeforeMs) return "idle";
    let tablespaces!: Map<string, string>;
    const prepare = async (): Promise<unknown> => (tablespaces = await prepareCopy(db, primary));
    if (!(await this.#attempt("copy", prepare))) return "failed";
    await changeSettings(db, { upstream: "" });
    // The slot keeps what the primary writes between the end of the copy and its start as a standby.
    await slotToUse(db, record.primary);
    const isCopied = await this.#attempt("copy", () => copy(db, primary, tablespaces, old));
    copies.notBeforeMs = db.machine.nowMs() + copies.pauseMs;
    copies.pauseMs = Math.min(copies.pauseMs * 2 + COPY_PAUSE_MS.first, COPY_PAUSE_MS.most);
    if (!isCopied) return "failed";
    copies.hasOne = true;
    return this.#repaired();
  }

  async #rewind(turn: Turn): Promise<Pause> {
    const db = this.#db;
    const { record, primary, own, fork } = turn;
    const [answer, isGone] = await Promise.all([
      db.remote.checkpointTimeline(primary.connection).catch(asAnswer),
      db.notes.get("restore-command") === "" && isLogGone(db, primary, fork),
      slotToUse(db, record.primary),
    ]);
    // A rewound server replays the primary's log from the fork on.
    if (isGone) return this.#copy(turn, "kept");
    if (answer instanceof QueryFailure) {
      // pg_rewind needs an ordinary connection, and before version 16 none can be reserved for it. If the clients that fill the
      // primary wait for this very standby, only a copy ends that.
      if (answer.kind === "refused" && turn.isNeeded) return this.#copy(turn, "kept");
      await this.#attempt("rewind", () => Promise.reject(answer));
      return "idle";
    }
    // pg_rewind sees the new timeline only after the primary's first checkpoint.
    if (answer !== primary.timeline) return "busy";
    await setState(db, { step: "rewinding" });
    const undone = { timeline: own.position.timeline, from: fork, to: own.replay!.replayed };
    if (!(await this.#attempt("rewind", () => rewind(db, primary, undone)))) return "failed";
    return this.#repaired();
  }

  async #repaired(): Promise<Pause> {
    this.#segmentBytes = null;
    this.forgetStall();
    await forgetOrder(this.#db, "rejoin", this.#db.node);
    return "eager";
  }
}
