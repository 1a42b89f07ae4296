import { shell } from "../../../foundations/base/mod.ts";
import { resourcesOf } from "../cib/sections.ts";
import type { PcsContext } from "../frame/context.ts";
import { info, LibraryError, type Report } from "../frame/report.ts";
import { failuresIn, total } from "./failcount.ts";

/** Runs the steps of a move or ban. When they fail, adds why and which constraints are left. */
export async function explainingFailure(
  context: PcsContext,
  id: string,
  steps: () => Promise<void>,
): Promise<void> {
  const finished = context.env.sayOnInterrupt?.(
    `Hint: a constraint may still be in effect, '${shell`pcs resource clear ${id}`}' removes it`,
  );
  try {
    await steps();
  } catch (failure) {
    if (!(failure instanceof LibraryError)) throw failure;
    const hints = await hintsOn(context, id);
    if (failure.reports.length > 0) throw new LibraryError([...failure.reports, ...hints]);
    context.report.all(hints);
    throw failure;
  } finally {
    finished?.();
  }
}

async function hintsOn(context: PcsContext, id: string): Promise<Report[]> {
  const read = await context.env.cib.read();
  if (!read.ok) return [];
  const cib = read.value;
  const named = resourcesOf(cib).byId(id);
  // A member moves with its whole group.
  const moving = named?.ancestor("group") ?? named;
  const ids = new Set([...(moving?.walk() ?? [])].map((element) => element.id));
  const failures = failuresIn(cib)
    .filter(({ resource, count }) => count > 0 && ids.has(resource))
    .map((failure) => {
      const { operation, resource, node } = failure;
      return (
        `${operation} of '${resource}' failed on '${node}' (fail count ${total([failure])}); ` +
        `repair it, then run '${shell`pcs resource cleanup ${resource} node=${node}`}'`
      );
    });
  const left = cib
    .descendants("rsc_location")
    .filter((location) => location.get("rsc") === id && location.id.startsWith("cli-"))
    .map(
      (location) =>
        `constraint '${location.id}' is still in effect, '${shell`pcs resource clear ${id}`}' removes it`,
    );
  const more = `'${shell`pcs resource explain ${id}`}' tells what decides where it runs`;
  return [...failures, ...left, more].map((text) => info(`Hint: ${text}`));
}
