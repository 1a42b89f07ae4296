import type { ConfSection } from "../../../foundations/corosync-conf/mod.ts";
import type { PcsContext } from "../frame/context.ts";
import { byCodePoint, formatList } from "../frame/text.ts";
import type { NodeAnswer } from "./access.ts";
import { askAll, targets } from "./everywhere.ts";
import { parse } from "./files.ts";
import { memberNames, namesIn } from "./members.ts";

/**
 * For changes that no running Corosync can take: stops unless it is down on all nodes. These are the
 * nodes of `conf`, else of this machine's corosync.conf.
 */
export async function requireStopped(
  context: PcsContext,
  skipOffline: boolean,
  conf?: ConfSection,
): Promise<void> {
  const names = conf === undefined ? await memberNames(context) : namesIn(context, conf);
  const nodes = await targets(context, names);
  const running: string[] = [];
  context.report.info("Checking that corosync is not running on nodes...");
  await askAll(
    context,
    nodes,
    "remote/check_host",
    () => ({}),
    ({ name }, answer) => {
      const runs = ringRuns(answer);
      if (runs === false) context.report.info(`Corosync is not running on node '${name}'`);
      else if (runs === true) {
        context.report.error(`Corosync is running on node '${name}'`);
        running.push(name);
      } else {
        const text = `Unable to check if corosync is running on node '${name}'`;
        if (skipOffline) context.report.warning(text);
        else context.report.error(text, "--skip-offline");
      }
    },
  );
  if (running.length > 0) {
    const sorted = running.sort(byCodePoint);
    const words = sorted.map((name) => `'${name}'`).join(" ");
    const nodesText = sorted.length === 1 ? "node" : "nodes";
    context.report.error(
      `Corosync is running on ${nodesText} ${formatList(sorted)}. Requested change can only be made if ` +
        `the cluster is stopped. In order to proceed, stop the cluster. Run "pcs cluster stop ` +
        `${words}" to stop the ${nodesText} or "pcs cluster stop --all" to stop the whole cluster.`,
    );
  }
  context.report.stopOnErrors();
}

/** Whether a member that can be asked runs Corosync. */
export async function runsSomewhere(context: PcsContext): Promise<boolean> {
  const known = await context.env.nodes.known();
  const hosts = (await memberNames(context)).flatMap((name) => known.get(name) ?? []);
  const asked = hosts.map((host) => context.env.nodes.call(host, "remote/check_host"));
  return (await Promise.all(asked)).some(ringRuns);
}

export function ringRuns(answer: NodeAnswer): boolean | undefined {
  type Host = { services?: { corosync?: { running?: boolean } } };
  return answer.ok ? parse<Host>(answer.body)?.services?.corosync?.running : undefined;
}
