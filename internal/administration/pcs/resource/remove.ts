import { shell } from "../../../foundations/base/mod.ts";
import type { Element } from "../../../foundations/xml/mod.ts";
import { notFound, unexpectedType } from "../cib/find.ts";
import { elementsById, IdProvider } from "../cib/ids.ts";
import {
  applyRemoval,
  planRemoval,
  REMOVABLE,
  type Removal,
  removalReports,
} from "../cib/remove.ts";
import { resourcesOf } from "../cib/sections.ts";
import { requireUnique } from "../frame/arguments.ts";
import type { PcsContext } from "../frame/context.ts";
import type { Options } from "../frame/options.ts";
import { CommandLineError, error, LibraryError, type Report } from "../frame/report.ts";
import { byCodePoint, formatList, plural } from "../frame/text.ts";
import { warnUnsupportedBundles } from "./config.ts";
import { guestMetaOf, isRemoteConnection } from "./remote-nodes.ts";
import type { RunningState } from "./state.ts";
import { allowStopOptions, skipsStop } from "./stop-options.ts";
import { disable, isResource, isStonithElement } from "./tree.ts";

/** `resource delete ID...`. */
export function removeVerb(context: PcsContext, argv: string[], options: Options): Promise<void> {
  return removeResources(context, argv, options, false);
}

/** `stonith delete ID...`. */
export function removeStonithVerb(
  context: PcsContext,
  argv: string[],
  options: Options,
): Promise<void> {
  return removeResources(context, argv, options, true);
}

async function removeResources(
  context: PcsContext,
  argv: string[],
  options: Options,
  stonith: boolean,
): Promise<void> {
  if (stonith) options.allowOnly(["-f", "--force"]);
  else allowStopOptions(options, ["-f", "--force"]);
  if (argv.length === 0) throw new CommandLineError();
  requireUnique(argv);
  const cib = await context.cib();
  warnUnsupportedBundles(context, cib);
  checkSort(cib, argv, stonith);
  await removeElements(context, argv, options.force);
}

/** All ids must be resources, and of the sort that the command is for. */
function checkSort(cib: Element, ids: string[], stonith: boolean): void {
  const resources = resourcesOf(cib);
  const all = [...resources.walk()].filter(isResource);
  const known = new Map(all.map((element) => [element.id, element]));
  const missing = ids.filter((id) => !known.has(id));
  if (missing.length > 0) {
    const what = stonith ? "stonith resource" : "resource";
    throw new CommandLineError(`Unable to find ${plural(missing, what)}: ${formatList(missing)}`);
  }
  const wrong = ids.filter((id) => isStonithElement(known.get(id)!) !== stonith);
  if (wrong.length === 0) return;
  throw new CommandLineError(
    stonith
      ? `This command cannot remove ${plural(wrong, "resource")}: ${formatList(wrong)}. Use 'pcs ` +
          "resource remove' instead."
      : `This command cannot remove stonith ${plural(wrong, "resource")}: ${formatList(wrong)}. ` +
          "Use 'pcs stonith remove' instead.",
  );
}

/**
 * Removes elements and all that depends on them. In a running cluster resources are stopped first,
 * so that nothing of them is left behind.
 */
export async function removeElements(
  context: PcsContext,
  ids: readonly string[],
  force: boolean,
): Promise<void> {
  const { report } = context;
  const cib = await context.cib();
  const removal = planRemoval(cib, ids);
  report.all(checkRemoval(cib, removal));
  report.stopOnErrors();
  report.all(removalReports(removal));
  const resources = removal.ids
    .slice()
    .sort(byCodePoint)
    .flatMap((id) => elementsById(cib, id))
    .filter(isResource);
  await stopFirst(context, resources, force, async () => {
    applyRemoval(await context.cib(), removal);
    await context.pushCib();
  });
}

function checkRemoval(cib: Element, removal: Removal): Report[] {
  const reports = removal.missing.sort(byCodePoint).map((id) => notFound(id, []));
  for (const id of removal.unsupported.sort(byCodePoint)) {
    reports.push(unexpectedType(id, REMOVABLE));
  }
  for (const id of [...removal.ids].sort(byCodePoint)) {
    const element = elementsById(cib, id)[0];
    if (element?.name !== "primitive") continue;
    const command = (kind: string, quoted: string) =>
      error(
        `this command is not sufficient for removing a ${kind} node: ${quoted}, use 'pcs cluster ` +
          `node remove-${kind}'`,
      );
    if (guestMetaOf(element).get("remote-node")) {
      // The quote that is never closed is the original's.
      reports.push(command("guest", `'${id}`));
    }
    if (isRemoteConnection(element)) reports.push(command("remote", `'${id}'`));
  }
  return reports;
}

/**
 * Stops resources, then has `remove` delete them. If they do not stop, or `remove` fails, their
 * `target-role` is put back as it was.
 */
export async function stopFirst(
  context: PcsContext,
  resources: Element[],
  force: boolean,
  remove: () => Promise<void>,
): Promise<void> {
  const { report } = context;
  if (resources.length === 0 || !context.cibIsInEffect) return remove();
  const ids = resources.map(({ id }) => id);
  if (await skipsStop(context, ids, !resources.every(isStonithElement))) return remove();
  report.info(`Stopping ${plural(ids, "resource")} ${formatList(ids)} before deleting`);
  // A fence device runs nothing that could be left behind.
  const services = resources.filter((element) => !isStonithElement(element));
  if (!force) await refuseUnmanaged(context, services);
  const originals = resources.map((element) => element.clone());
  const provider = new IdProvider(await context.cib());
  for (const element of resources) disable(element, provider);
  const change = `target-role=Stopped was set for ${formatList(ids)}`;
  const steps = async (): Promise<void> => {
    await context.waitForIdle(0);
    await requireStopped(context, services, force);
    await remove();
  };
  await context.pushCibDuring(change, steps, (cib) => {
    for (const original of originals) restoreTargetRole(cib, original);
  });
}

/** Other meta-attributes stay as they are: somebody may have changed them meanwhile. */
function restoreTargetRole(cib: Element, original: Element): void {
  const sets = resourcesOf(cib).byId(original.id, original.name)?.elements("meta_attributes");
  const roleIn = (set: Element | null) =>
    set?.elements("nvpair").find((pair) => pair.get("name") === "target-role");
  for (const set of sets ?? []) {
    const [now, originalSet] = [roleIn(set), original.child("meta_attributes", set.id)];
    if (now === undefined) continue;
    const before = roleIn(originalSet);
    if (before === undefined) now.remove();
    else now.replaceWith(before.clone());
    if (originalSet === null && set.first() === null) set.remove();
  }
}

/** The cluster would not stop these now, but at the end of the maintenance. */
async function refuseUnmanaged(context: PcsContext, resources: Element[]): Promise<void> {
  const { runningState } = await import("./state.ts");
  const state = await runningState(context);
  const ids = resources.map(({ id }) => id);
  for (const id of ids) {
    if (state.isManaged(id) === false) context.report.warning(`'${id}' is unmanaged`);
  }
  const unstoppable = ids.filter((id) => state.runsUnmanaged(id));
  if (unstoppable.length === 0) return;
  warnOfFailed(context, state, resources);
  cannotStop(context, unstoppable);
}

async function requireStopped(
  context: PcsContext,
  resources: Element[],
  force: boolean,
): Promise<void> {
  const { runningState } = await import("./state.ts");
  const state = await runningState(context);
  warnOfFailed(context, state, resources);
  const running = resources.map(({ id }) => id).filter((id) => !state.isStopped(id));
  if (running.length === 0) return;
  if (!force) cannotStop(context, running);
  context.report.warning(
    `Cannot stop ${plural(running, "resource")} ${formatList(running)} before deleting`,
  );
}

function warnOfFailed(context: PcsContext, state: RunningState, resources: Element[]): void {
  for (const { id, name } of resources) {
    if (name !== "primitive" || state.failedOn(id).length === 0) continue;
    const cleanup = shell`pcs resource cleanup ${id}`;
    context.report.warning(
      `${state.describe(id, false)}: repair it and run '${cleanup}'; deleting it by force can ` +
        "get the node fenced",
    );
  }
}

function cannotStop(context: PcsContext, ids: string[]): never {
  context.report.error(
    `Cannot stop ${plural(ids, "resource")} ${formatList(ids)} before deleting`,
    "--force",
  );
  throw new LibraryError();
}
