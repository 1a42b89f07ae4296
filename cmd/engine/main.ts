import { isGiven } from "../../internal/command-support/crm/mod.ts";
import { withEngineOptions } from "./command-line.ts";

/**
 * `muster engine`, also under the name pacemakerd. Many agents ask it for its version in every
 * monitor, so the engine itself is loaded only when it is to run.
 */
export function main(argv: string[]): Promise<number> {
  return withEngineOptions(argv, async (options) => {
    if (isGiven(options, "shutdown")) return (await import("./shutdown.ts")).shutDownEngine();
    const { START_STATE } = await import("../../internal/engine/node/mod.ts");
    const { asDaemon } = await import("../../internal/command-support/daemon/mod.ts");
    const { runEngine } = await import("./engine.ts");
    if (isGiven(options, "standby")) process.env[START_STATE] = "standby";
    return asDaemon("muster-engine", runEngine);
  });
}
