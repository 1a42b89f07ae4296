/** ha_cluster_exporter's `sbd` and `drbd` metrics, from the tools of those packages. */

import { existsSync, readdirSync } from "node:fs";
import { PATIENCE_MS } from "../../../internal/command-support/cluster/mod.ts";
import { isWatching } from "../../../internal/engine/sbd/mod.ts";
import { ownCommand } from "../../../internal/host/agents/mod.ts";
import { Paths, readDefaults, underRoot } from "../../../internal/host/os/mod.ts";
import { machineClockMs, watcherStatusFile } from "../../../internal/host/sbd/mod.ts";
import { metric, type Sample } from "../../../internal/reports/status/mod.ts";

/** Null when the tool fails. One that waits for a dead disk may outlive its kill, and is left behind. */
function outputOf(...argv: string[]): Promise<string | null> {
  const child = Bun.spawn(argv, { stderr: "ignore", timeout: PATIENCE_MS, killSignal: "SIGKILL" });
  const ended = Promise.all([child.stdout.text(), child.exited]);
  return Promise.race([
    ended.then(([text, code]) => (code === 0 ? text : null)),
    Bun.sleep(PATIENCE_MS + 100).then(() => null),
  ]);
}

export async function sbdMetrics(): Promise<string> {
  const devices = readDefaults(Paths.sbdDefaults)["SBD_DEVICE"]?.match(/[^;\s]+/g) ?? [];
  const dumps = await Promise.all(
    devices.map(async (device) => ({
      device,
      dump: await outputOf(...ownCommand(), "sbd", "-d", device, "dump"),
    })),
  );
  const states = dumps.map(
    ({ device, dump }): Sample => [{ device, status: dump === null ? "unhealthy" : "healthy" }, 1],
  );
  const timeouts = dumps.flatMap(({ device, dump }) =>
    [...(dump ?? "").matchAll(/\((watchdog|msgwait)\)\s*: (\d+)/g)].map(
      ([, type = "", seconds]): Sample => [{ device, type }, Number(seconds)],
    ),
  );
  return (
    metric("ha_cluster_sbd_devices", "Whether the header can be read", states) +
    metric("ha_cluster_sbd_timeouts", "Timeouts in the header, in seconds", timeouts) +
    watcherMetrics()
  );
}

/** Ours: what the SBD watcher on this node sees. */
function watcherMetrics(): string {
  const status = watcherStatusFile.read();
  if (status === null) return "";
  const running = isWatching(status, machineClockMs());
  const disks = running ? status.disks : [];
  const states = disks.flatMap(({ path, state: actual }) =>
    ["ok", "slow", "lost"].map((state): Sample => [{ device: path, state }, state === actual]),
  );
  const latencies = disks.flatMap(({ path, latencyMs }): Sample[] =>
    latencyMs === null ? [] : [[{ device: path }, latencyMs / 1000]],
  );
  const gap: Sample[] = [[{}, status.longestGapMs / 1000]];
  return (
    metric("muster_sbd_watching", "1 while the SBD watcher runs", [[{}, running]]) +
    metric("muster_sbd_disk_state", "1 for the state of the disk, as this node sees it", states) +
    metric(
      "muster_sbd_disk_latency_seconds",
      "Latency of the last read of the SBD disk",
      latencies,
    ) +
    metric(
      "muster_sbd_longest_feeding_gap_seconds",
      "The longest gap between feedings of the watchdog since sbd started",
      gap,
    )
  );
}

type Volume = { volume: number } & Record<string, string | number | boolean>;
interface DrbdResource {
  name: string;
  role: string;
  devices?: Volume[];
  connections?: { "peer-node-id": number; "peer-role": string; peer_devices?: Volume[] }[];
}
/** A volume here or at a peer: what names it, its state as labels, and its figures. */
type Row = { labels: Sample[0]; state: Sample[0]; figures: Volume };

const OWN_FIGURES = [
  "written",
  "read",
  "al-writes",
  "bm-writes",
  "upper-pending",
  "lower-pending",
  "quorum",
];
const PEER_FIGURES = ["received", "sent", "pending", "unacked"];

export async function drbdMetrics(): Promise<string> {
  const status = await outputOf("drbdsetup", "status", "--json");
  if (status === null) throw new Error("drbdsetup failed");
  const resources = JSON.parse(status) as DrbdResource[];
  const [own, peers] = [resources.flatMap(ownRows), resources.flatMap(peerRows)];
  return [
    states("resources", own),
    ...OWN_FIGURES.map((field) => figure(field.replace("-", "_"), field, own)),
    states("connections", peers),
    figure("connections_sync", "percent-in-sync", peers),
    ...PEER_FIGURES.map((field) => figure(`connections_${field}`, field, peers)),
  ].join("");
}

function ownRows({ name, role, devices = [] }: DrbdResource): Row[] {
  return devices.map((figures) => ({
    labels: { resource: name, volume: figures.volume },
    state: { role, disk_state: String(figures["disk-state"]).toLowerCase() },
    figures,
  }));
}

function peerRows({ name, connections = [] }: DrbdResource): Row[] {
  return connections.flatMap((peer) =>
    (peer.peer_devices ?? []).map((figures) => ({
      labels: { resource: name, volume: figures.volume, peer_node_id: peer["peer-node-id"] },
      state: {
        peer_role: peer["peer-role"],
        peer_disk_state: String(figures["peer-disk-state"]).toLowerCase(),
      },
      figures,
    })),
  );
}

function states(name: string, rows: Row[]): string {
  const samples = rows.map(({ labels, state }): Sample => [{ ...labels, ...state }, 1]);
  return metric(`ha_cluster_drbd_${name}`, "Role and disk state, as labels", samples);
}

function figure(name: string, field: string, rows: Row[]): string {
  const samples = rows.map(({ labels, figures }): Sample => [labels, Number(figures[field] ?? 0)]);
  return metric(`ha_cluster_drbd_${name}`, `'${field}' of drbdsetup status`, samples);
}

/** Apart from the others: the marks count also when drbdsetup fails. */
export async function splitBrainMetrics(): Promise<string> {
  return metric(
    "ha_cluster_drbd_split_brain",
    "1 if DRBD's handler has reported a split brain",
    splitBrains(),
  );
}

function splitBrains(): Sample[] {
  const folder = underRoot("/var/run/drbd/splitbrain");
  return (existsSync(folder) ? readdirSync(folder) : []).flatMap((file): Sample[] => {
    const [, resource, volume = ""] = /^drbd-split-brain-detected-(.+)-(\w+)$/.exec(file) ?? [];
    return resource === undefined ? [] : [[{ resource, volume }, 1]];
  });
}
