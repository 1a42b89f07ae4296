/** What to say about a word that is no command. */
import { nearest, shellWords } from "../internal/foundations/base/mod.ts";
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
  disable: "muster stop SERVICE",
  drain: "muster standby NODE",
  enable: "muster start SERVICE",
  explain: "pcs resource explain RESOURCE",
  failover: "muster move SERVICE",
  fence: "pcs stonith fence NODE",
  reboot: "muster rolling reboot",
  refresh: "pcs resource refresh",
  switchover: "muster move SERVICE",
  timeline: "muster incident timeline",
  why: "pcs resource explain RESOURCE",
  ...Object.fromEntries(
    ["cluster", "config", "constraint", "property", "quorum", "resource", "stonith"].map((noun) => [
      noun,
      `pcs ${noun}`,
    ]),
  ),
};

export function unknownCommand(word: string, rest: readonly string[]): string {
  const names = Object.keys(commands).filter((name) => commands[name]!.internal !== true);
  const near = Object.hasOwn(MEANT, word) ? word : nearest(word, [...names, ...Object.keys(MEANT)]);
  const complaint = `muster: unknown command '${word}'.`;
  if (near === null) return `${complaint} See 'muster --help'.\n`;
  return `${complaint} Did you mean this?\n    ${filledIn(MEANT[near] ?? `muster ${near}`, rest)}\n`;
}

/** An argument that was not typed keeps its name in capitals. */
function filledIn(command: string, typed: readonly string[]): string {
  const words = command.split(" ");
  const needed = words.filter((word) => /^[A-Z]+$/.test(word));
  const missing = needed.slice(typed.filter((word) => !word.startsWith("-")).length);
  return shellWords([...words.filter((word) => !needed.includes(word)), ...typed, ...missing]);
}
