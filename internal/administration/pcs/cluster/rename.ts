/** New names in corosync.conf, which only a stopped cluster can take. */
import { optionValue, sectionsNamed, setOption } from "../../../foundations/corosync-conf/mod.ts";
import { parseXml } from "../../../foundations/xml/mod.ts";
import { checkClusterName } from "../corosync/check-nodes.ts";
import { readCorosyncConf, writeCorosyncConf } from "../corosync/file.ts";
import { nodesOf, transportOf } from "../corosync/model.ts";
import type { PcsContext } from "../frame/context.ts";
import type { Options } from "../frame/options.ts";
import { CommandLineError } from "../frame/report.ts";
import { askAll, reachable } from "../nodes/everywhere.ts";
import { SAVED_CIB } from "../nodes/key-files.ts";
import { reportLibraryAnswer } from "../nodes/library-answer.ts";
import { allNamesIn } from "../nodes/members.ts";
import { requireStopped } from "../nodes/stopped.ts";

type Arguments = [context: PcsContext, argv: string[], options: Options];

/** `cluster rename NAME`. */
export async function clusterRename(...[context, argv, options]: Arguments): Promise<void> {
  options.allowOnly(["--force", "--skip-offline"]);
  const [name] = argv;
  if (name === undefined || argv.length > 1) throw new CommandLineError();
  const conf = await readCorosyncConf(context);
  context.report.all(checkClusterName(name, transportOf(conf), options.force));
  context.report.stopOnErrors();
  await warnOfSharedStorage(context);
  const skipOffline = options.has("--skip-offline");
  await requireStopped(context, skipOffline);
  const nodes = await reachable(context, allNamesIn(context, conf), skipOffline);
  context.report.info("Removing CIB cluster name property on nodes...");
  await askAll(
    context,
    nodes,
    "api/v1/cluster-property-remove-name/v1",
    () => ({ data_json: "{}" }),
    (node, answer) => {
      if (reportLibraryAnswer(context, node.name, answer)) {
        context.report.info(`${node.name}: Succeeded`);
      }
    },
  );
  context.report.stopOnErrors();
  for (const totem of sectionsNamed(conf, "totem")) setOption(totem, "cluster_name", name);
  await writeCorosyncConf(context, conf, skipOffline);
}

/** DLM and GFS2 keep the cluster's name on their disks. */
async function warnOfSharedStorage(context: PcsContext): Promise<void> {
  const text = await context.env.systemFile(SAVED_CIB);
  const cib = text.ok ? parseXml(text.value) : null;
  const primitives = cib?.ok === true ? cib.value.descendants("primitive") : [];
  if (primitives.some((primitive) => primitive.get("type") === "controld")) {
    context.report.warning(
      "The DLM cluster name in the shared volume groups metadata must be updated to reflect the " +
        "name of the cluster so that the volume groups can start",
    );
  }
  const pairs = primitives
    .filter((primitive) => primitive.get("type") === "Filesystem")
    .flatMap((primitive) => primitive.descendants("nvpair"));
  if (pairs.some((pair) => pair.get("name") === "fstype" && pair.get("value") === "gfs2")) {
    context.report.warning(
      "The lock table name on each GFS2 filesystem must be updated to reflect the name of the " +
        "cluster so that the filesystems can be mounted",
    );
  }
}

/** The two names of `cluster node rename-*`. */
export function oldAndNewName(context: PcsContext, argv: readonly string[]): [string, string] {
  const [from, to] = argv;
  if (!from || !to || argv.length > 2) throw new CommandLineError();
  if (from === to) {
    context.die(`Unable to rename node '${from}': new name is the same as the current name`);
  }
  return [from, to];
}

/** `cluster node rename-corosync OLD NEW`. The node keeps its id and its addresses. */
export async function nodeRenameCorosync(...[context, argv, options]: Arguments): Promise<void> {
  options.allowOnly(["--skip-offline"]);
  const [from, to] = oldAndNewName(context, argv);
  const conf = await readCorosyncConf(context);
  const names = allNamesIn(context, conf);
  if (!names.includes(from)) {
    context.report.error(`Node '${from}' was not found in corosync.conf, unable to rename`);
  }
  if (names.includes(to)) {
    context.report.error(`Node '${to}' already exists in corosync.conf, unable to rename`);
  }
  context.report.stopOnErrors();
  for (const list of sectionsNamed(conf, "nodelist")) {
    for (const node of sectionsNamed(list, "node")) {
      if (optionValue(node, "name") === from) setOption(node, "name", to);
    }
  }
  const stale = nodesOf(conf).flatMap(({ name, addresses }) => {
    const keys = addresses.filter(({ address }) => address === from).map(({ link }) => link);
    return keys.length === 0 ? [] : `${name}: ${keys.map((link) => `ring${link}_addr`).join(", ")}`;
  });
  const skipOffline = options.has("--skip-offline");
  await requireStopped(context, skipOffline, conf);
  await writeCorosyncConf(context, conf, skipOffline);
  if (stale.length === 0) return;
  context.report.warning(
    `Node '${from}' has been renamed to '${to}', but the following addresses still reference the ` +
      `old name: ${stale.join("; ")}`,
  );
}
