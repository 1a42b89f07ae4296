/** What keeps a drill from starting, and what ends it. */
import { type Facts, FINDINGS, type Operation, type Overview } from "../overview/mod.ts";

/** A drill adds outages on purpose, so it needs a cluster that is in order. Null if nothing is in its way. */
export function obstacleIn(overview: Overview): string | null {
  const { findings, maintenance, engine } = overview;
  // Only what is wrong now counts. What a check predicts is a reason for a drill.
  const grave = findings.find(
    ({ kind, severity }) => severity === "critical" && Object.hasOwn(FINDINGS, kind),
  );
  if (engine !== "running" || grave !== undefined) return (grave ?? findings[0])?.text ?? engine;
  return maintenance ? "The cluster is in maintenance mode" : null;
}

/** The first thing that has failed since `before`, apart from the loss of the node `fenced`; null if nothing has. */
export function troubleSince(before: Facts, now: Facts, fenced?: string): string | null {
  const keyOf = ({ resource, node, action, at }: Operation): string =>
    `${resource} ${node} ${action} ${at}`;
  const known = new Set(before.failures.map(keyOf));
  const isOfFenced = ({ resource, node }: Operation): boolean =>
    [resource, node].includes(fenced ?? "");
  const failure = now.failures.findLast((each) => !known.has(keyOf(each)) && !isOfFenced(each));
  if (failure !== undefined) {
    const { action, resource, node, result, reason } = failure;
    return `the ${action} of ${resource} on ${node} failed: ${result}${reason && ` (${reason})`}`;
  }
  // The loss of a remote node is a failed monitor, and a guest node goes down with its own move.
  const membersUp = ({ nodes }: Facts): string[] =>
    nodes
      .filter(({ type, state }) => type === "member" && state !== "offline" && state !== "unclean")
      .map(({ name }) => name);
  const stillUp = membersUp(now);
  const lost = membersUp(before).find((name) => name !== fenced && !stillUp.includes(name));
  if (lost !== undefined) return `${lost} has left the cluster`;
  return now.quorate ? null : "this node has lost quorum";
}
