/** What a dry run does when a verb calls another program. */
import { mayExpectVotes, shellWords } from "../../../foundations/base/mod.ts";
import { parseXml, printXml } from "../../../foundations/xml/mod.ts";
import type { ToolResult } from "../frame/environment.ts";
import { error, LibraryError } from "../frame/report.ts";
import { hasFlag, parseVotes } from "../quorum/votes.ts";
import { engineOf } from "./engine.ts";
import { isOnCluster, type Trial } from "./trial.ts";

export const DONE: ToolResult = { code: 0, stdout: "", stderr: "" };

/** They work on the file that the verb works on, or else through the engine. */
const CIB_TOOLS = new Set(["cibadmin", "crm_attribute", "crm_mon", "crm_resource", "crm_ticket"]);

/** Programs that only look, unless they get one of these options. */
const CHANGING: Record<string, readonly string[]> = {
  crm_simulate: [],
  crm_verify: [],
  crm_diff: [],
  crm_rule: [],
  iso8601: [],
  crm_node: ["--remove", "-R"],
  "corosync-quorumtool": ["-e", "-v", "-n"],
  "corosync-cfgtool": ["-R", "-k", "-H", "-L"],
  "corosync-cmapctl": ["-s", "-d", "-D", "-p", "-c"],
  "corosync-qdevice-tool": ["-H"],
  "corosync-qnetd-tool": ["-H"],
  "corosync-qdevice-net-certutil": ["-i", "-r", "-M", "-m"],
};

export async function tryTool(
  trial: Trial,
  argv: readonly string[],
  stdin = "",
): Promise<ToolResult> {
  const { env } = trial;
  const [name = "", ...words] = argv;
  if (onlyLooks(name, words)) return env.tool(argv, stdin);
  const tell = () => trial.effects.add(`run '${shellWords(argv)}'`);
  const runsAgent = name === "crm_resource" && words.some((word) => word.startsWith("--force-"));
  const onCib = CIB_TOOLS.has(name) && !runsAgent;
  if (onCib && !isOnCluster(env)) return onFileCopy(trial, argv, stdin);
  const onFencer = name === "stonith_admin" && !words.includes("--broadcast");
  if (onCib || onFencer || (name === "crm_node" && isOnCluster(env))) {
    const run = await env.toolAgainst(await engineOf(trial, tell), argv, stdin);
    if (run.code === 0 && words.includes("--restart")) tell();
    return run;
  }
  if (!(await env.isInstalled(name)))
    return { ...DONE, code: 127, stderr: `${name} is not installed` };
  if (name === "corosync-quorumtool" && words[0] === "-e")
    return expectVotes(trial, Number(words[1]), tell);
  tell();
  trial.unknowns.add(
    `Whether ${runsAgent ? "the agent" : name} succeeds: a dry run does not run it.`,
  );
  if (name === "corosync-cfgtool" && words.includes("-R"))
    trial.unknowns.add(
      "Whether the cluster keeps quorum, if nodes or votes were changed in the file.",
    );
  if (words.includes("quorum.cancel_wait_for_all")) await trial.happen((copy) => copy.recount());
  return DONE;
}

async function expectVotes(trial: Trial, expected: number, tell: () => void): Promise<ToolResult> {
  const status = await trial.env.tool(["corosync-quorumtool", "-p", "-s"]);
  const votes = parseVotes(status.stdout);
  if (votes === null) return { ...status, code: 1 };
  const twoNode = hasFlag(status.stdout, "2Node");
  if (!mayExpectVotes(expected, votes, twoNode)) {
    return { ...DONE, code: 1, stderr: "Unable to set expected votes: CS_ERR_INVALID_PARAM" };
  }
  tell();
  await trial.happen((copy) => copy.recount(expected, twoNode));
  return DONE;
}

function onlyLooks(name: string, words: readonly string[]): boolean {
  if (name === "attrd_updater") return words[0] === "-Q";
  if (name === "sbd")
    return (
      ["query-watchdog", "list", "dump"].includes(words.at(-1) ?? "") && !words.includes("message")
    );
  if (name === "booth") return ["status", "list", "peers"].includes(words[0] ?? "");
  if (name === "corosync") return words[0] === "-v";
  if (name === "crm_attribute") return words[0]?.startsWith("--list-options") === true;
  return CHANGING[name]?.every((option) => !words.includes(option)) === true;
}

async function onFileCopy(
  trial: Trial,
  argv: readonly string[],
  stdin: string,
): Promise<ToolResult> {
  const copy = await trial.copy();
  if (!copy.ok) throw new LibraryError(error(copy.error));
  const before = printXml(copy.value.cib);
  const run = await trial.env.toolOnCopy(before, argv, stdin);
  const parsed = parseXml(run.cib);
  if (run.cib !== before && parsed.ok) trial.store(copy.value, parsed.value);
  return run;
}
