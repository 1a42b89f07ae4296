/** The election before a promotion, the promotion, and the demotion. */
import { existsSync } from "node:fs";
import { join } from "node:path";
import { shell } from "../../internal/base/mod.ts";
import {
  elect,
  listOf,
  type Position,
  type Promotion,
  parsePromotion,
  positionText,
  promotionText,
  recordOfPromotion,
} from "../../internal/postgresql/mod.ts";
import { createRole } from "./access.ts";
import {
  forgetPermanent,
  isOrdered,
  publish,
  published,
  publishFor,
  readRecord,
  SCORES,
  saveProperty,
  saveRecord,
  setState,
} from "./cluster.ts";
import { readControl, skipTimelinesBefore, timelineName, writeMark } from "./data.ts";
import { Failure, hasNote, type Instance, logError, note, noted, notified } from "./instance.ts";
import { positionsOf, readProgress, readSituation } from "./position.ts";
import { isRunning, startRejoining, stopRejoining, stopServer, until } from "./processes.ts";
import { must, program, run, sql } from "./programs.ts";
import { expectPromotion } from "./rejoin.ts";
import { resumePrimary } from "./server.ts";
import { changeSettings } from "./settings.ts";
import { prepareSlots } from "./slots.ts";

const VOTING_MS = 5_000;
const ARCHIVE_MS = 3_000;

/**
 * Every instance runs this when no primary is left. If the cluster has chosen the wrong node, that changes the promotion scores,
 * and the cluster chooses again before any promotion has failed.
 */
export async function beforePromotion(db: Instance): Promise<void> {
  note(db, "elected", null);
  if (!hasNote(db, "paths")) return;
  const record = await readRecord(db);
  const { position, isResting } = await readProgress(db, record);
  await publish(db, "vote", positionText(position, record?.timeline ?? 0));
  if (notified("promote")[0] === db.node) return stand(db, record, position, isResting);
  // It follows the next primary only after it has compared their logs.
  expectPromotion(db);
  await changeSettings(db, { upstream: "" });
  await startRejoining(db);
}

async function stand(
  db: Instance,
  record: Promotion | null,
  own: Position,
  resumes: boolean,
): Promise<void> {
  const stays = (node: string): boolean => !notified("stop").includes(node);
  const active = listOf([db.node, ...notified("start"), ...notified("active").filter(stays)]);
  let votes: Position[] = [];
  const haveAllVoted = async (): Promise<boolean> => {
    const others = (await positionsOf(db, "vote", record)).filter(({ node }) => node !== db.node);
    votes = active.flatMap((name) => [own, ...others].filter(({ node }) => node === name));
    return votes.length === active.length;
  };
  await until(haveAllVoted, VOTING_MS);
  const situation = {
    ...(await readSituation(db, record, votes)),
    isSwitch: notified("demote").some(stays),
  };
  const election = elect(own, situation, await isOrdered(db, "promote", record));
  // Without a proof, another node may have been promoted since, and the old timeline must not go on.
  const mayBeUnproven = !resumes || record === null;
  if (election.verdict === "proven" || (election.verdict === "unproven" && mayBeUnproven)) {
    const newestHistory = resumes ? 0 : await newestInArchive(db, record, own);
    const positions = [...votes, { ...own, newestHistory }];
    const options = { active, resumes };
    const next = recordOfPromotion(own, { ...situation, positions }, election, options);
    const isOutside = own.origin === "outside" && own.system === record?.system;
    const way = resumes ? "resumes" : isOutside ? "outside" : "";
    return note(db, "elected", [promotionText(record), promotionText(next), way].join("\n"));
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
  db: Instance,
  record: Promotion | null,
  own: Position,
): Promise<number> {
  let newest = Math.max(record?.timeline ?? 0, own.newestHistory);
  const [command, deadline] = [noted(db, "restore-command"), performance.now() + ARCHIVE_MS];
  // PostgreSQL has histories restored to this path too.
  const path = "pg_wal/RECOVERYHISTORY";
  while (command !== "" && performance.now() < deadline) {
    const values: Record<string, string> = {
      "%f": `${timelineName(newest + 1)}.history`,
      "%p": path,
      "%r": "0".repeat(24),
      "%%": "%",
    };
    const filled = command.replace(/%[fpr%]/g, (each) => values[each]!);
    const line = `${shell`cd ${db.datadir}`} && rm -f ${path} && {\n${filled}\n} >/dev/null 2>&1`;
    const { code } = await run(db, [
      "timeout",
      "-s",
      "KILL",
      `${ARCHIVE_MS / 1000}`,
      "sh",
      "-c",
      line,
    ]);
    if (code !== 0 || !existsSync(join(db.datadir, path))) break;
    newest++;
  }
  return newest;
}

export async function promote(db: Instance): Promise<void> {
  if (hasNote(db, "promoted") && isRunning(db)) return;
  const [before, elected = "", way] = noted(db, "elected").split("\n");
  const resumes = way === "resumes";
  note(db, "elected", null);
  const [previous, record] = [await readRecord(db), parsePromotion(elected)];
  if (record === null || promotionText(previous) !== before)
    throw new Failure("this node is not known to have every commit");
  await stopRejoining(db);
  const { timeline } = record;
  if (resumes) await prepareToResume(db);
  else await skipTimelinesBefore(db, timeline);
  await Promise.all([
    publish(db, "score", SCORES.primary),
    publish(db, "position", `${timeline} promoting`),
    changeSettings(db, { standbys: record.holders.join(","), upstream: "", slot: "" }),
  ]);
  if (way === "outside")
    await saveProperty(db, "outside-last-promotion", `${record.system} ${timeline}`);
  await saveRecord(db, record);
  await writeMark(db, { role: "leads", timeline, ...(resumes && { resuming: true }) });
  for (const name of ["positions", "role-exists", "uses-archive"] as const) note(db, name, null);
  if (resumes) await resumePrimary(db);
  await prepareSlots(db, record.holders);
  // A query with pg_promote() would hold a snapshot, and be cancelled if the replay of a backlog conflicts with that.
  const waiting = ["-w", "-t", `${Math.ceil(db.timeoutMs / 1000)}`];
  if (!resumes) await must(db, [program(db, "pg_ctl"), "-D", db.datadir, ...waiting, "promote"]);
  if ((await sql(db, "select pg_is_in_recovery()")) !== "f")
    throw new Failure("PostgreSQL has not ended its recovery");
  note(db, "promoted");
  // Commits wait for a standby, so the standbys should not wait for the first monitor. That repeats both steps.
  if (previous?.system !== record.system) await createRole(db).catch(logError);
  await publish(db, "position", `${timeline} primary`).catch(logError);
}

/** The timeline goes on, so its number no longer shows what is out of date. */
async function prepareToResume(db: Instance): Promise<void> {
  if (isRunning(db) || (await readControl(db)).state !== "shut down")
    throw new Failure("the server was started after its election");
  for (const attribute of ["vote", "ended"] as const) {
    const nodes = [...(await published(db, attribute)).keys()];
    await publishFor(
      db,
      attribute,
      nodes.map((node) => [node, ""]),
      true,
    );
  }
  await forgetPermanent(`${db.id}-promote`, null);
}

/** PostgreSQL cannot be demoted, only stopped. It starts again in the background, so that the next primary need not wait for that. */
export async function demote(db: Instance): Promise<void> {
  const wasPrimary = hasNote(db, "promoted") && isRunning(db);
  if (!hasNote(db, "paths")) return stopServer(db, db.timeoutMs / 2);
  note(db, "promoted", null);
  await stopRejoining(db);
  await Promise.all([
    publish(db, "position", "").catch(logError),
    stopServer(db, db.timeoutMs / 2),
  ]);
  for (const name of ["upstream", "standbys", "awaited-slots"] as const) note(db, name, null);
  // Once the server has stopped, the demotion has succeeded. A failure from here on would only get the node fenced.
  const isTold = wasPrimary && (await tellEnd(db).catch(() => false));
  if (isTold) expectPromotion(db, notified("stop").includes(db.node));
  else await Promise.allSettled([withdraw(db), setState(db, "starting")]);
  await startRejoining(db);
}

/** What a standby is told lasts only while it runs, and so cannot miss a later promotion. */
async function tellEnd(db: Instance): Promise<boolean> {
  const [control, record] = await Promise.all([
    readControl(db),
    readRecord(db),
    // Whoever starts it by hand gets no second primary.
    must(db, ["touch", join(db.datadir, "standby.signal")]),
  ]);
  const { state, timeline, checkpoint } = control;
  if (state !== "shut down" || record?.primary !== db.node || record.timeline !== timeline)
    return false;
  await publishFor(
    db,
    "ended",
    notified("active").map((node) => [node, `${timeline} ${checkpoint}`]),
  );
  return true;
}

/** What an instance must not claim while its server does not run. */
export async function withdraw(db: Instance): Promise<void> {
  const claims = ["score", "position", "vote", "ended", "reader", "following-slots"] as const;
  await Promise.all([
    ...claims.map((each) => publish(db, each, "")),
    publish(db, "lag", "disconnected"),
  ]);
}
