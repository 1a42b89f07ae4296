/** What corosync-qdevice-tool and corosync-qnetd-tool print. Scripts parse it, tabs included. */
import { Limits, printable } from "../../foundations/base/mod.ts";
import type { DeviceSettings, TieBreaker } from "../../foundations/corosync-conf/mod.ts";
import type { ArbitratorStatus, ClusterStatus } from "./arbitrator.ts";
import type { ClientStatus } from "./client.ts";
import type { HeuristicsResult } from "./protocol.ts";
import type { NodeStatus } from "./session.ts";
import type { RingId } from "./types.ts";

const ALGORITHMS = {
  test: "Test",
  ffsplit: "Fifty-Fifty split",
  "2nodelms": "2 Node LMS",
  lms: "LMS",
};
const TLS_MODES = { off: "Unsupported", on: "Supported", required: "Required" };
const STATES = {
  connecting: "Connecting",
  connected: "Connected",
  failed: "Connect failed",
  disconnected: "Disconnected",
};
const VOTES = {
  ack: "ACK",
  nack: "NACK",
  "ask-later": "Ask later",
  wait: "Wait for reply",
  "no-change": "No change",
};
const HEURISTICS_MODES = { on: "Enabled", sync: "Enabled on sync" };
const TLS_ACTIVE = { no: "No", yes: "Yes", verified: "Yes (client certificate verified)" };

/** The lines that apply, each with its newline. */
function lines(...all: (string | false)[]): string {
  return all.map((line) => (line === false ? "" : `${line}\n`)).join("");
}

function tieBreakerText(rule: TieBreaker): string {
  return typeof rule === "number" ? `Node with node ID ${rule}` : `Node with ${rule} node ID`;
}

function ringText({ rep, seq }: RingId): string {
  return `${rep.toString(16)}.${seq.toString(16)}`;
}

function resultText(result: HeuristicsResult | undefined): string {
  return result === undefined ? "Undefined" : { pass: "Pass", fail: "Fail" }[result];
}

/** `timeText` writes a time of the wall clock. */
export function clientStatusText(
  status: ClientStatus,
  settings: DeviceSettings,
  verbose: boolean,
  timeText: (wallMs: number) => string,
): string {
  const { view, times, casts, heuristics: results } = status;
  const { heuristics } = settings;
  const time = (ms: number | undefined): string => (ms === undefined ? "Never" : timeText(ms));
  const cast = casts === true ? " (cast vote)" : "";
  const connected = verbose && status.state === "connected";
  const byOccasion = (["regular", "membership", "connect"] as const)
    .map((occasion) => `${occasion}: ${resultText(results[occasion])}`)
    .join(", ");
  return lines(
    "Qdevice information\n-------------------\nModel:\t\t\tNet",
    `Node ID:\t\t${view.nodeId}`,
    verbose && `HB interval:\t\t${settings.timeoutMs}ms`,
    verbose && `Sync HB interval:\t${settings.syncTimeoutMs}ms`,
    "Configured node list:",
    ...view.configured.map((id, at) => `    ${at}\tNode ID = ${id}`),
    verbose && `Heuristics:\t\t${heuristics ? HEURISTICS_MODES[heuristics.mode] : "Disabled"}`,
    verbose && `Ring ID:\t\t${ringText(view.ring)}`,
    `Membership node list:\t${view.members.join(", ")}`,
    verbose && `Quorate:\t\t${view.quorate ? "Yes" : "No"}\nQuorum node list:`,
    ...view.members.map((id, at) => verbose && `    ${at}\tNode ID = ${id}, State = member`),
    verbose && `Expected votes:\t\t${view.expectedVotes}`,
    verbose && `Last poll call:\t\t${time(times.poll)}${cast}`,
    "\nQdevice-net information\n----------------------",
    `Cluster name:\t\t${settings.clusterName}`,
    `QNetd host:\t\t${settings.host}:${settings.port}`,
    verbose && `Connect timeout:\t${settings.connectTimeoutMs}ms`,
    verbose && `HB interval:\t\t${settings.heartbeatMs}ms`,
    verbose && `VQ vote timer interval:\t${Math.floor(settings.timeoutMs / 2)}ms`,
    verbose && `TLS:\t\t\t${TLS_MODES[settings.tls]}`,
    `Algorithm:\t\t${ALGORITHMS[settings.algorithm]}`,
    `Tie-breaker:\t\t${tieBreakerText(settings.tieBreaker)}`,
    verbose && `KAP Tie-breaker:\t${settings.keepActive ? "Enabled" : "Disabled"}`,
    verbose && `Poll timer running:\t${casts === null ? "No" : "Yes"}${cast}`,
    `State:\t\t\t${STATES[status.state]}`,
    verbose && status.problem !== null && `Last error:\t\t${status.problem}`,
    heuristics !== null &&
      `Heuristics result:\t${resultText(results.latest)}${verbose ? ` (${byOccasion})` : ""}`,
    connected && `TLS active:\t\t${status.tls ? "Yes (client certificate sent)" : "No"}`,
    connected && `Connected since:\t${time(times.connected)}`,
    connected && times.echo !== undefined && `Echo reply received:\t${time(times.echo)}`,
  );
}

/** `address` is where it listens. */
export function arbitratorStatusText(
  status: ArbitratorStatus,
  address: string,
  verbose: boolean,
): string {
  const asksCertificate = status.tls !== "off" && status.certificateRequired;
  const bytes = Limits.qdeviceMessageBytes;
  return lines(
    `QNetd address:\t\t\t${address}`,
    `TLS:\t\t\t\t${TLS_MODES[status.tls]}${asksCertificate ? " (client certificate required)" : ""}`,
    `Connected clients:\t\t${status.clients}`,
    `Connected clusters:\t\t${status.clusters.length}`,
    verbose && `Maximum allowed clients:\t${status.mostClients}`,
    verbose && `Maximum send/receive size:\t${bytes}/${bytes} bytes`,
  );
}

export function clusterText(cluster: ClusterStatus, verbose: boolean): string {
  const keeps = cluster.algorithm === "ffsplit" && cluster.keepActive ? " (KAP Tie-breaker)" : "";
  const head = lines(
    `Cluster "${printable(cluster.name, Limits.qdeviceMessageBytes)}":`,
    `    Algorithm:\t\t${ALGORITHMS[cluster.algorithm]}${keeps}`,
    `    Tie-breaker:\t${tieBreakerText(cluster.tieBreaker)}`,
  );
  return head + cluster.nodes.map((node) => nodeText(node, verbose)).join("");
}

function nodeText(node: NodeStatus, verbose: boolean): string {
  const { latest, membership, regular } = node.heuristics;
  const byOccasion = ` (membership: ${resultText(membership)}, regular: ${resultText(regular)})`;
  const standing = node.lastVote === null ? "" : ` (${VOTES[node.lastVote]})`;
  return lines(
    `    Node ID ${node.nodeId}:`,
    `        Client address:\t\t${node.address}`,
    verbose && `        HB interval:\t\t${node.heartbeatMs}ms`,
    node.configured.length > 0 && `        Configured node list:\t${node.configured.join(", ")}`,
    verbose && `        Ring ID:\t\t${ringText(node.ring)}`,
    node.members.length > 0 && `        Membership node list:\t${node.members.join(", ")}`,
    (verbose || latest !== undefined) &&
      `        Heuristics:\t\t${resultText(latest)}${verbose ? byOccasion : ""}`,
    verbose && `        TLS active:\t\t${TLS_ACTIVE[node.tls]}`,
    node.lastAnswer !== null && `        Vote:\t\t\t${VOTES[node.lastAnswer]}${standing}`,
  );
}
