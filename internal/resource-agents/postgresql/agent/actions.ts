/** The actions that the cluster calls. */
import { Ocf } from "../../../foundations/base/mod.ts";
import { writePassword } from "./access.ts";
import { nameOf, publish, setState, withdraw } from "./attributes.ts";
import { exists } from "./data.ts";
import { beforeDemotion, demote } from "./demotion.ts";
import { Failure, type Instance, tolerate, until } from "./instance.ts";
import { afterStop, monitor } from "./monitor.ts";
import { missingPrograms } from "./packages.ts";
import { isRejoining, isRunning, startRejoining, stopRejoining, stopServer } from "./processes.ts";
import { beforePromotion, promote } from "./promotion.ts";
import { rejoin } from "./rejoin.ts";
import { publishRemarks } from "./remarks.ts";
import { complaintAboutFiles } from "./settings.ts";

/** The action of the process that rejoins in the background. */
export const WORKER_ACTION = "rejoin-in-background";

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
  ["reload", reload],
  ["validate-all", validateAll],
  [WORKER_ACTION, rejoin],
]);

/** The agent's script passes on only these. */
const NOTIFICATIONS = new Map([
  ["pre-promote", beforePromotion],
  ["pre-demote", beforeDemotion],
  ["post-stop", afterStop],
]);

export function isAction(name: string): boolean {
  return ACTIONS.has(name);
}

/** Returns the exit code, or throws. */
export async function perform(db: Instance, action: string): Promise<number> {
  const code = await ACTIONS.get(action)!(db);
  return typeof code === "number" ? code : Ocf.ok;
}

function validate(db: Instance, programs: "essential" | "all"): void {
  const lacking = (message: string): Failure => new Failure(message, Ocf.notInstalled);
  if (!exists(db, `${db.bindir}/pg_ctl`))
    throw lacking(
      `PostgreSQL 13 or later is not installed in ${db.bindir}; install it, or set bindir and pgdata`,
    );
  const missing = missingPrograms(db, programs);
  if (missing !== "") throw lacking(`${db.bindir} lacks ${missing}`);
  if (db.cluster.key() === null)
    throw lacking("the cluster has no key; create one with 'pcs cluster authkey corosync'");
  if (Number.isNaN(db.owner.uid))
    throw lacking(`no such user, or the name service does not answer: ${db.owner.name}`);
  if (!db.machine.hasProgram("setpriv"))
    throw lacking("no such program: setpriv (package util-linux)");
  if (!/^\d+$/.test(db.port))
    throw new Failure(`pgport is not a number: ${db.port}`, Ocf.notConfigured);
}

/** A start accepts what only this refuses, because the database works with it. */
function validateAll(db: Instance): void {
  validate(db, "all");
  if (db.unknownSynchrony !== undefined)
    throw new Failure(
      `synchronous is true, when-possible or false; '${db.unknownSynchrony}' counts as true`,
      Ocf.notConfigured,
    );
}

/** The instance counts as started while it rejoins. So a full disk or a long copy is no failure that someone has to clean up. */
async function start(db: Instance): Promise<void> {
  const { notes, files, bindir, pgdata, datadir } = db;
  validate(db, "essential");
  if (!db.notifies)
    throw new Failure(
      "the resource has to be a promotable clone with notify=true",
      Ocf.notConfigured,
    );
  if (notes.get("paths") !== null && (isRejoining(db) || isRunning(db))) return;
  await stopServer(db, db.timeoutMs / 2);
  await Promise.all([
    // The scores of PAF's agent are permanent, so a cluster that has changed over from it still has them.
    db.cluster.forgetPermanent(nameOf(db, "score"), db.node),
    withdraw(db),
  ]);
  files.asRoot.remove(db.run);
  files.asRoot.makeFolder(db.run);
  writePassword(db);
  notes.set("paths", { bindir, pgdata, datadir });
  await setState(db, { step: "starting" });
  await startRejoining(db);
  await until(db, () => notes.get("settled"), SETTLING_MS, 50);
}

/** A failure here gets the node fenced, so only a process that lives on is one. */
async function stop(db: Instance): Promise<void> {
  await stopRejoining(db);
  await stopServer(db, db.timeoutMs / 2);
  if (!exists(db, db.run)) return;
  await Promise.allSettled([
    withdraw(db).then(() => publish(db, "lag", "")),
    publish(db, "state", ""),
    publish(db, "disk-fills", ""),
    publishRemarks(db, {}),
    forgetPrimaryWithoutQuorum(db),
  ]);
  db.files.asRoot.remove(db.run);
}

/** The other side may promote a node that then goes on alone, so this node's record is no longer known to be the last. */
async function forgetPrimaryWithoutQuorum(db: Instance): Promise<void> {
  if (db.synchronous === "when-possible" && (await db.cluster.lacksQuorum()))
    await publish(db, "has-seen-primary", "");
}

/** Only `muster reload` asks for this. A server that is being repaired reads its files when it starts. */
async function reload(db: Instance): Promise<void> {
  const complaint = await complaintAboutFiles(db);
  if (complaint !== null) throw new Failure(complaint);
  if (isRunning(db)) db.server.signal("reload");
}

/** A notification cannot fail. If the election does, the promotion finds no result. */
async function notify(db: Instance): Promise<void> {
  const handle = NOTIFICATIONS.get(db.notification);
  if (handle !== undefined) await tolerate(db, handle(db));
}
