import { realpathSync } from "node:fs";
import { relative } from "node:path";
import {
  errOut,
  form,
  out,
  ownCommand,
  STEP_OPTIONS,
  UsageError,
} from "../../internal/command-support/program/mod.ts";
import { serve } from "./server.ts";
import { Stage } from "./stage.ts";
import { play } from "./story.ts";

export const main = ownCommand({
  forms: {
    "": form({
      about: `A cluster of three nodes on this machine keeps a web server running. It needs no root, takes under a
minute and leaves nothing behind.`,
      options: STEP_OPTIONS,
      // The demo's web server is this command too.
      ignoresSurplus: true,
      run: ({ _: words }) => demo(words),
    }),
  },
  examples: { "muster demo": "watch three failovers" },
  exitCodes: { 0: "passed", 1: "failed, or a wrong command line" },
  usageCode: 1,
});

async function demo([verb, address, port]: string[]): Promise<number> {
  const node = process.env["MUSTER_SANDBOX_NODE"];
  if (verb === "serve" && node && address) return serve(node, address, Number(port));
  if (verb !== undefined) throw new UsageError(`unexpected argument '${verb}'; see --help`);
  try {
    const sentence = await inSandbox();
    out(`\nThe demo has passed.\n\n${sentence}\n\n`);
    out(`Next, a cluster of your own to try things on:  ${typedName()} sandbox up\n`);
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
function typedName(): string {
  const found = Bun.which("muster");
  if (found !== null && realpathSync(found) === process.execPath) return "muster";
  const near = relative(process.cwd(), process.execPath);
  return near.startsWith("..") ? process.execPath : `./${near}`;
}
