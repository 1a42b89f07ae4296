import { spawn } from "../../host/agents/mod.ts";

const TOOL_MS = 10_000;

/** What a program of this machine prints; null if it is missing, hangs, or ends with another exit code than these. */
export function installed(
  argv: string[],
  timeoutMs: number = TOOL_MS,
  goodCodes: readonly number[] = [0],
): Promise<string | null> {
  const env = { PATH: `${process.env["PATH"] ?? ""}:/usr/sbin:/usr/bin:/sbin:/bin`, LC_ALL: "C" };
  return new Promise((answer) =>
    spawn.run({ argv, env, timeoutMs }, ({ outcome, code, stdout }) =>
      answer(outcome === "exited" && goodCodes.includes(code) ? stdout : null),
    ),
  );
}
