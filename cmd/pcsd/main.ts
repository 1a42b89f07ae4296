import { mkdirSync, readFileSync } from "node:fs";
import { hostname } from "node:os";
import { createSecureContext, type SecureContext } from "node:tls";
import {
  FOLDER,
  listenForScrapes,
  listenLocally,
  listenOnNetwork,
  makeWorld,
  readSettings,
} from "../../internal/command-support/pcsd/mod.ts";
import { errOut, out } from "../../internal/command-support/program/mod.ts";
import { PCS_VERSION, settingsText } from "../../internal/foundations/base/mod.ts";
import { capabilities, isPair } from "../../internal/frontends/api/mod.ts";
import { keepHeapSmall, notifySupervisor } from "../../internal/host/daemon/mod.ts";
import { disk } from "../../internal/host/files/mod.ts";
import { giveSessionOwnPriority, underRoot } from "../../internal/host/os/mod.ts";

const USAGE = `Usage: pcsd [--help | --version [--full]]

The daemon through which pcs reaches other nodes; start it with 'systemctl start pcsd'.
It also serves a page, an API and metrics at https://NODE:2224/ (see 'muster help api').
It reads PCSD_PORT, PCSD_BIND_ADDR, PCSD_SSL_OPTIONS, PCSD_SSL_CIPHERS, PCSD_METRICS_ADDR and
PCSD_METRICS_PORT from /etc/default/pcsd.
`;

/** NAME=VALUE lines of /etc/default/pcsd, then the environment over them. */
function variables(): Record<string, string> {
  const found: Record<string, string> = {};
  for (const file of ["/etc/default/pcsd", "/etc/sysconfig/pcsd"]) {
    const bytes = disk.read(underRoot(file));
    for (const line of settingsText(bytes ?? new Uint8Array()).split("\n")) {
      const match = /^\s*(\w+)=(.*?)\s*$/.exec(line);
      if (match !== null) found[match[1]!] = match[2]!.replace(/^(["'])(.*)\1$/, "$2");
    }
  }
  return { ...found, ...(process.env as Record<string, string>) };
}

/** Certificate and key, made when either is missing; throws when they do not match. */
async function certificate(): Promise<{ cert: string; key: string }> {
  const [certFile, keyFile] = [underRoot(`${FOLDER}/pcsd.crt`), underRoot(`${FOLDER}/pcsd.key`)];
  if (disk.read(certFile) === null || disk.read(keyFile) === null) {
    const { makeCertificate } = await import("../../internal/host/pcsd/mod.ts");
    const made = await makeCertificate(hostname(), Date.now());
    disk.writeAtomic(certFile, made.certificate, 0o600);
    disk.writeAtomic(keyFile, made.key, 0o600);
  }
  const pair = { cert: readFileSync(certFile, "utf8"), key: readFileSync(keyFile, "utf8") };
  if (!isPair(pair.cert, pair.key)) {
    throw new Error(
      `${certFile} and ${keyFile} do not match: remove both files, and pcsd creates new ones`,
    );
  }
  return pair;
}

/** The daemon: HTTPS on the addresses asked for, and the Unix socket. Ends on SIGTERM. */
export async function main(argv: string[]): Promise<number> {
  if (argv.includes("--version")) {
    out(`${PCS_VERSION}\n`);
    if (argv.includes("--full")) out(`${capabilities.join(" ")}\n`);
    return 0;
  }
  if (argv.includes("--help") || argv.includes("-h")) {
    out(USAGE);
    return 0;
  }
  process.umask(0o077);
  keepHeapSmall();
  giveSessionOwnPriority();
  using opened = new DisposableStack();
  try {
    await start(opened);
  } catch (error) {
    errOut(`pcsd: ${(error as Error).message}\n`);
    return 1;
  }
  await new Promise<void>((resolve) => {
    process.on("SIGTERM", resolve);
    process.on("SIGINT", resolve);
  });
  return 0;
}

async function start(opened: DisposableStack): Promise<void> {
  const settings = readSettings(variables());
  mkdirSync(underRoot(FOLDER), { recursive: true, mode: 0o700 });
  let context: SecureContext;
  const load = async (): Promise<void> => {
    context = createSecureContext({ ...settings.tls, ...(await certificate()) });
  };
  const world = makeWorld(() => {
    load().catch((error: Error) =>
      world.log.write("error", `the old certificate stays in use: ${error.message}`),
    );
  });
  for (const warning of settings.warnings) world.log.write("warning", warning);
  await load();
  await listenOnNetwork(world, settings, () => context, opened);
  await listenLocally(world, opened);
  await listenForScrapes(world, settings, opened);
  notifySupervisor("READY=1");
  world.log.write("info", `pcsd listens on port ${settings.port}`);
}
