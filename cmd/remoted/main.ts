import { mkdirSync } from "node:fs";
import { availableParallelism } from "node:os";
import { parseArgs } from "node:util";
import {
  agentVariables,
  asDaemon,
  type Daemon,
  daemonOptions,
  type Settings,
  stopOnSignals,
} from "../../internal/command-support/daemon/mod.ts";
import { errOut } from "../../internal/command-support/program/mod.ts";
import type { RemotedOptions } from "../../internal/engine/node/mod.ts";
import { notifySupervisor } from "../../internal/host/daemon/mod.ts";
import { Paths, underRoot } from "../../internal/host/os/mod.ts";
import { RemotedHost, readCredentials } from "../../internal/host/remote/mod.ts";
import {
  clusterReportFile,
  configuredWatchdogProof,
  settleWatchdogOwner,
} from "../../internal/host/sbd/mod.ts";
import { anyAddress } from "../../internal/host/sockets/mod.ts";
import { firstProcessDuty, runAsInit, takeContainerVariables } from "./first-process.ts";

const DEFAULT_PORT = 3121;
const KEY_POLL_MS = 250;

const USAGE = `Usage: pacemaker-remoted [options]

A remote node: runs services for a cluster without being one of its members. A cluster node connects
to it (TCP port ${DEFAULT_PORT}; PCMK_remote_address and PCMK_remote_port change where it listens) with
the key in /etc/pacemaker/authkey, the same on all nodes. Runs in the foreground until SIGTERM, which
asks the cluster to move the resources away first.

Options:
  -p, --port=PORT       Listen on this port
  -l, --logfile=FILE    Log to this file
  -?, --help            Show this text
  -$, --version         Show version
`;

/** `muster remoted`, also under the name pacemaker-remoted. */
export async function main(argv: string[]): Promise<number> {
  const code = daemonOptions("pacemaker-remoted", takeSettings(argv), USAGE, ["-V", "--verbose"]);
  if (code !== null) return code;
  const duty = firstProcessDuty();
  if (duty === "full" || duty === "vars") takeContainerVariables();
  return duty === "full" ? runAsInit(argv) : asDaemon("muster-remoted", runRemoted);
}

/** Options that stand for variables set those; gives the other words. */
function takeSettings(args: string[]): string[] {
  const options = {
    port: { type: "string", short: "p" },
    logfile: { type: "string", short: "l" },
  } as const;
  return parseArgs({ args, options, strict: false, tokens: true }).tokens.flatMap((token) => {
    if (token.kind !== "option") return args[token.index]!;
    if (!Object.hasOwn(options, token.name) || token.value === undefined) return token.rawName;
    process.env[token.name === "port" ? "PCMK_remote_port" : "PCMK_logfile"] = token.value;
    return [];
  });
}

/** Pacemaker tries a closed port again, but never a handshake that was refused. */
async function awaitCredentials({ settings, log }: Omit<Daemon, "agents">): Promise<void> {
  for (let told = false; ; told = true) {
    try {
      readCredentials(settings);
      return;
    } catch (error) {
      if (!told) {
        log.write("warning", `Not listening yet: ${(error as Error).message}`);
        notifySupervisor("READY=1");
      }
      await Bun.sleep(KEY_POLL_MS);
    }
  }
}

export function listenAddress(settings: Settings): { address: string; port: number } {
  return {
    address: settings["PCMK_remote_address"] || anyAddress(),
    port: Number(settings["PCMK_remote_port"] || DEFAULT_PORT),
  };
}

/** A remote daemon never feeds a watchdog itself. */
async function runningWatcher(log: Daemon["log"]): Promise<RemotedOptions["watcher"]> {
  const owner = await settleWatchdogOwner(false, log);
  if (typeof owner !== "object") return undefined;
  const { required = false, promised = false } = clusterReportFile.read() ?? {};
  return {
    timeoutMs: owner.deviceTimeoutMs,
    disks: owner.disks.length,
    required,
    promised,
    proof: configuredWatchdogProof(),
  };
}

async function runRemoted({ settings, log, agents }: Daemon): Promise<number> {
  const { address, port } = listenAddress(settings);
  if (!Number.isInteger(port) || port < 1 || port > 65_535) {
    errOut(`pacemaker-remoted: PCMK_remote_port is not a port number\n`);
    return 78;
  }
  await awaitCredentials({ settings, log });
  mkdirSync(underRoot(Paths.runFolder), { recursive: true });
  const watcher = await runningWatcher(log);
  let host: RemotedHost;
  try {
    host = new RemotedHost({
      host: address,
      port,
      credentials: () => readCredentials(settings),
      engineSocket: underRoot(Paths.engineSocket),
      log,
      agents,
      executor: {
        nodeName: "",
        ocfRoot: underRoot(Paths.ocfRoot),
        runFolder: underRoot("/run"),
        operationLimit: 2 * availableParallelism(),
        env: agentVariables(settings),
      },
      watcher,
      ready: () => void notifySupervisor("READY=1"),
    });
  } catch (error) {
    errOut(
      `pacemaker-remoted: cannot listen on ${address} port ${port}: ${(error as Error).message}\n`,
    );
    return 1;
  }
  log.write("notice", `Remote node is ready on ${address} port ${port}`);
  stopOnSignals(host);
  return host.exited;
}
