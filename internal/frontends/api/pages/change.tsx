import { z } from "zod";
import { Limits } from "../../../foundations/base/mod.ts";
import { Id, type Outcome, orProblem, type PcsCall, Problem } from "../../../reports/status/mod.ts";
import {
  ChangeView,
  commandWords,
  DoneView,
  DryRunView,
  dangerOf,
  OutcomeView,
} from "../../web/mod.ts";
import { Nothing, Word } from "../input.ts";
import { once, runCommand } from "../requests/command.ts";
import { query } from "../requests/query.ts";
import type { WebRequest } from "../requests/request.ts";
import { GivenWish, lastChanges, previewPage } from "./orders.tsx";
import { livePage, mayChange, overviewOf, type PageRoute, pageRoute, show } from "./page.tsx";
import { planOf } from "./plan.ts";

/** A word and its space are at least two characters. */
const Typed = z.object({ command: Word.max(2 * Limits.pcsdCommandWords) });
const OUTDATED = new Problem(
  409,
  "request",
  "The cluster has changed since the dry run, so nothing was done",
  "Review the new dry run, then confirm again.",
);

function callOf(request: WebRequest, command: string, dryRun: boolean): PcsCall {
  const hideSecrets = !mayChange(request);
  return { argv: commandWords(command), dryRun, files: {}, hideSecrets };
}

async function dryRun(request: WebRequest, command: string): Promise<Outcome> {
  return JSON.parse(await runCommand(request, callOf(request, command, true)));
}

function refused(request: WebRequest, command: string, { body }: Problem): Response {
  return show(request, <ChangeView command={command} problem={body} />, body.status);
}

/** `secrets` are values in the command that the page does not print. Throws what pcs refuses. */
export async function dryRunPage(
  request: WebRequest,
  command: string,
  secrets: string[] = [],
): Promise<Response> {
  const outcome = await dryRun(request, command);
  return show(
    request,
    <DryRunView
      outcome={outcome}
      danger={dangerOf(commandWords(command), overviewOf(request), outcome.prediction?.forecast)}
      secrets={secrets.filter((secret) => secret !== "")}
      fields={{ command, plan: planOf(outcome), key: request.uuid() }}
    />,
  );
}

/** Of muster's own commands, the page runs those that it has buttons for. */
function typedPage(request: WebRequest, command: string): Promise<Response> {
  const [program, verb, subject, node, ...surplus] = commandWords(command);
  if (program !== "muster") return dryRunPage(request, command);
  const wish = GivenWish.safeParse({ verb, subject, node }).data;
  if (wish !== undefined && surplus.length === 0) return previewPage(request, wish);
  throw new Problem(
    400,
    "request",
    "Of muster's own commands, the page runs only the daily ones, each with a name and without options",
    "Write it like 'muster move web node2' or 'muster undo 42', or run it in a shell on a node.",
  );
}

const Agreed = Typed.extend({
  plan: Id,
  key: Id,
  /** The command as the dry run printed it. */
  shown: Word.optional(),
});

/** These take only `read`, because `runCommand` asks for the right that each command needs. */
export const changeRoutes: Record<string, PageRoute> = {
  "/ui/change": pageRoute("GET", "read", Nothing, async (request) =>
    show(request, <ChangeView command="" problem={null} changes={await lastChanges(request)} />),
  ),
  "/ui/dry-run": pageRoute("POST", "read", Typed, async (request, { command }) => {
    const page = await orProblem(() => typedPage(request, command));
    return page instanceof Problem ? refused(request, command, page) : page;
  }),
  "/ui/do": pageRoute("POST", "read", Agreed, async (request, agreed) => {
    const { command, plan, key, shown = command } = agreed;
    const call = callOf(request, command, false);
    const asAgreed = async (): Promise<string> => {
      if (planOf(await dryRun(request, command)) !== plan) throw OUTDATED;
      return runCommand(request, call);
    };
    const sinceMs = request.nowMs();
    const done = await orProblem(() => once(request, key, call, asAgreed));
    if (done instanceof Problem) return refused(request, command, done);
    const live = { overview: overviewOf(request), eventId: request.feeds.of(request.who).lastId };
    return show(
      request,
      <DoneView command={shown} outcome={JSON.parse(done)} sinceMs={sinceMs} />,
      200,
      live,
    );
  }),
  "/ui/outcome": livePage(
    z.object({ since: z.coerce.number().int().min(0).default(0) }),
    async (overview, { since }, request) => {
      // An overview from before the cluster came to rest could still show a service that has stopped since.
      const isAtRest =
        overview.engine !== "running" ||
        JSON.parse(await query(request, "idleVersion", null)) === overview.cibVersion;
      return <OutcomeView sinceMs={since} atRest={isAtRest ? overview : null} />;
    },
  ),
};
