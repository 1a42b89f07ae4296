/** cibsecret: parameters whose values lie in files on each node, with only a mark in the CIB. */

import { cibPath, ToolError } from "../../internal/command-support/crm/mod.ts";
import { errOut, out, runCommand } from "../../internal/command-support/program/mod.ts";
import { ExitCode } from "../../internal/foundations/base/mod.ts";
import { mirrorScript } from "./files.ts";
import { runOnPeers } from "./peers.ts";
import { Secret } from "./secret.ts";

const USAGE = `Usage:
  cibsecret [-C] COMMAND [RESOURCE PARAMETER [VALUE]]

Keeps a parameter's value out of the configuration, in a file on each node that only root can read.
Files are copied with ssh. After a node was down or is added, run 'cibsecret sync' on another one.
A new value is used from the resource's next operation on; it restarts nothing.

Commands:
  set RESOURCE PARAMETER [VALUE]  Store a secret; asks for the value if it is not given
  get RESOURCE PARAMETER          Print it
  check RESOURCE PARAMETER        Compare it with its checksum
  stash RESOURCE PARAMETER        Move a value from the configuration to the files
  unstash RESOURCE PARAMETER      Move it back
  delete RESOURCE PARAMETER       Remove the parameter and its files
  sync                            Make the secrets of all nodes the same as this one's

Options:
  -C                              Change only the files, not the configuration
  --help                          Show this text
  --version                       Show the version
`;

const COMMANDS = ["set", "get", "check", "stash", "unstash", "delete", "sync"] as const;

export async function main(argv: string[]): Promise<number> {
  const filesOnly = argv[0] === "-C";
  const [word, ...words] = argv.slice(filesOnly ? 1 : 0);
  if (word === "--version") return runCommand("crm_attribute", [word]);
  const command = COMMANDS.find((name) => name === word);
  if (command === undefined) return usage(word === "--help" ? ExitCode.OK : ExitCode.USAGE);
  const counts = command === "sync" ? [0] : command === "set" ? [2, 3] : [2];
  if (!counts.includes(words.length)) return usage(ExitCode.ERROR);
  const [resource = "", name = "", value] = words;
  try {
    if (cibPath() !== null) {
      throw new ToolError(
        ExitCode.USAGE,
        "secrets belong to the live cluster: unset CIB_shadow and CIB_file",
      );
    }
    if (command === "sync") await runOnPeers(mirrorScript());
    else await (await Secret.find(resource, name, filesOnly))[command](value);
    return ExitCode.OK;
  } catch (error) {
    errOut(`ERROR: ${(error as Error).message}\n`);
    return error instanceof ToolError ? error.code : ExitCode.ERROR;
  }
}

function usage(code: number): number {
  out(USAGE);
  return code;
}
