/** A running server is judged by what it does. What is wrong with its files is only told to the status. */
import { Ocf } from "../../../foundations/base/mod.ts";
import { writePassword } from "./access.ts";
import { isOrdered, published, readRecord } from "./attributes.ts";
import { writeMark } from "./data.ts";
import { publishDisk } from "./disk.ts";
import { Failure, type Instance, tolerate, until } from "./instance.ts";
import { changeOfLimits } from "./limits.ts";
import { QueryFailure, type Replay, type Survey } from "./ports.ts";
import { asAnswer, markOfStream } from "./position.ts";
import { lead } from "./primary.ts";
import { isRejoining, isRunning, startRejoining } from "./processes.ts";
import { commonRemarks, publishRemarks } from "./remarks.ts";
import { wasStartedByHand } from "./server.ts";
import { followSlots } from "./slots.ts";

const RETRY_MS = 500;
/** The monitor ends after this share of its timeout, so that it can still say why, and a slow machine does not make it fail. */
const USED_SHARE = 0.9;
/** A query ends with a connection for replication, so a full server names max_wal_senders, in whichever language it speaks. */
const TURNED_AWAY =
  /max_wal_senders|pg_hba\.conf|too many clients|slots are reserved|authentication|no password/;

export async function monitor(db: Instance): Promise<number> {
  if (db.notes.get("paths") === null) {
    if (!isRunning(db)) return Ocf.notRunning;
    throw new Failure("PostgreSQL was started outside the cluster; disable its unit");
  }
  await tolerate(db, publishDisk(db));
  if (isRejoining(db)) return Ocf.ok;
  const isPromoted = db.notes.get("promoted");
  const survey = await askServer(db);
  db.notes.set("hangs", false);
  if (typeof survey === "string") await tolerate(db, publishRemarks(db, { refuses: survey }));
  else if (survey.sending === null && isPromoted)
    throw new Failure("PostgreSQL was restarted as a standby outside the cluster");
  else if (survey.sending !== null && !isPromoted)
    throw new Failure("PostgreSQL was promoted outside the cluster", Ocf.failedPromoted);
  // The server works, so nothing that fails or takes too long here is a reason to restart it.
  else await Promise.race([tolerate(db, tend(db, survey)), db.machine.sleep(leftMs(db))]);
  // This comes last, so that the record already says that its commits have waited for no standby.
  if (wasStartedByHand(db))
    throw new Failure(
      "PostgreSQL was started outside the cluster, and lacks the settings for replication",
      isPromoted ? Ocf.failedPromoted : Ocf.error,
    );
  return isPromoted ? Ocf.promoted : Ocf.ok;
}

function leftMs({ beganMs, timeoutMs, machine }: Instance): number {
  return Math.max(1, beganMs + timeoutMs * USED_SHARE - machine.nowMs());
}

/**
 * A text says why a server that works does not let the agent in. A busy server cannot be told from one that hangs, so it gets
 * all the time that there is. Only one that a signal has stopped is known not to be busy, and gets half.
 */
async function askServer(db: Instance): Promise<Survey | string> {
  const { local, server } = db;
  const hangs = (why: string): Failure => {
    db.notes.set("hangs", true);
    return new Failure(`PostgreSQL does not answer: ${why}`);
  };
  for (let wasReady = false; ; await db.machine.sleep(RETRY_MS)) {
    if (!(await until(db, () => server.state() !== "stopped", leftMs(db) / 2, RETRY_MS)))
      throw hangs("a signal has stopped its main process");
    if (!isRunning(db)) throw new Failure("PostgreSQL has ended by itself", Ocf.notRunning);
    const answer = await local.survey(leftMs(db)).catch(asAnswer);
    if (!(answer instanceof QueryFailure)) return answer;
    const { kind, message } = answer;
    if (kind === "silent") throw hangs(message);
    if (TURNED_AWAY.test(message)) return message.replace(/^.*FATAL: +/, "");
    const state = await local.readiness();
    // It restarts after the crash of one of its processes.
    if (state === "rejecting" && leftMs(db) > 2 * RETRY_MS) continue;
    // The survey reads the files too, and only a server that cannot even answer this has failed.
    const answers = state === "ready" && (await local.isPrimary().catch(() => null)) !== null;
    if (answers && wasReady) return message;
    if (answers) wasReady = true;
    else if (isRunning(db)) throw new Failure(`PostgreSQL does not answer: ${message}`);
  }
}

async function tend(db: Instance, survey: Survey): Promise<void> {
  writePassword(db);
  if (survey.sending !== null) return lead(db, survey, survey.sending);
  const replay = survey.replay!;
  const isStreaming = replay.streams !== null && db.notes.get("upstream") !== "";
  if (isStreaming) await tolerate(db, tendStandby(db, survey));
  if (!isStreaming || (await needsLook(db, replay))) await startRejoining(db);
}

/** Whether the background process has to look at a standby that streams. It ends again if the standby advances. */
async function needsLook(db: Instance, replay: Replay): Promise<boolean> {
  const { state, replayed, requested } = replay;
  const standsStill = state === "running" && replayed === db.notes.get("replayed");
  db.notes.set("replayed", replayed);
  const isInSync = (await published(db, "lag")).get(db.node)?.startsWith("in-sync") === true;
  return (
    // That process was killed before it had withdrawn its last word.
    (await published(db, "state")).has(db.node) ||
    state === "paused" ||
    (standsStill && (!isInSync || requested! > replayed)) ||
    (await changeOfLimits(db, replay)) !== null ||
    isOrdered(db, "rejoin", await readRecord(db))
  );
}

/** For one that streams. */
export async function tendStandby(db: Instance, survey: Survey): Promise<void> {
  const mark = survey.replay && markOfStream(db, await readRecord(db), survey.replay);
  if (mark) await writeMark(db, mark);
  const { slots, missing } = await followSlots(db, survey, db.notes.get("upstream"));
  await publishRemarks(db, {
    ...(await commonRemarks(db, { ...survey, slots })),
    "slots-missing": missing.join(","),
  });
}

/** A primary whose standby has been stopped or fenced need not wait for its next monitor to go on alone. */
export async function afterStop(db: Instance): Promise<void> {
  if (db.synchronous !== "when-possible" || !db.notes.get("promoted")) return;
  if (db.server.state() !== "running") return;
  const survey = await db.local.survey();
  if (survey.sending !== null) await lead(db, survey, survey.sending);
}
