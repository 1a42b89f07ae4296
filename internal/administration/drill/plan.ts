/** A drill from its plan to its last line. */
import { err, ok, type Result } from "../../foundations/base/mod.ts";
import { paragraph } from "../../reports/forecast/mod.ts";
import { doubtsOf, firstOf, objections, type Snapshot, type Step, withLock } from "../work/mod.ts";
import { fencingPlanLines, planFencing, stepOfFencing } from "./fencing.ts";
import { movePlanLines, planMoves, stepOfMove } from "./moves.ts";
import { Drill, type DrillSite } from "./run.ts";

interface Wishes {
  /** The services to move; empty means all. */
  names: string[];
  fence?: string | undefined;
  recoveryMs?: number | undefined;
}

export interface Plan {
  lines: string[];
  steps: Step[];
  run(drill: Drill): Promise<void>;
  unknowns: string[];
  /** The last line of a drill without a failure, which says what it has shown. */
  proof: string;
}

/** The error says why the drill must not begin. */
export function planDrill(now: Snapshot, wishes: Wishes): Result<Plan> {
  const plan =
    wishes.fence === undefined ? movesIn(now, wishes) : fencingIn(now, wishes.fence, wishes);
  if (!plan.ok) return plan;
  const { lines, steps, unknowns } = plan.value;
  // If nothing can be moved, the state of the cluster may be the reason.
  const anyMove: Step = { kind: "move", node: now.facts.seenFrom, resources: [] };
  for (const step of steps.length > 0 ? steps : [anyMove]) {
    const why = firstOf(objections(now, step));
    if (why !== null) return err(why);
  }
  const touched = steps.flatMap(({ resources = [] }) => resources);
  lines.push(...paragraph("The drill cannot know:", [...doubtsOf(now, touched), ...unknowns]));
  return plan;
}

/**
 * The error says why it has not begun. Once it has, it throws a `DrillFailure` at the first
 * failure.
 */
export function runDrill(site: DrillSite, before: Snapshot, { run }: Plan): Promise<Result<void>> {
  return withLock({ store: site.store, runner: site, kind: "drill" }, (lock) =>
    run(new Drill(site, before, lock)),
  );
}

function movesIn({ cib, time }: Snapshot, { names, recoveryMs }: Wishes): Result<Plan> {
  const plan = planMoves(cib, time, names);
  if (!plan.ok) return plan;
  const { moves, leftOut } = plan.value;
  const untried = leftOut.length > 0 ? " The plan above lists what was not tried." : "";
  return ok({
    lines: movePlanLines(plan.value),
    steps: moves.map(stepOfMove),
    run: (drill) => drill.move(moves, recoveryMs),
    unknowns: [],
    proof: `The drill passed: all ${moves.length} moves worked.${untried}`,
  });
}

function fencingIn(now: Snapshot, name: string, { recoveryMs }: Wishes): Result<Plan> {
  if (!now.facts.nodes.some((node) => node.name === name))
    return err(`there is no node '${name}'; 'muster status' lists the nodes`);
  const plan = planFencing(now, name);
  const { stranded, staysOff, unknowns } = plan;
  // A drill must not succeed while a service is down, so it waits for a node that a service needs.
  const awaitsNode = !staysOff || recoveryMs !== undefined || stranded.length > 0;
  // A remote node's connection has its name, and is no service.
  const services = stranded.filter((id) => id !== name);
  const except = services.length > 0 ? `, except for ${services.join(", ")}, as planned` : "";
  return ok({
    lines: fencingPlanLines(plan),
    steps: [stepOfFencing(plan)],
    run: (drill) => drill.fence(plan, awaitsNode ? recoveryMs : null),
    unknowns,
    proof: awaitsNode
      ? `The drill passed: ${name} was fenced, and the services ran without it${except}. It has rejoined.`
      : `The failover worked: ${name} was fenced, and the services run without it. Its return was not tested. Power it on now, and watch 'muster status'.`,
  });
}
