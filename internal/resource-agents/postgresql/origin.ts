/**
 * Did all of a node's log come from the cluster's primaries?
 *
 * The number of a timeline does not say so. A standby that is promoted by hand takes the next number, which the cluster may
 * take too. One that is started without standby.signal even writes on under the same number. So each node keeps a mark among
 * its data, which says what the cluster last let it do. The mark is written first: before a promotion, and before the server
 * connects to a primary. Whatever the data show beyond their mark was therefore done by somebody else.
 */
import type { Promotion } from "./record.ts";

/** outside: the server was opened for writing by hand. backup: the data were restored, and have not caught up since. */
export type Origin = "cluster" | "outside" | "backup";

export interface Mark {
  /** A copy of the data brings the mark of another node. */
  node: string;
  role: "leads" | "follows" | "outside" | "backup";
  /** The highest timeline that the cluster has given to this node. */
  timeline: number;
  /** A digest of the backup_label that the agent's own copy or rewind has left. */
  label?: string;
  /** The server was to resume as the primary, and has not been seen to. */
  resuming?: true;
}

interface StoppedData {
  node: string;
  mark: Mark | null;
  /** By its control file, the server was not in recovery when it last ran. */
  ranAsPrimary: boolean;
  /** Its last start was not the agent's, so its commits have waited for no standby. */
  wasStartedByHand: boolean;
  /** A digest of its backup_label, if it has one. */
  label: string | null;
  newestHistory: number;
}

/** The mark to write before a server starts, which erases the evidence in its control file. */
export function markAtStart(data: StoppedData, record: Promotion | null): Mark | null {
  const { node, mark, ranAsPrimary, wasStartedByHand, label, newestHistory } = data;
  const timeline = record?.timeline ?? 0;
  const outside: Mark = { node, role: "outside", timeline };
  const backup: Mark = { node, role: "backup", timeline };
  const isOwn = mark?.node === node;
  if (label !== null) return isOwn && label === mark.label ? mark : backup;
  if (mark !== null && !isOwn) return ranAsPrimary || mark.role === "outside" ? outside : backup;
  // A former primary that was started by hand can have acknowledged commits of which its successor knows nothing.
  const isReplaced = (mark?.timeline ?? newestHistory) < timeline;
  if (ranAsPrimary && wasStartedByHand && isReplaced) return outside;
  // A node whose promotion has failed is still on the timeline of another.
  const mayWrite = mark?.role === "leads" && mark.timeline <= newestHistory;
  if (mark !== null) return ranAsPrimary && !mayWrite ? outside : mark;
  // The data are new to the cluster, or were last used by 0.5.0, whose every promotion began a timeline.
  if (!ranAsPrimary) return record && { node, role: "follows", timeline };
  if (record === null || newestHistory === 1) return outside;
  const wasPromoted = record.primary === node || newestHistory < timeline;
  return wasPromoted
    ? { node, role: "leads", timeline: Math.min(timeline, newestHistory) }
    : outside;
}

/** `timeline` is the one on which the node's log ends. */
export function originOf(mark: Mark | null, timeline: number, record: Promotion | null): Origin {
  if (mark?.role === "outside" || mark?.role === "backup") return mark.role;
  return timeline > (mark?.timeline ?? record?.timeline ?? timeline) ? "outside" : "cluster";
}

/**
 * Whether a server that has shut down in order could go on as the primary of its timeline, without the recovery that empties
 * unlogged tables. Only the node that has written a timeline may add to it, and only while no other was promoted.
 */
export function mayResume(mark: Mark | null, timeline: number, record: Promotion | null): boolean {
  if (mark === null || mark.resuming) return false;
  if (record === null) return mark.role === "outside";
  const isLast = record.primary === mark.node && record.timeline === timeline;
  return isLast && mark.role === "leads" && mark.timeline === timeline;
}
