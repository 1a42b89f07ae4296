/** The sandbox's page is a process beside the nodes, so that it outlives each of them. */
import { existsSync, mkdirSync, openSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import {
  executable,
  NODE_VARIABLE,
  nodeEnvironment,
  readPidFile,
  type Sandbox,
  SandboxError,
} from "../../internal/command-support/sandbox/mod.ts";

const START_MS = 60_000;

/** The server's folder, or a file in it. */
export function pagePath(
  dir: string,
  file: "pid" | "address" | "ticket" | "log" | "" = "",
): string {
  return join(dir, "page", file);
}

/** A link that lets one browser in. The server is started if it does not run. */
export async function pageLink(sandbox: Sandbox): Promise<string> {
  const { dir } = sandbox;
  if (readPidFile(pagePath(dir, "pid")) === null) await start(sandbox);
  const ticket = crypto.randomUUID();
  writeFileSync(pagePath(dir, "ticket"), ticket, { mode: 0o600 });
  return `${readFileSync(pagePath(dir, "address"), "utf8")}/ui/enter?ticket=${ticket}`;
}

export function redeemTicket(dir: string, ticket: string): boolean {
  const file = pagePath(dir, "ticket");
  if (ticket === "" || !existsSync(file) || readFileSync(file, "utf8") !== ticket) return false;
  rmSync(file);
  return true;
}

async function start(sandbox: Sandbox): Promise<void> {
  const { dir, nodes } = sandbox;
  const root = pagePath(dir);
  mkdirSync(root, { recursive: true, mode: 0o700 });
  const log = openSync(pagePath(dir, "log"), "a", 0o600);
  const child = Bun.spawn([executable(sandbox), "sandbox", "serve-page"], {
    cwd: root,
    env: { ...nodeEnvironment(sandbox, nodes[0]!), MUSTER_ROOT: root, [NODE_VARIABLE]: root },
    stdio: ["ignore", log, log],
    detached: true,
  });
  child.unref();
  const deadline = performance.now() + START_MS;
  while (readPidFile(pagePath(dir, "pid")) === null) {
    if (child.exitCode !== null || performance.now() > deadline)
      throw new SandboxError(`the page did not start: see ${pagePath(dir, "log")}`);
    await Bun.sleep(20);
  }
}
