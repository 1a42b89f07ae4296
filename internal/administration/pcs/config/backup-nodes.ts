import { settingsText } from "../../../foundations/base/mod.ts";
import { parseConf } from "../../../foundations/corosync-conf/mod.ts";
import type { PcsContext } from "../frame/context.ts";
import type { ArchiveEntry } from "../frame/environment.ts";
import { namesIn } from "../nodes/members.ts";

/** The nodes that a backup's corosync.conf names. */
export function nodesOfBackup(context: PcsContext, entries: readonly ArchiveEntry[]): string[] {
  const text = settingsText(entries.find(({ name }) => name === "corosync.conf")!.content);
  const conf = parseConf(text);
  if (!conf.ok) context.die(`unable to read corosync.conf of the backup: ${conf.error.message}`);
  return namesIn(context, conf.value);
}
