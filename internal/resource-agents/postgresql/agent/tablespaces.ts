/**
 * The tablespaces of a copy. Each has to end up in the same folder as on the primary, and may have a file system of its own.
 * So each has a folder beside it, as the data have, which gets the new tablespace during the copy and the old one afterwards.
 */
import { exists, majorVersion } from "./data.ts";
import { Failure, type Instance, parentOf } from "./instance.ts";

/** The names of a copy that is being made, and of old data that are not kept. */
export const COPY = "copy";
export const OUTDATED = "outdated";

/** Nothing can be renamed out of a mount point, so there the folder is inside. */
function asideOf({ files }: Instance, folder: string): string {
  const isApart = files.status(folder)?.device !== files.status(parentOf(folder))?.device;
  return isApart || files.isMountPoint(folder) ? `${folder}/muster` : `${folder}.muster`;
}

/** Returns the folder beside it. */
export async function prepareTablespace(db: Instance, folder: string): Promise<string> {
  const { files, owner } = db;
  if (folder.startsWith(`${db.datadir}/`))
    throw new Failure(`the tablespace in ${folder} lies among the data; move it out of there`);
  if (!exists(db, folder)) await files.asOwner.makeFolder(folder).catch(() => {});
  // The primary names the folder, and root is about to write beside it.
  if (files.status(folder)?.uid !== owner.uid)
    throw new Failure(`a tablespace needs the folder ${folder}; create it for ${owner.name}`);
  const aside = asideOf(db, folder);
  files.asRoot.makeOwnersFolder(aside);
  for (const left of [COPY, OUTDATED]) await files.asOwner.remove(`${aside}/${left}`);
  return aside;
}

/** The links from a folder of data to its tablespaces. */
function linksIn({ files }: Instance, data: string): { link: string; target: string }[] {
  return files.list(`${data}/pg_tblspc`).flatMap((name) => {
    const link = `${data}/pg_tblspc/${name}`;
    const target = files.target(link);
    return target === null ? [] : { link, target };
  });
}

/** Moves what a folder has for the version of these data, since several versions can share it. */
async function moveTablespace(db: Instance, data: string, from: string, to: string): Promise<void> {
  const { files } = db;
  for (const name of files.list(from)) {
    if (!name.startsWith(`PG_${majorVersion(db, data)}_`)) continue;
    files.asRoot.makeOwnersFolder(parentOf(to));
    await files.asOwner.makeFolder(to);
    await files.asOwner.move(`${from}/${name}`, `${to}/${name}`);
  }
}

/**
 * Sets aside the tablespaces of the old data, which are in the folder `name` by now, and puts those of the copy in their place.
 * Each link changes after its move, so the links show what is left to do after an interruption. The old links must change too,
 * or whoever opened the old data would write into the new tablespaces.
 */
export async function replaceTablespaces(db: Instance, name: string): Promise<void> {
  const { files } = db;
  const [old, fresh] = [`${db.aside}/${name}`, `${db.aside}/${COPY}`];
  for (const { link, target } of linksIn(db, old)) {
    if (target.endsWith(`muster/${name}`)) continue;
    const kept = `${asideOf(db, target)}/${name}`;
    if (files.status(target)?.uid === db.owner.uid) await moveTablespace(db, old, target, kept);
    await files.asOwner.link(link, kept);
  }
  for (const { link, target } of linksIn(db, fresh)) {
    const folder = new RegExp(`^(.+)[./]muster/${COPY}$`).exec(target)?.[1];
    if (folder === undefined) continue;
    // Whoever has deleted the folder of the data may have left its tablespaces.
    if (files.list(target).length > 0)
      await moveTablespace(db, fresh, folder, `${parentOf(target)}/${name}`);
    await moveTablespace(db, fresh, target, folder);
    await files.asOwner.link(link, folder);
    for (const left of [COPY, OUTDATED]) await files.asOwner.remove(`${parentOf(target)}/${left}`);
  }
}
