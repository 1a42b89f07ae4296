import {
  admitReader,
  memberNames,
  type PcsContext,
  runAsVerb,
} from "../../internal/administration/pcs/mod.ts";
import { makeEnvironment } from "../../internal/command-support/pcs/mod.ts";
import { askPcsd } from "../../internal/command-support/peers/mod.ts";
import {
  addToResult,
  errOut,
  type Form,
  form,
  JSON_OPTION,
  out,
  ownCommand,
  REPORT_OPTIONS,
} from "../../internal/command-support/program/mod.ts";
import { printable } from "../../internal/foundations/base/mod.ts";
import type { TokenStore } from "../../internal/frontends/api/mod.ts";
import { rootPrefix } from "../../internal/host/os/mod.ts";

export const main = ownCommand({
  about: "Manages who may use the web page and the API, on all cluster nodes.",
  forms: {
    list: form({
      about: "Lists the readers, and the id, user and date of each token.",
      options: JSON_OPTION,
      result: (z) => {
        const token = z.object({ id: z.string(), created: z.string(), user: z.string() });
        const node = { node: z.string(), readers: z.array(z.string()), tokens: z.array(token) };
        return z.object({ nodes: z.array(z.object(node)) });
      },
      run: () => onAllNodes(list),
    }),
    revoke: change(
      "USER|ID",
      "Revokes all tokens and page sessions of a user, or one token. The tokens by which the nodes reach each other stay.",
      revoke,
    ),
    "add-reader": change(
      "USER",
      "Lets an existing account outside the group haclient log in and watch the cluster. It can change nothing, stop nothing and see no password.",
      (context, user) => changeReader(context, user, true),
    ),
    "remove-reader": change("USER", "Takes that right away.", (context, user) =>
      changeReader(context, user, false),
    ),
  },
  examples: { "muster access add-reader helpdesk": "let an account watch the cluster" },
  exitCodes: { 0: "done on all nodes", 1: "not done on some, or a wrong command line" },
  usageCode: 1,
});

function change(
  args: string,
  about: string,
  work: (context: PcsContext, name: string) => Promise<void>,
): Form {
  return form({
    args,
    about,
    options: REPORT_OPTIONS,
    run: ({ _: [name] }) => onAllNodes((context) => work(context, name!)),
  });
}

function onAllNodes(work: (context: PcsContext) => Promise<void>): Promise<number> {
  return runAsVerb(makeEnvironment(), { out, err: errOut }, async (context) => {
    if (rootPrefix() !== "") context.die("a sandbox has no accounts and no tokens");
    if (!context.env.user.isRoot) context.die("only root can run this command");
    await work(context);
    if (context.report.hasErrors) context.die("Repeat this command when those nodes are in order");
  });
}

/** The answers of the nodes that have carried the request out. The others are reported. */
async function askAll(
  context: PcsContext,
  route: string,
  form: Record<string, string> = {},
): Promise<{ node: string; body: string }[]> {
  const nodes = await memberNames(context);
  const answers = await Promise.all(nodes.map((node) => askPcsd(node, route, form)));
  for (const answer of answers) if (!answer.ok) context.report.error(answer.error);
  return answers.flatMap((answer, at) =>
    answer.ok ? { node: nodes[at]!, body: answer.value } : [],
  );
}

async function list(context: PcsContext): Promise<void> {
  const nodes: object[] = [];
  for (const { node, body } of await askAll(context, "access_list")) {
    const { tokens, readers }: { tokens: ReturnType<TokenStore["list"]>; readers: string[] } =
      JSON.parse(body);
    nodes.push({ node, readers, tokens });
    const lines = [
      ...readers.map((user) => `reader ${user}`),
      ...tokens.map(({ id, created, user }) => `token ${id}  ${created}  ${user}`),
    ];
    context.print(`${node}:`, ...lines.map((line) => `  ${printable(line)}`));
  }
  addToResult({ nodes });
}

async function revoke(context: PcsContext, which: string): Promise<void> {
  let found = 0;
  for (const { node, body } of await askAll(context, "access_revoke", { which })) {
    const { revoked, kept }: ReturnType<TokenStore["revoke"]> = JSON.parse(body);
    found += revoked + kept;
    context.print(`${node}: ${revoked} revoked`);
    if (kept > 0)
      context.report.warning(
        `The token by which the nodes reach ${node} stays. To revoke it too, first replace it with 'pcs host auth'`,
      );
  }
  if (found === 0)
    context.report.warning(`No token has the user or id '${which}'; see 'muster access list'`);
}

async function changeReader(context: PcsContext, user: string, adds: boolean): Promise<void> {
  const done = await askAll(context, "access_reader", { user, change: adds ? "add" : "remove" });
  context.print(...done.map(({ node }) => `${node}: ${user} is ${adds ? "a" : "not a"} reader`));
  if (adds && !context.report.hasErrors) await admitReader(context, user);
}
