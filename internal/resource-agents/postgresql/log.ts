/** Positions in the write-ahead log, and the histories of its timelines. */

const HALF = 2 ** 32;
const PAGE_HEADER = { short: 24, long: 40 };

/** A position such as 0/3000148, as a number. */
export function lsnNumber(text: string): number {
  const [high = "", low = ""] = text.split("/");
  return Number.parseInt(high, 16) * HALF + Number.parseInt(low, 16);
}

export function lsnText(lsn: number): string {
  return `${hex(Math.floor(lsn / HALF))}/${hex(lsn % HALF)}`;
}

/** The name of the file with this position, without the timeline. */
export function segmentOf(lsn: number, segmentBytes: number): string {
  const parts = [lsn / HALF, (lsn % HALF) / segmentBytes];
  return parts.map((part) => hex(Math.floor(part)).padStart(8, "0")).join("");
}

/** Where the file of the log with this name begins. */
export function startOfSegment(name: string, segmentBytes: number): number {
  const [high, low] = [name.slice(-16, -8), name.slice(-8)].map((each) =>
    Number.parseInt(each, 16),
  );
  return high! * HALF + low! * segmentBytes;
}

function hex(value: number): string {
  return value.toString(16).toUpperCase();
}

/** Where a record that is shorter than a page ends. Records are aligned to eight bytes, and each page begins with a header. */
export function recordEnd(
  start: number,
  bytes: number,
  { pageBytes, segmentBytes }: { pageBytes: number; segmentBytes: number },
): number {
  const end = start + Math.ceil(bytes / 8) * 8;
  const nextPage = start - (start % pageBytes) + pageBytes;
  if (end <= nextPage) return end;
  return end + PAGE_HEADER[nextPage % segmentBytes === 0 ? "long" : "short"];
}

interface Log {
  timeline: number;
  /** The text of that timeline's history file. */
  history: string;
}

/** The position up to which a node's log is the primary's: the first at which their histories disagree. */
export function forkOf(own: Log, primary: Log & { lsn: number }): number {
  const both = [endsOf(own, Infinity), endsOf(primary, primary.lsn)];
  // A history begins late if an earlier file was missing at a promotion.
  const first = Math.max(...both.map((ends) => ends[0]!.timeline));
  const [ours = [], theirs = []] = both.map((ends) =>
    ends.filter((each) => each.timeline >= first),
  );
  let fork = 0;
  for (const [at, { timeline, end }] of ours.entries()) {
    const other = theirs[at];
    if (other?.timeline !== timeline) break;
    fork = Math.min(end, other.end);
    if (end !== other.end) break;
  }
  return fork;
}

/** Where the primary's log has left the last timeline before this one; 0 if there is none. */
export function beginOf(timeline: number, primary: Log): number {
  return endsOf(primary, Infinity).findLast((each) => each.timeline < timeline)?.end ?? 0;
}

/** Each line of a history file names an earlier timeline, and the position at which the log left it. */
function endsOf({ timeline, history }: Log, end: number): { timeline: number; end: number }[] {
  const earlier = [...history.matchAll(/^\s*(\d+)\s+([\dA-F]+\/[\dA-F]+)/gm)];
  return [
    ...earlier.map(([, id, lsn]) => ({ timeline: Number(id), end: lsnNumber(lsn!) })),
    { timeline, end },
  ];
}
