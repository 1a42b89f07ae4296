/** Every change of the CIB's configuration, of corosync.conf and of the keys, in one list. */

import { messageOf } from "../../foundations/events/mod.ts";
import { english, type Message } from "../../foundations/messages/mod.ts";
import { changeMessage } from "./changes.ts";
import type { Facts } from "./facts.ts";
import { byTime, is } from "./line.ts";

const MOST_EDITS = 20;

interface HistoryEntry {
  atMs: number;
  /** `cib`, or the path of a file. */
  of: string;
  /** The CIB's version after the change. */
  version?: string;
  author: string | null;
  /** What has the state before the change: a number of `pcs config checkpoint`, or a copy of the file. */
  checkpoint: string | null;
  text: string;
  message: Message;
}

/** Oldest first. */
export function changeHistory({ changes, lines }: Facts): HistoryEntry[] {
  const ofCib = changes.map((change) => {
    const { atMs, version, who, before } = change;
    const checkpoint = /^cib-(\d+)\.raw$/.exec(before?.file ?? "")?.[1] ?? null;
    const author = who.code === "restorer" ? null : english(who);
    return {
      atMs,
      of: "cib",
      version,
      author,
      checkpoint,
      message: changeMessage(change, MOST_EDITS),
    };
  });
  const ofFiles = lines
    .filter((line) => is(line, "file-changed"))
    .map(({ atMs, event }) => ({
      atMs,
      of: event.path,
      author: event.user,
      checkpoint: event.checkpoint,
      message: messageOf(event),
    }));
  return [...ofCib, ...ofFiles]
    .sort(byTime)
    .map((each) => ({ ...each, text: english(each.message) }));
}
