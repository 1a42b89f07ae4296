/** Waits for what a command of daily work has set going, and judges it. */
import { printable } from "../../internal/base/mod.ts";
import { look, showingProgress } from "../../internal/command-support/cluster/mod.ts";
import { out } from "../../internal/command-support/program/mod.ts";
import { lastLines } from "../../internal/command-support/service-output/mod.ts";
import { isAtRest } from "../../internal/forecast/mod.ts";
import { type Facts, failuresSince, failureText, servicesDown } from "../../internal/status/mod.ts";
import { POLL_MS, type Snapshot, WATCH_MS } from "../../internal/work/mod.ts";
import { partsOf, type ServiceState, sentenceOf, serviceNames, stateOf } from "./services.ts";

/** How long after the cluster's last action an agent may take to set a promotion score. */
const AGENT_MS = 90_000;

/** What the cluster should look like afterwards. */
export interface Goal {
  /** The services to report in any case. Others are reported if they have changed. */
  services: string[];
  /** Whether one of those is as it should be. */
  isMet?(service: ServiceState): boolean;
  /** Those that the command starts. They must not fail, and are watched for a while. */
  watched?: string[];
  /** Last sentences about something that is no service, and whether that is as it should be. */
  about?(facts: Facts): [sentence: string, isMet: boolean][];
  /** What to say as soon as the change is made. */
  done?: string;
  /** What remains if the command has to end before that. `rest` is null while the cluster is at work. */
  givenUp?(rest: Facts | null): string;
}

interface Seen {
  now: Snapshot | null;
  isSettled: boolean;
}

/** The cluster at rest, or as it is when the wait is over. A program may die soon after its start, as after a bad edit. */
export async function settled(
  before: Facts,
  goal: Goal,
  isOver: () => boolean,
  watches: boolean,
): Promise<Seen> {
  let seen = await showingProgress(atRest(before, goal, isOver));
  const watched = watches ? (goal.watched ?? []) : [];
  const runsWell = ({ now, isSettled }: Seen): boolean =>
    isSettled &&
    watched.every(
      (name) =>
        stateOf(now!.facts, name).state === "running" && !hasFailed(before, now!.facts, name),
    );
  if (watched.length === 0 || !runsWell(seen)) return seen;
  out(`Watching ${printable(watched.join(", "))} for ${WATCH_MS / 1000} s.\n`);
  const endMs = performance.now() + WATCH_MS;
  while (runsWell(seen) && performance.now() < endMs && !isOver()) {
    await Bun.sleep(POLL_MS);
    seen = await showingProgress(atRest(before, goal, isOver));
  }
  return seen;
}

/** An idle cluster may still wait for a service's first health check, or for an agent's promotion score. */
async function atRest(before: Facts, goal: Goal, isOver: () => boolean): Promise<Seen> {
  for (let busyMs = performance.now(); ; await Bun.sleep(POLL_MS)) {
    const now = await look();
    if (now === null) return { now, isSettled: false };
    const isResting =
      now.idle || (goal.services.length > 0 && isAtRest(now.cib, now.time, goal.services));
    if (!isResting) busyMs = performance.now();
    else {
      const parts = concerned(before, now.facts, goal).flatMap((name) => partsOf(now.facts, name));
      const isStarting = parts.some(({ checks = [] }) =>
        checks.some(({ state }) => state === "starting"),
      );
      const awaitsAgent =
        performance.now() - busyMs < AGENT_MS &&
        parts.some(({ serving, disabled }) => !serving && !disabled) &&
        servicesDown(now.cib, now.time).awaitsAgent;
      if (!isStarting && !awaitsAgent) return { now, isSettled: true };
    }
    if (isOver()) return { now, isSettled: false };
  }
}

function hasFailed(before: Facts, now: Facts, name: string): boolean {
  const ids = partsOf(now, name).map(({ id }) => id);
  return failuresSince(before.failures, now.failures).some(({ resource }) =>
    ids.includes(resource),
  );
}

/** The operations that have failed meanwhile, with the last lines of their services. Empty if none has. */
export async function failureReport(before: Facts, now: Facts): Promise<string> {
  const failures = failuresSince(before.failures, now.failures);
  if (failures.length === 0) return "";
  const warnings = failures.map((each) => `Warning: ${printable(failureText(each))}\n`);
  return warnings.join("") + (await lastLines(failures));
}

export function judge(
  before: Facts,
  now: Facts,
  goal: Goal,
): { services: ServiceState[]; sentences: [string, isMet: boolean][] } {
  const services = concerned(before, now, goal).map((name) => stateOf(now, name));
  const sentences = services.map((service): [string, boolean] => {
    const { name, state } = service;
    const sentence = sentenceOf(now, service);
    if (state === "running" && goal.watched?.includes(name) && hasFailed(before, now, name))
      return [
        `${sentence} But it has just FAILED, and may fail again. See 'muster status'.`,
        false,
      ];
    const isLost = state === "down" && stateOf(before, name).state !== "down";
    return [
      sentence,
      (goal.services.includes(name) ? goal.isMet?.(service) : undefined) ?? !isLost,
    ];
  });
  return { services, sentences: [...sentences, ...(goal.about?.(now) ?? [])] };
}

function concerned(before: Facts, now: Facts, { services }: Goal): string[] {
  const isNamed = (name: string): boolean =>
    partsOf(now, name).some(({ id, parents }) =>
      services.some((each) => [id, ...parents].includes(each)),
    );
  const changed = serviceNames(now).filter(
    (name) => !isNamed(name) && !Bun.deepEquals(stateOf(before, name), stateOf(now, name)),
  );
  return [...changed, ...services.filter((name) => partsOf(now, name).length > 0)];
}
