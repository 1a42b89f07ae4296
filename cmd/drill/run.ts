/** Carries out the plan of a drill. Each function throws a `DrillFailure` at the first failure. */
import { Limits, shell } from "../../internal/base/mod.ts";
import { DRILL_CONSTRAINT, propertiesOf } from "../../internal/cib/mod.ts";
import { showingProgress } from "../../internal/command-support/cluster/mod.ts";
import {
  type FencingPlan,
  fencingAction,
  isPromotableOn,
  type Move,
  moveText,
  nameOf,
  nodeOf,
} from "../../internal/drill/mod.ts";
import { lostSince, placementOf } from "../../internal/forecast/mod.ts";
import { callEngine } from "../../internal/host/clients/mod.ts";
import type { WorkingSet } from "../../internal/scheduler/mod.ts";
import { Constraint } from "./constraint.ts";
import { DrillFailure, print, type Watch } from "./watch.ts";

/** How long a replica may take to catch up after the last switchover. */
const REPLICA_MS = 120_000;
/** How long a fenced node may take to boot, rejoin and catch up. */
const REJOIN_MS = 900_000;
/** How long an agent may take to offer an instance for promotion that has just started. */
const PROMOTION_MS = 60_000;
/** How long the cluster may take to notice that a fenced node is gone. */
const NOTICE_MS = 120_000;

export async function runMoves(
  moves: Move[],
  before: WorkingSet,
  watch: Watch,
  recoveryMs: number = REPLICA_MS,
): Promise<void> {
  const constraint = new Constraint(before.cib);
  const meanwhile = (): Promise<void> => constraint.renewIfDue();
  try {
    for (const [index, move] of moves.entries()) {
      const { service, followers, to } = move;
      const promoted = [service, ...followers].filter((each) => each.promoted);
      const lacks = (working: WorkingSet): string | null => {
        const unready = promoted.find((each) => !isPromotableOn(working, each, to));
        if (unready === undefined) return watch.obstacle(working);
        return `${unready.id} cannot be promoted on ${to}: its agent has set no promotion score there`;
      };
      await watch.settled({ meanwhile, until: { lacks, withinMs: recoveryMs } });
      print(`[${index + 1}/${moves.length}] Moving ${moveText(move)}`);
      const begunMs = Date.now();
      await constraint.set(move);
      try {
        requireRunning(before, await arrival(move, watch, meanwhile));
      } finally {
        await watch.printOutages(begunMs);
      }
      if (moves[index + 1]?.service !== service) await constraint.remove();
    }
    requireRunning(before, await watch.settled());
    await watch.recovered(recoveryMs);
  } finally {
    if (!(await constraint.remove()))
      print(
        `The constraint ${DRILL_CONSTRAINT} could not be removed now. It expires within ${constraint.leaseMs / 1000} s, and the cluster then deletes it.`,
      );
  }
}

/** A promotion can come a while after the cluster was idle, because it waits for the agent's score. */
async function arrival(
  { service, followers, to }: Move,
  watch: Watch,
  meanwhile: () => Promise<void>,
): Promise<WorkingSet> {
  let after = await watch.settled({ meanwhile });
  for (const each of [service, ...followers]) {
    const lacks = (working: WorkingSet): string | null =>
      nodeOf(each, placementOf(working)) === to
        ? null
        : `${nameOf(each)} did not arrive on ${to}; see '${shell`pcs resource explain ${each.id}`}'`;
    if (lacks(after) === null) continue;
    const withinMs = each.promoted ? PROMOTION_MS : 0;
    after = await watch.settled({ meanwhile, until: { lacks, withinMs } });
  }
  return after;
}

/** With `recoveryMs` null, it ends after the failover and does not wait for the node. */
export async function runFencing(
  { node, stranded, staysOff }: FencingPlan,
  before: WorkingSet,
  watch: Watch,
  recoveryMs: number | null = REJOIN_MS,
): Promise<void> {
  await watch.settled({ until: { lacks: (working) => watch.obstacle(working), withinMs: 0 } });
  const properties = propertiesOf({ cib: before.cib, nowMs: Date.now() });
  const action = fencingAction(before);
  const timeoutS = Math.ceil(properties.get("stonith-timeout") / 1000);
  print(`Fencing ${node} (${action})`);
  const begunMs = Date.now();
  // As in a real failure: the action and the timeout are the cluster's own.
  const fenced = await showingProgress(
    callEngine(
      "fence",
      { node, action, timeoutS, client: "muster-drill" },
      { timeoutMs: timeoutS * 1000 + Limits.fenceOvertimeMs },
    ),
  );
  if (!fenced.ok) throw new DrillFailure(`${node} could not be fenced: ${fenced.error.message}`);
  print(`  the fencing succeeded after ${((Date.now() - begunMs) / 1000).toFixed(1)} s`);
  const lacks = (working: WorkingSet): string | null =>
    sessionOf(working, node) !== sessionOf(before, node)
      ? null
      : `${node} is still in the cluster, although its fence device reported success; check which machine the device controls`;
  await watch.settled({ until: { lacks, withinMs: NOTICE_MS } });
  const after = await watch
    .settled({
      until: { lacks: (working) => lostService(before, working, stranded), withinMs: PROMOTION_MS },
    })
    .finally(() => watch.printOutages(begunMs));
  if (recoveryMs === null) return;
  if (after.nodesByName.get(node)?.online !== true)
    print(
      `Waiting up to ${recoveryMs / 1000} s for ${node} to rejoin.${staysOff ? " Power it on now." : ""} If the cluster does not start when it boots, start it there.`,
    );
  await watch.recovered(recoveryMs);
}

/** Changes when a node leaves the cluster, also if it is back already. */
function sessionOf({ cib, nodesByName }: WorkingSet, node: string): string {
  const state = cib
    .first("status")
    ?.elements("node_state")
    .find((each) => each.get("uname") === node);
  return `${nodesByName.get(node)?.online} ${state?.get("crmd")}`;
}

function lostService(before: WorkingSet, after: WorkingSet, excused: string[] = []): string | null {
  const lost = lostSince(placementOf(before).values(), placementOf(after));
  const name = lost.find((each) => !excused.includes(each));
  return name === undefined
    ? null
    : `${name} no longer runs; see '${shell`pcs resource explain ${name.split(" ")[0]!}`}'`;
}

function requireRunning(before: WorkingSet, after: WorkingSet): void {
  const lost = lostService(before, after);
  if (lost !== null) throw new DrillFailure(lost);
}
