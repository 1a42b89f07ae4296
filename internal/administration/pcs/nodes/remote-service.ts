import type { PcsContext } from "../frame/context.ts";
import type { Options } from "../frame/options.ts";
import { forceable } from "../frame/report.ts";
import { explainFailure } from "./access.ts";
import { checkHosts } from "./check-hosts.ts";
import { askAll, reachable, reportOffline, type Target } from "./everywhere.ts";
import { parse, removeFile, sendFiles } from "./files.ts";
import { isMissing, REMOTE_KEY, readIfThere } from "./key-files.ts";
import { memberNames } from "./members.ts";

const KEY_ID = "pacemaker authkey";
const KEY_TYPE = "pcmk_remote_authkey";
const KEY_BYTES = 256;

interface ActionAnswer {
  actions?: Record<string, { code: string; message: string }>;
}

/** Gives a remote or guest node the cluster's key and starts its daemon, now and at each boot. */
export async function prepareRemote(
  context: PcsContext,
  name: string,
  options: Options,
): Promise<void> {
  const skipOffline = options.has("--skip-offline");
  const nodes = await reachable(context, [name], skipOffline);
  if (nodes.length > 0) await checkHosts(context, nodes, options.force, "remote");
  if (nodes.length > 0 || (await isMissing(context, REMOTE_KEY)))
    await sendKey(context, nodes, skipOffline);
  if (nodes.length === 0) {
    context.report.warning(
      `${name}: copy ${REMOTE_KEY} there, then enable and start pacemaker_remote`,
    );
    return;
  }
  // Its connection would fail, and the machine be fenced for it.
  await manage(context, nodes, ["enable", "start"], skipOffline, (text) =>
    context.report.add(forceable(options.force, text)),
  );
}

async function sendKey(
  context: PcsContext,
  nodes: readonly Target[],
  skipOffline: boolean,
): Promise<void> {
  const known = await readIfThere(context, REMOTE_KEY);
  // A cluster that has no key yet gets one, on all members.
  const holders =
    known === null
      ? [...(await reachable(context, await memberNames(context), skipOffline)), ...nodes]
      : nodes;
  const content = known ?? context.env.nodes.randomKey(KEY_BYTES);
  if (holders.length > 0)
    await sendFiles(context, holders, [{ id: KEY_ID, type: KEY_TYPE, content }]);
}

/** Those of some remote or guest nodes that can be released; one that pcs never knew is passed over. */
export async function reachableRemotes(
  context: PcsContext,
  names: readonly string[],
  skipOffline: boolean,
): Promise<Target[]> {
  const known = await context.env.nodes.known();
  for (const name of names) {
    if (!known.has(name)) context.report.warning(`${name}: the host is not known to pcs`);
  }
  return reachable(
    context,
    names.filter((name) => known.has(name)),
    skipOffline,
  );
}

/** Stops the daemons of nodes that are no remote or guest nodes any more, and takes the key away. */
export async function releaseRemotes(
  context: PcsContext,
  nodes: readonly Target[],
  skipOffline: boolean,
  force = false,
): Promise<void> {
  if (nodes.length === 0) return;
  const failed = (text: string): void => reportOffline(context, text, skipOffline || force);
  await manage(context, nodes, ["disable", "stop"], skipOffline, failed);
  await removeFile(context, nodes, { id: KEY_ID, type: KEY_TYPE }, failed);
}

async function manage(
  context: PcsContext,
  nodes: readonly Target[],
  commands: readonly string[],
  skipOffline: boolean,
  failed: (text: string) => void,
): Promise<void> {
  const ids = commands.map((command) => `pacemaker_remote ${command}`);
  const what = ids.map((id) => `'${id}'`).join(", ");
  const where = nodes.map((node) => `'${node.name}'`).join(", ");
  context.report.info(`Requesting ${what} on ${where}`);
  const service = "pacemaker_remote";
  const body = Object.fromEntries(
    commands.map((command, at) => [ids[at], { type: "service_command", service, command }]),
  );
  const form = { data_json: JSON.stringify(body) };
  await askAll(
    context,
    nodes,
    "remote/manage_services",
    () => form,
    (target, answer) => {
      if (!answer.ok) {
        reportOffline(context, explainFailure(target.name, answer), skipOffline);
        return;
      }
      const outcomes = parse<ActionAnswer>(answer.body)?.actions ?? {};
      for (const id of ids) {
        const outcome = outcomes[id];
        if (outcome?.code === "success") {
          context.completed.add(`'${id}' was run`, target.name);
          context.report.info(`${target.name}: successful run of '${id}'`);
          continue;
        }
        const why = outcome?.message ?? "the node's answer is not understood";
        failed(`${target.name}: service command failed: ${id}: Operation failed: ${why}`);
      }
    },
  );
  context.report.stopOnErrors();
}
