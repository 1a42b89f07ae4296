/** Tells on standard error which services a real command takes down without naming them, and what failed while it waited. */

import { otherJob } from "../../../foundations/cib/mod.ts";
import { english } from "../../../foundations/messages/mod.ts";
import type { Element } from "../../../foundations/xml/mod.ts";
import { ClusterCopy, placementOf, resourcesLost } from "../../../reports/forecast/mod.ts";
import {
  failuresOf,
  failuresSince,
  failureText,
  replicasBehind,
} from "../../../reports/status/mod.ts";
import { snapshotOf } from "../../work/mod.ts";
import { copyCluster } from "../dry-run/copy.ts";
import { objectionsTo } from "../dry-run/objections.ts";
import { predict } from "../dry-run/predict.ts";
import { quorumText } from "../quorum/votes.ts";
import type { PcsContext } from "./context.ts";
import { localNow } from "./local-time.ts";

const MOST_NAMED = 10;

/** Runs `verb`, which carries out the command `words`. */
export async function withSideEffects(
  context: PcsContext,
  words: readonly string[],
  verb: () => Promise<void>,
): Promise<void> {
  const { env, options } = context;
  const before = await env.cib.read();
  if (!before.ok || (await env.cib.isPartial?.())) return verb();
  const job = otherJob(before.value, env.nowMs);
  if (job !== null) context.report.warning(`This may disturb planned work: ${english(job)}`);
  const [noun, action, ...names] = words;
  if (noun === "cluster" && action === "stop") {
    // Afterwards, this node may have no cluster to ask.
    const stopped = await attempt(context, () => withoutNodes(context, before.value, names));
    await verb();
    return stopped && attempt(context, () => warnOfLosses(context, before.value, stopped, []));
  }
  let isDone = false;
  try {
    await verb();
    isDone = true;
  } finally {
    const after = await env.cib.read();
    if (after.ok && (isDone || after.value.get("epoch") !== before.value.get("epoch"))) {
      await attempt(context, async () => {
        const copy = new ClusterCopy(after.value, localNow(env));
        if (options.has("--wait") || action === "restart")
          await warnOfFailures(context, before.value, copy);
        // Who bans or moves a resource wants it to run elsewhere.
        const meansToStop = noun !== "node" && !/^(ban|move)/.test(action ?? "");
        warnOfLosses(context, before.value, copy, meansToStop ? names : []);
      });
    }
  }
}

/** Before a command that moves services. It is tried out only if the cluster has something that a move could harm. */
export async function warnOfHarm(
  context: PcsContext,
  verb: Parameters<typeof predict>[0],
): Promise<void> {
  const { env } = context;
  const read = env.isOwnCommand ? null : await env.cib.read();
  if (!read?.ok) return;
  await attempt(context, async () => {
    const { cib, facts } = snapshotOf(
      new ClusterCopy(read.value, localNow(env)).original.cib,
      localNow(env),
    );
    const checked = (await env.lastFindings?.()) ?? [];
    const isDelicate =
      replicasBehind(facts).length > 0 ||
      checked.some(({ kind, trait }) => kind === "data-stays-behind" || trait === "cannot-run");
    if (!isDelicate) return;
    const { forecast } = await predict(
      verb,
      { ...env, isOwnCommand: true },
      { out() {}, err() {} },
      false,
    );
    for (const text of forecast ? await objectionsTo(env, cib, forecast) : [])
      context.report.warning(text);
  });
}

/** A CIB that the scheduler cannot read must not fail the command that may repair it. */
async function attempt<T>(
  context: PcsContext,
  forecast: () => T | Promise<T>,
): Promise<T | undefined> {
  try {
    return await forecast();
  } catch (error) {
    context.report.warning(`Unable to tell what this command stops: ${(error as Error).message}`);
    return undefined;
  }
}

async function withoutNodes(
  { env }: PcsContext,
  cib: Element,
  names: string[],
): Promise<ClusterCopy> {
  const votes = await quorumText(env.tool);
  const copy = copyCluster(cib, localNow(env), votes);
  for (const name of names.length > 0
    ? names
    : [(await env.tool(["crm_node", "-n"])).stdout.trim()])
    copy.stopNode(name);
  return copy;
}

async function warnOfFailures(
  context: PcsContext,
  before: Element,
  after: ClusterCopy,
): Promise<void> {
  const { original } = new ClusterCopy(before, after.options);
  const failures = failuresSince(failuresOf(original), failuresOf(after.original));
  for (const failure of failures.slice(0, MOST_NAMED))
    context.report.warning(`While pcs waited, ${failureText(failure)}`);
  const lines = failures.length > 0 && (await context.env.lastLines?.(failures));
  if (lines) context.report.info(lines);
}

function warnOfLosses(
  context: PcsContext,
  before: Element,
  after: ClusterCopy,
  named: string[],
): void {
  if (context.options.has("--all")) return;
  const untouched = new ClusterCopy(before, after.options);
  const lost = resourcesLost(untouched.original, placementOf(after.settle()), named);
  if (lost.length === 0) return;
  const anyway = resourcesLost(untouched.original, placementOf(untouched.settle()));
  const caused = lost.filter((name) => !anyway.includes(name));
  if (caused.length === 0) return;
  const more = caused.length > MOST_NAMED ? ` and ${caused.length - MOST_NAMED} more` : "";
  context.report.warning(
    `After this command, no node runs ${caused.slice(0, MOST_NAMED).join(", ")}${more}. See 'muster status'`,
  );
}
