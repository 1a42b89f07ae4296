import { confirmed } from "../frame/confirm.ts";
import type { PcsContext } from "../frame/context.ts";
import type { Options } from "../frame/options.ts";
import { CommandLineError } from "../frame/report.ts";
import { formatList } from "../frame/text.ts";
import { refuseStillRunning } from "../nodes/still-running.ts";
import { confirmDown } from "../stonith/fence.ts";
import { absentNodes, localVotes } from "./votes.ts";

const POLL_MS = 100;
const POLLS = 20;

/** `quorum unblock [--yes]`: the nodes that have not been seen yet are off; go on without them. */
export async function quorumUnblock(
  context: PcsContext,
  argv: string[],
  options: Options,
): Promise<void> {
  options.allowOnly(["--force", "--yes"]);
  if (argv.length > 0) throw new CommandLineError();
  const absent = await awaitedNodes(context);
  const danger =
    `If node(s) ${formatList(absent)} are not powered off or they do have access to shared ` +
    "resources, data corruption and/or cluster failure may occur";
  if (!confirmed(context, danger, options)) return;
  // A node may have booted while the user thought it over.
  const stillAbsent = await awaitedNodes(context);
  await refuseStillRunning(context, stillAbsent, options.force);
  // Before the quorum comes: with it the cluster would begin to fence them.
  for (const node of absent.filter((name) => stillAbsent.includes(name))) {
    await confirmDown(context, node);
    context.completed.add(`node '${node}' was confirmed as fenced`);
  }
  const cancel = ["corosync-cmapctl", "-s", "quorum.cancel_wait_for_all", "u8", "1"];
  if ((await context.env.tool(cancel)).code !== 0)
    context.die("unable to cancel waiting for nodes");
  if (context.dryRun) return;
  await checkOutcome(context);
  context.writeError("Quorum unblocked\nWaiting for nodes canceled\n");
}

async function waitsForAll(context: PcsContext): Promise<boolean> {
  const key = "runtime.votequorum.wait_for_all_status";
  const { code, stdout, stderr } = await context.env.tool(["corosync-cmapctl", "-g", key]);
  if (code === 0) return stdout.split("=").at(-1)?.trim() === "1";
  if ((stdout + stderr).includes("CS_ERR_NOT_EXIST")) return false;
  return context.die("unable to check quorum status");
}

async function awaitedNodes(context: PcsContext): Promise<string[]> {
  if (!(await waitsForAll(context)))
    context.die("cluster is not waiting for nodes to establish quorum");
  const votes = await localVotes(context);
  if (votes === null) context.die("unable to check quorum status");
  const absent = await absentNodes(context, votes);
  if (absent.length === 0) context.die("no unjoined nodes found");
  return absent.map(
    ({ nodeid, name }) =>
      name ?? context.die(`node ${nodeid} has no name in corosync.conf, set it and try again`),
  );
}

/** The ring of an earlier release takes the request and does nothing; a minority stays one. */
async function checkOutcome(context: PcsContext): Promise<void> {
  for (let poll = 0; poll < POLLS; poll++) {
    if ((await localVotes(context))?.quorate === true) return;
    await context.env.nodes.sleep(POLL_MS);
  }
  const advice = "use 'pcs quorum expected-votes' to continue with the nodes that are online";
  if (await waitsForAll(context)) context.die(`unable to cancel waiting for nodes, ${advice}`);
  context.report.warning(`There are still too few votes for a quorum, ${advice}`);
}
