/**
 * Which node may be promoted?
 *
 * 1. Each acknowledged commit is on the last primary and, in the mode sync, on two of the holders (`holders.ts`).
 * 2. So the nodes present have them all if the last primary is among them, or if at most one holder is not. They also have
 *    them if one has the checkpoint with which the last primary shut down.
 * 3. Only a *voter* counts as present: a node whose whole log came from the cluster's primaries (`origin.ts`).
 * 4. Of the voters, the one with the newest timeline and the longest log has all those commits. Logs of one timeline have one
 *    writer, so the longer contains the shorter. A newer timeline began with all that was acknowledged before it, by this same
 *    argument. That needs numbers that only grow, so a promotion is recorded before it begins, on at least half of the nodes,
 *    and takes an unused number.
 * 5. A primary that may go on alone has commits that no standby has, and an absent node's record does not show that. So only
 *    a standby that the primary still vouched for may take its place (internal/safety.md).
 *
 * The positions must be read while there is no primary, so that no further commit can be acknowledged.
 */
import { isAlone, type Synchrony } from "./alone.ts";
import type { Position } from "./position.ts";
import { listOf, type Promotion } from "./record.ts";

export interface Situation {
  record: Promotion | null;
  /** Sorted by node. */
  positions: readonly Position[];
  /** How many nodes are meant to run the database. */
  instances: number;
  /** Half of the nodes can have quorum through an arbitrator. After a boot, they may not know of a promotion in the other half. */
  isRecordCurrent: boolean;
  /**
   * Fewer than half of the nodes have an engine, and these only lend their votes. A promotion would be recorded where a later
   * majority need not find it. That majority would use the timeline's number again, or go on with the old timeline.
   */
  awaitedEngines?: readonly string[];
  /** Where the last primary's shutdown checkpoint begins, if it has told the others. */
  endedAt: number | null;
  /** The standbys that were in sync when their primary went; with `when-possible`, those that it vouched for. */
  witnesses: readonly string[];
  /** The last primary was demoted just now, and stays. */
  isSwitch: boolean;
  /** The resource's parameter. The record can still say async, as it does until the first standby has caught up. */
  synchronous: Synchrony;
}

export interface Election {
  /**
   * proven: the nodes in `best` have every acknowledged commit.
   * unproven: one of them is to be promoted although that is not certain.
   * waiting: one of the nodes in `needed` has to return; if that is empty, all nodes have to answer.
   * several: the nodes have different databases.
   * missing: none has the recorded one. Their disks may just not be mounted, so no other may take its place.
   * behind: the nodes wait, and this one has less data than another, or none.
   * other: one of the nodes in `best` is to be promoted, and this one is not among them.
   * create: no node has a database, and this one is to create it.
   */
  verdict:
    | "proven"
    | "unproven"
    | "waiting"
    | "several"
    | "missing"
    | "behind"
    | "other"
    | "create";
  best: string[];
  voters: string[];
  needed: string[];
}

/** The verdict for one node. `isOrdered`: the administrator has ordered its promotion. */
export function elect(own: Position, situation: Situation, isOrdered: boolean): Election {
  const election = onceRecordable(weighWithoutFailed(situation), situation);
  const { verdict, best } = election;
  const isBest = best.includes(own.node);
  if (isDecided(election)) {
    if (best.length === 0 && situation.positions[0]?.node === own.node)
      return { ...election, verdict: "create" };
    return isBest ? election : { ...election, verdict: "other" };
  }
  // The status offers the order for a node that waits, so only those with the most data do.
  const { record } = situation;
  const isLastResort = record === null || (own.system === record.system && own.kind === "used");
  if (verdict === "waiting" && !isBest && !(best.length === 0 && isLastResort))
    return { ...election, verdict: "behind" };
  if (!isOrdered) return election;
  if (own.kind === "empty" && verdict !== "several") return { ...election, verdict: "create" };
  return hasData(own) ? chosen("unproven", [own]) : election;
}

function isDecided({ verdict }: Election): boolean {
  return verdict === "proven" || verdict === "unproven";
}

function onceRecordable(election: Election, { awaitedEngines = [] }: Situation): Election {
  if (!isDecided(election) || awaitedEngines.length === 0) return election;
  return { ...election, verdict: "waiting", needed: [...awaitedEngines] };
}

/** A promotion that has failed, perhaps on a full disk, may fail again. So the others go first if they can do without that node. */
function weighWithoutFailed(situation: Situation): Election {
  const { record, positions } = situation;
  if (record === null) return weighFirst(situation);
  const primary = votersOf(positions, record).find(({ node }) => node === record.primary);
  if (primary !== undefined && primary.timeline < record.timeline) {
    const others = positions.filter((each) => each !== primary);
    const election = weigh({ ...situation, positions: others }, record);
    if (isDecided(election)) return election;
  }
  return weigh(situation, record);
}

function weigh(situation: Situation, record: Promotion): Election {
  const voters = votersOf(situation.positions, record);
  const [top] = withMostData(voters);
  if (top === undefined && haveAllAnswered(situation)) return withoutVoters(situation, record);
  // The cluster has begun a timeline that the record lacks, so that is from an old copy of the configuration.
  if (top !== undefined && top.timeline > record.timeline)
    return chosen(haveAllAnswered(situation) ? "unproven" : "waiting", voters);
  const isVoter = (name: string): boolean => voters.some(({ node }) => node === name);
  const waitFor = (needed: string[]): Election => ({ ...chosen("waiting", voters), needed });
  const absent = record.holders.filter((holder) => !isVoter(holder));
  const primary = voters.find(({ node }) => node === record.primary);
  const mayBeAlone = situation.synchronous === "when-possible";
  if (mayBeAlone && isAlone(record))
    return primary ? chosen("proven", [primary]) : waitFor([record.primary]);
  const isPrimaryLast = primary !== undefined && (absent.length === 0 || situation.isRecordCurrent);
  if (isPrimaryLast && primary.timeline === record.timeline) return chosen("proven", voters);
  if (top?.timeline === record.timeline && top.lsn > (situation.endedAt ?? Infinity))
    return chosen("proven", voters);
  const isReturning = situation.positions.some(
    ({ node, kind }) => node === record.primary && kind === "starting",
  );
  // A planned switch must also keep the commits that did not wait for a standby, even at a second try.
  const isPlanned = situation.isSwitch || (isReturning && situation.endedAt !== null);
  if (isPlanned && primary === undefined) return waitFor([record.primary]);
  const isWitnessed = situation.witnesses.some(isVoter);
  // The last primary's promotion has failed, but it had all commits when it was elected.
  if (mayBeAlone && primary !== undefined)
    return isPrimaryLast ? chosen("proven", voters) : waitFor(absent);
  if (mayBeAlone && (record.mode !== "sync" || !isWitnessed)) return waitFor([record.primary]);
  const hasQuorum = absent.length <= 1 && absent.length < record.holders.length;
  if (record.mode === "sync") return hasQuorum ? chosen("proven", voters) : waitFor(absent);
  if (primary !== undefined) return isPrimaryLast ? chosen("unproven", voters) : waitFor(absent);
  // Asynchronous replication accepts the loss of a few seconds, but only from a standby that saw its primary go.
  // Where commits wait, no loss is accepted, even before the record says sync.
  const isLossless = hasQuorum && top?.timeline === record.timeline;
  const mayGoOn = !isReturning && isWitnessed && (isLossless || situation.synchronous === "never");
  return mayGoOn ? chosen("unproven", voters) : waitFor([record.primary]);
}

/** Machines from one template share their system's identifier, so an unused database need not be a copy of ours. */
function votersOf(positions: readonly Position[], record: Promotion): Position[] {
  const copies = positions.filter(({ system }) => system === record.system);
  const isInUse = copies.some(({ kind }) => kind === "used");
  return copies.filter(
    ({ node, kind, origin }) =>
      origin === "cluster" && (kind === "used" || (!isInUse && node === record.primary)),
  );
}

/** Whoever restores the last primary, and removes the database from every other node, has given the order by that. */
function withoutVoters({ positions }: Situation, record: Promotion): Election {
  const used = positions.filter(({ kind }) => kind === "used");
  const isRestored =
    used.length === 1 && used[0]!.node === record.primary && used[0]!.system === record.system;
  return isRestored ? chosen("unproven", used) : chosen("missing", []);
}

/** The cluster begins with the only database that is in use, or else with the first node's. */
function weighFirst(situation: Situation): Election {
  const used = situation.positions.filter(({ kind }) => kind === "used");
  const verdict = haveAllAnswered(situation) ? "unproven" : "waiting";
  if (used.length === 0) return chosen(verdict, situation.positions.filter(hasData).slice(0, 1));
  // Where a node has been a primary, the others have to look like its standbys.
  const writer = used.find(({ origin }) => origin === "outside");
  const fits = (each: Position): boolean =>
    writer === undefined ||
    each === writer ||
    (each.origin !== "outside" && each.timeline === writer.timeline && each.lsn <= writer.lsn);
  if (!used.every((each) => each.system === used[0]!.system && fits(each)))
    return chosen("several", []);
  return chosen(verdict, writer ? [writer] : used);
}

function chosen(verdict: Election["verdict"], voters: readonly Position[]): Election {
  const names = (some: readonly Position[]): string[] => some.map(({ node }) => node);
  return { verdict, best: names(withMostData(voters)), voters: names(voters), needed: [] };
}

function withMostData(voters: readonly Position[]): Position[] {
  const order = (a: Position, b: Position): number => b.timeline - a.timeline || b.lsn - a.lsn;
  return voters.filter((each) => voters.every((other) => order(each, other) <= 0));
}

function hasData({ kind }: Position): boolean {
  return kind === "used" || kind === "unused";
}

function haveAllAnswered({ positions, instances }: Situation): boolean {
  return positions.filter((each) => hasData(each) || each.kind === "empty").length >= instances;
}

/** The record to save before the elected node is promoted. `active` are the nodes that run the resource. */
export function recordOfPromotion(
  own: Position,
  { record, positions, synchronous, isRecordCurrent }: Situation,
  { verdict, voters }: Election,
  options: { active: string[]; resumes: boolean },
): Promotion {
  const heardOf = positions.flatMap((each) =>
    each.system === own.system ? each.newestHistory : [],
  );
  // An absent node may have begun the next timeline at the same position, and no history would then tell the two apart.
  const isLast = record === null || (isAlone(record) && record.primary === own.node);
  const mayBeTaken = verdict !== "proven" && !isRecordCurrent && !isLast;
  const recorded = (record?.timeline ?? 0) + (mayBeTaken ? 1 : 0);
  const unused = Math.max(recorded, own.timeline, ...heardOf) + 1;
  const timeline = options.resumes ? own.timeline : unused;
  const begun = { system: own.system, timeline, primary: own.node };
  if (verdict !== "proven" || record === null)
    return { ...begun, unproven: timeline, mode: "async", holders: listOf(options.active) };
  const mode = synchronous === "never" ? "async" : record.mode;
  return { ...record, ...begun, mode, holders: listOf([...record.holders, ...voters]) };
}
