import { ownCommand } from "../../internal/command-support/program/mod.ts";
import { add } from "./add.ts";
import { address } from "./address.ts";
import { canStop, recovered } from "./conditions.ts";
import { lost } from "./lost.ts";
import { remove } from "./remove.ts";
import { restore } from "./restore.ts";

const otherVerbs = "For standby, use 'muster standby', and for attributes 'pcs node'.";

export const main = ownCommand({
  about: `add, remove and address say which failures the cluster will survive, and ask first. The services run
on. Run them on another node than NODE. can-stop and recovered are the two conditions of 'muster rolling', for your
own scripts. ${otherVerbs}`,
  otherVerbs,
  forms: { add, remove, address, restore, lost, "can-stop": canStop, recovered },
  examples: {
    "muster node add node4": "make a blank machine a node",
    "muster node lost node2 node3": "go on alone, when these two are off",
    "muster node can-stop node2 --save health.json --wait 60": "before you patch a node by hand",
    "muster node recovered health.json --wait 600": "after that",
  },
  exitCodes: { 0: "done, or yes", 1: "failed, or no", 2: "not known, or a wrong command line" },
  usageCode: 2,
});
