/** The lists of commands and topics: on one screen, on two, and in full. */
import { ALIASES, GUIDES, REFERENCE } from "../../internal/command-support/help/mod.ts";
import type { Command } from "../../internal/command-support/program/mod.ts";
import { commands } from "../commands.ts";

/** Each of muster's own commands stands in one row. */
const TASKS: Record<string, [names: string, about: string][]> = {
  "Try it": [["demo, sandbox", "watch or run a whole cluster on this machine"]],
  "Set up": [
    ["init", "make a cluster with fencing of your servers"],
    ["example", "print a service's configuration, ready to apply"],
    ["apply, diff, export", "keep the configuration in a YAML file"],
    ["alert", "send a test message to those who get alerts"],
    ["access", "manage tokens and read-only accounts"],
    ["links", "create pcs and the others after 'npm install'"],
  ],
  "See and prove that all is well": [
    ["status, top", "what runs where, and what happened last night?"],
    ["check", "would a failover work, and what needs fixing?"],
    ["drill", "prove it: move each service, or fence a node"],
  ],
  "Daily work": [
    ["move, stop, start", "move, stop or start a whole service"],
    ["restart, reload", "restart it, or have it read its settings again"],
    ["sync", "copy its settings to the other nodes"],
    ["standby, unstandby", "move all services away from a node, and end that"],
    ["maintenance, unmaintenance", "have the cluster leave something alone"],
    ["rolling", "patch and reboot one node after the other"],
    ["node", "add, remove or restore a node"],
    ["undo", "see the last changes, and take one back"],
  ],
  "After an outage": [
    ["incident", "what was down, when and why?"],
    ["availability", "for how long did each service not serve?"],
    ["logs", "what has a service printed on all nodes?"],
    ["agent", "run a resource agent by hand"],
  ],
};

function row(name: string, about: string, width: number = 24): string {
  return `  ${name.padEnd(width)} ${about}\n`;
}

export function topics(pages: [string, string][]): string {
  return pages.map(([topic, text]) => row(topic, /^# (.*)/.exec(text)?.[1] ?? "")).join("");
}

function commandList(wanted: "own" | "program" | "internal"): string {
  const groupOf = ({ internal, subcommand }: Command): typeof wanted =>
    internal ? "internal" : subcommand ? "own" : "program";
  return Object.entries(commands)
    .filter(([, command]) => groupOf(command) === wanted)
    .sort(([a], [b]) => a.localeCompare(b))
    .map(([name, command]) => row(name, command.summary))
    .join("");
}

export function firstSteps(): string {
  return `muster: a complete high-availability cluster in one executable

Usage: muster COMMAND [ARGUMENTS]

If you are new to it:
${row("muster demo", "watch a cluster on this machine survive three faults")}\
${row("muster help concepts", "learn how a cluster works")}\
${row("muster init NODE...", "make a cluster of your servers; see 'help install'")}\
${row("muster example", "print a first service for 'muster apply'")}
On a cluster:
${row("muster status", "is all well, and what happened last night?")}\
${row("muster availability", "for how long did each service not serve?")}\
${row("muster check", "would failover work?")}\
${row("muster drill", "prove it: move each service, or fence a node")}\
${row("muster move SERVICE", "also restart, reload, sync, stop, start, maintenance")}\
${row("muster standby NODE", "move all services away from a node")}\
${row("muster undo", "see the last changes, and take one back")}\
${row("muster apply FILE", "make the configuration agree with a YAML file")}\
${row("muster rolling reboot", "patch and reboot one node after the other")}\
${row("pcs --help", "all other changes; --dry-run shows the effect first")}`;
}

/** `muster help`. It fits on two screens of 80 by 24. */
export function overview(): string {
  const tasks = Object.entries(TASKS).map(
    ([task, rows]) => `${task}:\n${rows.map(([names, about]) => row(names, about, 28)).join("")}`,
  );
  return `Usage: muster COMMAND [ARGUMENTS]    'muster COMMAND --help' explains one.

${tasks.join("\n")}
The guides, by 'muster help TOPIC'. If you are new, begin with the first four:
${wrapped(Object.keys(GUIDES))}\
The reference:
${wrapped(Object.keys(REFERENCE))}
'muster help all' also lists pcs, crm_mon and the other programs.
`;
}

function wrapped(names: string[]): string {
  return `${names.join(", ")} `.replace(/(.{1,77}) /g, "  $1\n");
}

/** `muster help all`: a line for every name that muster and its help accept. */
export function everything(): string {
  return `Own commands:
${commandList("own")}
Programs, also under their own names:
${commandList("program")}
Commands that the cluster runs itself:
${commandList("internal")}
'muster COMMAND --help' shows the usage of a command.

The manual's guides, by 'muster help TOPIC':
${topics(Object.entries(GUIDES))}
Its reference:
${topics(Object.entries(REFERENCE))}
Other names for topics:
${aliases()}`;
}

function aliases(): string {
  return Object.entries(ALIASES)
    .map(([name, page]) =>
      row(name, page.includes("#") ? `A part of ${page.split("#")[0]}` : `The same as ${page}`),
    )
    .join("");
}
