/**
 * Which nodes hold the acknowledged commits?
 *
 * A node becomes a holder before it can acknowledge a commit, and remains one until another has all that it acknowledged.
 * So each such commit is on two holders, and yet a node that is away, or is being copied, soon holds back no failover.
 * At each monitor, the primary takes these steps in order, and may crash after any of them:
 *
 * 1. It saves the `widened` record.
 * 2. It lets only the `acknowledgers` acknowledge commits.
 * 3. If it `mayNarrow` the record, it waits until one of them has all of its log, and then saves the `narrowed` one.
 */
import { listOf, type Promotion } from "./record.ts";

/** One that is connected to the primary. */
export interface Standby {
  node: string;
  isInSync: boolean;
}

/** `commitsWait`: the server really waits for the standbys that the agent names. */
export function widened(
  record: Promotion,
  standbys: readonly Standby[],
  commitsWait: boolean,
): Promotion {
  const holders = listOf([...record.holders, ...connected(record, standbys)]);
  return { ...record, holders, mode: commitsWait ? record.mode : "async" };
}

/** While no standby is in sync, one that is away may be the first to return. */
export function acknowledgers(record: Promotion, standbys: readonly Standby[]): string[] {
  return standbys.some(({ isInSync }) => isInSync) ? connected(record, standbys) : record.holders;
}

export function mayNarrow(
  record: Promotion,
  standbys: readonly Standby[],
  commitsWait: boolean,
): boolean {
  const isNarrow = acknowledgers(record, standbys).length === record.holders.length;
  return commitsWait && standbys.length > 0 && !(record.mode === "sync" && isNarrow);
}

export function narrowed(record: Promotion, standbys: readonly Standby[]): Promotion {
  return { ...record, mode: "sync", holders: acknowledgers(record, standbys) };
}

function connected({ primary }: Promotion, standbys: readonly Standby[]): string[] {
  return listOf([primary, ...standbys.map(({ node }) => node)]);
}
