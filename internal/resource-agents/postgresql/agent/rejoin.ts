/**
 * Makes this node a standby that streams, or seeks its promotion while there is no primary. That can take hours, so it runs in
 * the background and holds up no action of the cluster. It can be killed at any moment.
 */
import { elect } from "../election.ts";
import { positionText } from "../position.ts";
import type { Promotion } from "../record.ts";
import { slotName } from "../slots.ts";
import { writePassword } from "./access.ts";
import {
  isOrdered,
  printable,
  publish,
  published,
  readRecord,
  SCORES,
  setState,
} from "./attributes.ts";
import { createDatabase, finishCopy } from "./copy.ts";
import { hasData, rewindFile, rewindMark } from "./data.ts";
import { Follower, type Pause } from "./follower.ts";
import { Failure, type Instance, messageOf, tolerate, until } from "./instance.ts";
import { tendStandby } from "./monitor.ts";
import { type Progress, positionsOf, readProgress, readSituation } from "./position.ts";
import { isRunning, stopServer } from "./processes.ts";
import { markStoppedData, restingPosition, startStandby } from "./server.ts";

/** A change of a public attribute makes the cluster plan again. So for this long, none is made beside a promotion. */
const PROMOTION_MS = 3_000;
/** At first, the other nodes may just not have noticed that the primary is gone. */
const QUIET_WAIT_MS = 4_000;
/** The monitor leaves the server to this process, which therefore restarts one that hangs. */
const SILENCE_MS = 20_000;
const NOTING_MS = 10_000;
const PAUSES_MS = { eager: 25, busy: 200, idle: 1_000, failed: 3_000 };

/** `willStop`: this node's server need not start again. */
export function expectPromotion({ notes, machine }: Instance, willStop = false): void {
  notes.set("expects", { sinceMs: machine.nowMs(), willStop });
}

function expectation({ notes, machine }: Instance): "none" | "promotion" | "stop" {
  const expects = notes.get("expects");
  if (expects === null || machine.nowMs() - expects.sinceMs > PROMOTION_MS) return "none";
  return expects.willStop ? "stop" : "promotion";
}

export async function rejoin(db: Instance): Promise<void> {
  const rejoiner = new Rejoiner(db);
  let logged = "";
  // Without its note, no stop would find this process, and a second one would be started.
  const isNoted = (): boolean => db.notes.get("worker") === db.machine.pid();
  await until(db, isNoted, NOTING_MS, 2);
  while (isNoted()) {
    const pause = await rejoiner.turn().catch((error: unknown): Pause => {
      // The log is in memory, and the same error can recur for days.
      if (logged !== messageOf(error)) db.machine.log(messageOf(error));
      logged = messageOf(error);
      return "failed";
    });
    if (pause === "done") return;
    await db.machine.sleep(PAUSES_MS[pause]);
  }
}

class Rejoiner {
  readonly #db: Instance;
  readonly #follower: Follower;
  #record: Promotion | null = null;
  #waitsSinceMs: number | null = null;
  #silentSinceMs: number | null = null;

  constructor(db: Instance) {
    this.#db = db;
    this.#follower = new Follower(db, (task, work) => this.#attempt(task, work));
  }

  async turn(): Promise<Pause> {
    const db = this.#db;
    const record = await readRecord(db);
    this.#record = record;
    const positions = await positionsOf(db, "position", record);
    const leader = positions.find(({ node }) => node === record?.primary)?.kind;
    const expected = expectation(db);
    // The cluster forgets the attribute if its daemon restarts.
    await publish(db, "state", db.notes.get("state"));
    writePassword(db);
    if (expected === "stop") return "busy";
    if (!(await this.#attempt("copy", () => finishCopy(db)))) return "failed";
    const hasStarted = await this.#attempt("start", () => this.#startServer(leader === "primary"));
    if (leader === "promoting" || (leader !== "primary" && expected === "promotion"))
      return "eager";
    const own = await readProgress(db, record);
    // If someone has promoted the server by hand, the monitor has to see that.
    if (own.server === "primary") return "done";
    if (await this.#endsHang(own)) return "eager";
    if (own.position.system !== "0") db.files.asRoot.remove(rewindFile(db));
    const { refusal } = own;
    if (refusal) await this.#attempt("query", () => Promise.reject(new Failure(refusal)));
    const pause = await (record !== null && leader === "primary"
      ? this.#follow(record, own, expected === "promotion")
      : this.#seekPromotion(own));
    return pause !== "done" && pause !== "eager" && (!hasStarted || refusal) ? "failed" : pause;
  }

  /** After a failure, the status shows its error. */
  async #attempt(task: string, work: () => Promise<unknown>): Promise<boolean> {
    try {
      await work();
      return true;
    } catch (failure) {
      const [timeline, error] = [`${this.#record?.timeline ?? 0}`, printable(messageOf(failure))];
      await setState(this.#db, { step: "failing", timeline, task, error });
      this.#db.notes.set("settled", true);
      return false;
    }
  }

  async #startServer(hasPrimary: boolean): Promise<void> {
    const [db, record] = [this.#db, this.#record];
    if (!hasData(db) || rewindMark(db) === "begun" || isRunning(db)) return;
    const control = await markStoppedData(db, record);
    const mayRest =
      !hasPrimary &&
      (await restingPosition(db, control, record)) !== null &&
      !(record !== null && (await isOrdered(db, "promote", record)));
    // A rewound server opens only with log from the primary, so without that its start would use up its whole patience.
    if (hasPrimary && record !== null && rewindMark(db) === `${record.timeline}`) {
      db.notes.set("upstream", record.primary);
      db.notes.set("slot", slotName(db.node));
    }
    if (!mayRest) await startStandby(db, control);
  }

  /** This holds without a primary too, since the election may need this node's vote. */
  async #endsHang({ server }: Progress): Promise<boolean> {
    const db = this.#db;
    this.#silentSinceMs = server === "silent" ? (this.#silentSinceMs ?? db.machine.nowMs()) : null;
    if (db.machine.nowMs() - (this.#silentSinceMs ?? Infinity) < SILENCE_MS) return false;
    this.#silentSinceMs = null;
    db.notes.set("hangs", true);
    await stopServer(db, db.timeoutMs);
    return true;
  }

  async #follow(record: Promotion, own: Progress, isQuiet: boolean): Promise<Pause> {
    const db = this.#db;
    this.#waitsSinceMs = null;
    db.notes.set("settled", true);
    const pause = await this.#follower.step(record, own, isQuiet);
    if (pause !== "done") return pause;
    db.notes.forget("uses-archive");
    await tolerate(
      db,
      db.local.survey().then((survey) => tendStandby(db, survey)),
    );
    await Promise.all([publish(db, "has-seen-primary", "yes"), setState(db, null)]);
    return "done";
  }

  /**
   * Without a primary, nobody gives promotion scores. These positions may be outdated, so the election before the promotion
   * checks again. A standby that was streaming keeps its empty state if it can, because a change would interrupt the failover.
   */
  async #seekPromotion({ position, server }: Progress): Promise<Pause> {
    const [db, record] = [this.#db, this.#record];
    this.#follower.forgetStall();
    const timeline = record?.timeline ?? 0;
    await publish(db, "position", positionText(position, timeline));
    const situation = await readSituation(db, record, await positionsOf(db, "position", record));
    const { verdict, needed } = elect(position, situation, await isOrdered(db, "promote", record));
    const hasState = db.notes.get("state") !== "";
    switch (verdict) {
      case "proven":
      case "unproven": {
        const lacksSlots = (await published(db, "slots-missing")).has(db.node);
        if (hasState) await setState(db, { step: "electable" });
        const score = server === "resting" ? "primary" : lacksSlots ? "withoutSlots" : "inSync";
        await publish(db, "score", SCORES[score]);
        break;
      }
      case "create":
        return (await this.#attempt("create", () => createDatabase(db))) ? "eager" : "failed";
      case "other":
      case "behind":
        if (hasState && position.kind !== "broken" && position.kind !== "starting")
          await setState(db, { step: "outdated" });
        break;
      default:
        this.#waitsSinceMs ??= db.machine.nowMs();
        if (db.machine.nowMs() - this.#waitsSinceMs < QUIET_WAIT_MS) return "busy";
        if (position.kind !== "broken")
          await setState(db, { step: verdict, timeline: `${timeline}`, needed });
    }
    db.notes.set("settled", true);
    return position.kind === "starting" ? "busy" : "idle";
  }
}
