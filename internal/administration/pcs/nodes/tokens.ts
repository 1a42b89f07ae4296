/** Tokens that come from a file, and tokens that all members of a cluster are to have. */
import { parseConf } from "../../../foundations/corosync-conf/mod.ts";
import { nodesOf } from "../corosync/model.ts";
import type { PcsContext } from "../frame/context.ts";
import type { Options } from "../frame/options.ts";
import { CommandLineError } from "../frame/report.ts";
import { explainFailure, type KnownHost } from "./access.ts";
import { askAll } from "./everywhere.ts";

const LONGEST_TOKEN_BYTES = 256;

/** Any bytes make a token: it is their base64. */
export async function tokenFromFile(context: PcsContext, path: string): Promise<string> {
  const bytes = await context.env.fileBytes(path);
  if (bytes === null) context.die(`Unable to read file '${path}'`);
  if (bytes.length === 0) context.die(`File '${path}' is empty`);
  if (bytes.length > LONGEST_TOKEN_BYTES) {
    context.die(`Maximal token size of ${LONGEST_TOKEN_BYTES} bytes exceeded`);
  }
  return Buffer.from(bytes).toString("base64");
}

/** `pcsd accept_token FILE`: whoever has the token is hacluster to this machine's pcsd. */
export async function acceptToken(
  context: PcsContext,
  argv: string[],
  options: Options,
): Promise<void> {
  options.allowOnly([]);
  const [path] = argv;
  if (path === undefined || argv.length > 1) throw new CommandLineError("1 argument required");
  await context.env.nodes.accept(await tokenFromFile(context, path));
}

/** The members of this machine's cluster. Only root's hosts are the machine's. */
async function members(context: PcsContext): Promise<string[]> {
  const { user, corosyncConf } = context.env;
  if (!user.isRoot || !corosyncConf.live) return [];
  const text = await corosyncConf.read();
  const conf = text.ok ? parseConf(text.value) : null;
  return conf?.ok === true ? nodesOf(conf.value).flatMap(({ name }) => name ?? []) : [];
}

/**
 * Stores and removes tokens here and on every member that pcs can reach. A member whose token is new
 * may have missed earlier changes, so it gets all tokens.
 */
export async function changeTokens(
  context: PcsContext,
  add: Map<string, KnownHost>,
  remove: readonly string[],
): Promise<void> {
  const known = new Map([...(await context.env.nodes.known()), ...add]);
  await context.env.nodes.remember(add, remove);
  const recipients = (await members(context)).flatMap((name) => {
    const host = known.get(name);
    return host === undefined ? [] : [{ name, host }];
  });
  await askAll(
    context,
    recipients,
    "remote/known_hosts_change",
    ({ name }) => knownHostsChange(add.has(name) ? known : add, remove),
    ({ name }, answer) => {
      if (answer.ok) return;
      context.report.warning(
        `Unable to save known-hosts on node '${name}'. Run this command again when the node can be ` +
          `reached: ${explainFailure(name, answer)}`,
      );
    },
  );
}

/** The form of the request `remote/known_hosts_change`. */
export function knownHostsChange(
  add: ReadonlyMap<string, KnownHost>,
  remove: readonly string[],
): Record<string, string> {
  const entries = [...add].map(([name, { destinations, token }]) => [
    name,
    { dest_list: destinations, token },
  ]);
  const change = { known_hosts_add: Object.fromEntries(entries), known_hosts_remove: remove };
  return { data_json: JSON.stringify(change) };
}
