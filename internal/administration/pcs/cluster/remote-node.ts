import type { Element } from "../../../foundations/xml/mod.ts";
import { unknownOptions } from "../checks/mod.ts";
import { IdProvider, idTaken } from "../cib/ids.ts";
import { applyRemoval, planRemoval, removalReports } from "../cib/remove.ts";
import { resourcesOf } from "../cib/sections.ts";
import type { PcsContext } from "../frame/context.ts";
import { localNow } from "../frame/local-time.ts";
import type { Options } from "../frame/options.ts";
import { CommandLineError, error, forceable, LibraryError } from "../frame/report.ts";
import { formatList, plural } from "../frame/text.ts";
import { awaitProbes, unconfigureDrained } from "../nodes/drain.ts";
import { chooseAgent } from "../resource/agent-choice.ts";
import { requiredVersion } from "../resource/create.ts";
import { type PrimitiveArguments, parsePrimitive } from "../resource/create-arguments.ts";
import { createPrimitive, currentAttributes } from "../resource/primitive.ts";
import {
  isNameTaken,
  isRemoteConnection,
  type KnownNodes,
  nodesInUse,
  REMOTE_AGENT,
} from "../resource/remote-nodes.ts";
import { stopFirst } from "../resource/remove.ts";
import { allowStopOptions } from "../resource/stop-options.ts";
import { expectState } from "../resource/wait.ts";
import { unfenceableRemote } from "../stonith/lost-fencing.ts";
import { knownAddress, readKnownHosts } from "./known-hosts.ts";
import {
  addedNode,
  removeNodes,
  requireFile,
  SPREADING,
  sayCorosyncSkipped,
} from "./special-nodes.ts";

/** `cluster node add-remote NODE [ADDRESS] [options] [op ...] [meta ...]`. */
export async function nodeAddRemote(
  context: PcsContext,
  argv: string[],
  options: Options,
): Promise<void> {
  options.allowOnly(["--wait", "--no-default-ops", ...SPREADING]);
  const [node, second, ...rest] = argv;
  if (node === undefined) throw new CommandLineError();
  const hasAddress =
    second !== undefined && !second.includes("=") && second !== "op" && second !== "meta";
  const parts = parsePrimitive(hasAddress ? rest : argv.slice(1));
  const wait = options.waitSeconds();
  context.requireWaitable(wait);
  await requireFile(context);
  const cib = await context.cib(requiredVersion(parts.operations));
  sayCorosyncSkipped(context);
  const agent = await chooseAgent(context, REMOTE_AGENT, false);
  const address = hasAddress ? second : knownAddress(context, await readKnownHosts(context), node);
  checkRemote(
    context,
    await nodesInUse(context, cib),
    node,
    address,
    parts,
    agent.parameters.map((p) => p.name),
  );
  const instance = new Map(parts.instance);
  instance.set("server", address);
  await createPrimitive(context, resourcesOf(cib), new IdProvider(cib), {
    ...parts,
    instance,
    id: node,
    agent,
    noDefaultOps: options.has("--no-default-ops"),
    agentValidation: false,
    force: options.force,
    type: "resource",
  });
  if (context.cibIsInEffect)
    context.report.all(unfenceableRemote(cib, node, localNow(context.env)));
  await addedNode(context, node, options);
  await context.pushCib(wait);
  if (wait >= 0) await expectState(context, [node], true);
}

function checkRemote(
  context: PcsContext,
  existing: KnownNodes,
  node: string,
  address: string,
  parts: PrimitiveArguments,
  parameters: readonly string[],
): void {
  const taken = new Set<string>();
  if (isNameTaken(existing.names, node)) taken.add(node);
  if (existing.addresses.includes(address)) taken.add(address);
  context.report.all([...taken].map((each) => idTaken(each)));
  if (parts.instance.has("server")) {
    const allowed = parameters.filter((name) => name !== "server").sort();
    context.report.add(unknownOptions(["server"], allowed, "resource"));
  }
  context.report.stopOnErrors();
}

/** `cluster node remove-remote NODE-or-RESOURCE`. */
export async function nodeRemoveRemote(
  context: PcsContext,
  argv: string[],
  options: Options,
): Promise<void> {
  allowStopOptions(options, SPREADING);
  const wanted = argv[0];
  if (wanted === undefined || argv.length > 1) throw new CommandLineError();
  await requireFile(context);
  if (context.cibIsInEffect && !options.force) {
    const names = connectionsTo(await context.cib(), wanted).map(({ id }) => id);
    await awaitProbes(context, names);
  }
  const cib = await context.cib();
  const remotes = connectionsTo(cib, wanted);
  if (remotes.length === 0) {
    throw new LibraryError(
      error(`remote node '${wanted}' does not appear to exist in configuration`),
    );
  }
  const ids = remotes.map((remote) => remote.id);
  if (ids.length > 1) {
    context.report.add(
      forceable(options.force, `more than one resource for '${wanted}' found: ${formatList(ids)}`),
    );
    context.report.stopOnErrors();
  }
  await removeNodes(context, ids, options, async () => {
    const removal = planRemoval(cib, ids);
    context.report.info(`Removing ${plural(ids, "resource")}: ${formatList(ids)}`);
    context.report.all(removalReports(removal));
    await stopFirst(context, remotes, options.force, () =>
      unconfigureDrained(context, ids, -1, (now) => applyRemoval(now, removal)),
    );
  });
}

function connectionsTo(cib: Element, nameOrAddress: string): Element[] {
  return resourcesOf(cib)
    .descendants("primitive")
    .filter(isRemoteConnection)
    .filter((p) => [p.id, currentAttributes(p).get("server")].includes(nameOrAddress));
}
