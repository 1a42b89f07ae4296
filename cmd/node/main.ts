import { asksForHelp, out, UsageError } from "../../internal/command-support/program/mod.ts";
import { canStop, recovered } from "./conditions.ts";
import { restore } from "./restore.ts";

const USAGE = `Usage: muster node restore NODE [--start] [--force]
       muster node can-stop NODE [--save FILE] [--allow-down A,B] [--wait SECONDS]
       muster node recovered FILE [--wait SECONDS]

restore gives a blank or outdated machine this node's corosync.conf, keys, tokens, certificates and
SBD settings. NODE keeps its id, attributes and constraints. Run it on a healthy node.

  --start            then start the cluster on NODE
  --force            go on although this node has no quorum, or NODE belongs to another cluster

can-stop and recovered are the two conditions of 'muster rolling', for your own scripts. can-stop
says whether the cluster is in order and free of other planned work, and its services would survive
without NODE. recovered says whether the status and a new check are as good as they were then.

  --save FILE        record the cluster's health for recovered
  --allow-down A,B   these resources may be down while NODE is
  --wait SECONDS     wait this long for the answer to become yes (0)

Exit code: 0 done or yes, 1 failed or no, 2 a wrong command line or not known.
`;

export async function main(argv: string[]): Promise<number> {
  if (asksForHelp(argv)) {
    out(USAGE);
    return 0;
  }
  const [verb, ...words] = argv;
  if (verb === "restore") return restore(words);
  if (verb === "can-stop") return canStop(words);
  if (verb === "recovered") return recovered(words);
  throw new UsageError(
    "say restore, can-stop or recovered; see --help. For standby and attributes, use 'pcs node'",
  );
}
