/** Adds, changes and removes the quorum device of a real cluster, which keeps its quorum meanwhile. */
import { Limits } from "../../../foundations/base/mod.ts";
import { type ConfSection, lastValue, printConf } from "../../../foundations/corosync-conf/mod.ts";
import { readCorosyncConf, writeCorosyncConf } from "../corosync/file.ts";
import { nodesOf, quorumDevice } from "../corosync/model.ts";
import type { PcsContext } from "../frame/context.ts";
import { error, LibraryError } from "../frame/report.ts";
import { formatList } from "../frame/text.ts";
import { requireStartable } from "../nodes/check-startable.ts";
import { CONF_WRITTEN, reachable, type Target } from "../nodes/everywhere.ts";
import { namesIn } from "../nodes/members.ts";
import { parseVotes } from "../quorum/votes.ts";
import { distributeCertificates, onNodes } from "./certificates.ts";
import { HEURISTICS_FAIL, localDeviceStatus } from "./service.ts";

const POLL_MS = 250;
const HEADINGS = { enable: "Enabling", disable: "Disabling", start: "Starting", stop: "Stopping" };

/** A change of corosync.conf: the file before and after it. */
export interface DeviceChange {
  before: ConfSection;
  after: ConfSection;
  skipOffline: boolean;
}

/**
 * The daemons start before the file changes: they wait for it, and vote within the moment for which the
 * ring keeps its quorum over a reload.
 */
export async function rollOutDevice(context: PcsContext, change: DeviceChange): Promise<void> {
  const nodes = await nodesFor(context, change);
  await certify(context, change.after, nodes);
  try {
    await tryArbitrator(context, change.after, nodes);
    await command(context, nodes, "enable");
    await command(context, nodes, "start");
    await switchOver(context, change, nodes);
  } catch (failure) {
    if (!context.completed.has(CONF_WRITTEN))
      await attempt(context, () => dismantle(context, nodes));
    throw failure;
  }
}

/** The daemons follow the reload by themselves. */
export async function changeDevice(context: PcsContext, change: DeviceChange): Promise<void> {
  const nodes = await nodesFor(context, change);
  await tryArbitrator(context, change.after, nodes);
  await command(context, nodes, "start");
  await switchOver(context, change, nodes);
}

/** The file goes first: a node that is alone needs the vote until `two_node` is back. */
export async function withdrawDevice(context: PcsContext, change: DeviceChange): Promise<void> {
  const nodes = await nodesFor(context, change);
  await writeCorosyncConf(context, change.after, change.skipOffline);
  await dismantle(context, nodes);
}

/** Gives nodes their certificates, if the cluster has a quorum device. */
export async function certify(
  context: PcsContext,
  conf: ConfSection,
  nodes: readonly Target[],
): Promise<void> {
  const host = quorumDevice(conf)?.modelOptions.get("host");
  if (host === undefined) return;
  await distributeCertificates(
    context,
    nodes,
    host,
    lastValue(conf, "totem", "cluster_name") ?? "",
  );
}

async function nodesFor(context: PcsContext, change: DeviceChange): Promise<Target[]> {
  await requireStartable(context, change.after);
  return reachable(context, namesIn(context, change.after), change.skipOffline);
}

async function command(
  context: PcsContext,
  nodes: readonly Target[],
  verb: keyof typeof HEADINGS,
): Promise<void> {
  context.report.info(`${HEADINGS[verb]} corosync-qdevice...`);
  await onNodes(
    context,
    nodes,
    `qdevice_client_${verb}`,
    () => ({}),
    (answer) => answer || null,
  );
}

async function dismantle(context: PcsContext, nodes: readonly Target[]): Promise<void> {
  await command(context, nodes, "disable");
  await command(context, nodes, "stop");
  context.report.info("Removing qdevice certificates from nodes...");
  await onNodes(
    context,
    nodes,
    "qdevice_net_client_destroy",
    () => ({}),
    () => "Succeeded",
  );
}

/** Each node connects once, with its certificate and the new options. */
async function tryArbitrator(
  context: PcsContext,
  conf: ConfSection,
  nodes: readonly Target[],
): Promise<void> {
  const members = nodesOf(conf);
  const form = ({ name }: Target): Record<string, string> => {
    const at = members.findIndex((member) => member.name === name);
    return { corosync_conf: printConf(conf), node_id: members[at]?.nodeid ?? String(at + 1) };
  };
  await onNodes(context, nodes, "qdevice_net_client_check", form, () => null);
}

/** Puts the new file into effect, and the old one again unless the device then votes. */
async function switchOver(
  context: PcsContext,
  { before, after, skipOffline }: DeviceChange,
  nodes: readonly Target[],
): Promise<void> {
  try {
    await writeCorosyncConf(context, after, skipOffline);
    if (!context.dryRun) await awaitVotes(context, nodes);
  } catch (failure) {
    if (!context.completed.has(CONF_WRITTEN)) throw failure;
    context.report.info("Restoring the previous corosync.conf...");
    await attempt(context, async () => {
      await readCorosyncConf(context);
      await writeCorosyncConf(context, before, true);
      context.completed.remove(CONF_WRITTEN);
    });
    throw failure;
  }
  // A mistyped command costs no vote, so nothing else would show it.
  if (!context.dryRun && (await localDeviceStatus(context)).heuristicsFail)
    context.report.warning(HEURISTICS_FAIL);
}

/** A step that takes something back. Its failure must not hide the one that made it necessary. */
async function attempt(context: PcsContext, step: () => Promise<void>): Promise<void> {
  try {
    await context.report.apart(step);
  } catch (failure) {
    const reports = failure instanceof LibraryError ? failure.reports : [];
    for (const { text } of reports) context.report.warning(text);
  }
}

async function awaitVotes(context: PcsContext, nodes: readonly Target[]): Promise<void> {
  const access = context.env.nodes;
  const deadlineMs = access.elapsedMs() + Limits.qdeviceVoteWaitMs;
  const lacksVote = async ({ name, host }: Target): Promise<string[]> => {
    const answer = await access.call(host, "remote/get_quorum_info");
    const votes = answer.ok ? parseVotes(answer.body) : null;
    // A node whose ring does not run has no votes at all.
    return votes === null || votes.device?.casts === true ? [] : [name];
  };
  for (;;) {
    const lacking = (await Promise.all(nodes.map(lacksVote))).flat();
    if (lacking.length === 0) return;
    if (access.elapsedMs() >= deadlineMs) {
      const hint = "'journalctl -u corosync-qdevice' there tells why";
      throw new LibraryError(
        error(`The quorum device does not vote on ${formatList(lacking)}: ${hint}`),
      );
    }
    await access.sleep(POLL_MS);
  }
}
