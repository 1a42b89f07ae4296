/**
 * The lock that keeps planned jobs apart. The scheduler never reads it, so no failover waits for
 * it.
 */
import { err, ok, type Result } from "../../foundations/base/mod.ts";
import {
  type Asker,
  JOB_RECORD,
  type Job,
  LEASE_MS,
  LONGEST_LEASE_MS,
  leaseUntil,
  otherJob,
  sameElement,
} from "../../foundations/cib/mod.ts";
import { english } from "../../foundations/messages/mod.ts";
import { Element } from "../../foundations/xml/mod.ts";
import type { Clock } from "./until.ts";

/** The process that runs a job. */
export interface Runner extends Clock {
  user: string;
  node: string;
  pid: number;
  /** By the DC's clock, which judges the leases. */
  nowMs(): number;
  /** Learns how that clock differs from this machine's, since the DC can change. */
  readClock?(): Promise<void>;
  /** Repeats `task` in the background, until the function that it returns is called. */
  every(ms: number, task: () => Promise<unknown>): () => void;
  isInterrupted(): boolean;
}

export interface Store {
  read(): Promise<Result<Element>>;
  /** Applies the difference to whatever the CIB has become. */
  write(before: Element, after: Element): Promise<Result<null>>;
}

export interface Lock extends Job {
  /** When a lease that begins now ends. */
  leaseEndMs(): number;
  /** Changes the CIB, but never during a renewal. */
  edit(change: (cib: Element) => void): Promise<Result<null>>;
  /**
   * From now on, the leases of these elements are renewed with the lock. Resolves when no earlier
   * renewal is under way.
   */
  keep(leased: (cib: Element) => Element[]): Promise<unknown>;
}

interface LockRequest extends Omit<Asker, "id"> {
  store: Store;
  runner: Runner;
  force?: boolean;
}

/**
 * Runs `work` while it holds the lock; the error says why it has not begun. A job writes its own record and then
 * looks for others, so of two that begin together, at most one goes on. With `force`, it goes on in any case.
 */
export async function withLock<T>(
  { store, runner, kind, force = false, ...scope }: LockRequest,
  work: (lock: Lock) => Promise<T>,
): Promise<Result<T>> {
  const { user, node, pid } = runner;
  const job = { id: `muster-job-${node}-${pid}`, kind, user, node };
  const { resources } = scope;
  const record = resources ? { ...job, resources: resources.join(" ") } : job;
  let leased: (cib: Element) => Element[] = () => [];
  let last = Promise.resolve<Result<null>>(ok(null));
  const edit: Lock["edit"] = (change) => {
    const done = last.then(() => runner.readClock?.()).then(() => amend(store, change));
    // A change that throws must not keep the later ones from being made.
    last = done.catch(() => ok(null));
    return done;
  };
  let [leaseMs, renewedMs] = [LEASE_MS, runner.elapsedMs()];
  const leaseEndMs = (): number => runner.nowMs() + leaseMs;
  const extend = (element: Element): Element => leaseUntil(leaseEndMs(), element);
  const recordIn = (cib: Element): Element | null => cib.ensure("status").child(JOB_RECORD, job.id);
  const sign = (cib: Element): Element =>
    extend(recordIn(cib) ?? cib.ensure("status").append(new Element(JOB_RECORD, record)));
  const whyNot = async (): Promise<string | null> => {
    const read = await store.read();
    if (!read.ok) return read.error;
    const own = { ...scope, id: job.id, kind: "" };
    const other = force ? null : otherJob(read.value, runner.nowMs(), own);
    return other && english(other);
  };
  // A record that is bound to lose would disturb the holder's next step.
  await runner.readClock?.();
  const refusal = await whyNot();
  if (refusal !== null) return err(refusal);
  const signed = await edit(sign);
  const stopRenewing = runner.every(LEASE_MS / 3, () => {
    if (signed.ok) void edit(sign);
    return edit((cib) => {
      // On an overloaded node the renewals come late, and the lease has to outlast the next delay.
      leaseMs = Math.min(LONGEST_LEASE_MS, Math.max(leaseMs, 2 * (runner.elapsedMs() - renewedMs)));
      renewedMs = runner.elapsedMs();
      leased(cib).map(extend);
    });
  });
  const keep: Lock["keep"] = (elements) => {
    leased = elements;
    return last;
  };
  try {
    // A user whom the ACLs keep from the status section respects the lock, but cannot hold it.
    if (!signed.ok && !/permission denied/i.test(signed.error))
      return err(`the lock for planned work could not be written: ${signed.error.trim()}`);
    const rival = await whyNot();
    return rival === null ? ok(await work({ ...job, edit, keep, leaseEndMs })) : err(rival);
  } finally {
    stopRenewing();
    await edit((cib) => recordIn(cib)?.remove());
  }
}

export async function amend(store: Store, change: (cib: Element) => void): Promise<Result<null>> {
  const read = await store.read();
  if (!read.ok) return read;
  const cib = read.value.clone();
  change(cib);
  return sameElement(read.value, cib) ? ok(null) : store.write(read.value, cib);
}
