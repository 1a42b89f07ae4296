import { statSync } from "node:fs";
import { dirname } from "node:path";
import { longestWaitMs, type Sample, type Watch } from "../../engine/health/mod.ts";
import type { Cancel } from "../../foundations/ports/mod.ts";
import { baseEnvironment } from "../agents/agent-environment.ts";
import { spawn } from "../agents/spawn.ts";
import { underRoot } from "../os/paths.ts";
import { hasAddress } from "../sockets/own-addresses.ts";

/** With these a shell says that it could not run a command. */
const NOT_RUN = [126, 127];

/** Exit code 0 is a pass. What the program prints is dropped, as it may hold secrets. */
export function runProgram(
  watch: Extract<Watch, { kind: "service" }>,
  done: (sample: Sample) => void,
): Cancel {
  const { target, resource, addresses } = watch;
  const path = underRoot(target.path);
  const unusable: Sample = { miss: { code: "bad-program", detail: target.path } };
  if (![path, dirname(path)].every(isOursAlone)) {
    done(unusable);
    return () => undefined;
  }
  const inherited = Object.entries(baseEnvironment()).filter(([name]) => !/_proxy$/i.test(name));
  const env = {
    ...Object.fromEntries(inherited),
    MUSTER_ADDRESS: addresses.find(hasAddress) ?? "",
  };
  // The sampler ends it in time, by a clock that stands still with the machine.
  return spawn.run(
    { argv: [path, resource], env, timeoutMs: 10 * longestWaitMs(watch) },
    ({ outcome, code }) => {
      if (outcome !== "exited" || NOT_RUN.includes(code)) done(unusable);
      else done(code === 0 ? {} : { miss: { code: "exit", detail: String(code) } });
    },
  );
}

export function isOursAlone(path: string): boolean {
  const stat = statSync(path, { throwIfNoEntry: false });
  return (
    stat !== undefined && [0, process.geteuid?.()].includes(stat.uid) && (stat.mode & 0o022) === 0
  );
}
