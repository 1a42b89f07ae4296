import { ALIASES, GUIDES, PAGES, REFERENCE } from "../../internal/command-support/help/mod.ts";
import {
  type Command,
  errOut,
  out,
  runCommand,
} from "../../internal/command-support/program/mod.ts";
import { commands, ownNames } from "../commands.ts";

/** `muster help [TOPIC]`. A word that is no topic is looked for in the pages. */
export async function help(words: string[]): Promise<number> {
  const asked = words.join(" ").toLowerCase().replace(/\.md$/, "");
  if (asked === "" || asked.startsWith("-")) {
    out(overview());
    return 0;
  }
  const page = pageAbout(asked);
  const mentions = Object.entries(PAGES).filter(([, text]) => text.toLowerCase().includes(asked));
  if (page !== undefined) out(forTerminal(page));
  else if (ownNames().includes(asked)) return runCommand(asked, ["--help"]);
  else if (Object.hasOwn(commands, asked)) {
    out(`${asked}: ${commands[asked]!.summary}\nIts usage: muster ${asked} --help\n`);
  } else if (mentions.length > 0) out(`These topics mention '${asked}':\n${topics(mentions)}`);
  else {
    errOut(`muster: no page mentions '${asked}'. The topics:\n${topics(Object.entries(PAGES))}`);
    return 1;
  }
  return 0;
}

/** One word of a topic is enough where no other has it: `files`, `options`. */
export function pageAbout(asked: string): string | undefined {
  const topic = asked.replaceAll(" ", "-");
  if (Object.hasOwn(PAGES, topic)) return PAGES[topic];
  if (Object.hasOwn(ALIASES, topic)) return partOf(ALIASES[topic]!);
  if (/^l\d+$/.test(topic)) return knownLimit(topic.toUpperCase());
  const near = Object.keys(PAGES).filter((name) => name.split("-").includes(topic));
  return near.length === 1 ? PAGES[near[0]!] : undefined;
}

/** A whole page, or with `PAGE#ANCHOR` one of its main sections. */
function partOf(place: string): string | undefined {
  const [page = "", anchor] = place.split("#");
  if (anchor === undefined) return PAGES[page];
  return PAGES[page]?.split(/^(?=## )/m).find((section) => anchorOf(section) === anchor);
}

/** As a link names the first heading of a text. */
function anchorOf(section: string): string {
  const heading = /^#+ (.*)/.exec(section)?.[1] ?? "";
  return heading
    .toLowerCase()
    .replace(/[^\w -]/g, "")
    .replaceAll(" ", "-");
}

/** The known limit with a number such as L2. Each stands on the page of its feature. */
function knownLimit(number: string): string | undefined {
  return Object.values(PAGES)
    .flatMap((page) => page.split(/^(?=##+ )/m))
    .find((entry) => entry.replace(/^#+ /, "").startsWith(`${number}. `));
}

/** A link to another page becomes the command that prints it; a link within the page, its text. */
function forTerminal(page: string): string {
  return page
    .replace(/^<!--.*-->\n\n?/gm, "")
    .replace(/\[(L\d+)\]\([^)]*\)/g, "`muster help $1`")
    .replace(/\[([^\]]+)\]\(([\w-]+)\.md(?:#[\w-]+)?\)/g, "$1 (`muster help $2`)")
    .replace(/\[([^\]]+)\]\(#[\w-]+\)/g, "$1");
}

function row(name: string, about: string): string {
  return `  ${name.padEnd(24)} ${about}\n`;
}

function topics(pages: [string, string][]): string {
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

/** `muster --help`. It fits on a screen of 24 lines. */
export function usage(): number {
  out(`${firstSteps()}\n'muster help' lists all commands and the manual's topics.\n`);
  return 0;
}

function firstSteps(): string {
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

function overview(): string {
  return `${firstSteps()}
Own commands:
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
