import { neverStartedState } from "../../../engine/controller/mod.ts";
import { ExitCode, shell } from "../../../foundations/base/mod.ts";
import { type ConfSection, lastValue, parseConf } from "../../../foundations/corosync-conf/mod.ts";
import { printXml } from "../../../foundations/xml/mod.ts";
import { boothFilesToShare } from "../booth/transfer.ts";
import { readKnownHosts } from "../cluster/known-hosts.ts";
import { addressTypes, checkJoiningFamilies, checkNewNodes } from "../corosync/check-nodes.ts";
import { readCorosyncConf, writeCorosyncConf } from "../corosync/file.ts";
import {
  addNodes,
  linksOf,
  nodesOf,
  quorumDevice,
  removeNodes,
  transportOf,
} from "../corosync/model.ts";
import { KeyValues } from "../frame/arguments.ts";
import type { PcsContext } from "../frame/context.ts";
import type { Options } from "../frame/options.ts";
import { CommandLineError, forceable } from "../frame/report.ts";
import { formatList, plural } from "../frame/text.ts";
import { certify } from "../qdevice/rollout.ts";
import { quorateVotes, takeQuorumAlong } from "../quorum/votes.ts";
import { isNameTaken } from "../resource/remote-nodes.ts";
import { explainFailure } from "./access.ts";
import { remoteAndGuestNodes, warnOfUnmanaged } from "./check-cib.ts";
import { checkHosts } from "./check-hosts.ts";
import { requireStartable } from "./check-startable.ts";
import { refusePairUnderWatchdogs, warnOfPairUnderWatchdogs } from "./check-watchdogs.ts";
import { destroyClusters } from "./destroy.ts";
import { askAll, onAll, reachable, type Target, targets } from "./everywhere.ts";
import { type NodeFile, parse, sendFiles } from "./files.ts";
import { forgetNodes } from "./forget.ts";
import { REMOTE_KEY, RING_KEY, readIfThere } from "./key-files.ts";
import { refuseLoopback } from "./loopback.ts";
import { allNamesIn } from "./members.ts";
import { ReloadIncomplete } from "./reload-state.ts";
import { checkNewSbdNode, setUpSbd } from "./sbd-member.ts";
import { shareKnownHosts } from "./setup.ts";
import { refuseStillRunning } from "./still-running.ts";
import { warnOfUnfenced } from "./unfenced.ts";
import { waitForStart } from "./wait-start.ts";

const SPREADING = ["--request-timeout", "--skip-offline"];

/** Keys that all nodes of a cluster share, as far as this one has them. */
const KEYS: readonly { id: string; type: string; path: string }[] = [
  { id: "corosync authkey", type: "corosync_authkey", path: RING_KEY },
  { id: "pacemaker authkey", type: "pcmk_remote_authkey", path: REMOTE_KEY },
];

/** `cluster node add NODE [addr=ADDRESS]... [--start [--wait]] [--enable]`. */
export async function nodeAdd(
  context: PcsContext,
  argv: string[],
  options: Options,
): Promise<void> {
  options.allowOnly([
    "--enable",
    "--force",
    "--no-watchdog-validation",
    "--start",
    "--wait",
    ...SPREADING,
  ]);
  const [name, ...words] = argv;
  if (name === undefined) throw new CommandLineError();
  const wait = options.waitSeconds();
  const given = new KeyValues(words, ["addr", "device"]);
  given.allowOnly(["addr", "device", "watchdog"]);
  const conf = await readCorosyncConf(context);
  const names = allNamesIn(context, conf);
  const known = await context.env.nodes.known();
  const addressesKnown = await readKnownHosts(context);
  let addresses: readonly string[] = given.repeated("addr");
  if (!known.has(name)) {
    context.report.error(
      `Host '${name}' is not known to pcs, try to authenticate the host using ` +
        `'${shell`pcs host auth ${name}`}' command`,
    );
    context.report.error("None of hosts is known to pcs.");
  } else if (addresses.length === 0) {
    const address = addressesKnown.get(name) ?? name;
    context.report.info(`No addresses specified for host '${name}', using '${address}'`);
    addresses = [address];
  }
  await checkNewMember(context, conf, name, addresses);
  if (addresses.length > 0) {
    const node = [{ name, addresses }];
    const types = await addressTypes(node, (host) => context.env.resolves(host));
    context.report.all(checkJoiningFamilies(conf, addresses, types));
    context.report.all(checkNewNodes(node, transportOf(conf), undefined, types, options.force));
  }
  context.report.stopOnErrors();
  addNodes(conf, [{ name, addresses }]);
  await requireStartable(context, conf);
  await refusePairUnderWatchdogs(context, conf, options.force);
  const files = await sharedFiles(context);

  const node = await targets(context, [name]);
  const others = await reachable(context, names, options.has("--skip-offline"));
  const [taken] = await checkHosts(context, node, options.force);
  await refuseLoopback(context, node[0]!, addresses, options.force);
  const sbd = await checkNewSbdNode(context, node[0]!, given, options);
  if (taken === undefined || !(await isOfCluster(context, taken, conf))) {
    // The CIB of a former cluster, or a backup of it, would replace ours if it has the higher version.
    await destroyClusters(context, node);
  } else if (taken.running.includes("corosync")) {
    context.die(
      `${name}: The host is a running member of this cluster under another name. To give it a ` +
        "second address, use 'pcs cluster link add'",
    );
  }
  const everyone = await targets(context, [...names.filter((each) => known.has(each)), name]);
  await shareKnownHosts(context, everyone, [...others, ...node]);
  await setUpSbd(context, node[0]!, sbd);
  if (quorumDevice(conf)?.modelOptions.get("tls") !== "off") await certify(context, conf, node);
  if (files.length > 0) await sendFiles(context, node, files);
  await writeCorosyncConf(context, conf, options.has("--skip-offline"));
  await recordAsDown(context, conf, name);
  await warnOfPairUnderWatchdogs(context, conf);
  await afterwards(context, node, options, wait);
}

/** The cluster would fence a node that it has never seen. pcs has just made sure that no cluster runs there. */
async function recordAsDown(
  { env, dryRun, report }: PcsContext,
  conf: ConfSection,
  name: string,
): Promise<void> {
  const uuid = nodesOf(conf).find((node) => node.name === name)?.nodeid;
  if (dryRun || !uuid || !(await env.service("pacemaker")).running) return;
  const state = printXml(neverStartedState({ uuid, name }));
  const { code } = await env.tool([
    "cibadmin",
    "--create",
    "--scope",
    "status",
    "--xml-text",
    state,
  ]);
  if (code !== 0 && code !== ExitCode.EXISTS)
    report.warning(
      `${name} could not be recorded as stopped, so the cluster may fence it until it is started`,
    );
}

/** It may be a member under another of its names, and hold the only copy of the CIB. */
async function isOfCluster(
  context: PcsContext,
  { name, host }: Target,
  ours: ConfSection,
): Promise<boolean> {
  const answer = await context.env.nodes.call(host, "remote/get_corosync_conf");
  const theirs = parseConf(answer.ok ? answer.body : "");
  if (!theirs.ok) return false;
  const same = (key: string): boolean =>
    lastValue(theirs.value, "totem", key) === lastValue(ours, "totem", key);
  // It was removed while it was away, and has kept its file.
  if (nodesOf(theirs.value).some((each) => each.name === name)) return false;
  const members = nodesOf(ours).filter((member) => member.name !== name);
  const shared = nodesOf(theirs.value).some((each) => members.some((m) => m.name === each.name));
  return same("cluster_name") && same("cluster_uuid") && shared;
}

async function checkNewMember(
  context: PcsContext,
  conf: ConfSection,
  name: string,
  addresses: readonly string[],
): Promise<void> {
  const members = nodesOf(conf);
  const remote = await remoteAndGuestNodes(context);
  if (isNameTaken([...members.map((member) => member.name), ...remote.names], name)) {
    context.report.error(
      `Node name '${name}' is already used by existing nodes; please, use other name`,
    );
  }
  const links = linksOf(conf).length;
  if (addresses.length !== links) {
    context.report.error(
      `${links} ${links === 1 ? "address" : "addresses"} must be specified for a node, ` +
        `${addresses.length} ${addresses.length === 1 ? "address" : "addresses"} specified for ` +
        `node '${name}'`,
    );
  }
  const used = new Set(members.flatMap((member) => member.addresses.map((a) => a.address)));
  const again = addresses.filter(
    (address) => used.has(address) || remote.addresses.includes(address),
  );
  if (again.length > 0) {
    context.report.error(
      `Node ${plural(again, "address")} ${formatList(again)} ${plural(again, "is")} already used ` +
        `by existing nodes; please, use other ${plural(again, "address")}`,
    );
  }
}

async function sharedFiles(context: PcsContext): Promise<NodeFile[]> {
  const files: NodeFile[] = [];
  for (const { id, type, path } of KEYS) {
    const content = await readIfThere(context, path);
    if (content !== null) files.push({ id, type, content });
  }
  // Without them the new node would let all of haclient change the cluster.
  const permissions = await context.env.systemFile("/var/lib/pcsd/pcs_settings.conf");
  if (permissions.ok)
    files.push({ id: "pcs_settings.conf", type: "pcs_settings_conf", content: permissions.value });
  return [...files, ...(await boothFilesToShare(context))];
}

async function afterwards(
  context: PcsContext,
  node: readonly Target[],
  options: Options,
  wait: number,
): Promise<void> {
  const names = node.map((target) => target.name);
  const list = names.map((name) => `'${name}'`).join(", ");
  if (options.has("--enable")) {
    context.report.info(`Enabling cluster on hosts: ${list}...`);
    const done = (name: string) => `${name}: Cluster enabled`;
    await onAll(context, names, "remote/cluster_enable", {}, done, "unable to enable all nodes");
  }
  if (!options.has("--start")) return;
  context.report.info(`Starting cluster on hosts: ${list}...`);
  const started = (name: string) => `${name}: Starting Cluster...`;
  await onAll(context, names, "remote/cluster_start", {}, started, "unable to start all nodes");
  if (wait >= 0) await waitForStart(context, names, wait);
}

/** `cluster node remove NODE...`. */
export async function nodeRemove(
  context: PcsContext,
  argv: string[],
  options: Options,
): Promise<void> {
  options.allowOnly(["--force", ...SPREADING]);
  if (argv.length === 0) throw new CommandLineError();
  const conf = await readCorosyncConf(context);
  const members = allNamesIn(context, conf);
  for (const name of argv) {
    if (members.includes(name)) continue;
    context.report.error(`Node '${name}' does not appear to exist in configuration`);
  }
  if (!context.report.hasErrors && members.every((name) => argv.includes(name))) {
    context.report.error(
      "No nodes would be left in the cluster, if you intend to destroy the " +
        "whole cluster, run 'pcs cluster destroy --all' instead",
    );
  }
  refuseTieBreaker(context, conf, argv);
  context.report.stopOnErrors();
  removeNodes(conf, argv);
  await requireStartable(context, conf);
  await refusePairUnderWatchdogs(context, conf, options.force);
  const skip = options.has("--skip-offline");
  const online = await reachable(context, members, skip);
  const staying = members.filter((name) => !argv.includes(name));
  const others = online.filter(({ name }) => staying.includes(name));
  if (others.length === 0) context.die("Unable to connect to any remaining cluster node");
  await refuseQuorumLoss(context, argv, options.force);
  const silent = argv.filter((name) => !online.some((target) => target.name === name));
  await refuseRunning(context, silent, others, options.force);
  await warnOfUnmanaged(context, argv);
  await refuseStillRunning(context, await warnOfUnfenced(context, argv), options.force);
  await destroyLeaving(context, argv, online);
  await writeCorosyncConf(context, conf, skip).catch((error: unknown) => {
    // It is reported, and fails the verb below.
    if (!(error instanceof ReloadIncomplete)) throw error;
  });
  await warnOfPairUnderWatchdogs(context, conf);
  // A node that stays in the CIB is fenced when the cluster next starts.
  const here = (await context.env.tool(["crm_node", "-n"])).stdout.trim();
  if (staying.includes(here)) await forgetNodes(context, argv, "warning");
  else await forgetElsewhere(context, argv, others);
  context.report.stopOnErrors();
}

function refuseTieBreaker(
  context: PcsContext,
  conf: ConfSection,
  leaving: readonly string[],
): void {
  const id = quorumDevice(conf)?.modelOptions.get("tie_breaker");
  const name = nodesOf(conf).find((node) => node.nodeid === id)?.name ?? null;
  if (name === null || !leaving.includes(name)) return;
  context.report.error(
    `Node '${name}' with id '${id}' is used as a tie breaker for a qdevice and therefore cannot be ` +
      "removed, run 'pcs quorum device update model tie_breaker=<node id>' to change it",
  );
}

/** Services of a node that goes are moved away first: its pcsd stops the cluster in order. */
async function destroyLeaving(
  context: PcsContext,
  leaving: readonly string[],
  online: readonly Target[],
): Promise<void> {
  const up = online.filter(({ name }) => leaving.includes(name));
  if (up.length > 0) await destroyClusters(context, up);
  const down = leaving.filter((name) => !up.some((target) => target.name === name));
  if (down.length === 0) return;
  context.report.warning(
    `Removed ${plural(down, "node")} ${formatList(down)} could not be reached and ` +
      `${down.length > 1 ? "were" : "was"}n't deconfigured. Deconfigure the ` +
      `${plural(down, "node")} by running 'pcs cluster destroy' on the ${plural(down, "node")}`,
  );
}

async function refuseQuorumLoss(
  context: PcsContext,
  leaving: readonly string[],
  forced: boolean,
): Promise<void> {
  if (!(await takeQuorumAlong(context, leaving))) return;
  const text = "This action will cause a loss of the quorum";
  context.report.add(forceable(forced, text));
  context.report.stopOnErrors();
}

/**
 * Only its pcsd may be down, or we are the ones that are cut off. The others would drop it, and start
 * its services a second time.
 */
async function refuseRunning(
  context: PcsContext,
  silent: readonly string[],
  others: readonly Target[],
  forced: boolean,
): Promise<void> {
  if (silent.length === 0) return;
  const witnesses = others.map(({ name }) => name);
  const votes = await quorateVotes(context, witnesses);
  if (votes === null) {
    const text =
      `No node that answers has quorum, so ${formatList(silent)} may still run services, which ` +
      "could run twice. Make sure that the cluster is stopped there";
    context.report.add(forceable(forced, text));
  }
  for (const { name } of votes?.members ?? []) {
    if (!silent.includes(name)) continue;
    const text =
      `${name}: The node is running in the cluster and cannot be stopped from here, so its ` +
      "services could run twice. Run 'pcs cluster stop' on it first";
    context.report.add(forceable(forced, text));
  }
  context.report.stopOnErrors();
}

/** Without an engine here, each node that stays tells its own, or edits its file. */
async function forgetElsewhere(
  context: PcsContext,
  names: readonly string[],
  staying: readonly Target[],
): Promise<void> {
  const form = () => ({ data_json: JSON.stringify({ node_list: names }) });
  await askAll(context, staying, "remote/remove_nodes_from_cib", form, ({ name }, answer) => {
    const said = answer.ok ? parse<{ code?: string; message?: string }>(answer.body) : null;
    if (said?.code === "success") return;
    const why = answer.ok ? (said?.message ?? answer.body) : explainFailure(name, answer);
    context.report.warning(
      `${name}: Unable to remove node(s) ${formatList(names)} from pacemaker: ${why}; ` +
        "run 'pcs cluster node clear' for each, or the cluster may fence it",
    );
  });
}

/** `cluster node clear NODE`: for a node that is gone and still remembered. */
export async function nodeClear(
  context: PcsContext,
  argv: string[],
  options: Options,
): Promise<void> {
  options.allowOnly(["--force"]);
  const [name, ...rest] = argv;
  if (name === undefined || rest.length > 0) throw new CommandLineError();
  const members = nodesOf(await readCorosyncConf(context));
  const { names } = await remoteAndGuestNodes(context);
  if (isNameTaken([...names, ...members.map((member) => member.name)], name)) {
    const text =
      `Node '${name}' seems to be still in the cluster; this command should be used ` +
      "only with nodes that have been removed from the cluster";
    context.report.add(forceable(options.force, text));
    context.report.stopOnErrors();
  }
  await refuseStillRunning(context, await warnOfUnfenced(context, [name]), options.force);
  await forgetNodes(context, [name], "error");
  context.report.stopOnErrors();
}
