/** Waits for the cluster, and judges the outcome of an apply. */

import { unpackStatus } from "../../../engine/scheduler/mod.ts";
import { err, type LocalTime, ok, type Result, shell } from "../../../foundations/base/mod.ts";
import type { Element } from "../../../foundations/xml/mod.ts";
import { type Facts, factsOf, ofChecks, resourcesDown } from "../../../reports/status/mod.ts";
import { localNow, type PcsEnvironment, touchedResources, waitCommand } from "../../pcs/mod.ts";
import { firstOf, type Runner, until, Watch } from "../../work/mod.ts";
import { heldBackByDisabled } from "./held-back.ts";
import type { Failure } from "./write.ts";

const POLL_MS = 250;
/** How long after the cluster's last action an agent may take to set a promotion score or an attribute, and a service to prove itself. */
const AGENT_MS = 90_000;

export interface Waiting extends Pick<Runner, "nowMs" | "elapsedMs" | "pause" | "isInterrupted"> {
  /** The limit of each wait; undefined sets none of its own. */
  timeoutS: number | undefined;
}

export async function waitForIdle(
  env: PcsEnvironment,
  { timeoutS = 0, pause, isInterrupted }: Waiting,
  only: readonly string[] | null,
): Promise<Result<null>> {
  const waited = env.tool(waitCommand(timeoutS, only));
  for (;;) {
    const answer = await Promise.race([waited, pause(POLL_MS).then(() => null)]);
    if (isInterrupted()) return err("Interrupted.");
    if (answer?.code === 0) return ok(null);
    if (answer !== null)
      return err(
        `The cluster has not finished its actions: ${`${answer.stderr}${answer.stdout}`.trim()}`,
      );
  }
}

/**
 * Waits until the cluster is idle, and checks that those of the resources `ids` work that should.
 * Returns those of them that are down only because they depend on a disabled resource.
 */
export async function awaitOutcome(
  env: PcsEnvironment,
  before: Element,
  ids: ReadonlySet<string>,
  waiting: Waiting,
): Promise<Result<string[], Failure>> {
  const endMs = waiting.elapsedMs() + (waiting.timeoutS ?? Infinity) * 1000;
  // Unlike a drill, an apply waits only for the services that have a health check.
  const watch = new Watch(unpackStatus(before, localNow(env)), 0);
  const touched = await touchedResources(env, before, [...ids]);
  let last: Outcome;
  const look = async (): Promise<{ idle: true; facts: Facts | undefined }> => {
    const idle = await waitForIdle(env, waiting, touched);
    const read = idle.ok ? await env.cib.read() : idle;
    last = read.ok
      ? outcomeIn(read.value, localNow({ ...env, nowMs: waiting.nowMs() }), ids, watch)
      : failed(read.error);
    return { idle: true, facts: last.facts };
  };
  const lacks = (): string | null =>
    !last.ok && last.mayPass && waiting.elapsedMs() < endMs ? last.error.cause : null;
  // The agents' time begins when the cluster is first idle.
  await look();
  if (lacks() !== null) await until({ ...waiting, look }, lacks, { withinMs: AGENT_MS });
  return last!;
}

/** `mayPass`: the failure may end by itself. */
type Outcome = Result<string[], Failure> & { mayPass?: boolean; facts?: Facts };

function failed(cause: string, advice = "'pcs status' shows what the cluster is doing."): Outcome {
  return err({
    kind: "failed",
    cause,
    next: `The cluster has the file's configuration. ${advice}`,
  });
}

function outcomeIn(cib: Element, time: LocalTime, ids: ReadonlySet<string>, watch: Watch): Outcome {
  const { down, awaitsAgent, working } = resourcesDown(cib, time);
  const excused = down.length === 0 ? [] : heldBackByDisabled(cib, time);
  const listed = down.filter(({ id, parents, ofReplica }) => ids.has(ofReplica ? parents[0]! : id));
  const missing = listed.filter(({ id }) => !excused.includes(id));
  if (missing.length === 0) {
    const why = firstOf(watch.unproved(working, time.nowMs, ids));
    return why === null
      ? ok(listed.map(({ id }) => id))
      : { ...failed(`${why}.`), mayPass: true, facts: factsOf(working, "") };
  }
  const [unhealthy] = missing
    .flatMap((each) => [...ofChecks(each)])
    .filter(({ severity }) => severity === "critical");
  if (unhealthy !== undefined)
    return failed(`${unhealthy.text} (${unhealthy.detail}).`, unhealthy.next);
  const names = missing.map(({ id, promotable }) => (promotable ? `${id} (promoted)` : id));
  const failure = failed(
    `Not running: ${names.join(", ")}.${working.haveQuorum ? "" : " This node has no quorum, and cannot see what the missing nodes run."}`,
    `'${shell`pcs resource explain ${missing[0]!.id}`}' tells why.`,
  );
  return { ...failure, mayPass: awaitsAgent };
}
