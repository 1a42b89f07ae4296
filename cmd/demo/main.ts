import { realpathSync } from "node:fs";
import { relative } from "node:path";
import {
  asksForHelp,
  errOut,
  out,
  parseWords,
} from "../../internal/command-support/program/mod.ts";
import { serve } from "./server.ts";
import { Stage } from "./stage.ts";
import { play } from "./story.ts";

const USAGE = `muster demo: a cluster of three nodes on this machine keeps a web server running

Usage: muster demo

It needs no root, takes under a minute and leaves nothing behind.
`;

export async function main(argv: string[]): Promise<number> {
  if (asksForHelp(argv)) {
    out(USAGE);
    return 0;
  }
  const [verb, address, port] = parseWords(argv, {})._;
  const node = process.env["MUSTER_SANDBOX_NODE"];
  if (verb === "serve" && node && address) return serve(node, address, Number(port));
  if (verb !== undefined) {
    errOut(USAGE);
    return 1;
  }
  try {
    const sentence = await inSandbox();
    out(`\nThe demo has passed.\n\n${sentence}\n\n`);
    out(`Next, a cluster of your own to try things on:  ${ownCommand()} sandbox up\n`);
    return 0;
  } catch (error) {
    errOut(`\nmuster demo: ${(error as Error).message}\nThe demo has FAILED.\n`);
    return 1;
  }
}

async function inSandbox(): Promise<string> {
  const stage = new Stage();
  process.on("exit", () => stage.remove());
  for (const signal of ["SIGINT", "SIGTERM", "SIGHUP"]) process.on(signal, () => process.exit(1));
  try {
    return await play(stage, process.env["MUSTER_DEMO_NET"] ?? "48");
  } catch (error) {
    errOut(await stage.on("node1", "muster incident timeline | tail -n 40").catch(() => ""));
    throw error;
  } finally {
    stage.remove();
  }
}

/** This program as the user can type it. */
function ownCommand(): string {
  const found = Bun.which("muster");
  if (found !== null && realpathSync(found) === process.execPath) return "muster";
  const near = relative(process.cwd(), process.execPath);
  return near.startsWith("..") ? process.execPath : `./${near}`;
}
