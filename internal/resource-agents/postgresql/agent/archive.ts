/** PostgreSQL archives its log in order, so one file that the archive refuses holds back all later ones, until the disk is full. */
import { type Instance, tolerate } from "./instance.ts";

/** An archive is often set up only after the restart that turns archiving on. */
const PATIENCE_MS = 600_000;

/**
 * `failed` is the last file that could not be archived. Returns it if it has waited for long.
 *
 * A promotion archives the unfinished last file of the old timeline as *.partial. If the new primary crashes at once, the next
 * has a file of the same name with other content, which the archive refuses for ever. It is skipped: no restore reads such a
 * file, and the first file of the new timeline has the same log.
 */
export async function tendArchive(db: Instance, failed: string | null): Promise<string> {
  if (failed === null) return "";
  const status = `${db.datadir}/pg_wal/archive_status/${failed}`;
  const ready = db.files.status(`${status}.ready`);
  if (ready === null) return "";
  if (failed.endsWith(".partial")) {
    await tolerate(db, db.files.asOwner.move(`${status}.ready`, `${status}.done`));
    // This wakes the archiver, which would otherwise pause for a minute.
    db.server.signal("reload");
  }
  const isWaiting = db.files.status(`${status}.ready`) !== null;
  return isWaiting && db.machine.wallMs() - ready.changedMs > PATIENCE_MS ? failed : "";
}
