import { asksForHelp, out, UsageError } from "../../internal/command-support/program/mod.ts";
import { add } from "./add.ts";
import { address } from "./address.ts";
import { canStop, recovered } from "./conditions.ts";
import { remove } from "./remove.ts";
import { restore } from "./restore.ts";

const USAGE = `Usage: muster node add NODE[=ADDRESS[,ADDRESS]] [--watchdog PATH] [--prove-watchdog]
       muster node remove NODE [--arbitrator HOST]
       muster node address NODE=ADDRESS[,ADDRESS]
       muster node restore NODE [--start] [--force]
       muster node can-stop NODE [--save FILE] [--allow-down A,B] [--wait SECONDS]
       muster node recovered FILE [--wait SECONDS]

add examines and sets up a blank machine as 'muster init' does, and remove takes a node out. address
moves a node to addresses that its machine already has; it keeps its attributes. The services run on.
Each says which failures the cluster will survive, and asks first. Run them on another node than NODE.

  --watchdog PATH    another watchdog than this node has
  --prove-watchdog   let the watchdog RESET the new machine once, and time that
  --arbitrator HOST  a machine that gives the remaining pair its third vote
  --password-file FILE
                     hacluster's password; without it, from the terminal or standard input
  --yes              do not ask
  --dry-run          only examine, and show the plan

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
  if (verb === "add") return add(words);
  if (verb === "remove") return remove(words);
  if (verb === "address") return address(words);
  if (verb === "restore") return restore(words);
  if (verb === "can-stop") return canStop(words);
  if (verb === "recovered") return recovered(words);
  throw new UsageError(
    "say add, remove, address, restore, can-stop or recovered; see --help. For standby and attributes, use 'pcs node'",
  );
}
