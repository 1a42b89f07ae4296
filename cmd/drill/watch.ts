/** Watches the cluster while a drill runs. */
import { ExitCode, printable } from "../../internal/base/mod.ts";
import { now, readCib, showingProgress } from "../../internal/command-support/cluster/mod.ts";
import { readLogs } from "../../internal/command-support/incident/mod.ts";
import { out } from "../../internal/command-support/program/mod.ts";
import { notRecovered, obstacleIn, troubleSince } from "../../internal/drill/mod.ts";
import { callEngine } from "../../internal/host/clients/mod.ts";
import { unpackStatus, type WorkingSet } from "../../internal/scheduler/mod.ts";
import { type Facts, factsOf } from "../../internal/status/mod.ts";
import { absencesSince, downtimeText } from "../../internal/timeline/mod.ts";

const POLL_MS = 1_000;
/** Operations have timeouts of their own, so a step ends long before this. */
export const LONGEST_STEP_MS = 3_600_000;
/** A move can make a node so busy that its engine answers late. One that has ended is noticed at once. */
const LONGEST_SILENCE_MS = 60_000;
/** The engine writes its log in the background. */
const LOG_DELAY_MS = 200;
/** The log dates a node's silence to about a second. */
const SILENCE_ERROR_MS = 2_000;

/** Ends a drill. The message says what went wrong. */
export class DrillFailure extends Error {}

export function print(...lines: string[]): void {
  out(lines.map((line) => `${printable(line)}\n`).join(""));
}

export async function readWorking(): Promise<WorkingSet> {
  const cib = await readCib({ timeoutMs: LONGEST_SILENCE_MS });
  if (!cib.ok) throw new DrillFailure("the cluster on this node no longer answers");
  return unpackStatus(cib.value, now());
}

/** Whether the cluster has nothing left to do within `timeoutMs`. */
export async function becomesIdle(timeoutMs: number): Promise<boolean> {
  const answer = await callEngine(
    "waitIdle",
    { timeoutMs },
    { timeoutMs: timeoutMs + LONGEST_SILENCE_MS },
  );
  if (answer.ok || answer.error.code === ExitCode.TIMEOUT) return answer.ok;
  throw new DrillFailure("the cluster on this node no longer answers");
}

interface Wait {
  /** What the idle cluster still lacks, or null. If that lasts for `withinMs`, the drill fails with it. */
  until?: { lacks: (working: WorkingSet) => string | null; withinMs: number };
  meanwhile?: () => Promise<void>;
}

export class Watch {
  readonly #before: Facts;
  readonly #interrupted: AbortSignal;
  readonly #fenced: string | undefined;

  /** The loss of the node `fenced` is intended. */
  constructor(before: Facts, interrupted: AbortSignal, fenced?: string) {
    this.#before = before;
    this.#interrupted = interrupted;
    this.#fenced = fenced;
  }

  /** Waits until the cluster is idle. Throws a {@link DrillFailure} at the first failure or an interruption. */
  settled(wait: Wait = {}): Promise<WorkingSet> {
    return showingProgress(this.#poll(wait));
  }

  /** Waits until the cluster is as healthy as it was before the drill. */
  async recovered(withinMs: number): Promise<void> {
    const lacks = (working: WorkingSet): string | null => {
      const why = notRecovered(this.#before, factsOf(working, this.#before.seenFrom), this.#fenced);
      return why && `after ${withinMs / 1000} s, the cluster is not as healthy as before: ${why}`;
    };
    await this.settled({ until: { lacks, withinMs } });
  }

  /** What forbids the next step now; null if nothing does. */
  obstacle(working: WorkingSet): string | null {
    return obstacleIn(factsOf(working, this.#before.seenFrom));
  }

  async #poll({ until, meanwhile }: Wait): Promise<WorkingSet> {
    const begunMs = performance.now();
    for (;;) {
      const isIdle = await becomesIdle(POLL_MS);
      const working = await readWorking();
      if (this.#interrupted.aborted) throw new DrillFailure("it was interrupted");
      const trouble = troubleSince(this.#before, factsOf(working, ""), this.#fenced);
      if (trouble !== null) throw new DrillFailure(trouble);
      const lacking = until?.lacks(working) ?? null;
      if (isIdle && lacking === null) return working;
      const waitedMs = performance.now() - begunMs;
      if (isIdle && lacking !== null && waitedMs > (until?.withinMs ?? 0))
        throw new DrillFailure(lacking);
      if (waitedMs > LONGEST_STEP_MS)
        throw new DrillFailure("the cluster is still busy after an hour");
      await meanwhile?.();
      if (isIdle) await Bun.sleep(POLL_MS / 2);
    }
  }

  /** Prints the outages that began with a step, as this node's log shows them. */
  async printOutages(begunMs: number): Promise<void> {
    await Bun.sleep(LOG_DELAY_MS);
    const logged = await readLogs(this.#before.seenFrom, begunMs);
    // A node that reboots at once leaves no trace of its silence. Its outage then counts from the request.
    for (const loss of logged?.facts.losses ?? [])
      if (loss.node === this.#fenced && loss.atMs >= begunMs && loss.silentMs === loss.atMs)
        loss.silentMs = begunMs;
    const sinceMs = begunMs - (this.#fenced === undefined ? 0 : SILENCE_ERROR_MS);
    const texts =
      logged === null
        ? ["the outage was not measured: pacemaker.log cannot be read"]
        : absencesSince(logged.facts, sinceMs).map(downtimeText);
    print(...(texts.length > 0 ? texts : ["no service was down"]).map((text) => `  ${text}`));
  }
}
