import type { TokenStore } from "../../internal/api/mod.ts";
import { printable } from "../../internal/base/mod.ts";
import { makeEnvironment } from "../../internal/command-support/pcs/mod.ts";
import { askPcsd } from "../../internal/command-support/peers/mod.ts";
import {
  asksForHelp,
  errOut,
  out,
  parseWords,
  UsageError,
} from "../../internal/command-support/program/mod.ts";
import { rootPrefix } from "../../internal/host/os/mod.ts";
import { admitReader, memberNames, type PcsContext, runAsVerb } from "../../internal/pcs/mod.ts";

const USAGE = `Usage: muster access list
       muster access revoke USER|ID
       muster access add-reader|remove-reader USER

Manages who may use the web page and the API, on all cluster nodes.

  list            the readers, and the id, user and date of each token
  revoke          all tokens and page sessions of a user, or one token; the tokens by which the
                  nodes reach each other stay
  add-reader      let an existing account outside the group haclient log in and watch the cluster;
                  it can change nothing, stop nothing and see no password
  remove-reader   take that right away

Exit code: 0 done on all nodes, 1 not done on some.
`;

export async function main(argv: string[]): Promise<number> {
  if (asksForHelp(argv)) {
    out(USAGE);
    return 0;
  }
  const [verb = "", ...names] = parseWords(argv, {})._;
  if (!["list", "revoke", "add-reader", "remove-reader"].includes(verb))
    throw new UsageError("say list, revoke, add-reader or remove-reader; see --help");
  if (names.length !== (verb === "list" ? 0 : 1))
    throw new UsageError(`${verb} takes ${verb === "list" ? "no" : "one"} name; see --help`);
  const [name = ""] = names;
  return runAsVerb(makeEnvironment(), { out, err: errOut }, async (context) => {
    if (rootPrefix() !== "") context.die("a sandbox has no accounts and no tokens");
    if (!context.env.user.isRoot) context.die("only root can run this command");
    if (verb === "list") await list(context);
    else if (verb === "revoke") await revoke(context, name);
    else await changeReader(context, name, verb === "add-reader");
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
  for (const { node, body } of await askAll(context, "access_list")) {
    const { tokens, readers }: { tokens: ReturnType<TokenStore["list"]>; readers: string[] } =
      JSON.parse(body);
    const lines = [
      ...readers.map((user) => `reader ${user}`),
      ...tokens.map(({ id, created, user }) => `token ${id}  ${created}  ${user}`),
    ];
    context.print(`${node}:`, ...lines.map((line) => `  ${printable(line)}`));
  }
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
