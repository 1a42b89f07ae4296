import { COROSYNC_VERSION } from "../../internal/base/mod.ts";
import type { CorosyncConfig } from "../../internal/corosync-conf/mod.ts";
import { Paths, underRoot } from "../../internal/host/paths.ts";
import { loadConfig } from "../../internal/ring/config.ts";
import { RingDaemon } from "../../internal/ring/daemon.ts";
import { RingExit } from "../../internal/ring/exit-codes.ts";
import { RingLog } from "../../internal/ring/log.ts";
import { PriorityGuard } from "../../internal/ring/priority.ts";
import { loadCrypto } from "../../internal/ring/transport/knet-config.ts";
import { errOut, out } from "../io.ts";

const USAGE = `usage:
        -c     : Corosync config file path.
        -l     : Corosync pid lock file path.
        -f     : Start application in foreground.
        -t     : Test configuration and exit.
        -v     : Display version, git revision and some useful information about Corosync and exit.
`;

interface Options {
  config: string;
  test: boolean;
}

/** The ring daemon, also under Corosync's name. It stays in the foreground: systemd forks for us. */
export async function main(argv: string[], name: string): Promise<number> {
  const options: Options = { config: underRoot(Paths.corosyncConf), test: false };
  for (let i = 0; i < argv.length; i += 1) {
    const word = argv[i]!;
    switch (word) {
      case "-c":
        i += 1;
        options.config = argv[i] ?? "";
        break;
      case "-l":
        i += 1;
        break;
      case "-f":
      case "-r":
      case "-p":
        break;
      case "-t":
        options.test = true;
        break;
      case "-v":
        out(versionText());
        return 0;
      default:
        errOut(`${name}: invalid option -- '${word.replace(/^-*/, "").slice(0, 1)}'\n${USAGE}`);
        return 1;
    }
  }
  const log = new RingLog();
  return run(options, log).finally(() => log.flush());
}

function versionText(): string {
  return (
    `Corosync Cluster Engine, version '${COROSYNC_VERSION}'\n` +
    "Copyright (c) 2006-2021 Red Hat, Inc.\n\n" +
    "Built-in features: muster\n" +
    "Available crypto models: openssl\n" +
    "Available compression models: \n"
  );
}

async function run(options: Options, log: RingLog): Promise<number> {
  const loaded = await loadConfig(options.config);
  if (!loaded.ok) {
    const { exitCode } = loaded.error;
    if (!loaded.error.logged) {
      errOut(`${loaded.error.message}\n`);
      return exitCode;
    }
    log.write("error", "MAIN", loaded.error.message);
    log.write("error", "MAIN", `Corosync Cluster Engine exiting with status ${exitCode}.`);
    return exitCode;
  }
  if (options.test) return testKey(loaded.value.settings, log);
  const { settings, me } = loaded.value;
  log.nodeName = me.name ?? String(me.nodeId);
  log.configure(settings.logging);
  log.write("notice", "MAIN", `Corosync Cluster Engine ${COROSYNC_VERSION} (muster) starting up`);
  for (const warning of settings.warnings) log.write("warning", "VOTEQ", warning);
  const { provider } = settings.quorum;
  if (provider !== null && provider !== "" && !settings.quorum.enabled) {
    log.write("error", "QUORUM", "Invalid quorum provider");
    return RingExit.services;
  }
  // The runtime's own exit code would be that of a node that is to stay out.
  process.on("uncaughtException", (error) => crash(log, error));
  process.on("unhandledRejection", (error) => crash(log, error));
  const daemon = new RingDaemon(loaded.value, log);
  new PriorityGuard(settings, log).start(() => daemon.work);
  process.on("SIGTERM", () => daemon.stop());
  process.on("SIGINT", () => daemon.stop());
  process.on("SIGHUP", () => daemon.lookAgain());
  process.on("SIGUSR2", () =>
    log.write("notice", "MAIN", "There is no diagnostic dump: see corosync-cmapctl -m stats"),
  );
  try {
    return await daemon.start();
  } catch (error) {
    log.write("error", "TOTEM", `Unable to create sockets, exiting: ${(error as Error).message}`);
    return RingExit.socket;
  }
}

function crash(log: RingLog, error: unknown): never {
  log.fatal(`Internal error: ${(error as Error).stack ?? String(error)}`);
  process.exit(RingExit.defect);
}

/** The rest of `-t`: a ring without its key would not start either. */
function testKey(settings: CorosyncConfig, log: RingLog): number {
  try {
    if (settings.transport === "knet") loadCrypto(settings);
  } catch (error) {
    log.write("error", "MAIN", (error as Error).message);
    log.write("error", "MAIN", `Corosync Cluster Engine exiting with status ${RingExit.config}.`);
    return RingExit.config;
  }
  log.write("notice", "MAIN", "Corosync Cluster Engine exiting normally");
  return 0;
}
