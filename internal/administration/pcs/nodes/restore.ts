/** `muster node restore`: a fresh backup of this node, restored on another. The cluster's configuration does not change. */
import { shell } from "../../../foundations/base/mod.ts";
import { type ConfSection, lastValue, parseConf } from "../../../foundations/corosync-conf/mod.ts";
import { boothFilesToShare } from "../booth/transfer.ts";
import { backupEntries } from "../config/backup.ts";
import { backupGaps } from "../config/backup-gaps.ts";
import { restoreOnNodes } from "../config/restore-all.ts";
import { readCorosyncConf } from "../corosync/file.ts";
import type { PcsContext } from "../frame/context.ts";
import type { PcsEnvironment } from "../frame/environment.ts";
import { Options } from "../frame/options.ts";
import { forceable } from "../frame/report.ts";
import { type Output, runAsVerb } from "../frame/run.ts";
import { localVotes } from "../quorum/votes.ts";
import { explainFailure } from "./access.ts";
import { clusterEnable } from "./enable.ts";
import { type Target, targets } from "./everywhere.ts";
import { sendFiles } from "./files.ts";
import { hostAuth } from "./host.ts";
import { namesIn } from "./members.ts";
import { shareKnownHosts } from "./setup.ts";
import { clusterStart } from "./start.ts";
import { stopNodes } from "./stop.ts";

/** Resolves to the exit code. */
export function restoreNode(
  name: string,
  { start, force }: { start: boolean; force: boolean },
  env: PcsEnvironment,
  output: Output,
): Promise<number> {
  return runAsVerb(env, output, async (context) => {
    if (!env.user.isRoot) context.die("only root can restore a node");
    const conf = await readCorosyncConf(context);
    await requireAbsentMember(context, conf, name, force);
    const node = await authenticated(context, name);
    await refuseOtherCluster(context, conf, node, force);
    const entries = await backupEntries(context);
    // With an outdated key or node list, its daemons may be running on their own.
    await stopNodes(context, [name]);
    await restoreOnNodes(context, [node], entries);
    await shareKnownHosts(context, await targets(context, [...(await env.nodes.known()).keys()]), [
      node,
    ]);
    const booth = await boothFilesToShare(context);
    if (booth.length > 0) await sendFiles(context, [node], booth);
    for (const text of backupGaps(entries)) context.report.warning(text);
    if ((await env.service("pacemaker")).enabled)
      await clusterEnable(context, [name], context.options);
    if (start) await clusterStart(context, [name], new Options(new Map([["--wait", null]])));
    const next = start ? "Run" : `Run '${shell`pcs cluster start ${name}`}', and then`;
    context.print(
      `${name} is restored. ${next} 'muster check' to see whether it has all that your services need.`,
    );
  });
}

async function requireAbsentMember(
  context: PcsContext,
  conf: ConfSection,
  name: string,
  force: boolean,
): Promise<void> {
  const names = namesIn(context, conf);
  if (!names.includes(name))
    context.die(
      `'${name}' is not one of the cluster nodes ${names.join(", ")}. To add a node, use 'pcs cluster node add'`,
    );
  const votes = await localVotes(context);
  if (votes?.members.some((member) => member.name === name))
    context.die(
      `${name} is running in the cluster. To replace its files, run '${shell`pcs cluster stop ${name}`}', and then this command on another node`,
    );
  if (votes?.quorate !== true)
    context.report.add(
      forceable(
        force,
        `This node has no quorum, so its configuration may be older than that of ${name}`,
      ),
    );
  context.report.stopOnErrors();
}

/** A machine that was installed anew does not know our token. */
async function authenticated(context: PcsContext, name: string): Promise<Target> {
  const { nodes, user } = context.env;
  const host = (await nodes.known()).get(name);
  const answer = host && (await nodes.call(host, "remote/check_auth"));
  if (answer?.ok === false && (answer.layer !== "authentication" || !user.atTerminal))
    context.die(explainFailure(name, answer));
  if (answer?.ok !== true && user.atTerminal) {
    context.report.info(`Logging in to ${name} as hacluster...`);
    const address = (host?.destinations ?? [])
      .slice(0, 1)
      .map(({ addr, port }) => `addr=${addr.includes(":") ? `[${addr}]` : addr}:${port}`);
    await hostAuth(context, [name, ...address], new Options(new Map([["-u", "hacluster"]])));
  }
  return (await targets(context, [name]))[0]!;
}

async function refuseOtherCluster(
  context: PcsContext,
  ours: ConfSection,
  { name, host }: Target,
  force: boolean,
): Promise<void> {
  const answer = await context.env.nodes.call(host, "remote/get_corosync_conf");
  if (!answer.ok && answer.layer !== "refused") context.die(explainFailure(name, answer));
  const theirs = answer.ok ? parseConf(answer.body) : null;
  if (theirs?.ok !== true) return;
  const key = [ours, theirs.value].every((conf) => lastValue(conf, "totem", "cluster_uuid"))
    ? "cluster_uuid"
    : "cluster_name";
  if (lastValue(theirs.value, "totem", key) === lastValue(ours, "totem", key)) return;
  context.report.add(
    forceable(force, `${name} belongs to another cluster: its corosync.conf has another ${key}`),
  );
  context.report.stopOnErrors();
}
