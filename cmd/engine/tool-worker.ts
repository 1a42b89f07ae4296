/**
 * Runs the tools' queries with code that is already loaded and compiled. It asks the engine as any
 * tool does. Whatever it declines, the tool does in its own process, so nothing depends on this thread.
 */
import { mkdirSync, rmSync } from "node:fs";
import { dirname } from "node:path";
import { z } from "zod";
import type { EngineStandIn } from "../../internal/administration/pcs/mod.ts";
import { standIn } from "../../internal/command-support/crm/mod.ts";
import {
  capturing,
  EXIT_CODE_HEADER,
  isWarmQuery,
  runCommand,
  useCommands,
  type WarmQuery,
  ZONE_VARIABLES,
} from "../../internal/command-support/program/mod.ts";
import { type CibReply, needsRing } from "../../internal/engine/node/mod.ts";
import { Limits } from "../../internal/foundations/base/mod.ts";
import { callEngine } from "../../internal/host/clients/mod.ts";
import { keepHeapSmall } from "../../internal/host/daemon/mod.ts";
import { forgetZone, Paths, underRoot } from "../../internal/host/os/mod.ts";
import { commands } from "../commands.ts";

const QUERY = z.object({
  tool: z.string(),
  words: z.array(z.string()),
  variables: z.record(z.string(), z.string()),
});

let running = 0;

/** Throwing here ends the tool before it has changed anything, so it may be run again. */
const readingEngine: EngineStandIn = async (command, request) => {
  if (needsRing(command, request)) throw new Error("the tool does more than read");
  const answer = await callEngine(command, request);
  const output = answer.ok ? (answer.value as Partial<CibReply>).output : null;
  if ((output?.length ?? 0) > Limits.warmCibCharacters) throw new Error("the CIB is too large");
  return answer;
};

async function run({ tool, words, variables }: WarmQuery): Promise<Response> {
  const sameZone = ZONE_VARIABLES.every((name) => variables[name] === process.env[name]);
  if (!sameZone || !isWarmQuery(tool, words)) return declined();
  forgetZone();
  const captured = { stdout: "", stderr: "", stdin: "", variables };
  const code = await standIn.run(readingEngine, () =>
    capturing(captured, () => runCommand(tool, words)),
  );
  // Complaints depend on the caller's terminal, and have their order among the other output.
  if (captured.stderr !== "") return declined();
  return new Response(captured.stdout, { headers: { [EXIT_CODE_HEADER]: String(code) } });
}

function declined(): Response {
  return new Response(null, { status: 503 });
}

async function serve(request: Request): Promise<Response> {
  if (running >= Limits.warmQueries || request.signal.aborted) return declined();
  running += 1;
  try {
    return await run(QUERY.parse(await request.json()));
  } catch {
    return declined();
  } finally {
    running -= 1;
  }
}

keepHeapSmall();
useCommands(commands);
const socket = underRoot(Paths.toolSocket);
// Queries run with the engine's rights, so only its own user and root may reach the socket.
rmSync(dirname(socket), { recursive: true, force: true });
mkdirSync(dirname(socket), { mode: 0o700 });
Bun.serve({
  unix: socket,
  development: false,
  maxRequestBodySize: Limits.warmQueryBytes,
  fetch: serve,
});
