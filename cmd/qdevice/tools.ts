/** corosync-qdevice-tool and corosync-qnetd-tool: the status of each daemon, and its shutdown. */

import { errOut, out } from "../../internal/command-support/program/mod.ts";
import { err, ok, type Result } from "../../internal/foundations/base/mod.ts";
import { errnoText, localZone } from "../../internal/host/os/mod.ts";
import { askControl } from "../../internal/host/qdevice/mod.ts";
import {
  arbitratorStatusText,
  type ClientStatus,
  clientStatusText,
  clusterText,
} from "../../internal/ring/qdevice/mod.ts";
import type { QnetdStatus } from "./corosync-qnetd.ts";
import { type DaemonName, socketOf } from "./daemon.ts";
import { readOptions, usageError } from "./options.ts";

const EXIT_NOT_RUNNING = 3;
const EXIT_DAEMON_ERROR = 4;

interface Tool<Status> {
  daemon: DaemonName;
  spec: string;
  usage: string;
  /** pcs looks for these words. */
  notRunning: string;
  text(status: Status, given: ReadonlyMap<string, string>): Result<string>;
}

const DEVICE: Tool<ClientStatus | null> = {
  daemon: "corosync-qdevice",
  spec: "Hsvp:",
  usage: `usage: corosync-qdevice-tool [-Hhsv] [-p socket_path]

  -s       Show the status of corosync-qdevice.
  -v       Show more.
  -H       Shut corosync-qdevice down.
  -p path  Use this socket.
`,
  notRunning: "Can't connect to QDevice socket (is QDevice running?)",
  text(status, given) {
    if (status === null) return err("corosync-qdevice is not registered: is corosync running?");
    const { settings } = status.view;
    if (settings === null) return err("corosync runs without a quorum device");
    if (!settings.ok) return settings;
    return ok(clientStatusText(status, settings.value, given.has("v"), localTime));
  },
};

const ARBITRATOR: Tool<QnetdStatus> = {
  daemon: "corosync-qnetd",
  spec: "Hlsvc:p:",
  usage: `usage: corosync-qnetd-tool [-Hhlsv] [-c cluster_name] [-p socket_path]

  -s       Show the status of corosync-qnetd.
  -l       List the connected clusters and their nodes.
  -c name  List only this cluster.
  -v       Show more.
  -H       Shut corosync-qnetd down.
  -p path  Use this socket.
`,
  notRunning: "Can't connect to qnetd socket (is QNetd running?)",
  text(status, given) {
    const verbose = given.has("v");
    if (!given.has("l")) return ok(arbitratorStatusText(status, status.address, verbose));
    const clusters = status.clusters.filter(({ name }) => name === (given.get("c") ?? name));
    return ok(clusters.map((cluster) => clusterText(cluster, verbose)).join(""));
  },
};

export function main(argv: string[], name: string): Promise<number> {
  return name === "corosync-qnetd-tool" ? run(ARBITRATOR, argv, name) : run(DEVICE, argv, name);
}

async function run<Status>(tool: Tool<Status>, argv: string[], name: string): Promise<number> {
  const given = readOptions(name, argv, tool.spec, tool.usage);
  if (typeof given === "number") return given;
  if (!["H", "l", "s"].some((letter) => given.has(letter))) return usageError(tool.usage);
  const path = given.get("p") ?? socketOf(tool.daemon);
  const status = await askControl<Status>(path, given.has("H") ? "shutdown" : "status");
  if (!status.ok) {
    errOut(`${name}: ${tool.notRunning}: ${errnoText(status.error) ?? status.error}\n`);
    return EXIT_NOT_RUNNING;
  }
  if (given.has("H")) return 0;
  const text = tool.text(status.value, given);
  if (text.ok) out(text.value);
  else errOut(`${name}: ${text.error}\n`);
  return text.ok ? 0 : EXIT_DAEMON_ERROR;
}

function localTime(wallMs: number): string {
  return new Date(wallMs + localZone(wallMs / 1000).offset * 1000).toISOString().slice(0, 19);
}
