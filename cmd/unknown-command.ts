/** What to say about a word that is no command. Daily work is done with pcs, so its commands are named, not copied. */
import { nearest, shellWords } from "../internal/base/mod.ts";
import { commands } from "./commands.ts";

/** The command that does what a word suggests. Its capitals stand for the arguments that it needs. */
const MEANT: Record<string, string> = {
  ack: "muster check --acknowledge ID",
  acknowledge: "muster check --acknowledge ID",
  ban: "pcs resource ban RESOURCE",
  cleanup: "pcs resource cleanup",
  clear: "pcs resource clear RESOURCE",
  create: "pcs resource create NAME AGENT",
  delete: "pcs resource delete RESOURCE",
  disable: "pcs resource disable RESOURCE",
  drain: "pcs node standby NODE",
  enable: "pcs resource enable RESOURCE",
  explain: "pcs resource explain RESOURCE",
  failover: "pcs resource move RESOURCE",
  fence: "pcs stonith fence NODE",
  maintenance: "pcs node maintenance NODE",
  move: "pcs resource move RESOURCE",
  reboot: "muster rolling reboot",
  refresh: "pcs resource refresh",
  restart: "pcs resource restart RESOURCE",
  standby: "pcs node standby NODE",
  start: "pcs resource enable RESOURCE",
  stop: "pcs resource disable RESOURCE",
  switchover: "pcs resource move RESOURCE",
  timeline: "muster incident timeline",
  unmaintenance: "pcs node unmaintenance NODE",
  unstandby: "pcs node unstandby NODE",
  why: "pcs resource explain RESOURCE",
  ...Object.fromEntries(
    ["cluster", "config", "constraint", "property", "quorum", "resource", "stonith"].map((noun) => [
      noun,
      `pcs ${noun}`,
    ]),
  ),
};

/** Words that may as well mean a node, or the cluster. */
const ALSO: Record<string, string> = {
  maintenance:
    "For one resource: pcs resource meta RESOURCE maintenance=true\nFor the cluster: pcs property set maintenance-mode=true",
  restart: "For the cluster, one node after the other: muster rolling restart",
  start: "For a node: pcs cluster start NODE",
  stop: "For a node: pcs cluster stop NODE",
  unmaintenance:
    "For one resource: pcs resource meta RESOURCE maintenance=\nFor the cluster: pcs property set maintenance-mode=false",
};

export function unknownCommand(word: string, rest: readonly string[]): string {
  const names = Object.keys(commands).filter((name) => commands[name]!.internal !== true);
  const near = Object.hasOwn(MEANT, word) ? word : nearest(word, [...names, ...Object.keys(MEANT)]);
  const complaint = `muster: unknown command '${word}'.`;
  if (near === null) return `${complaint} See 'muster --help'.\n`;
  const also = ALSO[near] === undefined ? "" : `${ALSO[near]}\n`;
  return `${complaint} Did you mean this?\n    ${filledIn(MEANT[near] ?? `muster ${near}`, rest)}\n${also}`;
}

/** An argument that was not typed keeps its name in capitals. */
function filledIn(command: string, typed: readonly string[]): string {
  const words = command.split(" ");
  const needed = words.filter((word) => /^[A-Z]+$/.test(word));
  const missing = needed.slice(typed.filter((word) => !word.startsWith("-")).length);
  return shellWords([...words.filter((word) => !needed.includes(word)), ...typed, ...missing]);
}
