/** What `corosync -t` says of a file. */

import { access, constants, readFile, stat } from "node:fs/promises";
import { dirname } from "node:path";
import {
  type CorosyncConfig,
  lastValue,
  lineObjections,
} from "../../foundations/corosync-conf/mod.ts";
import { FAMILIES, familyOf, type RingConfig, ringObjections } from "../../ring/member/mod.ts";
import { errnoOf, errnoText, underRoot } from "../os/mod.ts";
import { readAdmitted } from "./admitted.ts";
import { type ConfigError, loadConfig, refusal } from "./config.ts";
import { RingExit } from "./exit-codes.ts";
import { resolveAll } from "./resolve.ts";
import { loadCrypto } from "./transport/knet-config.ts";
import { checkSupported } from "./transport/supported.ts";

/** `starts`: Corosync would refuse the file, and our ring only warns. */
export type Verdict = ConfigError & { starts: boolean };

/** Null for a good file. */
export async function judgeFile(path: string): Promise<Verdict | null> {
  const loaded = await loadConfig(path);
  if (!loaded.ok) return { ...loaded.error, starts: false };
  try {
    checkSupported(loaded.value.settings);
    loadCrypto(loaded.value.settings);
  } catch (error) {
    return { ...objection((error as Error).message), starts: false };
  }
  const found: ConfigError[] = [];
  await readAdmitted(loaded.value, (message) => found.push(objection(message)));
  const first = found[0] ?? (await objections(loaded.value))[0];
  return first === undefined ? null : { ...first, starts: true };
}

/** For the log, at the start and at each reload. */
export async function objectionWarnings(config: RingConfig): Promise<string[]> {
  // Advice must never end a ring.
  const found = await objections(config).catch(() => []);
  return found.map(
    ({ message }) => `Corosync would refuse this file, please correct it: ${message}`,
  );
}

/** In the order in which Corosync comes upon them. */
async function objections(config: RingConfig): Promise<ConfigError[]> {
  const { path, tree, settings } = config;
  const text = await readFile(path, "utf8").catch(() => "");
  return [
    ...lineObjections(text, tree).map((found) => refusal(path, found).error),
    ...(await ofLogFiles(config)),
    ...(await ofStateDir(lastValue(tree, "system", "state_dir"))),
    ...(await ofMulticastAddresses(settings)),
    ...ringObjections(config).map((found) => objection(`parse error in config: ${found}`)),
  ];
}

function objection(message: string, exitCode: number = RingExit.config): ConfigError {
  return { message, exitCode, logged: exitCode !== RingExit.logging };
}

async function ofLogFiles({ tree, settings }: RingConfig): Promise<ConfigError[]> {
  const ofSubsystems = settings.logging.subsystems.values().map((to) => to.logfile);
  // Corosync opens it without to_logfile too.
  for (const file of [lastValue(tree, "logging", "logfile"), ...ofSubsystems]) {
    if (file === null) continue;
    const path = underRoot(file);
    const there = await stat(path).catch(() => null);
    const why = there?.isDirectory()
      ? "Is a directory"
      : await whyNot(there === null ? `${dirname(path)}/` : path, constants.W_OK);
    if (why === null) continue;
    return [
      objection(
        `parse error in config: Can't open logfile '${file}' for reason: ${why}.`,
        RingExit.logging,
      ),
    ];
  }
  return [];
}

async function ofStateDir(folder: string | null): Promise<ConfigError[]> {
  const why = folder === null ? null : await whyNot(`${underRoot(folder)}/`, constants.X_OK);
  return why === null
    ? []
    : [objection(`Cannot chdir to state directory ${folder}. ${why}`, RingExit.stateDir)];
}

async function ofMulticastAddresses({ links, ipVersion }: CorosyncConfig): Promise<ConfigError[]> {
  const resolved = await resolveAll(links.flatMap((link) => link.mcastAddress ?? []));
  return [...resolved]
    .filter(([, all]) => !all.some((one) => FAMILIES[ipVersion].includes(familyOf(one))))
    .map(([name]) => objection(`failed to parse mcast address '${name}'`));
}

function whyNot(path: string, mode: number): Promise<string | null> {
  return access(path, mode).then(
    () => null,
    (error) => errnoText(errnoOf(error)) ?? String(error),
  );
}
