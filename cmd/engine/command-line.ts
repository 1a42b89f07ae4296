/** The command line of `pacemakerd`. */

import type { ToolOutput } from "../../internal/command-support/crm/mod.ts";
import {
  flagOption,
  isGiven,
  OUTPUT_OPTIONS,
  type ParsedOptions,
  runTool,
  ToolError,
  type ToolInfo,
} from "../../internal/command-support/crm/mod.ts";
import { ExitCode, PACEMAKER_VERSION } from "../../internal/foundations/base/mod.ts";
import { Element, Text } from "../../internal/foundations/xml/mod.ts";

const FEATURE_SET = "3.20.0";
const FEATURES = ["fencing", "systemd"];

const TOOL: ToolInfo = {
  name: "pacemakerd",
  summary:
    "Does the work of all of Pacemaker's daemons: CIB, controller, scheduler, executor, fencer, attributes.\n" +
    "Runs in the foreground until SIGTERM, which moves this node's resources away first.",
  options: [
    ...OUTPUT_OPTIONS,
    flagOption("features", "F", "Show what this version can do"),
    flagOption("shutdown", "S", "Stop pacemakerd on this node, and wait until it has exited"),
    flagOption("standby", "s", "Put this node in standby when it joins"),
    flagOption("foreground", "f", "Accepted, but ignored"),
    {
      long: "pid-file",
      short: "p",
      value: "text",
      valueName: "FILE",
      help: "Accepted, but ignored",
    },
  ],
};

/** Answers `--help`, `--version` and `--features`; any other command line goes to `run`. */
export function withEngineOptions(
  argv: readonly string[],
  run: (options: ParsedOptions) => Promise<number>,
): Promise<number> {
  const words = argv.map((word) => (word === "-?" ? "--help" : word));
  return runTool(TOOL, words, ["text", "xml", "none"], ({ options, output }) => {
    const [word] = options.rest;
    if (word !== undefined) throw new ToolError(ExitCode.USAGE, `Could not parse option: ${word}`);
    return isGiven(options, "features") ? printFeatures(output) : run(options);
  });
}

function printFeatures(output: ToolOutput): number {
  output.info(`Pacemaker ${PACEMAKER_VERSION} (muster)`);
  output.info(` Supporting v${FEATURE_SET}: ${FEATURES.join(", ")}`);
  const features = FEATURES.map((name) => new Element("feature", {}, [new Text(name)]));
  const about = { version: PACEMAKER_VERSION, build: "muster", feature_set: FEATURE_SET };
  output.add(new Element("pacemakerd", about, [new Element("features", {}, features)]));
  return 0;
}
