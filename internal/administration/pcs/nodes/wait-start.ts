import type { PcsContext } from "../frame/context.ts";
import { localVotes, parseVotes } from "../quorum/votes.ts";
import { type Target, targets } from "./everywhere.ts";

const DEFAULT_TIMEOUT_S = 60 * 15;
const POLL_MS = 250;

/**
 * How long a node without quorum gets to find its peers before it counts as started all the same.
 * The original elects no DC sooner (dc-deadtime), and scripts that start node after node must go on.
 */
const ALONE_MS = 20_000;

/** How far a node has come. */
type Progress = "starting" | "inquorate" | "quorate";

/** What a node's `pacemaker_node_status` says when it takes part. */
function isOnline(body: string): boolean {
  try {
    const answer = JSON.parse(body) as { status?: string; data?: Record<string, boolean> };
    const data = answer.data ?? {};
    return answer.status === "success" && data["online"] === true && data["pending"] !== true;
  } catch {
    return false;
  }
}

/** Waits until nodes are online in the cluster; `names` null means this machine. */
export async function waitForStart(
  context: PcsContext,
  names: readonly string[] | null,
  waitSeconds: number,
): Promise<void> {
  if (context.dryRun) return;
  context.writeError("Waiting for node(s) to start...\n");
  const seconds = waitSeconds > 0 ? waitSeconds : DEFAULT_TIMEOUT_S;
  const { nodes } = context.env;
  const begun = nodes.elapsedMs();
  const label = (target: Target | null): string => (target === null ? "" : `${target.name}: `);
  const left = new Set<Target | null>(names === null ? [null] : await targets(context, names));
  const last = new Map<Target | null, Progress>();
  const look = async (target: Target | null): Promise<void> => {
    const progress = await (target === null ? progressHere(context) : progressOf(context, target));
    // A node that began alone is online, then meets the others and has to join their DC.
    const steady = last.get(target) === progress;
    last.set(target, progress);
    if (progress === "starting" || !steady) return;
    if (progress === "inquorate") {
      if (nodes.elapsedMs() - begun < ALONE_MS) return;
      context.report.warning(`${label(target)}There is no quorum yet, start the other nodes`);
    }
    context.writeError(`${label(target)}Started\n`);
    left.delete(target);
  };
  while (nodes.elapsedMs() - begun < seconds * 1000) {
    await Promise.all([...left].map(look));
    if (left.size === 0) return;
    await nodes.sleep(POLL_MS);
  }
  if (names === null) context.die("Waiting timeout");
  for (const target of left) context.writeError(`${label(target)}Waiting timeout\n`);
  context.die("unable to verify all nodes have started");
}

async function progressOf(context: PcsContext, { host }: Target): Promise<Progress> {
  const status = await context.env.nodes.call(host, "remote/pacemaker_node_status");
  if (!status.ok || !isOnline(status.body)) return "starting";
  const votes = await context.env.nodes.call(host, "remote/get_quorum_info");
  return votes.ok && parseVotes(votes.body)?.quorate === true ? "quorate" : "inquorate";
}

async function progressHere(context: PcsContext): Promise<Progress> {
  if (!(await onlineHere(context))) return "starting";
  return (await localVotes(context))?.quorate === true ? "quorate" : "inquorate";
}

async function onlineHere(context: PcsContext): Promise<boolean> {
  const name = (await context.env.tool(["crm_node", "-n"])).stdout.trim();
  const shown = await context.env.tool(["crm_mon", "-1", "--output-as=xml"]);
  const tag = [...shown.stdout.matchAll(/<node (name="[^"]*"[^>]*)>/g)]
    .map((match) => match[1]!)
    .find((text) => text.startsWith(`name="${name}"`));
  return tag !== undefined && / online="true"/.test(tag) && !/ pending="true"/.test(tag);
}
