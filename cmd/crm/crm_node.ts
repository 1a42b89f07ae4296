import { existsSync } from "node:fs";
import {
  callEngine,
  cibPath,
  exitCodeOf,
  isGiven,
  lastValue,
  type OptionSpec,
  OUTPUT_OPTIONS,
  onlyUnsaved,
  reasonOf,
  runTool,
  ToolError,
  type ToolRun,
} from "../../internal/command-support/crm/mod.ts";
import { callerVariable } from "../../internal/command-support/program/mod.ts";
import type { ClusterInfo } from "../../internal/engine/node/mod.ts";
import { ExitCode } from "../../internal/foundations/base/mod.ts";
import { Element } from "../../internal/foundations/xml/mod.ts";
import { Paths, underRoot } from "../../internal/host/os/mod.ts";

const COMMANDS: OptionSpec[] = [
  { long: "cluster-id", short: "i", help: "Print this node's corosync node id", group: "Commands" },
  { long: "list", short: "l", help: "Print all known nodes", group: "Commands" },
  { long: "name", short: "n", help: "Print this node's name", group: "Commands" },
  { long: "partition", short: "p", help: "Print the nodes of this partition", group: "Commands" },
  { long: "quorum", short: "q", help: "Print 1 with quorum, 0 without", group: "Commands" },
  {
    long: "name-for-id",
    short: "N",
    value: "integer",
    valueName: "ID",
    help: "Print the name of the node with this id",
    group: "Commands",
  },
  {
    long: "remove",
    short: "R",
    value: "text",
    valueName: "NAME",
    help: "Remove all records of a node that has left the cluster permanently",
    group: "Commands",
  },
];

const OPTIONS: OptionSpec[] = [
  ...OUTPUT_OPTIONS,
  ...COMMANDS,
  { long: "corosync", short: "C" },
  { long: "quiet", short: "Q", help: "Print fewer details" },
  {
    long: "force",
    short: "f",
    help: "Proceed even if the command is dangerous",
    group: "Additional",
  },
];

const TOOL = {
  name: "crm_node",
  badFormatCode: ExitCode.NOSUCH,
  summary: "Show this node's view of the cluster's nodes",
  options: OPTIONS,
};

/** Names, ids and membership of the nodes, from the engine of this node. */
export function main(argv: string[]): Promise<number> {
  return runTool(TOOL, argv, ["text", "xml", "none"], run);
}

async function run(tool: ToolRun): Promise<number> {
  const { options } = tool;
  const command = options.given.findLast((o) => COMMANDS.some((c) => c.long === o.name));
  if (command === undefined) throw new ToolError(ExitCode.USAGE, "", true);
  if (options.rest.length > 0) {
    const message = `non-option ARGV-elements: ${options.rest.join(" ")}`;
    throw new ToolError(ExitCode.USAGE, message, true);
  }
  if (command.name === "remove") return remove(tool, command.value!);
  const ownName = command.name === "name" || Number(command.value ?? Number.NaN) === 0;
  const agentsNode = callerVariable("OCF_RESKEY_CRM_meta_on_node");
  // Agents ask in every monitor, also while their remote node has no driver to answer.
  if (ownName && agentsNode) return showName(tool, agentsNode, 0);
  const answer = await callEngine("info", {});
  if (!answer.ok) {
    if (answer.error.code !== ExitCode.DISCONNECT) {
      throw new ToolError(
        answer.error.code,
        `Could not ask the controller: ${answer.error.message}`,
      );
    }
    const silent = !["list", "partition"].includes(command.name);
    throw new ToolError(
      exitCodeOf(answer.error),
      silent ? "" : `Could not connect to controller: ${reasonOf(answer.error)}`,
    );
  }
  return show(tool, command.name, answer.value);
}

function show(tool: ToolRun, command: string, info: ClusterInfo): number {
  const { output } = tool;
  switch (command) {
    case "cluster-id":
      output.info(String(info.nodeId));
      output.add(new Element("node-info", { nodeid: String(info.nodeId) }));
      return ExitCode.OK;
    case "name":
      return showName(tool, info.nodeName, 0);
    case "quorum":
      output.info(info.quorate ? "1" : "0");
      output.add(new Element("cluster-info", { quorum: String(info.quorate) }));
      return info.quorate ? ExitCode.OK : ExitCode.QUORUM;
    case "list":
      return list(tool, info);
    case "partition":
      return partition(tool, info);
    default:
      return nameForId(tool, info);
  }
}

function list({ output }: ToolRun, info: ClusterInfo): number {
  const nodes = output.add(new Element("nodes"));
  for (const peer of info.peers) {
    const state = peer.member ? "member" : "lost";
    output.info(`${peer.nodeId} ${peer.name} ${state}`);
    nodes.append(new Element("node", { id: String(peer.nodeId), name: peer.name, state }));
  }
  return ExitCode.OK;
}

function partition({ output }: ToolRun, info: ClusterInfo): number {
  const members = info.peers.filter((peer) => peer.member);
  output.info(members.map((peer) => peer.name).join(" "));
  const nodes = output.add(new Element("nodes"));
  for (const { nodeId, name } of members) {
    nodes.append(new Element("node", { id: String(nodeId), name, state: "member" }));
  }
  return ExitCode.OK;
}

function nameForId(tool: ToolRun, info: ClusterInfo): number {
  const id = Number(lastValue(tool.options, "name-for-id"));
  const name = id === 0 ? info.nodeName : info.peers.find((peer) => peer.nodeId === id)?.name;
  if (name === undefined) throw new ToolError(ExitCode.NOSUCH, "Node is not known to cluster");
  return showName(tool, name, id);
}

/** `id` is the one that was asked for: 0 stands for this node. */
function showName({ output }: ToolRun, uname: string, id: number): number {
  output.info(uname);
  output.add(new Element("node-info", { nodeid: String(id), uname }));
  return ExitCode.OK;
}

async function remove({ options }: ToolRun, target: string): Promise<number> {
  if (!isGiven(options, "force")) {
    throw new ToolError(
      ExitCode.USAGE,
      "The supplied command is considered dangerous.  To prevent accidental destruction of the " +
        "cluster, the --force flag is required in order to proceed.",
    );
  }
  // The engine would delete the node from the live CIB. `pcs -f` comes here too.
  if (cibPath() !== null && existsSync(underRoot(Paths.engineSocket))) {
    throw new ToolError(
      ExitCode.DISCONNECT,
      `Could not purge node ${target} from a file: delete it there with cibadmin or, to purge it ` +
        "from the cluster, unset CIB_shadow and CIB_file",
    );
  }
  const id = /^\d+$/.test(target) ? Number(target) : undefined;
  const request = id === undefined ? { node: target } : { node: target, nodeId: id };
  const answer = await callEngine("removeNode", request);
  if (answer.ok || onlyUnsaved(answer.error)) return ExitCode.OK;
  const reason = reasonOf(answer.error);
  throw new ToolError(
    exitCodeOf(answer.error),
    `Could not purge node ${target} from controller: ${reason}`,
  );
}
