/** The commands of `pcs dr` that contact the nodes of both sites. */
import { parseConf } from "../../../foundations/corosync-conf/mod.ts";
import { readCorosyncConf } from "../corosync/file.ts";
import type { PcsContext } from "../frame/context.ts";
import type { Options } from "../frame/options.ts";
import { CommandLineError } from "../frame/report.ts";
import { explainFailure } from "../nodes/access.ts";
import {
  reachable,
  reportOffline,
  type Target,
  targets,
  unknownHosts,
} from "../nodes/everywhere.ts";
import { parse, removeFile, sendFiles } from "../nodes/files.ts";
import type { LibraryAnswer } from "../nodes/library-answer.ts";
import { allNamesIn, memberNames } from "../nodes/members.ts";
import { type DisasterRecovery, DR_FILE, readConfig, roleText } from "./config.ts";

type Arguments = [context: PcsContext, argv: string[], options: Options];

const FILE_TYPE = "pcs_disaster_recovery_conf";

/** `dr set-recovery-site NODE`: this cluster becomes the primary site, that of NODE the recovery site. */
export async function setRecoverySite(...[context, argv, options]: Arguments): Promise<void> {
  options.allowOnly(["--request-timeout"]);
  const [node] = argv;
  if (node === undefined || argv.length > 1) throw new CommandLineError();
  if ((await context.env.systemFile(DR_FILE)).ok) {
    context.report.error("Disaster-recovery already configured");
  }
  const local = allNamesIn(context, await readCorosyncConf(context));
  if (local.includes(node)) context.report.error(`Node '${node}' is part of local cluster`);
  context.report.stopOnErrors();
  const remote = await membersAround(context, node);
  const all = await reachable(context, [...remote, ...local], false);
  const send = (names: string[], role: string, others: string[], otherRole: string) => {
    const config: DisasterRecovery = {
      local: { role },
      remote_sites: [{ role: otherRole, nodes: others.map((name) => ({ name })) }],
    };
    // pcsd takes this file as base64.
    const content = Buffer.from(JSON.stringify(config, null, 4));
    const nodes = all.filter(({ name }) => names.includes(name));
    return sendFiles(context, nodes, [
      { id: "disaster-recovery config", type: FILE_TYPE, content },
    ]);
  };
  await send(remote, "RECOVERY", local, "PRIMARY");
  await send(local, "PRIMARY", remote, "RECOVERY");
}

/** The members of the cluster that a node of another site belongs to. */
async function membersAround(context: PcsContext, node: string): Promise<string[]> {
  const [target] = await targets(context, [node]);
  const answer = await context.env.nodes.call(target!.host, "remote/get_corosync_conf");
  if (!answer.ok) context.die(explainFailure(node, answer));
  const conf = parseConf(answer.body);
  if (!conf.ok) context.die(`${node}: Unable to parse corosync config: ${conf.error.message}`);
  return allNamesIn(context, conf.value);
}

function remoteSites(config: DisasterRecovery): { role: string | undefined; names: string[] }[] {
  return (config.remote_sites ?? []).map(({ role, nodes = [] }) => ({
    role,
    names: nodes.flatMap(({ name }) => name ?? []),
  }));
}

/** `dr status [--full] [--hide-inactive]`. */
export async function drStatus(...[context, argv, options]: Arguments): Promise<void> {
  options.allowOnly(["--full", "--hide-inactive", "--request-timeout"]);
  if (argv.length > 0) throw new CommandLineError();
  const config = await readConfig(context);
  const sites = [
    { place: "Local", role: config.local?.role, names: await memberNames(context) },
    ...remoteSites(config).map((site) => ({ ...site, place: "Remote" })),
  ];
  const lines: string[] = [];
  let complete = true;
  for (const { place, role, names } of sites) {
    const status = await statusOfSite(context, names, options);
    lines.push(`--- ${place} cluster - ${roleText(role)} site ---`);
    if (status === null) lines.push("Error: Unable to get status of the cluster from any node", "");
    else lines.push(status.trim(), "", "");
    complete &&= status !== null;
  }
  context.print(lines.join("\n").trim());
  if (!complete) context.die("Unable to get status of all sites");
}

/** `pcs status` of the first node that can tell it. */
async function statusOfSite(
  context: PcsContext,
  names: readonly string[],
  options: Options,
): Promise<string | null> {
  const known = await context.env.nodes.known();
  const wanted = {
    hide_inactive_resources: options.has("--hide-inactive"),
    verbose: options.has("--full"),
  };
  for (const name of names) {
    const host = known.get(name);
    if (host === undefined) {
      context.report.warning(unknownHosts([name]));
      continue;
    }
    const form = { data_json: JSON.stringify(wanted) };
    const answer = await context.env.nodes.call(host, "remote/cluster_status_plaintext", form);
    if (!answer.ok) {
      context.report.warning(explainFailure(name, answer));
      continue;
    }
    // muster 0.2.0 answers with the bare text.
    const said = parse<LibraryAnswer>(answer.body) ?? { status: "success", data: answer.body };
    if (said.status === "success" && typeof said.data === "string") return said.data;
    const why = said.status_msg || said.report_list?.[0]?.report_text;
    context.report.warning(`${name}: ${why || "Invalid format of response"}`);
  }
  return null;
}

/** `dr destroy [--skip-offline]`: on the nodes of all sites. */
export async function drDestroy(...[context, argv, options]: Arguments): Promise<void> {
  options.allowOnly(["--skip-offline", "--request-timeout"]);
  if (argv.length > 0) throw new CommandLineError();
  const remote = remoteSites(await readConfig(context)).flatMap(({ names }) => names);
  const skipOffline = options.has("--skip-offline");
  const names = [...remote, ...(await memberNames(context))];
  const nodes: Target[] = await reachable(context, names, skipOffline);
  const file = { id: "pcs disaster-recovery config", type: FILE_TYPE };
  await removeFile(context, nodes, file, (reason) => reportOffline(context, reason, skipOffline));
}
