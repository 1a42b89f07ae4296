/**
 * Version 0.1.0 read some spellings in corosync.conf differently from Corosync. This rewrites them so
 * that the file means now what it meant then. Comments and layout stay as they are.
 */
import { parseConf } from "./parse.ts";

interface Line {
  text: string;
  /** The sections around it, outermost first. The first and last line of a section are inside it. */
  sections: Section[];
  option: { name: string; value: string } | null;
}

interface Section {
  /** As 0.1.0 read it: a colon at its end belonged to the name. */
  name: string;
}

interface Migration {
  text: string;
  /** One sentence for each kind of change; empty if the file needs none. */
  changes: string[];
}

/** Each step edits lines, and is named if it has changed any. */
const STEPS: [description: string, apply: (lines: Line[]) => void][] = [
  [
    "Sections with a colon after their name were not in effect, and are now comments.",
    (lines) => disable(lines, ({ sections }) => sections.some(({ name }) => name.endsWith(":"))),
  ],
  [
    "'secauth: yes' is now 'secauth: on'.",
    (lines) => {
      for (const line of optionsAt(lines, "totem.secauth"))
        line.text = line.text.replace(/(:\s*)yes(\s*)$/, "$1on$2");
    },
  ],
  [
    "'ringnumber' is now 'linknumber'.",
    (lines) => {
      for (const line of optionsAt(lines, "totem.interface.ringnumber"))
        line.text = line.text.replace("ringnumber", "linknumber");
    },
  ],
  [
    "Where a link had several interface sections, only the last was in effect; the others are now comments.",
    disableRepeatedInterfaces,
  ],
  [
    "'clear_node_high_bit' was not in effect, and is now a comment.",
    (lines) => {
      const nodes = sectionsAt(lines, "nodelist.node");
      const numbered = optionsAt(lines, "nodelist.node.nodeid")
        .filter(({ option }) => Number(option?.value) !== 0)
        .map(({ sections }) => sections.at(-1));
      if (nodes.every((node) => numbered.includes(node))) return;
      const set = optionsAt(lines, "totem.clear_node_high_bit");
      disable(set, ({ option }) => option?.value === "yes");
    },
  ],
  [
    "'auto_tie_breaker_node' has no commas now.",
    (lines) => {
      for (const line of optionsAt(lines, "quorum.auto_tie_breaker_node"))
        line.text = line.text.replace(/\d.*,.*\d/, withoutCommas);
    },
  ],
];

/** A file that cannot be parsed is left as it is. */
export function migrateFromFirstRelease(text: string): Migration {
  if (!parseConf(text).ok) return { text, changes: [] };
  const lines = readLines(text);
  const print = (): string => lines.map((line) => line.text).join("\n");
  const changes = STEPS.flatMap(([description, apply]) => {
    const before = print();
    apply(lines);
    return print() === before ? [] : [description];
  });
  return { text: print(), changes };
}

/** 0.1.0 skipped each word with a comma. While it still runs somewhere, a tie must go to the same side. */
function withoutCommas(ids: string): string {
  const counted = ids.split(/\s+/).filter((word) => !word.includes(","));
  return (counted.length > 0 ? counted : ids.split(/[\s,]+/)).join(" ");
}

function disableRepeatedInterfaces(lines: Line[]): void {
  const linkOf = (section: Section): number =>
    Number(
      lines.findLast(
        ({ sections, option }) =>
          sections.at(-1) === section && /^(link|ring)number$/.test(option?.name ?? ""),
      )?.option?.value ?? 0,
    );
  const all = sectionsAt(lines, "totem.interface");
  const last = new Set(new Map(all.map((section) => [linkOf(section), section])).values());
  disable(lines, ({ sections }) => sections.some((one) => all.includes(one) && !last.has(one)));
}

function disable(lines: Line[], applies: (line: Line) => boolean): void {
  for (const line of lines.filter(applies))
    Object.assign(line, { text: `#${line.text}`, sections: [], option: null });
}

function pathOf({ sections }: Line): string {
  return sections.map(({ name }) => name).join(".");
}

function optionsAt(lines: Line[], key: string): Line[] {
  return lines.filter((line) => `${pathOf(line)}.${line.option?.name}` === key);
}

function sectionsAt(lines: Line[], path: string): Section[] {
  const inside = lines.filter((line) => pathOf(line) === path);
  return [...new Set(inside.map(({ sections }) => sections.at(-1)!))];
}

function readLines(whole: string): Line[] {
  let open: Section[] = [];
  return whole.split("\n").map((text): Line => {
    const line = text.trim();
    if (line === "" || line.startsWith("#")) return { text, sections: [], option: null };
    if (line.includes("{")) open = [...open, { name: line.slice(0, line.indexOf("{")).trim() }];
    const sections = open;
    if (line === "}") open = open.slice(0, -1);
    const [, name, value = ""] = /^([^:{]*?)\s*:\s*([^{]*)$/.exec(line) ?? [];
    return { text, sections, option: name === undefined ? null : { name, value } };
  });
}
