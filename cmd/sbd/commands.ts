import { errOut } from "../../internal/command-support/program/mod.ts";
import { watchInBackground } from "./background.ts";
import {
  allocateCommand,
  createCommand,
  dumpCommand,
  fail,
  listCommand,
  messageCommand,
  pingCommand,
} from "./disk-commands.ts";
import type { SbdOptions } from "./options.ts";
import { statusCommand } from "./status.ts";
import { queryWatchdogCommand, testWatchdogCommand } from "./watchdog-commands.ts";

/** How many arguments each command takes. */
const ARGUMENTS = new Map([
  ...["create", "list", "dump", "status", "query-watchdog", "test-watchdog", "watch"].map(
    (name) => [name, 0] as const,
  ),
  ["allocate", 1],
  ["ping", 1],
  ["message", 2],
]);
const NEED_DISKS = ["create", "allocate", "ping", "message"];

export function commandProblem({ words: [name, ...rest] }: SbdOptions): string | null {
  const expected = name === undefined ? 1 : ARGUMENTS.get(name);
  if (expected === undefined) return `Unknown command '${name}'.`;
  // Further words are ignored: fence_sbd appends "None" to dump and list.
  return rest.length < expected ? "Not enough arguments." : null;
}

export async function runCommand(options: SbdOptions, argv: string[]): Promise<number> {
  if (options.words[0] === "status") return statusCommand(options.count("j") > 0);
  if (await succeeds(options, argv)) return 0;
  // Scripts written for the original look for this line.
  errOut("sbd failed; please check the logs.\n");
  return 1;
}

async function succeeds(options: SbdOptions, argv: string[]): Promise<boolean> {
  const [name = "", node = "", message = ""] = options.words;
  if (NEED_DISKS.includes(name) && options.devices.length === 0)
    return fail("no disk is named: use -d DEVICE, or SBD_DEVICE in /etc/default/sbd");
  switch (name) {
    case "create":
      return createCommand(options);
    case "list":
      return listCommand(options);
    case "dump":
      return dumpCommand(options);
    case "allocate":
      return allocateCommand(options, node);
    case "ping":
      return pingCommand(options, node);
    case "message":
      return messageCommand(options, node, message);
    case "query-watchdog":
      return queryWatchdogCommand();
    case "test-watchdog":
      return testWatchdogCommand(options);
    default:
      if (options.count("f") === 0) return watchInBackground(argv);
      return (await import("./watch.ts")).watchCommand(options);
  }
}
