/** The page, the API and the metrics, on a machine that only records. */
import assert from "node:assert";
import { parseLine } from "../../internal/administration/pcs/mod.ts";
import { pcsdApp, siteRoutes } from "../../internal/frontends/api/mod.ts";
import { commandLine, commandWords } from "../../internal/frontends/web/command-line.ts";
import { judge, Problem } from "../../internal/reports/status/mod.ts";
import { madeUpFacts } from "../harness/overview.ts";
import { bodyOf } from "../harness/pcsd-requests.ts";
import { madeUpMachine } from "../harness/pcsd-world.ts";
import type { Mutator, Target } from "./mutator.ts";

const MARKUP = "<marquee>";
const command = `pcs resource update web 'a=b c' d="e\\"${MARKUP}" --wait=5`;
const credentials = { username: "ann", password: "right" };
const supposition = { event: "link-cut", subject: MARKUP, link: 1 };
const INPUTS: Record<string, object> = {
  "/": { find: MARKUP, page: 1 },
  "/ui/login": { ...credentials, back: "/ui/fencing" },
  "/ui/enter": { ticket: "t" },
  "/ui/prefer": { back: "/?find=a", language: "zh", theme: "dark" },
  "/ui/timeline": { hours: 2 },
  "/ui/what-if": supposition,
  "/ui/dry-run": { command },
  "/ui/configuration": { find: MARKUP, page: 1 },
  "/ui/log": { node: MARKUP, resource: MARKUP, fromMs: 1, toMs: 2 },
  "/ui/forms/{form}": { id: MARKUP },
  "/ui/forms/{form}/dry-run": { name: MARKUP, member0: "web" },
  "/ui/forms/service/do": { unit: MARKUP, data: "none", version: "0.1" },
  "/api/v1/apply": { text: "tags: {}", variables: { a: "b" }, dryRun: true },
  "/ui/do": { command, plan: "p", key: "k" },
  "/api/v1/tokens": credentials,
  "/api/v1/history": { resource: "web", node: "node1" },
  "/api/v1/timeline": { hours: 2 },
  "/api/v1/what-if": supposition,
  "/api/v1/events": { after: "token-1.0" },
  "/api/v1/pcs/{noun}/{verb}": {
    arguments: ["web", "node1"],
    options: { force: true, wait: 5 },
    files: { a: "<cib/>" },
    dryRun: true,
  },
};
const IN_PATH: Record<string, string> = {
  name: "node1",
  id: "web",
  section: "tags",
  form: "group",
  noun: "resource",
  verb: "move",
};
const HEADERS = {
  host: "node1",
  origin: "https://node1",
  authorization: "Bearer t",
  cookie: "theme=dark; __Host-muster=s",
  "accept-language": "zh-CN,en;q=0.5",
  "last-event-id": "token-1.0",
  "idempotency-key": "k",
};
const PATHS = [...siteRoutes.keys(), ...Object.keys(INPUTS)];

function changedRequest(change: Mutator): Request {
  const maybe = (text: string): string => (change.chance(0.1) ? change.text(text) : text);
  const route = change.pick(PATHS);
  const method = siteRoutes.get(route)!.dialect.methods[0]!;
  const url = `http://pcsd${route}`.replace(/\{(\w+)\}/g, (_, name) =>
    encodeURIComponent(maybe(IN_PATH[name]!).toWellFormed()),
  );
  const headers = Object.entries(HEADERS).map(([name, value]): [string, string] => [
    name,
    maybe(value).replace(/[^ -~]/g, ""),
  ]);
  const input = Object(change.json(INPUTS[route] ?? {}));
  return method === "GET"
    ? new Request(`${url}?${maybe(bodyOf("/", input))}`, { headers })
    : new Request(url, { method, headers, body: maybe(bodyOf(route, input)) });
}

const { world, logged } = madeUpMachine();
const overview = JSON.stringify(judge(madeUpFacts()));
const nothingConfigured = JSON.stringify({
  resources: [],
  constraints: [],
  properties: [],
  resourceDefaults: [],
  operationDefaults: [],
});
world.tokens.add("ann", "t", 0);
world.tokens.add = world.tokens.remove = () => {};
world.follow = async function* () {
  yield overview;
  await new Promise(() => {});
};
world.run = async ([, , question], stdin) => {
  const answer = (stdout: string, code = 0) => ({ code, stdout, stderr: "" });
  if (question === "overview") return answer(overview);
  if (question === "settings") return answer(nothingConfigured);
  if (question !== "pcs") return answer(JSON.stringify(new Problem(422, "pcs", stdin, "").body), 1);
  assert(!parseLine(JSON.parse(stdin).argv).options.some(([name]) => name === "-f"), stdin);
  return answer(JSON.stringify({ output: stdin, messages: "", prediction: null }));
};
/** One for all cases: each would leave a feed behind for minutes. */
const app = pcsdApp(world, false);
let clients = 0;

const site: Target = async (change) => {
  logged.length = 0;
  const answer = await app.fetch(changedRequest(change), { address: String(++clients) });
  assert.notEqual(answer.status, 500, logged.join());
  assert.match(answer.headers.get("location") ?? "/", /^\/(?![/\\])/);
  if (answer.headers.get("content-type")?.startsWith("text/html"))
    assert(!(await answer.text()).includes(MARKUP), "a user's text became markup");
  else await answer.body?.cancel();
  return answer.ok;
};

const typedCommand: Target = (change) => {
  let words: string[];
  try {
    words = commandWords(change.text(command));
  } catch (error) {
    if (error instanceof Problem) return false;
    throw error;
  }
  assert.deepEqual(commandWords(commandLine(words)), words);
  return true;
};

export const siteTargets = { site, "typed-command": typedCommand };
