import { votesWithout } from "../../../foundations/base/mod.ts";
import type { PcsContext } from "../frame/context.ts";
import type { Options } from "../frame/options.ts";
import { CommandLineError } from "../frame/report.ts";
import { formatList } from "../frame/text.ts";
import { localVotes, takeQuorumAlong, type Votes } from "../quorum/votes.ts";
import { refuseStopThatResets } from "./check-watchdogs.ts";
import { failureText, type NodeFailure, tryAll } from "./everywhere.ts";
import { memberNames } from "./members.ts";

/**
 * How often a node that still drains its services is asked again after the request's time is up, as
 * in the original. systemd takes a second request to stop as one more to wait for the same stop.
 */
const DRAIN_PATIENCE = 15;

const FAILED = "unable to stop all nodes";

/** `cluster stop [--all | NODE...] [--force] [--pacemaker | --corosync]`. */
export async function clusterStop(
  context: PcsContext,
  argv: string[],
  options: Options,
): Promise<void> {
  options.allowOnly([
    "--wait",
    "--request-timeout",
    "--pacemaker",
    "--corosync",
    "--force",
    "--all",
  ]);
  const all = options.has("--all");
  if (all && argv.length > 0) {
    throw new CommandLineError("Cannot specify both --all and a list of nodes.");
  }
  if (!all && argv.length === 0) {
    await stopHere(context, options);
    return;
  }
  const members = await memberNames(context);
  const names = all ? members : argv;
  const strangers = names.filter((name) => !members.includes(name));
  if (strangers.length > 0) {
    context.die(`nodes ${formatList(strangers)} do not appear to exist in configuration`);
  }
  const someStay = members.some((name) => !names.includes(name));
  if (someStay && !options.force && (await takeQuorumAlong(context, names))) {
    context.die("Stopping the node(s) will cause a loss of the quorum, use --force to override");
  }
  if (someStay && !options.force) await refuseStopThatResets(context, names);
  await stopNodes(context, names);
}

/**
 * Every node that could be drained leaves the ring too, whatever became of the others: a ring left
 * behind would give quorum to the next node that boots, and be fenced by it.
 */
export async function stopNodes(context: PcsContext, names: readonly string[]): Promise<void> {
  const undrained = await stopComponent(context, names, "pacemaker");
  const drained = names.filter((name) => !undrained.has(name));
  if (undrained.size > 0) {
    const text = failureText(FAILED, undrained);
    if (drained.length === 0) context.die(text);
    context.report.error(text);
  }
  for (const [name, { reached }] of undrained) {
    const why = reached
      ? "its services are not known to have stopped, see 'pcs status' there"
      : "node is unreachable";
    context.writeError(`${name}: Not stopping cluster - ${why}\n`);
  }
  const stillInRing = await stopComponent(context, drained, "corosync");
  if (undrained.size + stillInRing.size > 0) context.die(failureText(FAILED, stillInRing));
}

/** Stops one daemon on all nodes at once; what went wrong, by node. */
export function stopComponent(
  context: PcsContext,
  names: readonly string[],
  component: "pacemaker" | "corosync",
): Promise<Map<string, NodeFailure>> {
  const done = (name: string): string => `${name}: Stopping Cluster (${component})...`;
  const form = { component, force: "1" };
  return tryAll(context, names, "remote/cluster_stop", form, done, DRAIN_PATIENCE);
}

/** Services are drained before the ring goes, here as in the units. */
async function stopHere(context: PcsContext, options: Options): Promise<void> {
  const both = !options.hasAny("--pacemaker", "--corosync");
  if (both && !options.force && (await context.env.service("corosync")).running) {
    if (lastOfQuorum(await localVotes(context))) {
      context.die("Stopping the node will cause a loss of the quorum, use --force to override");
    }
  }
  if (!options.force && (both || options.has("--corosync")))
    await refuseStopThatResets(context, null);
  for (const service of ["pacemaker", "corosync"]) {
    if (!both && !options.has(`--${service}`)) continue;
    context.writeError(`Stopping Cluster (${service})...\n`);
    const done = await context.env.serviceControl("stop", service);
    if (done.code !== 0) context.die(`Unable to stop ${service}: ${done.stderr.trim()}`);
  }
}

/** True when this node's vote is one that the quorum cannot spare, and others stay behind. */
function lastOfQuorum(votes: Votes | null): boolean {
  if (votes?.quorate !== true) return false;
  const left = votesWithout(
    votes,
    votes.members.filter(({ local }) => local),
  );
  return (
    votes.members.some((other) => !other.local && other.votes > 0) && left.total < votes.needed
  );
}
