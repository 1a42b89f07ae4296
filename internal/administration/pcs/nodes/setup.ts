import type { PcsContext } from "../frame/context.ts";
import type { Options } from "../frame/options.ts";
import { explainFailure } from "./access.ts";
import { checkHosts } from "./check-hosts.ts";
import { destroyClusters } from "./destroy.ts";
import { askAll, onAll, type Target, targets } from "./everywhere.ts";
import { removeSettings, sendFiles } from "./files.ts";
import { knownHostsChange } from "./tokens.ts";
import { waitForStart } from "./wait-start.ts";

const KEY_BYTES = 256;

/**
 * `cluster setup` on the machines themselves: nodes that are in a cluster refuse unless forced,
 * what was there is destroyed, then keys and corosync.conf are sent.
 */
export async function setUpNodes(
  context: PcsContext,
  names: readonly string[],
  corosyncConf: string,
  options: Options,
): Promise<void> {
  const wait = options.waitSeconds();
  const nodes = await targets(context, names);
  await checkHosts(context, nodes, options.force);
  await destroyClusters(context, nodes);
  await shareKnownHosts(context, nodes);
  await removeSettings(context, nodes);
  if (!options.has("--no-keys-sync")) {
    const key = () => context.env.nodes.randomKey(KEY_BYTES);
    await sendFiles(context, nodes, [
      { id: "corosync authkey", type: "corosync_authkey", content: key() },
      { id: "pacemaker authkey", type: "pcmk_remote_authkey", content: key() },
    ]);
  }
  await sendFiles(context, nodes, [
    { id: "corosync.conf", type: "corosync_conf", content: corosyncConf },
  ]);
  context.report.info("Cluster has been successfully set up.");
  await afterwards(context, nodes, options, wait);
}

/** Every member may talk to every other afterwards. */
export async function shareKnownHosts(
  context: PcsContext,
  nodes: readonly Target[],
  recipients: readonly Target[] = nodes,
): Promise<void> {
  const form = knownHostsChange(new Map(nodes.map(({ name, host }) => [name, host])), []);
  await askAll(
    context,
    recipients,
    "remote/known_hosts_change",
    () => form,
    (target, answer) => {
      if (!answer.ok) context.report.error(explainFailure(target.name, answer));
    },
  );
  context.report.stopOnErrors();
}

async function afterwards(
  context: PcsContext,
  nodes: readonly Target[],
  options: Options,
  wait: number,
): Promise<void> {
  if (options.has("--enable")) {
    context.report.info(
      "Enabling cluster on hosts: " + nodes.map((n) => `'${n.name}'`).join(", ") + "...",
    );
    await onAll(
      context,
      nodes.map(({ name }) => name),
      "remote/cluster_enable",
      {},
      (name) => `${name}: Cluster enabled`,
      "unable to enable all nodes",
    );
  }
  if (!options.has("--start")) return;
  context.report.info(
    "Starting cluster on hosts: " + nodes.map((n) => `'${n.name}'`).join(", ") + "...",
  );
  await onAll(
    context,
    nodes.map(({ name }) => name),
    "remote/cluster_start",
    {},
    (name) => `${name}: Starting Cluster...`,
    "unable to start all nodes",
  );
  if (wait >= 0)
    await waitForStart(
      context,
      nodes.map((node) => node.name),
      wait,
    );
}
