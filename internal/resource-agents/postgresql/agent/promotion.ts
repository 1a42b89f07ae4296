/** The election before a promotion, and the promotion. */
import { elect, recordOfPromotion } from "../election.ts";
import { type Position, positionText } from "../position.ts";
import { listOf, type Promotion, promotionText } from "../record.ts";
import { createRole } from "./access.ts";
import {
  forgetOrder,
  isOrdered,
  publish,
  publishFor,
  readRecord,
  SCORES,
  saveAdopted,
  saveRecord,
  withdrawEverywhere,
} from "./attributes.ts";
import { skipTimelinesBefore, timelineName, writeMark } from "./data.ts";
import { Failure, type Instance, tolerate, until } from "./instance.ts";
import {
  type Progress,
  positionsOf,
  readEngines,
  readProgress,
  readSituation,
} from "./position.ts";
import { isRunning, startRejoining, stopRejoining, stopServer } from "./processes.ts";
import { expectPromotion } from "./rejoin.ts";
import { markStoppedData, resumePrimary, startStandby } from "./server.ts";
import { changeSettings } from "./settings.ts";
import { prepareSlots } from "./slots.ts";

const VOTING_MS = 5_000;
const ARCHIVE_MS = 3_000;
const READERS_MS = 300;

/**
 * Every instance runs this when no primary is left. If the cluster has chosen the wrong node, that changes the promotion scores,
 * and the cluster chooses again before any promotion has failed.
 */
export async function beforePromotion(db: Instance): Promise<void> {
  db.notes.forget("elected");
  if (db.notes.get("paths") === null) return;
  const isCandidate = db.notified.promote[0] === db.node;
  const record = await readRecord(db);
  let own = await readProgress(db, record);
  if (isCandidate && isStuck(db, own)) own = await restarted(db, record);
  await publish(db, "vote", positionText(own.position, record?.timeline ?? 0));
  if (isCandidate) return stand(db, record, own.position, own.server === "resting");
  // It follows the next primary only after it has compared their logs.
  expectPromotion(db);
  await changeSettings(db, { upstream: "" });
  await startRejoining(db);
}

/** A promotion first replays all that was received. It would wait for ever, or end the server if a limit is too low. */
function isStuck({ server }: Instance, { replay }: Progress): boolean {
  return replay !== null && (replay.state === "paused" || server.recovery()?.state === "stopped");
}

/** If the replay takes too long, the node votes as one that is starting, and stands again later. */
async function restarted(db: Instance, record: Promotion | null): Promise<Progress> {
  await stopRejoining(db);
  await stopServer(db, db.timeoutMs / 4);
  await tolerate(db, startStandby(db, await markStoppedData(db, record)));
  let own!: Progress;
  const hasReplayed = async (): Promise<boolean> => {
    own = await readProgress(db, record);
    return own.position.kind !== "starting";
  };
  await until(db, hasReplayed, db.timeoutMs / 4, 100);
  return own;
}

async function stand(
  db: Instance,
  record: Promotion | null,
  own: Position,
  resumes: boolean,
): Promise<void> {
  const { notified } = db;
  const stays = (node: string): boolean => !notified.stop.includes(node);
  const active = listOf([db.node, ...notified.start, ...notified.active.filter(stays)]);
  let votes: Position[] = [];
  const haveAllVoted = async (): Promise<boolean> => {
    const others = (await positionsOf(db, "vote", record)).filter(({ node }) => node !== db.node);
    votes = active.flatMap((name) => [own, ...others].filter(({ node }) => node === name));
    return votes.length === active.length;
  };
  await until(db, haveAllVoted, VOTING_MS);
  const situation = {
    ...(await readSituation(db, record, votes)),
    isSwitch: notified.demote.some(stays),
  };
  db.notes.set("had-engines", situation.hasEnoughEngines);
  const election = elect(own, situation, await isOrdered(db, "promote", record));
  // Without a proof, another node may have been promoted since, and the old timeline must not go on.
  const mayBeUnproven = !resumes || record === null;
  if (election.verdict === "proven" || (election.verdict === "unproven" && mayBeUnproven)) {
    const newestHistory = resumes ? 0 : await newestInArchive(db, record, own);
    const positions = [...votes, { ...own, newestHistory }];
    const next = recordOfPromotion(own, { ...situation, positions }, election, { active, resumes });
    const isOutside = own.origin === "outside" && own.system === record?.system;
    const way = resumes ? "resumes" : isOutside ? "outside" : "promotes";
    return db.notes.set("elected", { before: record, next, way });
  }
  const [better] = election.verdict === "other" ? election.best : [];
  await publishFor(db, "score", [[db.node, SCORES.never]], true);
  if (better !== undefined) await publishFor(db, "score", [[better, SCORES.inSync]]);
  await startRejoining(db);
}

/**
 * A standby that was promoted by hand, or a trial restore, may have put the next timeline into the archive. If the cluster took
 * the same number, its log could not be archived. An archive that does not answer holds up no failover for long.
 */
async function newestInArchive(
  { notes, programs, machine }: Instance,
  record: Promotion | null,
  own: Position,
): Promise<number> {
  let newest = Math.max(record?.timeline ?? 0, own.newestHistory);
  const [command, deadline] = [notes.get("restore-command"), machine.nowMs() + ARCHIVE_MS];
  const hasNext = (): Promise<boolean> =>
    programs.isInArchive(command, `${timelineName(newest + 1)}.history`, ARCHIVE_MS);
  while (command !== "" && machine.nowMs() < deadline && (await hasNext())) newest++;
  return newest;
}

export async function promote(db: Instance): Promise<void> {
  const { notes } = db;
  if (notes.get("promoted") && isRunning(db)) return;
  const [elected, previous] = [notes.get("elected"), await readRecord(db)];
  notes.forget("elected");
  if (elected === null || promotionText(previous) !== promotionText(elected.before))
    throw new Failure("this node is not known to have every commit");
  await stopRejoining(db);
  const { next: record, way } = elected;
  const { timeline, holders } = record;
  const resumes = way === "resumes";
  if (resumes) await prepareToResume(db);
  else await skipTimelinesBefore(db, timeline);
  await Promise.all([
    publish(db, "score", SCORES.primary),
    publish(db, "position", `${timeline} promoting`),
    changeSettings(db, { standbys: holders, upstream: "", slot: "", "copies-slots": false }),
  ]);
  notes.forget("positions", "role-exists", "uses-archive", "idle-since", "expects");
  const announce = async (): Promise<void> => {
    if (way === "outside") await saveAdopted(db, record);
    await saveRecord(db, record);
    if (!resumes) await ensureRecordIsShared(db, previous);
    await writeMark(db, { role: "leads", timeline, ...(resumes && { resuming: true }) });
  };
  // A slot is no reason for a promotion to fail.
  const makeSlots = (): Promise<unknown> => tolerate(db, prepareSlots(db, holders));
  if (resumes) {
    await announce();
    await resumePrimary(db);
    await makeSlots();
  } else {
    await Promise.all([announce(), makeSlots()]);
    await endRecovery(db);
  }
  if (!(await db.local.isPrimary())) throw new Failure("PostgreSQL has not ended its recovery");
  notes.set("promoted", true);
  // Commits wait for a standby, so the standbys should not wait for the first monitor. That repeats both steps.
  if (previous?.system !== record.system) await tolerate(db, createRole(db));
  await tolerate(db, publish(db, "position", `${timeline} primary`));
}

/** The engine of a primary that shuts down exits just while its successor is elected. And any node can be lost then. */
async function ensureRecordIsShared(db: Instance, previous: Promotion | null): Promise<void> {
  if (db.notes.get("had-engines") && !(await readEngines(db, previous)).areEnough)
    throw new Failure(
      "a node has left since the election, so too few would know of this promotion",
    );
}

/**
 * The rest of the replay would wait for the queries of readers, for ever if max_standby_streaming_delay is -1. A replay that
 * already waits does not read that setting again, so those queries are ended.
 */
async function endRecovery(db: Instance): Promise<void> {
  const promoted = db.server.promote(db.timeoutMs).then(() => true);
  while (!(await Promise.race([promoted, db.machine.sleep(READERS_MS)])))
    await Promise.race([promoted, tolerate(db, db.local.endReaders())]);
}

/** The timeline goes on, so its number no longer shows what is out of date. */
async function prepareToResume(db: Instance): Promise<void> {
  if (isRunning(db) || (await db.programs.control()).state !== "shut down")
    throw new Failure("the server was started after its election");
  for (const attribute of ["vote", "ended"] as const) await withdrawEverywhere(db, attribute);
  await forgetOrder(db, "promote", null);
}
