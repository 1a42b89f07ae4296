/** corosync.conf of simulated nodes. */
import { err, ok, type Result } from "../../../../internal/foundations/base/mod.ts";
import { addressNames, parseConf } from "../../../../internal/foundations/corosync-conf/mod.ts";
import { type ConfFile, interpret, type RingConfig } from "../../../../internal/ring/member/mod.ts";

/** What an administrator means the file to say. */
export interface Plan {
  nodes: readonly number[];
  links: readonly number[];
  twoNode: boolean;
  /** The algorithm of a quorum device, which takes the place of two_node. */
  qdevice?: string | undefined;
  deviceSyncMs?: number;
  /** Who wins an even split: the rule of the quorum device, or without one `auto_tie_breaker_node`. */
  tieBreaker?: string | undefined;
  totem: Readonly<Record<string, string | number>>;
}

/** With a quorum device the token is so much longer: Corosync's default, which the device's timeouts suit. */
export const DEVICE_SLOWDOWN = 3;

export function addressOf(nodeId: number, link: number): string {
  return `10.0.${link}.${nodeId}`;
}

export function confText({
  nodes,
  links,
  twoNode,
  qdevice,
  deviceSyncMs,
  tieBreaker,
  totem,
}: Plan): string {
  const section = (name: string, lines: string[]): string =>
    [`${name} {`, ...lines, "}"].join("\n");
  const node = (id: number): string =>
    section("node", [
      `nodeid: ${id}`,
      `name: node${id}`,
      ...links.map((link) => `ring${link}_addr: ${addressOf(id, link)}`),
    ]);
  const device = section("device", [
    "model: net",
    ...(deviceSyncMs === undefined ? [] : [`sync_timeout: ${deviceSyncMs}`]),
    ...(qdevice === "ffsplit" ? ["votes: 1"] : []),
    section("net", [
      "host: arbitrator",
      "tls: off",
      `algorithm: ${qdevice}`,
      ...(tieBreaker ? [`tie_breaker: ${tieBreaker}`] : []),
    ]),
    section("heuristics", ["mode: on", "exec_check: /bin/check"]),
  ]);
  const withoutDevice = tieBreaker
    ? `auto_tie_breaker: 1\nauto_tie_breaker_node: ${tieBreaker}`
    : `two_node: ${Number(twoNode)}`;
  const votes = qdevice === undefined ? withoutDevice : device;
  const options = Object.entries({ version: 2, cluster_name: "simulated", ...totem });
  return [
    section(
      "totem",
      options.map((pair) => pair.join(": ")),
    ),
    section("nodelist", nodes.map(node)),
    section("quorum", ["provider: corosync_votequorum", votes]),
  ].join("\n");
}

export function readText(text: string): Result<ConfFile> {
  const tree = parseConf(text);
  if (!tree.ok) return err(tree.error.message);
  const resolved = new Map(addressNames(tree.value).map((address) => [address, [address]]));
  return ok({ tree: tree.value, resolved });
}

/** Throws where a ring would not start. */
export function configOf(text: string, nodeId: number): RingConfig {
  const file = readText(text);
  if (!file.ok) throw new Error(file.error);
  const read = interpret("corosync.conf", file.value.tree, file.value.resolved);
  if (!read.ok) throw new Error(read.error.message);
  return { ...read.value, me: read.value.settings.nodes.find((node) => node.nodeId === nodeId)! };
}
