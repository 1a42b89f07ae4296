/** `muster migrate`: what the packages run when they replace version 0.1.0. */

import {
  asksForHelp,
  errOut,
  fileErrorText,
  out,
  parseWords,
  UsageError,
} from "../internal/command-support/program/mod.ts";
import { Paths, underRoot } from "../internal/host/os/mod.ts";
import { migrateConfFile } from "../internal/host/ring-daemon/mod.ts";

const USAGE = `Usage: muster migrate 0.1.0

Rewrites the spellings in this node's corosync.conf that version 0.1.0 read differently from
Corosync, so that the file keeps its meaning. The old file is kept as corosync.conf.0.1.0.
The packages do this by themselves. Run it only on a node that last ran version 0.1.0.
`;

export function main(argv: string[]): number {
  if (asksForHelp(argv)) {
    out(USAGE);
    return 0;
  }
  if (parseWords(argv, {})._.join(" ") !== "0.1.0")
    throw new UsageError("only the files of version 0.1.0 need a migration; see --help");
  try {
    migrate(underRoot(Paths.corosyncConf));
    return 0;
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code === "ENOENT") return 0;
    errOut(
      `muster: cannot migrate ${Paths.corosyncConf}: ${fileErrorText(error)}. ` +
        "Run 'muster migrate 0.1.0' before you restart the cluster on this node.\n",
    );
    return 1;
  }
}

function migrate(path: string): void {
  const changes = migrateConfFile(path);
  if (changes.length === 0) return;
  out(`muster: ${Paths.corosyncConf} was migrated; the old file is corosync.conf.0.1.0\n`);
  for (const change of changes) out(`  ${change}\n`);
}
