/** Waits for the cluster, and judges the outcome of an apply. */
import { err, ok, type Result, shell } from "../../base/mod.ts";
import { localNow, type PcsEnvironment } from "../../pcs/mod.ts";
import { servicesDown } from "../../status/mod.ts";
import { heldBackByDisabled } from "./held-back.ts";
import type { Failure } from "./write.ts";

const POLL_MS = 250;
/** How long after the cluster's last action an agent may take to set a promotion score or an attribute. */
const AGENT_MS = 90_000;

/** The passing of time, and the user's patience. */
export interface Clock {
  nowMs(): number;
  pause(ms: number): Promise<void>;
  isInterrupted(): boolean;
}

export interface Waiting extends Clock {
  /** The limit of each wait; undefined sets none of its own. */
  timeoutS: number | undefined;
}

export async function waitForIdle(
  env: PcsEnvironment,
  { timeoutS, pause, isInterrupted }: Waiting,
  meanwhile?: () => Promise<void>,
): Promise<Result<null>> {
  const limit = timeoutS === undefined ? [] : [`--timeout=${timeoutS}`];
  const waited = env.tool(["crm_resource", "--wait", ...limit]);
  for (;;) {
    const answer = await Promise.race([waited, pause(POLL_MS).then(() => null)]);
    if (isInterrupted()) return err("Interrupted.");
    if (answer?.code === 0) return ok(null);
    if (answer !== null)
      return err(
        `The cluster has not finished its actions: ${`${answer.stderr}${answer.stdout}`.trim()}`,
      );
    await meanwhile?.();
  }
}

/**
 * Waits until the cluster is idle, and checks that those of the resources `ids` run that should.
 * Returns those of them that are down only because they depend on a disabled resource.
 */
export async function awaitOutcome(
  env: PcsEnvironment,
  ids: ReadonlySet<string>,
  waiting: Waiting,
): Promise<Result<string[], Failure>> {
  const failed = (
    cause: string,
    advice = "'pcs status' shows what the cluster is doing.",
  ): Result<never, Failure> =>
    err({ kind: "failed", cause, next: `The cluster has the file's configuration. ${advice}` });
  let endMs = waiting.nowMs() + (waiting.timeoutS ?? Infinity) * 1000;
  for (;;) {
    const idle = await waitForIdle(env, waiting);
    const read = idle.ok ? await env.cib.read() : idle;
    if (!read.ok) return failed(read.error);
    const nowMs = waiting.nowMs();
    const time = localNow({ ...env, nowMs });
    const { down, awaitsAgent, quorate } = servicesDown(read.value, time);
    const excused = down.length === 0 ? [] : heldBackByDisabled(read.value, time);
    const listed = down.filter(({ id, parents, ofReplica }) =>
      ids.has(ofReplica ? parents[0]! : id),
    );
    const missing = listed.filter(({ id }) => !excused.includes(id));
    if (missing.length === 0) return ok(listed.map(({ id }) => id));
    endMs = Math.min(endMs, nowMs + AGENT_MS);
    if (!awaitsAgent || nowMs >= endMs) {
      const names = missing.map(({ id, promotable }) => (promotable ? `${id} (promoted)` : id));
      return failed(
        `Not running: ${names.join(", ")}.${quorate ? "" : " This node has no quorum, and cannot see what the missing nodes run."}`,
        `'${shell`pcs resource explain ${missing[0]!.id}`}' tells why.`,
      );
    }
    await waiting.pause(4 * POLL_MS);
  }
}
