/** `muster dlm-fence`: dlm_controld runs it for a node that has failed, and waits for exit code 0. */

import { ask } from "../../internal/command-support/corosync/mod.ts";
import { callEngine } from "../../internal/command-support/crm/mod.ts";
import {
  asksForHelp,
  errOut,
  out,
  parseWords,
  UsageError,
} from "../../internal/command-support/program/mod.ts";
import { DAEMON_FACILITY, ExitCode, Limits } from "../../internal/foundations/base/mod.ts";
import { syslog } from "../../internal/host/daemon/mod.ts";
import { type DlmFencing, fenceForDlm } from "./dlm-fencing.ts";

const USAGE = `Usage: muster dlm-fence [-n NODE_ID] [-t SECONDS_SINCE_1970]

Ends with 0 once the node has been fenced for its failure at that time. It waits for the
cluster's own fencing, and asks for one only if none is due. Without options it reads the lines
node=NODE_ID and fail_time=SECONDS from its input, as dlm_controld writes them.
`;

const OPTIONS = {
  node: { type: "string", alias: "n" },
  "fail-time": { type: "string", alias: "t" },
} as const;
const FENCE_TIMEOUT_S = 300;
const SYSLOG_ERROR = 3;

export async function main(argv: string[]): Promise<number> {
  if (asksForHelp(argv)) {
    out(USAGE);
    return 0;
  }
  const words = parseWords(argv, OPTIONS);
  const input = argv.length === 0 ? await Bun.stdin.text() : "";
  const line = (name: string): string | undefined =>
    new RegExp(`^${name}=(.*)$`, "m").exec(input)?.[1];
  const nodeId = words.node ?? line("node") ?? "";
  const failedS = words["fail-time"] ?? line("fail_time") ?? "0";
  if (!/^\d+$/.test(nodeId) || !/^\d+$/.test(failedS))
    throw new UsageError("the node's id and the time of its failure must be numbers; see --help");
  const failure = await fence(Number(nodeId), Number(failedS) * 1000 || Date.now());
  if (failure === null) return ExitCode.OK;
  // dlm_controld throws away what this process prints.
  syslog("dlm_stonith", DAEMON_FACILITY, SYSLOG_ERROR, `Cannot fence node ${nodeId}: ${failure}`);
  errOut(`muster dlm-fence: cannot fence node ${nodeId}: ${failure}\n`);
  return ExitCode.ERROR;
}

async function fence(nodeId: number, failedMs: number): Promise<string | null> {
  const ring = await ask("status", {});
  if (!ring.ok) return `corosync does not answer (${ring.message})`;
  const listed = ring.value.nodes.find((node) => node.nodeId === nodeId);
  if (listed === undefined) return "corosync.conf has no node with that id";
  const ownId = ring.value.nodeId;
  let node = listed.name ?? String(nodeId);
  let isMember = false;
  const cluster: DlmFencing = {
    nowMs: () => performance.now(),
    sleep: (ms) => Bun.sleep(ms),
    async fencings() {
      const [info, history] = [await callEngine("info", {}), await callEngine("fenceHistory", {})];
      if (!info.ok || !history.ok) return null;
      const [peer, own] = [nodeId, ownId].map((id) =>
        info.value.peers.find((p) => p.nodeId === id),
      );
      node = peer?.name || node;
      isMember = peer?.member === true;
      const { entries } = history.value;
      return {
        ofNode: entries.filter(({ target }) => target === node),
        isOwnPending: entries.some((one) => one.target === own?.name && one.state === "pending"),
      };
    },
    async standing() {
      if (isMember) return nodeId < ownId ? "back-and-first" : "other";
      const xpath = `//node_state[@id='${nodeId}'][@expected='member']`;
      const answer = await callEngine("cib", { operation: "query", xpath });
      if (answer.ok) return "unclean";
      return answer.error.code === ExitCode.NOSUCH ? "other" : null;
    },
    async reboot() {
      // dlm_controld had quorum when it asked, which is a while ago.
      const quorum = await ask("quorum", {});
      if (!quorum.ok || !quorum.value.quorate) return "this node has lost quorum";
      const answer = await callEngine(
        "fence",
        { node, action: "reboot", timeoutS: FENCE_TIMEOUT_S, client: "dlm_stonith" },
        { timeoutMs: FENCE_TIMEOUT_S * 1000 + Limits.fenceOvertimeMs },
      );
      return answer.ok ? null : answer.error.message;
    },
  };
  const { detectionMs = 0 } = ring.value;
  return fenceForDlm({ failedMs, joinedMs: listed.joinedMs ?? failedMs, detectionMs }, cluster);
}
