/** A running server is judged by what it does. What is wrong with its files is only told to the status. */
import { Ocf } from "../../internal/base/mod.ts";
import { writePassword } from "./access.ts";
import { readRecord } from "./cluster.ts";
import { readMark, writeMark } from "./data.ts";
import { Failure, hasNote, type Instance, logError, noted } from "./instance.ts";
import { lead } from "./primary.ts";
import { isRejoining, isRunning, startRejoining } from "./processes.ts";
import { ask, complaintIn, localServer, readiness } from "./programs.ts";
import { wasStartedByHand } from "./server.ts";
import { followSlots } from "./slots.ts";
import { commonRemarks, publishRemarks, SURVEY, type Survey } from "./survey.ts";

const RETRY_MS = 500;
/** `ask` ends with a connection for replication, so a full server names max_wal_senders, in whichever language it speaks. */
const TURNED_AWAY =
  /max_wal_senders|pg_hba\.conf|too many clients|slots are reserved|authentication|no password/;

export async function monitor(db: Instance): Promise<number> {
  if (!hasNote(db, "paths")) {
    if (!isRunning(db)) return Ocf.notRunning;
    throw new Failure("PostgreSQL was started outside the cluster; disable its unit");
  }
  if (isRejoining(db)) return Ocf.ok;
  const isPromoted = hasNote(db, "promoted");
  const survey = await askServer(db);
  if (typeof survey === "string") await publishRemarks(db, { refuses: survey }).catch(logError);
  else if (survey.primary === null && isPromoted)
    throw new Failure("PostgreSQL was restarted as a standby outside the cluster");
  else if (survey.primary !== null && !isPromoted)
    throw new Failure("PostgreSQL was promoted outside the cluster", Ocf.failedPromoted);
  // The server works, so nothing that fails here is a reason to restart it.
  else await tend(db, survey).catch(logError);
  // This comes last, so that the record already says that its commits have waited for no standby.
  if (wasStartedByHand(db))
    throw new Failure(
      "PostgreSQL was started outside the cluster, and lacks the settings for replication",
      isPromoted ? Ocf.failedPromoted : Ocf.error,
    );
  return isPromoted ? Ocf.promoted : Ocf.ok;
}

/** A text says why a server that works does not let the agent in. The action's timeout limits the wait for one that restarts. */
async function askServer(db: Instance): Promise<Survey | string> {
  for (let wasReady = false; ; await Bun.sleep(RETRY_MS)) {
    if (!isRunning(db)) throw new Failure("PostgreSQL has ended by itself", Ocf.notRunning);
    const answer = await ask(db, localServer(db), [SURVEY]);
    if (answer.code === 0) return JSON.parse(answer.output);
    const complaint = complaintIn(answer.errors);
    if (TURNED_AWAY.test(complaint)) return complaint.replace(/^.*FATAL: +/, "");
    const state = await readiness(db);
    if (state === "rejecting") continue;
    // The survey reads the files too, and only a server that cannot even answer this has failed.
    if (state === "ready" && (await ask(db, localServer(db), ["select 1"])).code === 0) {
      if (wasReady) return complaint;
      wasReady = true;
    } else if (isRunning(db)) throw new Failure(`PostgreSQL does not answer: ${complaint}`);
  }
}

async function tend(db: Instance, survey: Survey): Promise<void> {
  writePassword(db);
  if (survey.primary !== null) return lead(db, survey, survey.primary);
  if (survey.streams === null || noted(db, "upstream") === "") await startRejoining(db);
  else await tendStandby(db, survey);
}

/** For one that streams. */
export async function tendStandby(db: Instance, survey: Survey): Promise<void> {
  const [record, upstream] = [await readRecord(db), noted(db, "upstream")];
  // 0.5.0 has left no mark, and lets a standby follow the next primary without the background process.
  const isFollowing = record?.primary === upstream && record.timeline === survey.streams;
  if (isFollowing && (readMark(db)?.role ?? "follows") === "follows")
    await writeMark(db, { role: "follows", timeline: record.timeline });
  const { slots, missing } = await followSlots(db, survey.slots, upstream);
  await publishRemarks(db, {
    ...(await commonRemarks(db, { ...survey, slots })),
    "slots-missing": missing.join(","),
  });
}
