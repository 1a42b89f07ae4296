import { DAEMON_FACILITY, Limits, PCS_VERSION, printable } from "../../foundations/base/mod.ts";
import type { Log } from "../../foundations/ports/mod.ts";
import {
  type CommandResult,
  KnownHostsStore,
  type PcsdWorld,
  PermissionStore,
  SUPERUSER,
  TokenStore,
} from "../../frontends/api/mod.ts";
import { toSyslog, withFileHistory } from "../../host/daemon/mod.ts";
import { disk, writeKeepingAccess } from "../../host/files/mod.ts";
import {
  giveToCluster,
  lookUpAccount,
  lowerSession,
  nicely,
  underRoot,
  withoutPriority,
} from "../../host/os/mod.ts";
import { errOut } from "../program/mod.ts";
import { briefly, isLocked } from "./closed-accounts.ts";

export const FOLDER = "/var/lib/pcsd";
const PAM_SERVICE = "pcsd";
/** Asked for now: once an upgrade has replaced the file, the runtime would answer "PATH (deleted)". */
const EXECUTABLE = process.execPath;
const PAM_TIMEOUT_MS = 60_000;
const COMMAND_TIMEOUT_MS = 3_600_000;
const LONGEST_MESSAGE = 1_000;

const log: Log = {
  write: (level, message) => {
    const text = printable(message, LONGEST_MESSAGE);
    if (toSyslog({ program: "pcsd", syslogFacility: DAEMON_FACILITY }, level, text)) return;
    errOut(`${new Date().toISOString()} ${level}: ${text}\n`);
  },
};

interface RunOptions {
  timeout?: number;
  /**
   * Of the processors; without it, a part of pcsd's. `low`: who asks without pause must leave them to
   * pcsd, log-ins and the cluster. `own`: not slowed down by what keeps pcsd busy.
   */
  share?: "low" | "own";
}

export async function run(
  argv: string[],
  stdin: string,
  environment: Record<string, string>,
  { timeout = COMMAND_TIMEOUT_MS, share }: RunOptions = {},
): Promise<CommandResult> {
  try {
    const child = Bun.spawn(share === "low" ? [...nicely(), ...argv] : argv, {
      detached: share !== undefined,
      stdin: new Blob([stdin]),
      stdout: "pipe",
      stderr: "pipe",
      env: { ...process.env, ...environment },
      maxBuffer: Limits.pcsdAnswerBytes,
      timeout,
    });
    if (share === "low") lowerSession(child.pid);
    const [stdout, stderr] = await Promise.all([child.stdout.text(), child.stderr.text()]);
    return { code: await child.exited, stdout, stderr };
  } catch (error) {
    return { code: 127, stdout: "", stderr: (error as Error).message };
  }
}

export async function* follow(
  environment: Record<string, string>,
  signal: AbortSignal,
): AsyncGenerator<string> {
  // An open page must not go ahead of the services.
  await using child = withoutPriority(() =>
    Bun.spawn(["muster", "look", "follow"], {
      env: { ...process.env, ...environment },
      stdin: "pipe",
      detached: true,
      signal,
      killSignal: "SIGKILL",
    }),
  );
  let rest = "";
  for await (const text of child.stdout.pipeThrough(new TextDecoderStream())) {
    const lines = (rest + text).split("\n");
    rest = lines.pop()!;
    yield* lines;
  }
}

async function groupsOf(user: string): Promise<string[]> {
  return (await lookUpAccount(user))?.groups ?? [];
}

async function login(user: string, password: string, givesWay = false): Promise<string[] | null> {
  if (user === "" || password === "" || password.includes("\0")) return null;
  const argv = [EXECUTABLE, "pam-check", PAM_SERVICE, user];
  const share = givesWay ? "low" : "own";
  const checked = await run(argv, password, {}, { timeout: PAM_TIMEOUT_MS, share });
  return checked.code === 0 ? groupsOf(user) : null;
}

/** PAM knows of expiry and of directory servers, but notices a lock only when it checks a password. */
async function isClosed(user: string): Promise<boolean> {
  const [shadow, account] = await Promise.all([
    run(["getent", "--", "shadow", user], "", {}, { timeout: Limits.nameServiceMs }),
    run(
      [EXECUTABLE, "pam-check", PAM_SERVICE, user, "account"],
      "",
      {},
      { timeout: PAM_TIMEOUT_MS },
    ),
  ]);
  return isLocked(shadow.stdout) || account.code !== 0;
}

/** This machine, as the routes use it. */
export function makeWorld(reloadCertificate: () => void): PcsdWorld {
  const path = (absolute: string) => underRoot(absolute);
  return {
    disk,
    log,
    path,
    run: (argv, stdin, caller) =>
      run(argv, stdin, caller, caller["CIB_user"] === SUPERUSER ? {} : { share: "low" }),
    follow,
    login,
    writeKeepingAccess,
    withFileHistory,
    giveToCluster,
    reloadCertificate,
    tokens: new TokenStore(disk, path(`${FOLDER}/pcs_users.conf`)),
    knownHosts: new KnownHostsStore(disk, path(`${FOLDER}/known-hosts`)),
    permissions: new PermissionStore(disk, path(`${FOLDER}/pcs_settings.conf`)),
    nowMs: () => Date.now(),
    uuid: () => crypto.randomUUID(),
    groupsOf,
    isClosed: briefly(isClosed),
    version: PCS_VERSION,
  };
}
