/** Copies the database. That can be killed at any moment. Nothing here deletes a database: what is in the way is set aside. */
import { setState } from "./attributes.ts";
import { exists, hasData, markAsOurs, rewindFile } from "./data.ts";
import { Failure, type Instance, parentOf, tolerate } from "./instance.ts";
import { REPAIR_STOP_MS, stopServer } from "./processes.ts";
import type { Primary } from "./source.ts";
import { COPY, OUTDATED, prepareTablespace, replaceTablespaces } from "./tablespaces.ts";

const MEBIBYTE = 2 ** 20;

/** worthless: a copy that has never replicated. displaced: they have changes from outside, and nobody has ordered the copy. */
export type OldData = "kept" | "worthless" | "displaced";

/** While a complete copy takes the place of the data, this file has the name that the old ones get. */
function replacedFile({ aside }: Instance): string {
  return `${aside}/replaced`;
}

/**
 * Root creates and renames the folder of the data, whose path the database's owner can choose in postgresql.conf or by a link.
 * So it has to be a place that this user has already, or one that the resource names.
 */
export function ensureOwnFolder(db: Instance): void {
  const { datadir, aside, owner } = db;
  const isOwners = (path: string): boolean => db.files.status(path)?.uid === owner.uid;
  const nearest = (path: string): string => (exists(db, path) ? path : nearest(parentOf(path)));
  if (exists(db, aside) && !isOwners(aside))
    throw new Failure(
      `${aside} does not belong to ${owner.name}; change its owner, or move it away`,
    );
  // An interrupted copy can leave only the folder beside the data.
  const found = !exists(db, datadir) && exists(db, aside) ? aside : nearest(datadir);
  if (!db.isFolderNamed && !isOwners(found))
    throw new Failure(
      `${found} does not belong to ${owner.name}; give that user the folder ${datadir}, or name it in the parameter datadir`,
    );
}

/** A finished copy takes the place of the data by a rename. */
export function ensureOneFileSystem({ datadir, aside, files }: Instance): void {
  const above = parentOf(datadir);
  if (files.isMountPoint(aside) || files.status(aside)?.device !== files.status(above)?.device)
    throw new Failure(
      `${aside} is on another file system than ${above}; make it an ordinary folder there`,
    );
}

/** Makes sure that a copy has room. Returns the folder into which each tablespace is to be copied. */
export async function prepareCopy(db: Instance, primary: Primary): Promise<Map<string, string>> {
  const { datadir, aside, files } = db;
  ensureOwnFolder(db);
  for (const left of [COPY, OUTDATED]) files.asRoot.remove(`${aside}/${left}`);
  if (files.isMountPoint(datadir))
    throw new Failure(`${datadir} is a mount point; put the data into a folder below it`);
  files.asRoot.makeOwnersFolder(aside);
  ensureOneFileSystem(db);
  const places = new Map<string, string>();
  const needs: { place: string; bytes: number }[] = [];
  for (const { folder, bytes } of await db.remote.tablespaces(primary.connection)) {
    const place = folder === "" ? aside : await prepareTablespace(db, folder);
    if (folder !== "") places.set(folder, `${place}/${COPY}`);
    needs.push({ place, bytes });
  }
  for (const onDisk of Map.groupBy(needs, ({ place }) => files.space(place).device).values()) {
    const { place } = onDisk[0]!;
    const size = Math.floor(onDisk.reduce((sum, { bytes }) => sum + bytes, 0) / MEBIBYTE);
    const free = Math.floor(files.space(place).freeBytes / MEBIBYTE);
    if (free <= size * 1.1 + 64)
      throw new Failure(
        `${size} MiB are to be copied, and ${free} MiB are free; delete old data in ${place}, or see 'muster help database'`,
      );
  }
  return places;
}

/** The status names these folders until the administrator removes them. */
export function displacedData({ aside, files }: Instance): string[] {
  return files
    .list(aside)
    .flatMap((name) => (name.startsWith("displaced-") ? `${aside}/${name}` : []));
}

/** The old data stay in place until the copy is complete. */
export async function copy(
  db: Instance,
  primary: Primary,
  tablespaces: Map<string, string>,
  old: OldData,
): Promise<void> {
  const fresh = `${db.aside}/${COPY}`;
  const tell = (percent: number): Promise<void> =>
    tolerate(db, setState(db, { step: "copying", percent }));
  await tell(0);
  await db.programs.copy(primary.connection, fresh, tablespaces, tell);
  await markAsOurs(db, primary.timeline, fresh);
  await stopServer(db, REPAIR_STOP_MS);
  const stamp = new Date(db.machine.wallMs()).toISOString().replace(/[-:]|\.\d+/g, "");
  const name = { kept: `data-${stamp}`, displaced: `displaced-${stamp}`, worthless: OUTDATED }[old];
  ensureOwnFolder(db);
  await db.files.asOwner.write(replacedFile(db), name);
  setAside(db, name);
  await finishCopy(db);
}

function setAside(db: Instance, name: string): void {
  const { datadir, files } = db;
  const target = `${db.aside}/${name}`;
  // Where the folder had to be copied, a part of it may be left.
  const isRest = exists(db, target) && !hasData(db);
  if (isRest || files.list(datadir).length === 0) files.asRoot.remove(datadir);
  else files.asRoot.moveFolder(datadir, target);
}

/**
 * Puts a complete copy into place once the old data are gone, even if the process that made it was killed. The node would
 * otherwise be empty, and an election that needs its vote would wait for a person.
 */
export async function finishCopy(db: Instance): Promise<void> {
  const { datadir, aside, files } = db;
  const name = files.read(replacedFile(db));
  if (name === null) return;
  ensureOwnFolder(db);
  const fresh = `${aside}/${COPY}`;
  // The database's owner can write that file, and root uses the name.
  if (!hasData(db) && exists(db, fresh) && /^[\w-]+$/.test(name)) {
    setAside(db, name);
    await replaceTablespaces(db, name);
    files.asRoot.remove(rewindFile(db));
    files.asRoot.moveFolder(fresh, datadir);
  }
  files.asRoot.remove(`${aside}/${OUTDATED}`);
  files.asRoot.remove(replacedFile(db));
  files.asRoot.sync(aside);
}

export async function createDatabase(db: Instance): Promise<void> {
  ensureOwnFolder(db);
  db.files.asRoot.makeOwnersFolder(db.datadir);
  await db.programs.createDatabase();
}
