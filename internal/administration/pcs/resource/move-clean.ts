import { parseScore, shell } from "../../../foundations/base/mod.ts";
import { diffCib } from "../../../foundations/cib/mod.ts";
import { type Element, parseXml, printXml } from "../../../foundations/xml/mod.ts";
import { constraintsOf } from "../cib/sections.ts";
import type { PcsContext } from "../frame/context.ts";
import { localNow } from "../frame/local-time.ts";
import { type Options, timeoutSeconds } from "../frame/options.ts";
import { CommandLineError, error, info, LibraryError } from "../frame/report.ts";
import { formatList, formatOptional, plural } from "../frame/text.ts";
import { explainingFailure } from "./failed-move.ts";
import { checkMovable, moveCommand, refusal, wasMoved } from "./move.ts";
import { operationsOf, touchedResources } from "./simulation.ts";
import { type RunningState, runningState, stateOf } from "./state.ts";

interface Move {
  id: string;
  node: string | null;
  strict: boolean;
  before: RunningState;
  /** Ids of the primitives that move. */
  parts: ReadonlySet<string>;
}

/** Operations that take a resource away from its node or its role. */
const LEAVING = ["stop", "demote", "migrate_to"];

/**
 * `resource move ID [NODE]`: a location constraint moves the resource and is taken back when the
 * resource has settled. Before each step a simulation makes sure that it has the effect wanted and
 * that the resource will stay.
 */
export async function moveCleanVerb(
  context: PcsContext,
  argv: string[],
  options: Options,
): Promise<void> {
  options.allowOnly(["--promoted", "--strict", "--wait"], "0.12");
  const [id, node = null, ...more] = argv;
  if (id === undefined) throw new CommandLineError("must specify a resource to move");
  if (more.length > 0) throw new CommandLineError();
  const waitText = options.waitText();
  if (waitText !== null && timeoutSeconds(waitText) === null) {
    throw new CommandLineError(`'${waitText}' is not a valid interval value`);
  }
  const wait = Math.max(options.waitSeconds(), 0);
  context.requireLive();
  const promoted = options.has("--promoted");
  await checkMovable(context, id, node, promoted, "move");
  const before = await runningState(context);
  if (before.isManaged(id) === false) throw new LibraryError(error(`'${id}' is unmanaged`));
  const roles = before.nodesByRole(id);
  if (!roles.has("Started") && !roles.has("Promoted")) {
    throw new LibraryError(
      error(
        `It is not possible to move resource '${id}' as it is not running at the moment, use 'pcs ` +
          "resource move-with-constraint' or 'pcs constraint location' commands instead",
      ),
    );
  }
  const original = await context.cib();
  const moved = await withConstraint(context, original, id, node, promoted);
  const cleared = await withoutConstraint(context, moved, id, node, promoted);
  if (diffCib(original, moved) === null || diffCib(moved, cleared) === null) {
    context.report.info("No action necessary, requested change would have no effect");
    return;
  }
  const parts = before.primitivesOf(id);
  const move: Move = { id, node, strict: options.has("--strict"), before, parts };
  await explainingFailure(context, id, () =>
    carryOut(context, move, [original, moved, cleared], wait),
  );
}

async function carryOut(
  context: PcsContext,
  move: Move,
  [original, moved, cleared]: [Element, Element, Element],
  wait: number,
): Promise<void> {
  const { id, node, before } = move;
  const removed = `Location constraint created to move resource '${id}' has been removed`;
  await tryOut(context, move, moved, cleared);
  await store(context, original, moved, true);
  context.report.info(`Location constraint to move resource '${id}' has been created`);
  let staysOnFailure = true;
  try {
    await context.waitForIdle(wait);
    const now = await context.env.cib.read();
    if (!now.ok) throw new LibraryError(error(now.error));
    if (!(await hasMoved(context, move, now.value))) {
      // Left in place, it would keep the service down or move it at some later cleanup.
      staysOnFailure = false;
      throw notMoved(id);
    }
    await ensureStays(context, move, now.value, [moved, cleared], true);
  } catch (failure) {
    if (staysOnFailure) throw failure;
    await store(context, moved, original);
    context.report.info(removed);
    throw failure;
  }
  await store(context, moved, cleared);
  context.report.info(removed);
  await context.waitForIdle(wait);
  const after = await runningState(context);
  const good = wasMoved(id, node, before, after);
  context.report.add({ severity: good ? "info" : "error", text: after.describe(id) });
  if (!good) throw new LibraryError();
}

function parsed(text: string): Element {
  const result = parseXml(text);
  if (!result.ok) throw new LibraryError(error("unable to get cib"));
  return result.value;
}

async function withConstraint(
  context: PcsContext,
  cib: Element,
  id: string,
  node: string | null,
  promoted: boolean,
): Promise<Element> {
  const argv = moveCommand("move", id, node, promoted);
  const run = await context.env.toolOnCopy(printXml(cib), argv);
  if (run.code !== 0) throw new LibraryError(error(refusal(id, run, "move")));
  return parsed(run.cib);
}

async function withoutConstraint(
  context: PcsContext,
  cib: Element,
  id: string,
  node: string | null,
  promoted: boolean,
): Promise<Element> {
  const argv = moveCommand("clear", id, node, promoted);
  const run = await context.env.toolOnCopy(printXml(cib), argv);
  if (run.code === 0) return parsed(run.cib);
  const said = `${run.stdout}\n${run.stderr}`.split("\n").filter((line) => line.trim() !== "");
  throw new LibraryError(error([`cannot clear resource '${id}'`, ...said].join("\n")));
}

/** Only the constraints: a copy's epoch is outdated by any other change, and ACLs guard it. */
async function store(
  context: PcsContext,
  from: Element,
  to: Element,
  isTemporary = false,
): Promise<void> {
  const changed = from.clone();
  constraintsOf(changed).replaceWith(constraintsOf(to).clone());
  const written = await context.env.cib.write(from, changed, { isTemporary });
  if (!written.ok) throw new LibraryError(error(`Unable to update cib\n${written.error}\n`));
}

async function simulate(context: PcsContext, cib: Element) {
  const run = await context.env.simulate(printXml(cib));
  if (run.ok) return run.value;
  throw new LibraryError(
    error(`Unable to simulate changes in CIB${formatOptional(run.error, ": {}")}`),
  );
}

/** Before anything is done: the constraint moves the resource, and taking it back leaves it. */
async function tryOut(
  context: PcsContext,
  move: Move,
  moved: Element,
  cleared: Element,
): Promise<void> {
  const simulation = await simulate(context, moved);
  if (move.strict) {
    const others = touchedResources(simulation.graph).filter((id) => !isPartOf(move, id));
    if (others.length > 0) {
      throw new LibraryError(
        error(
          `Moving resource '${move.id}' affects ${plural(others, "resource")}: ${formatList(others)}`,
        ),
      );
    }
  }
  const outcome = parsed(simulation.cib);
  if (!(await hasMoved(context, move, outcome))) throw notMoved(move.id);
  levelPromotionScores(outcome, move);
  await ensureStays(context, move, outcome, [moved, cleared], false);
}

/** Whether a primitive of a transition graph is the moved resource, or is inside it. */
function isPartOf(move: Move, primitive: string): boolean {
  return move.parts.has(primitive.split(":")[0]!);
}

/**
 * Most agents give the highest promotion score to whichever instance is promoted, and a simulation runs
 * no agent. With equal scores, only the configuration can pull the promoted role back.
 */
function levelPromotionScores(cib: Element, move: Move): void {
  const scoreOf = (pair: Element): number => parseScore(pair.get("value") ?? "") ?? 0;
  const pairs = cib.descendants("nvpair").filter((pair) => {
    const primitive = /^master-(.+)/.exec(pair.get("name") ?? "")?.[1];
    return primitive !== undefined && isPartOf(move, primitive) && scoreOf(pair) > 0;
  });
  const highest = String(Math.max(...pairs.map(scoreOf)));
  for (const pair of pairs) pair.set("value", highest);
}

async function hasMoved(context: PcsContext, move: Move, cib: Element): Promise<boolean> {
  return wasMoved(move.id, move.node, move.before, await stateOf(cib, localNow(context.env)));
}

function notMoved(id: string): LibraryError {
  return new LibraryError(
    error(
      `Unable to move resource '${id}' using a location constraint. Current location of the ` +
        "resource may be affected by some other constraint.",
    ),
  );
}

async function ensureStays(
  context: PcsContext,
  move: Move,
  cib: Element,
  [moved, cleared]: [Element, Element],
  isWritten: boolean,
): Promise<void> {
  const { graph } = await simulate(context, takeBack(cib, moved, cleared));
  const disturbing = operationsOf(graph).filter(
    ({ resource, operation }) =>
      move.strict || (isPartOf(move, resource) && LEAVING.includes(operation)),
  );
  if (disturbing.length === 0) return;
  const others = move.strict ? " or other resources" : "";
  const text =
    `Unable to ensure that moved resource '${move.id}'${others} will stay on the same node after ` +
    "a constraint used for moving it is removed.";
  const target = move.node === null ? [move.id] : [move.id, move.node];
  if (!isWritten) {
    const words = context.options.has("--promoted") ? [...target, "--promoted"] : target;
    const command = shell`pcs resource move-with-constraint ${words}`;
    throw new LibraryError([
      error(text),
      info(
        `Hint: nothing was changed; to move the resource and keep it there with a constraint, run '${command}'`,
      ),
    ]);
  }
  const left =
    " The constraint to move the resource has not been removed from configuration. Consider " +
    "removing it manually. Be aware that removing the constraint may cause resources to move to " +
    `other nodes. Run '${shell`pcs resource clear ${target}`}' to remove the constraint.`;
  throw new LibraryError(error(text + left));
}

/** The CIB without the constraints that clearing removed. */
function takeBack(cib: Element, moved: Element, cleared: Element): Element {
  const copy = cib.clone();
  for (const constraint of moved.descendants("rsc_location")) {
    if (cleared.byId(constraint.id) === null) copy.byId(constraint.id)?.remove();
  }
  return copy;
}
