import { errOut, out } from "../../internal/command-support/program/mod.ts";
import { lockMemory } from "../../internal/host/daemon/mod.ts";
import { DISK_PROCESS, serveDisk } from "../../internal/host/sbd/mod.ts";

/** `sbd`. The processes that read the disks load as little as they can. */
export async function main(argv: string[]): Promise<number> {
  if (argv[0] === DISK_PROCESS) {
    if (argv[2] === "resident") lockMemory();
    serveDisk(argv[1] ?? "");
    return 0;
  }
  const { SbdOptions, USAGE } = await import("./options.ts");
  const { commandProblem, runCommand } = await import("./commands.ts");
  const options = SbdOptions.parse(argv);
  if (options.ok && options.value.count("h") > 0) {
    out(USAGE);
    return 0;
  }
  const problem = options.ok ? commandProblem(options.value) : options.error;
  if (options.ok && problem === null) return runCommand(options.value, argv);
  errOut(`${problem}\n${USAGE}`);
  return 1;
}
