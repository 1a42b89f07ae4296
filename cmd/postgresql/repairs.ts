/** Copies and rewinds. Each can be killed at any moment. Nothing here deletes a database: what is in the way is set aside. */
import { existsSync, renameSync, rmdirSync, rmSync, statfsSync, statSync } from "node:fs";
import { dirname, join, resolve } from "node:path";
import { lsnText, segmentOf } from "../../internal/postgresql/mod.ts";
import { setState } from "./cluster.ts";
import { labelIn, readControl, timelineName, writeMark } from "./data.ts";
import { Failure, type Instance, logError, namesIn, parameter, textOf } from "./instance.ts";
import type { Progress } from "./position.ts";
import { stopServer } from "./processes.ts";
import { ask, asOwner, complaintIn, must, outputOf, program, writeDurably } from "./programs.ts";

const MEBIBYTE = 2 ** 20;
const STOP_MS = 600_000;
const QUERY_MS = 120_000;
const PROGRESS_MS = 3_000;
const KEPT_OUTPUT = 4_000;
/** The name of a folder of old data until it has been copied whole. */
const MOVING = "moving";

/** The primary that the cluster has promoted. */
export interface Primary {
  connection: string;
  timeline: number;
  lsn: number;
  history: string;
}

async function askPrimary(
  db: Instance,
  { connection }: Primary,
  statement: string,
): Promise<string> {
  return outputOf(
    await ask(db, `${connection} dbname=postgres`, [statement], { timeoutMs: QUERY_MS }),
  );
}

/**
 * Root creates and renames the folder of the data, whose path the database's owner can choose in postgresql.conf or by a link.
 * So it has to be a place that this user has already, or one that the resource names.
 */
export function ensureOwnFolder({ datadir, aside, owner }: Instance): void {
  const ownerOf = (path: string): number | undefined =>
    statSync(path, { throwIfNoEntry: false })?.uid;
  const nearest = (path: string): string => (existsSync(path) ? path : nearest(dirname(path)));
  if (existsSync(aside) && ownerOf(aside) !== owner.uid)
    throw new Failure(
      `${aside} does not belong to ${owner.name}; change its owner, or move it away`,
    );
  const isNamed = ["datadir", "pgdata"].some(
    (name) => parameter(name) !== "" && resolve(parameter(name)) === datadir,
  );
  // An interrupted copy can leave only the folder beside the data.
  const found = !existsSync(datadir) && existsSync(aside) ? aside : nearest(datadir);
  if (!isNamed && ownerOf(found) !== owner.uid)
    throw new Failure(
      `${found} does not belong to ${owner.name}; give that user the folder ${datadir}, or name it in the parameter datadir`,
    );
}

/** As root, since the owner may not be able to write into the folder above. */
export function makeFolder({ owner }: Instance, folder: string): void {
  if (existsSync(folder)) return;
  const words = ["install", "-d", "-o", `${owner.uid}`, "-g", `${owner.gid}`, "-m", "700", folder];
  const { success, stderr } = Bun.spawnSync(words);
  if (!success) throw new Failure(complaintIn(stderr.toString()));
}

function isMountPoint(folder: string): boolean {
  return existsSync(folder) && Bun.spawnSync(["mountpoint", "-q", folder]).success;
}

/** A finished copy takes the place of the data by a rename. */
export function ensureOneFileSystem({ datadir, aside }: Instance): void {
  if (isMountPoint(aside) || statSync(aside).dev !== statSync(dirname(datadir)).dev)
    throw new Failure(
      `${aside} is on another file system than ${dirname(datadir)}; make it an ordinary folder there`,
    );
}

export async function ensureRoomForCopy(db: Instance, primary: Primary): Promise<void> {
  const { datadir, aside } = db;
  ensureOwnFolder(db);
  for (const left of ["copy", "outdated", MOVING])
    rmSync(join(aside, left), { recursive: true, force: true });
  if (isMountPoint(datadir))
    throw new Failure(`${datadir} is a mount point; put the data into a folder below it`);
  makeFolder(db, aside);
  ensureOneFileSystem(db);
  const size = Number(
    await askPrimary(
      db,
      primary,
      `select sum(pg_database_size(oid))::bigint / ${MEBIBYTE} from pg_database`,
    ),
  );
  const { bavail, bsize } = statfsSync(aside);
  const free = Math.floor((bavail * bsize) / MEBIBYTE);
  if (free <= size * 1.1 + 64)
    throw new Failure(
      `${size} MiB are to be copied, and ${free} MiB are free; delete old data in ${aside}, or see 'muster help database'`,
    );
}

/** worthless: a copy that has never replicated. displaced: they have changes from outside, and nobody has ordered the copy. */
export type OldData = "kept" | "worthless" | "displaced";

/** The status names these folders until the administrator removes them. */
export function displacedData({ aside }: Instance): string[] {
  return namesIn(aside).flatMap((name) => (name.startsWith("displaced-") ? join(aside, name) : []));
}

/** The old data stay in place until the copy is complete. */
export async function copy(db: Instance, primary: Primary, old: OldData): Promise<void> {
  const { datadir, aside } = db;
  const fresh = join(aside, "copy");
  await setState(db, "copying 0");
  const options = ["-d", primary.connection, "-D", fresh, "-w", "--checkpoint=fast", "--progress"];
  const copier = Bun.spawn({
    ...asOwner(db, [program(db, "pg_basebackup"), ...options]),
    stdio: ["ignore", "ignore", "pipe"],
  });
  let [said, toldMs] = ["", performance.now()];
  for await (const chunk of copier.stderr) {
    said = (said + Buffer.from(chunk).toString()).slice(-KEPT_OUTPUT);
    if (performance.now() - toldMs < PROGRESS_MS) continue;
    toldMs = performance.now();
    await setState(db, `copying ${/.*\((\d+)%\)/s.exec(said)?.[1] ?? 0}`).catch(logError);
  }
  if ((await copier.exited) !== 0) throw new Failure(complaintIn(said));
  await markAsOurs(db, primary, fresh);
  await stopServer(db, STOP_MS);
  ensureOwnFolder(db);
  const stamp = new Date().toISOString().replace(/[-:]|\.\d+/g, "");
  const name = { kept: `data-${stamp}`, displaced: `displaced-${stamp}`, worthless: "outdated" }[
    old
  ];
  if (namesIn(datadir).length > 0) moveData(datadir, join(aside, name));
  else if (existsSync(datadir)) rmdirSync(datadir);
  rmSync(join(aside, "rewind"), { force: true });
  renameSync(fresh, datadir);
  Bun.spawnSync(["sync", aside, dirname(aside)]);
  rmSync(join(aside, "outdated"), { recursive: true, force: true });
}

/** A folder that came with a container's image cannot be renamed, and is copied. */
export function moveData(datadir: string, target: string): void {
  try {
    renameSync(datadir, target);
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code !== "EXDEV") throw error;
    // Only a complete copy gets its name. Without PG_VERSION, what an interrupted removal leaves is no longer taken for a database.
    const script = `cp -aT "$0" "$2" && sync -f "$2" && mv -T "$2" "$1" && sync -f "$1" &&
      rm -f "$0/PG_VERSION" && sync "$0" && rm -r "$0"`;
    const moving = join(dirname(target), MOVING);
    const { success, stderr } = Bun.spawnSync(["sh", "-c", script, datadir, target, moving]);
    if (!success) throw new Failure(complaintIn(stderr.toString()));
  }
}

/** Unlike a restored backup, these data have all that the node has ever acknowledged, as soon as the server opens. */
function markAsOurs(db: Instance, { timeline }: Primary, folder: string): Promise<void> {
  return writeMark(db, { role: "follows", timeline, label: labelIn(folder) ?? "" }, folder);
}

/** The number of commits after the fork; null if the log cannot be read. */
export async function countCommits(
  db: Instance,
  { position, replayed }: Progress,
  fork: number,
): Promise<number | null> {
  const range = ["-t", `${position.timeline}`, "-s", lsnText(fork), "-e", lsnText(replayed)];
  const words = [
    program(db, "pg_waldump"),
    "-p",
    join(db.datadir, "pg_wal"),
    "-r",
    "Transaction",
    ...range,
  ];
  const dump = Bun.spawn({ ...asOwner(db, words), stdio: ["ignore", "pipe", "ignore"] });
  let [count, rest] = [0, ""];
  for await (const chunk of dump.stdout) {
    const lines = (rest + Buffer.from(chunk).toString("latin1")).split("\n");
    rest = lines.pop()!;
    count += lines.filter((line) => /desc: (COMMIT|PREPARE)/.test(line)).length;
  }
  return (await dump.exited) === 0 ? count : null;
}

async function keepDivergedLog(
  db: Instance,
  { position, replayed }: Progress,
  fork: number,
): Promise<void> {
  const { segmentBytes } = await readControl(db);
  const [first, last] = [segmentOf(fork, segmentBytes), segmentOf(replayed, segmentBytes)];
  const isNeeded = (name: string): boolean =>
    name.endsWith(".history") ||
    (/^[\dA-F]{24}$/.test(name) && name.slice(8) >= first && name.slice(8) <= last);
  const log = join(db.datadir, "pg_wal");
  const kept = join(db.aside, `log-${position.timeline}-${lsnText(fork).replace("/", "-")}`);
  makeFolder(db, db.aside);
  const script = 'mkdir -p "$0" && cd "$1" && xargs -r cp -t "$0" && find "$0" -exec sync {} +';
  await must(db, ["sh", "-c", script, kept, log], {
    input: `${namesIn(log).filter(isNeeded).join("\n")}\n`,
  });
}

/** If it fails or is interrupted, its mark leads to a copy. */
export async function rewind(
  db: Instance,
  primary: Primary,
  own: Progress,
  fork: number,
): Promise<void> {
  const { datadir, aside } = db;
  await stopServer(db, STOP_MS);
  await keepDivergedLog(db, own, fork);
  await writeDurably(db, join(aside, "rewind"), "begun");
  Bun.spawnSync(["sync", dirname(aside)]);
  const source = `${primary.connection} dbname=postgres`;
  await must(db, [
    program(db, "pg_rewind"),
    "-D",
    datadir,
    "--source-server",
    source,
    "--no-ensure-shutdown",
  ]);
  // The replay begins at the last common checkpoint, which the primary may no longer have.
  const first = /^START WAL LOCATION.*\(file .{8}(\w+)\)/m.exec(
    textOf(join(datadir, "backup_label")),
  )?.[1];
  if (!namesIn(join(datadir, "pg_wal")).some((name) => name.slice(8) === first))
    throw new Failure("the log that the rewound server needs is gone");
  await markAsOurs(db, primary, datadir);
  await writeDurably(db, join(aside, "rewind"), `${primary.timeline}`);
}

/**
 * The log ends with the beginning of a record that the old primary never completed. If that reaches into the next file,
 * PostgreSQL waits for its rest, and pg_rewind sees nothing to undo. A length of zero makes it the end of the log.
 */
export async function cutTornRecord(db: Instance, own: Progress, fork: number): Promise<void> {
  await stopServer(db, STOP_MS);
  await keepDivergedLog(db, own, fork);
  const { leastEnd, segmentBytes } = await readControl(db);
  if (leastEnd > fork) return;
  const file = join(
    db.datadir,
    "pg_wal",
    timelineName(own.position.timeline) + segmentOf(fork, segmentBytes),
  );
  const place = [`of=${file}`, "bs=1", "count=4", `seek=${fork % segmentBytes}`];
  await must(db, ["dd", "if=/dev/zero", ...place, "conv=notrunc,nocreat,fsync", "status=none"]);
}

/** Whether the primary has already removed the part of the log that this node needs next. */
export async function isTooOld(db: Instance, primary: Primary, lsn: number): Promise<boolean> {
  const { segmentBytes } = await readControl(db);
  const oldest = await askPrimary(
    db,
    primary,
    `select min(substr(name, 9) collate "C") from pg_ls_dir('pg_wal', false, false) name where name ~ '^[0-9A-F]{24}$'`,
  );
  return oldest > segmentOf(lsn, segmentBytes);
}

export async function createDatabase(db: Instance): Promise<void> {
  ensureOwnFolder(db);
  makeFolder(db, db.datadir);
  const options = ["--locale=C.UTF-8", "--auth-local=peer", "--auth-host=scram-sha-256"];
  await must(db, [program(db, "initdb"), "-D", db.datadir, ...options]);
}
