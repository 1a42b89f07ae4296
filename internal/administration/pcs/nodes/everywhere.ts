import { shell } from "../../../foundations/base/mod.ts";
import type { PcsContext } from "../frame/context.ts";
import { LibraryError } from "../frame/report.ts";
import { byCodePoint, formatList, plural } from "../frame/text.ts";
import { explainFailure, type KnownHost, type NodeAnswer } from "./access.ts";

/** A node that can be talked to. */
export interface Target {
  name: string;
  host: KnownHost;
}

/** Why a node did not do what it was asked. */
export interface NodeFailure {
  line: string;
  /** It took the request, and failed or is still at it. */
  reached: boolean;
}

export const CONF_WRITTEN = "the new corosync.conf was written";

/** What a node has changed in its configuration when it answers one of these requests with success. */
const CHANGES = new Map([
  ["remote/cluster_destroy", "the cluster was stopped and its configuration removed"],
  ["remote/cluster_enable", "the cluster was enabled at boot"],
  ["remote/cluster_disable", "the cluster was disabled at boot"],
  ["remote/set_corosync_conf", CONF_WRITTEN],
  ["remote/set_certs", "the certificate of pcsd was replaced"],
]);

export function failureText(heading: string, failures: ReadonlyMap<string, NodeFailure>): string {
  return [heading, ...[...failures.values()].map(({ line }) => line)].join("\n");
}

/** What pcs says of hosts that it was not authenticated to, with the command that helps. */
export function unknownHosts(names: readonly string[]): string {
  const them = formatList(names);
  const host = plural(names, "host");
  return (
    `${plural(names, "Host")} ${them} ${plural(names, "is")} not known to pcs, try to ` +
    `authenticate the ${host} using '${shell`pcs host auth ${names}`}' command`
  );
}

/**
 * The targets of some node names, all known; with one unknown the verb ends with the original's
 * error and the command that helps.
 */
export async function targets(context: PcsContext, names: readonly string[]): Promise<Target[]> {
  const known = await context.env.nodes.known();
  const missing = names.filter((name) => !known.has(name)).sort(byCodePoint);
  if (missing.length > 0) {
    context.report.error(unknownHosts(missing));
    throw new LibraryError();
  }
  return names.map((name) => ({ name, host: known.get(name)! }));
}

/**
 * Asks all targets at once; `heard` is called as answers come. Answers in the order of targets. One
 * that has the request and does not answer in time is asked up to `patience` more times.
 */
export async function askAll(
  context: PcsContext,
  all: readonly Target[],
  path: string,
  form: (target: Target) => Record<string, string>,
  heard: (target: Target, answer: NodeAnswer) => void,
  patience = 0,
): Promise<NodeAnswer[]> {
  return Promise.all(
    all.map(async (target) => {
      const ask = () => context.env.nodes.call(target.host, path, form(target));
      let answer = await ask();
      for (let left = patience; left > 0 && !answer.ok && answer.layer === "timeout"; left -= 1) {
        answer = await ask();
      }
      const change = answer.ok ? CHANGES.get(path) : undefined;
      if (change !== undefined) context.completed.add(change, target.name);
      heard(target, answer);
      return answer;
    }),
  );
}

/**
 * The nodes that answer now. A change that must reach all of them or none asks this first: with one
 * missing the verb ends before anything is changed, unless the user said to leave such nodes out.
 */
export async function reachable(
  context: PcsContext,
  names: readonly string[],
  skipOffline: boolean,
): Promise<Target[]> {
  const known = await context.env.nodes.known();
  const unknown = skipOffline ? names.filter((name) => !known.has(name)) : [];
  if (unknown.length > 0) context.report.warning(unknownHosts(unknown));
  const all = await targets(
    context,
    names.filter((name) => !unknown.includes(name)),
  );
  const answers = await askAll(
    context,
    all,
    "remote/check_auth",
    () => ({}),
    ({ name }, answer) => {
      if (!answer.ok) reportOffline(context, explainFailure(name, answer), skipOffline);
    },
  );
  context.report.stopOnErrors();
  return all.filter((_, at) => answers[at]!.ok);
}

/** An error that `--skip-offline` turns into a warning. */
export function reportOffline(context: PcsContext, text: string, skipOffline: boolean): void {
  if (skipOffline) context.report.warning(text);
  else context.report.error(text, "--skip-offline");
}

/**
 * The same request to all nodes, with a line for each as it answers. One that fails, or is not known
 * to pcs, holds up no other. What went wrong, by node.
 */
export async function tryAll(
  context: PcsContext,
  names: readonly string[],
  path: string,
  form: Record<string, string>,
  done: (name: string) => string,
  patience = 0,
): Promise<Map<string, NodeFailure>> {
  const failures = new Map<string, NodeFailure>();
  const fail = (name: string, line: string, reached = false): void => {
    failures.set(name, { line, reached });
    context.writeError(`${line}\n`);
  };
  const known = await context.env.nodes.known();
  for (const name of names) if (!known.has(name)) fail(name, unknownHosts([name]));
  await askAll(
    context,
    await targets(
      context,
      names.filter((name) => known.has(name)),
    ),
    path,
    () => form,
    ({ name }, answer) => {
      if (answer.ok) context.writeError(`${done(name)}\n`);
      else fail(name, explainFailure(name, answer), ["refused", "timeout"].includes(answer.layer));
    },
    patience,
  );
  return failures;
}

/** As {@link tryAll}, and ends the verb with an error that repeats what went wrong. */
export async function onAll(
  context: PcsContext,
  names: readonly string[],
  path: string,
  form: Record<string, string>,
  done: (name: string) => string,
  failed: string,
): Promise<void> {
  const failures = await tryAll(context, names, path, form, done);
  if (failures.size > 0) context.die(failureText(failed, failures));
}
