import { Problem, ProblemBody, type Questions } from "../../../reports/status/mod.ts";
import { parseJson } from "../input.ts";
import type { WebRequest } from "./request.ts";

/** The questions that change nothing, and whose answers leave out or mask the passwords. */
const FOR_READERS: readonly (keyof Questions)[] = [
  "overview",
  "history",
  "explain",
  "whatIf",
  "timeline",
  "availability",
  "lanes",
  "settings",
  "export",
  "metrics",
];

/** The answer as JSON. A large one goes out as it is: parsing it would hold up the loop. */
export async function query<Name extends keyof Questions>(
  request: WebRequest,
  name: Name,
  input: Questions[Name][0],
): Promise<string> {
  if (
    request.permissions.isReader(request.who.user, request.who.groups) &&
    !FOR_READERS.includes(name)
  )
    throw new Problem(
      403,
      "access",
      "A reader may not use this, because it could show passwords",
      "Use the page's views, /api/v1/cluster or /api/v1/export.",
    );
  const done = await request.run(["muster", "look", name], JSON.stringify(input));
  if (done.code === 0) return done.stdout;
  const { data } = ProblemBody.safeParse(parseJson(done.stdout));
  if (data === undefined)
    throw new Error(`'muster look ${name}' ended with ${done.code}: ${done.stderr}`);
  throw new Problem(data.status, data.layer, data.cause, data.next);
}

/** After a change all of a user's browsers ask the same. One process answers them. */
export async function sharedQuery<Name extends keyof Questions>(
  request: WebRequest,
  name: Name,
  input: Questions[Name][0],
): Promise<Questions[Name][1]> {
  const key = JSON.stringify([request.who, request.feeds.of(request.who).lastId, name, input]);
  return JSON.parse(await request.answers.take(key, () => query(request, name, input)));
}
