/** `muster corosync-ipc`: the ring starts it with the sockets of Corosync's libraries. */
import { fstatSync } from "node:fs";
import {
  asksForHelp,
  errOut,
  out,
  parseWords,
  UsageError,
} from "../../internal/command-support/program/mod.ts";
import { runLibraryServer } from "../../internal/host/corosync-ipc/mod.ts";
import { FIRST_LIBRARY_FD } from "../../internal/host/ring-daemon/mod.ts";

const USAGE = `Usage: muster corosync-ipc

Serves libcpg, libquorum, libvotequorum, libcmap and libcfg to programs such as dlm_controld.
corosync starts this process when such a program connects. Do not start or end it by hand.
See 'muster help shared-file-systems'.
`;

export async function main(argv: string[]): Promise<number> {
  if (asksForHelp(argv)) {
    out(USAGE);
    return 0;
  }
  if (parseWords(argv, {})._.length > 0 || !hasSockets())
    throw new UsageError("only corosync can start this process; see --help");
  const failure = await runLibraryServer();
  if (failure !== null) errOut(`muster corosync-ipc: ${failure}\n`);
  return failure === null ? 0 : 1;
}

function hasSockets(): boolean {
  try {
    return fstatSync(FIRST_LIBRARY_FD).isSocket();
  } catch {
    return false;
  }
}
