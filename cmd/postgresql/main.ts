/** ocf:muster:postgresql: the actions that the cluster calls. `internal/postgresql` has the decisions, and why they are safe. */
import { existsSync, mkdirSync, rmSync } from "node:fs";
import { Ocf } from "../../internal/base/mod.ts";
import { errOut } from "../../internal/command-support/program/mod.ts";
import { Paths, underRoot } from "../../internal/host/os/mod.ts";
import { forgetPermanent, publish, setState } from "./cluster.ts";
import {
  Failure,
  hasNote,
  type Instance,
  logError,
  note,
  parameter,
  readInstance,
} from "./instance.ts";
import { monitor } from "./monitor.ts";
import {
  isRejoining,
  isRunning,
  startRejoining,
  stopRejoining,
  stopServer,
  until,
  WORKER_ACTION,
} from "./processes.ts";
import { program } from "./programs.ts";
import { beforePromotion, demote, promote, withdraw } from "./promotion.ts";
import { rejoin } from "./rejoin.ts";
import { beforeDemotion } from "./senders.ts";
import { publishRemarks } from "./survey.ts";

/** A start waits this long for a first position, so that the cluster can choose among all nodes at once. */
const SETTLING_MS = 5_000;

/** An action that returns no exit code has succeeded. */
const ACTIONS = new Map<string, (db: Instance) => unknown>([
  ["start", start],
  ["stop", stop],
  ["monitor", monitor],
  ["promote", promote],
  ["demote", demote],
  ["notify", notify],
  ["validate-all", validate],
  [WORKER_ACTION, rejoin],
]);

export async function main([name = ""]: string[]): Promise<number> {
  const action = ACTIONS.get(name);
  if (action === undefined) {
    errOut("muster postgresql-agent: only the agent ocf:muster:postgresql calls this command\n");
    return Ocf.unimplemented;
  }
  // The server has to read the notes.
  process.umask(0o022);
  try {
    const code = await action(await readInstance(name === "validate-all"));
    return typeof code === "number" ? code : Ocf.ok;
  } catch (error) {
    const prefix = process.env["OCF_EXIT_REASON_PREFIX"] ?? "ocf-exit-reason:";
    errOut(`${prefix}${(error as Error).message}\n`);
    return error instanceof Failure ? error.code : Ocf.error;
  }
}

function validate(db: Instance): void {
  const lacking = (message: string): Failure => new Failure(message, Ocf.notInstalled);
  if (!existsSync(program(db, "pg_ctl")))
    throw lacking(
      `PostgreSQL 13 or later is not installed in ${db.bindir}; install it, or set bindir and pgdata`,
    );
  if (!existsSync(underRoot(Paths.corosyncAuthkey)))
    throw lacking("the cluster has no key; create one with 'pcs cluster authkey corosync'");
  if (Number.isNaN(db.owner.uid))
    throw lacking(`no such user, or the name service does not answer: ${db.owner.name}`);
  if (Bun.which("setpriv") === null) throw lacking("no such program: setpriv");
  if (!/^\d+$/.test(db.port))
    throw new Failure(`pgport is not a number: ${db.port}`, Ocf.notConfigured);
}

/** The instance counts as started while it rejoins. So a full disk or a long copy is no failure that someone has to clean up. */
async function start(db: Instance): Promise<void> {
  validate(db);
  if (!/^(true|yes|on|y|1)$/.test(parameter("CRM_meta_notify")))
    throw new Failure(
      "the resource has to be a promotable clone with notify=true",
      Ocf.notConfigured,
    );
  if (hasNote(db, "paths") && (isRejoining(db) || isRunning(db))) return;
  await stopServer(db, db.timeoutMs / 2);
  rmSync(db.run, { recursive: true, force: true });
  mkdirSync(db.run, { recursive: true });
  note(db, "paths", [db.bindir, db.pgdata, db.datadir].join("\n"));
  // The scores of PAF's agent are permanent, so a cluster that has changed over from it still has them.
  await forgetPermanent(`master-${db.id}`, db.node);
  await Promise.all([withdraw(db), setState(db, "starting")]);
  await startRejoining(db);
  await until(() => hasNote(db, "settled"), SETTLING_MS, 50);
}

/** A failure here gets the node fenced, so only a process that lives on is one. */
async function stop(db: Instance): Promise<void> {
  await stopRejoining(db);
  await stopServer(db, db.timeoutMs / 2);
  if (!existsSync(db.run)) return;
  await Promise.allSettled([
    withdraw(db).then(() => publish(db, "lag", "")),
    publish(db, "state", ""),
    publishRemarks(db, {}),
  ]);
  rmSync(db.run, { recursive: true, force: true });
}

/** A notification cannot fail. If the election does, the promotion finds no result. */
async function notify(db: Instance): Promise<void> {
  const event = `${parameter("CRM_meta_notify_type")}-${parameter("CRM_meta_notify_operation")}`;
  if (event === "pre-promote") await beforePromotion(db).catch(logError);
  if (event === "pre-demote") await beforeDemotion(db).catch(logError);
}
