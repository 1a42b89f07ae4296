/** Tells an interrupted run from a cluster that somebody else has built. */
import type { Machines, Wishes } from "./types.ts";

/** What a run stores before its first change. */
export interface Attempt {
  cluster: string;
  /** What cannot be changed once the cluster has started. */
  shape: string;
  /** The SBD disks, which it has found empty. */
  disks: string[];
  finished: boolean;
}

/** `prepared`: an earlier run has written files, but no node has ever started. `foreign`: not this command's cluster. */
export type Stage = "blank" | "prepared" | "started" | "finished" | "foreign";

export function attemptOf({
  name,
  nodes,
  arbitrator,
  fencing,
  watchdog,
  isStateless,
  pauseS,
}: Wishes): Attempt {
  const method =
    fencing.kind === "devices"
      ? fencing.kind
      : [
          fencing.kind === "watchdog" ? { kind: fencing.kind } : fencing,
          watchdog,
          ...(isStateless ? ["stateless"] : []),
        ];
  const disks = fencing.kind === "disks" ? fencing.disks : [];
  return {
    cluster: name,
    shape: JSON.stringify([nodes, arbitrator, method, ...(pauseS ? [pauseS] : [])]),
    disks,
    finished: false,
  };
}

export function stageOf(wishes: Wishes, machines: Machines, earlier: Attempt | null): Stage {
  const reports = wishes.nodes.flatMap(({ name }) => machines.get(name) ?? []);
  const used = reports.filter(({ cluster, hasStarted }) => cluster !== null || hasStarted);
  if (used.length === 0) return "blank";
  if (earlier === null || used.some(({ cluster }) => cluster !== earlier.cluster)) return "foreign";
  if (!earlier.finished && !used.some(({ hasStarted }) => hasStarted)) return "prepared";
  const isSame = earlier.cluster === wishes.name && earlier.shape === attemptOf(wishes).shape;
  if (!isSame || used.length < reports.length) return "foreign";
  return earlier.finished ? "finished" : "started";
}
