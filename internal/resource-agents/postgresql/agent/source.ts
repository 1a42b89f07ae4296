/** The primary, as a node sees it that is to follow it. */
import { segmentOf } from "../log.ts";
import type { Promotion } from "../record.ts";
import { connectionTo } from "./access.ts";
import { Failure, type Instance } from "./instance.ts";

export interface Primary {
  connection: string;
  timeline: number;
  lsn: number;
  history: string;
}

export async function findPrimary(db: Instance, record: Promotion): Promise<Primary> {
  const connection = connectionTo(db, record.primary);
  const { system, timeline, lsn, history } = await db.remote.identify(connection, record.timeline);
  if (system !== record.system || timeline !== record.timeline)
    throw new Failure(`${record.primary} runs another database or timeline`);
  return { connection, timeline, lsn, history };
}

/** Whether the primary has already removed the file of the log with this position. */
export async function isLogGone(db: Instance, primary: Primary, lsn: number): Promise<boolean> {
  const [{ segmentBytes }, oldest] = await Promise.all([
    db.programs.control(),
    db.remote.oldestLog(primary.connection),
  ]);
  return oldest > segmentOf(lsn, segmentBytes);
}
