/** Adds a whole service, by the short form that `muster example service` prints for the same words. */
import { type Result, shell } from "../../../foundations/base/mod.ts";
import { Applied, ApplyRequest, orProblem, Problem } from "../../../reports/status/mod.ts";
import { DoneView, FileDryRunView } from "../../web/mod.ts";
import { query } from "../requests/query.ts";
import type { WebRequest } from "../requests/request.ts";
import { overviewOf, show } from "./page.tsx";

type Words = ReadonlyMap<string, string>;

const CORRECT = "Correct the form, and try again.";

/** `version` comes back from the dry run, once the administrator has agreed to it. Throws what is refused. */
export async function servicePage(
  request: WebRequest,
  words: Words,
  version: string,
): Promise<Response> {
  const { text, warnings, units } = await fileFor(request, words);
  for (const unit of units) await requireUnit(request, unit);
  const command = shell`muster example service ${[...words].map((pair) => pair.join("="))} --short`;
  const [dryRun, sinceMs] = [version === "", request.nowMs()];
  if (!dryRun) request.log.write("info", `${request.who.user} adds a service`);
  const call = ApplyRequest.parse({ text, dryRun, ...(!dryRun && { ifVersion: version }) });
  const plan = Applied.parse(
    JSON.parse(await query(request, "apply", { ...call, mayGrant: false })),
  );
  if (plan.refusal !== null) throw new Problem(422, "request", plan.refusal, CORRECT);
  if (dryRun)
    return show(
      request,
      <FileDryRunView
        {...{ command, text }}
        warnings={[...warnings, ...plan.warnings.map(({ message }) => message)]}
        forecast={plan.forecast}
        action="/ui/forms/service/do"
        fields={{ ...Object.fromEntries(words), version: plan.version }}
      />,
    );
  const live = { overview: overviewOf(request), eventId: request.feeds.of(request.who).lastId };
  const outcome = { output: "", messages: "", prediction: null };
  return show(request, <DoneView {...{ command, outcome, sinceMs }} />, 200, live);
}

async function fileFor(
  request: WebRequest,
  words: Words,
): Promise<{ text: string; warnings: string[]; units: string[] }> {
  const { exampleIds, listOf, readWishes, serviceExample, shortExample } = await import(
    "../../../administration/config-file/mod.ts"
  );
  const { nodes, resources } = overviewOf(request);
  const members = nodes.filter(({ type }) => type === "member").map(({ name }) => name);
  const example = required(
    serviceExample(words, required(readWishes(words)), {
      nodes: words.has("nodes") ? listOf(words.get("nodes")) : members,
      agents: resources.map(({ agent }) => agent),
    }),
  );
  const ids = resources.flatMap(({ id, parents }) => [id, ...parents]);
  const taken = exampleIds(example.text).filter((id) => ids.includes(id));
  const text = required(shortExample("service", words));
  if (taken.length === 0) return { ...example, text, units: listOf(words.get("unit")) };
  const next = "Edit that service, or delete it first.";
  throw new Problem(409, "request", `The cluster already has ${taken.join(", ")}`, next);
}

/** The plan would refuse it too, but in terms of a file's lines, which the administrator has not seen. */
async function requireUnit(request: WebRequest, unit: string): Promise<void> {
  const answer = await orProblem(() => query(request, "agent", `systemd:${unit}`));
  if (!(answer instanceof Problem)) return;
  if (answer.body.status !== 404) throw answer;
  const next = "Correct the name, or install the unit on every node.";
  throw new Problem(422, "request", `This node has no systemd unit '${unit}'`, next);
}

function required<T>(result: Result<T>): T {
  if (result.ok) return result.value;
  throw new Problem(400, "request", result.error, CORRECT);
}
