/** What keeps a drill from starting, and what ends it. */
import {
  aboutOf,
  type Facts,
  type Finding,
  failuresSince,
  failureText,
  healthLostSince,
  judge,
  type Operation,
  replicasBehind,
} from "../status/mod.ts";

/** A drill adds outages on purpose, so it needs a cluster that is in order. Null if nothing is in its way. */
export function obstacleIn(facts: Facts): string | null {
  const { findings, maintenance, engine } = judge(facts);
  const grave = findings.find(({ severity }) => severity === "critical");
  if (engine !== "running") return findings[0]?.text ?? engine;
  return (
    sentenceOf(grave ?? replicasBehind(facts)[0]) ??
    (maintenance ? "The cluster is in maintenance mode" : null)
  );
}

function sentenceOf(found: Finding | undefined): string | null {
  if (found === undefined) return null;
  return found.detail === "" ? found.text : `${found.text} (${found.detail})`;
}

/** What the steps of a drill touch. */
export interface Scope {
  /** The resources that they interrupt. */
  resources: string[];
  /** The nodes where those start. */
  targets: string[];
  fenced?: string;
}

/** Findings about one failure each, which matter only to a drill that causes that failure. */
const OF_ONE_FAILURE = ["no-failover", "split-runs-twice", "single-point-of-failure"];

/** The first critical finding of `muster check` that concerns the steps; null if none does. */
export function objectionTo(
  { resources, targets, fenced }: Scope,
  findings: readonly Finding[],
): string | null {
  const concerns = (found: Finding): boolean => {
    const isOn = (names: string[]): boolean =>
      found.nodes.length === 0 || found.nodes.some((node) => names.includes(node));
    if (OF_ONE_FAILURE.includes(found.kind)) return found.subject === fenced;
    if (found.resources.some((id) => resources.includes(id)) && isOn(targets)) return true;
    const isOfCluster = found.resources.length === 0 || aboutOf(found) === "fencing";
    return fenced !== undefined && isOfCluster && isOn([fenced]);
  };
  const found = findings.find((each) => each.severity === "critical" && concerns(each));
  return found === undefined
    ? null
    : `${sentenceOf(found)}. Repair or acknowledge the finding ${found.id}; see 'muster check'`;
}

/** What a plan cannot know about the replicas of the resources that it touches. */
export function replicationDoubts({ resources }: Facts, scope: Scope): string[] {
  return resources.flatMap(({ id, agent, replicas = [] }) => {
    if (replicas.length === 0 || !scope.resources.includes(id)) return [];
    return replicas.some(({ state }) => state === "unknown")
      ? `Whether the replicas of ${id} are in sync: muster cannot read that from the agent ${agent}. Check it yourself, because promoting a replica that is behind loses data.`
      : `Whether the replication of ${id} has broken since its last monitor, which found it in sync.`;
  });
}

/** Why the cluster is not as healthy as before; null if it is. A fenced remote node leaves a failure of its connection behind. */
export function notRecovered(before: Facts, now: Facts, fenced?: string): string | null {
  return sentenceOf(
    healthLostSince(before, now).find(
      ({ kind, subject }) => kind !== "failed-before" || subject !== fenced,
    ),
  );
}

/** The first thing that has failed since `before`, apart from the loss of the node `fenced`; null if nothing has. */
export function troubleSince(before: Facts, now: Facts, fenced?: string): string | null {
  const isOfFenced = ({ resource, node }: Operation): boolean =>
    [resource, node].includes(fenced ?? "");
  const failure = failuresSince(before.failures, now.failures).findLast(
    (each) => !isOfFenced(each),
  );
  if (failure !== undefined) return failureText(failure);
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
