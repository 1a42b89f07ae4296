/**
 * Makes this node a standby that streams, or seeks its promotion while there is no primary. That can take hours, so it runs in
 * the background and holds up no action of the cluster. It can be killed at any moment.
 */
import { rmSync } from "node:fs";
import { uptime } from "node:os";
import { join } from "node:path";
import { elect, type Promotion, positionText } from "../../internal/postgresql/mod.ts";
import { writePassword } from "./access.ts";
import {
  isOrdered,
  printable,
  publish,
  published,
  readRecord,
  SCORES,
  setState,
} from "./cluster.ts";
import { hasData, rewindMark } from "./data.ts";
import { Follower } from "./follower.ts";
import { Failure, hasNote, type Instance, logError, note, noted } from "./instance.ts";
import { tendStandby } from "./monitor.ts";
import { type Progress, positionsOf, readProgress, readSituation } from "./position.ts";
import { isRunning } from "./processes.ts";
import { sql } from "./programs.ts";
import { createDatabase } from "./repairs.ts";
import { markStoppedData, restingPosition, startStandby } from "./server.ts";
import { SURVEY } from "./survey.ts";

/** A change of a public attribute makes the cluster plan again. So for this long, none is made beside a promotion. */
const PROMOTION_MS = 3_000;
/** At first, the other nodes may just not have noticed that the primary is gone. */
const QUIET_WAIT_MS = 4_000;
const PAUSES_MS = { eager: 25, busy: 200, idle: 1_000, failed: 3_000 };

type Pause = keyof typeof PAUSES_MS;

/** `willStop`: this node's server need not start again. */
export function expectPromotion(db: Instance, willStop = false): void {
  note(db, "expects", `${uptime()}${willStop ? " stop" : ""}`);
}

function expectation(db: Instance): "none" | "promotion" | "stop" {
  const [sinceS, stop] = noted(db, "expects").split(" ");
  if (!sinceS || (uptime() - Number(sinceS)) * 1000 > PROMOTION_MS) return "none";
  return stop ? "stop" : "promotion";
}

export async function rejoin(db: Instance): Promise<void> {
  const rejoiner = new Rejoiner(db);
  let logged = "";
  while (hasNote(db, "paths")) {
    const pause = await rejoiner.turn().catch((error: unknown): Pause => {
      // The log is in memory, and the same error can recur for days.
      if (logged !== `${error}`) logError(error);
      logged = `${error}`;
      return "failed";
    });
    if (pause === "done") return;
    await Bun.sleep(PAUSES_MS[pause]);
  }
}

class Rejoiner {
  readonly #db: Instance;
  readonly #follower: Follower;
  #record: Promotion | null = null;
  #waitsSinceMs: number | null = null;

  constructor(db: Instance) {
    this.#db = db;
    this.#follower = new Follower(db, (task, work) => this.#attempt(task, work));
  }

  async turn(): Promise<Pause | "done"> {
    const db = this.#db;
    const record = await readRecord(db);
    this.#record = record;
    const positions = await positionsOf(db, "position", record);
    const leader = positions.find(({ node }) => node === record?.primary)?.kind;
    const expected = expectation(db);
    // The cluster forgets the attribute if its daemon restarts.
    await publish(db, "state", noted(db, "state"));
    writePassword(db);
    if (expected === "stop") return "busy";
    const hasStarted = await this.#attempt("start", () => this.#startServer(leader === "primary"));
    if (leader === "promoting" || (leader !== "primary" && expected === "promotion"))
      return "eager";
    const own = await readProgress(db, record);
    // If someone has promoted the server by hand, the monitor has to see that.
    if (own.isPrimary) return "done";
    if (own.position.system !== "0") rmSync(join(db.aside, "rewind"), { force: true });
    if (own.refusal !== "")
      await this.#attempt("query", () => Promise.reject(new Failure(own.refusal)));
    const pause = await (record !== null && leader === "primary"
      ? this.#follow(record, own, expected === "promotion")
      : this.#seekPromotion(own));
    return pause !== "done" && (!hasStarted || own.refusal !== "") ? "failed" : pause;
  }

  /** After a failure, the status shows its error. */
  async #attempt(task: string, work: () => Promise<unknown>): Promise<boolean> {
    try {
      await work();
      return true;
    } catch (error) {
      const complaint = printable((error as Error).message);
      await setState(this.#db, `failing ${this.#record?.timeline ?? 0} ${task} ${complaint}`);
      note(this.#db, "settled");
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
    if (hasPrimary && record !== null && rewindMark(db) === `${record.timeline}`)
      note(db, "upstream", record.primary);
    if (!mayRest) await startStandby(db, control);
  }

  async #follow(record: Promotion, own: Progress, isQuiet: boolean): Promise<Pause | "done"> {
    const db = this.#db;
    this.#waitsSinceMs = null;
    note(db, "settled");
    const isFollowing = own.isStreaming && noted(db, "upstream") === record.primary;
    if (!isFollowing || !(await this.#follower.hasCaughtUp(record, own)))
      return this.#follower.step(record, own, isQuiet);
    note(db, "uses-archive", null);
    await tendStandby(db, JSON.parse(await sql(db, SURVEY))).catch(logError);
    await Promise.all([publish(db, "has-seen-primary", "yes"), setState(db, "")]);
    return "done";
  }

  /**
   * Without a primary, nobody gives promotion scores. These positions may be outdated, so the election before the promotion
   * checks again. A standby that was streaming keeps its empty state if it can, because a change would interrupt the failover.
   */
  async #seekPromotion({ position, isResting }: Progress): Promise<Pause> {
    const [db, record] = [this.#db, this.#record];
    const timeline = record?.timeline ?? 0;
    await publish(db, "position", positionText(position, timeline));
    const situation = await readSituation(db, record, await positionsOf(db, "position", record));
    const { verdict, needed } = elect(position, situation, await isOrdered(db, "promote", record));
    const hasState = noted(db, "state") !== "";
    switch (verdict) {
      case "proven":
      case "unproven": {
        const lacksSlots = (await published(db, "slots-missing")).has(db.node);
        if (hasState) await setState(db, "electable");
        await publish(
          db,
          "score",
          SCORES[isResting ? "primary" : lacksSlots ? "withoutSlots" : "inSync"],
        );
        break;
      }
      case "create":
        return (await this.#attempt("create", () => createDatabase(db))) ? "eager" : "failed";
      case "other":
      case "behind":
        if (hasState && position.kind !== "broken" && position.kind !== "starting")
          await setState(db, "outdated");
        break;
      default:
        this.#waitsSinceMs ??= performance.now();
        if (performance.now() - this.#waitsSinceMs < QUIET_WAIT_MS) return "busy";
        if (position.kind !== "broken")
          await setState(db, `${verdict} ${timeline} ${needed}`.trim());
    }
    note(db, "settled");
    return position.kind === "starting" ? "busy" : "idle";
  }
}
