/**
 * What other software types, run by the original tools and by ours side by side: same exit code,
 * same standard output, same files. drop-in/*.sh hold the lines; each is a shell's. After each line
 * our folder gets the original's files, so that one difference does not grow. Where muster rewrites
 * an older form, the original runs the command that muster's warning names.
 *
 * Needs MUSTER_DEBIAN_ROOT (a Debian 13 root with pacemaker, pcs, corosync and agents), root and a
 * built dist/muster. MUSTER_DROP_IN=NAME runs one file, MUSTER_DROP_IN_SHOW=1 prints differences.
 */
import { describe, expect, test } from "bun:test";
import { cpSync, mkdirSync, readdirSync, readFileSync, rmSync } from "node:fs";
import { join } from "node:path";
import { cloneNode, Element, parseXml, printXml } from "../../internal/foundations/xml/mod.ts";
import { DebianRoot, debianRootMissing, type Outcome } from "../harness/debian-root.ts";

const scripts = join(import.meta.dir, "drop-in");
const missing = debianRootMissing("usr/sbin/pcs", "usr/sbin/cibadmin", "usr/lib/ocf");
if (missing !== null) console.log(`drop-in command lines are SKIPPED: ${missing}`);

const FOLDER = "/tmp/drop-in";

/** For a whole file; what hangs is ended before, line by line. */
const LIMIT_MS = 6 * 3_600_000;

/** Stamps of who changed a CIB and when, which no two runs share. */
const STAMPS = ["cib-last-written", "update-origin", "update-client", "update-user"];

/** Lines for which the root's pcs 0.12.0 is no measure: muster's exit code, and a part of its output. */
const OWN_ANSWERS: Record<string, [code: number, prints: string]> = {
  // Additions to pcs 0.12.0.
  "pcs --version --full": [0, "pcmk.alert.config.output-formats"],
  "pcs -- qdevice net-client destroy": [0, ""],
  "pcs -f T --output-format=json -- alert": [0, '"path": "/usr/local/bin/alert.sh"'],
  "pcs -f T --output-format=json -- node utilization": [0, '"name": "cpu", "value": "8"'],
  "pcs -f T --output-format=json -- node attribute": [0, '"name": "rack", "value": "r1"'],
  // The root has neither corosync-qnetd nor sbd.
  "pcs --force -- qdevice destroy net": [0, "configuration files removed"],
  "sbd -d /dev/nonexistent dump": [1, "NOT dumped"],
};

/** pcs 0.12.0 sorts the members of a set. Later versions and muster print them in their order. */
const SET_ORDERS: Record<string, [sorted: string, inOrder: string]> = {
  "pcs -f T --full -- constraint colocation": ["'bare', 'vip'", "'vip', 'bare'"],
  "pcs -f T --full -- constraint order": ["'bare', 'vip'", "'vip', 'bare'"],
  "pcs -f T --full -- constraint ticket": ["'g1', 'vip'", "'vip', 'g1'"],
};

function lines(file: string): string[] {
  return readFileSync(join(scripts, file), "utf8")
    .split("\n")
    .filter((line) => line !== "" && !line.startsWith("#"));
}

/** Times of the run itself; a date that a caller typed is no such thing. */
function plain(text: string): string {
  const day = new Date().toISOString().slice(0, 10);
  return text
    .replace(/(Mon|Tue|Wed|Thu|Fri|Sat|Sun) \w{3} [ \d]\d \d\d:\d\d:\d\d \d{4}/g, "TIME")
    .replaceAll(
      new RegExp(`${day}[ T]\\d\\d:\\d\\d:\\d\\d(\\.\\d+)?(Z| ?[+-]\\d\\d:\\d\\d)?`, "g"),
      "TIME",
    )
    .replace(/\b1[79]\d{8}\b/g, "EPOCH");
}

/** A file's content without stamps. */
function content(path: string): string {
  const text = readFileSync(path, "utf8");
  const parsed = text.startsWith("<") ? parseXml(text) : null;
  if (parsed?.ok !== true) return plain(text);
  const document = sorted(parsed.value);
  for (const stamp of STAMPS) if (document.name === "cib") document.unset(stamp);
  return plain(printXml(document, { pretty: true }));
}

/** The order of attributes means nothing in XML. */
function sorted(element: Element): Element {
  const names = element.attributeNames().toSorted();
  const values = names.map((name): [string, string] => [name, element.get(name)!]);
  const children = element.children.map((each) =>
    each instanceof Element ? sorted(each) : cloneNode(each),
  );
  return new Element(element.name, Object.fromEntries(values), children);
}

function files(root: DebianRoot): Map<string, string> {
  const folder = join(root.path, FOLDER);
  const names = readdirSync(folder).sort();
  return new Map(names.map((name) => [name, content(join(folder, name))]));
}

function copyFiles(from: DebianRoot, to: DebianRoot): void {
  rmSync(join(to.path, FOLDER), { recursive: true });
  cpSync(join(from.path, FOLDER), join(to.path, FOLDER), { recursive: true });
}

interface Difference {
  line: string;
  parts: string[];
}

function compare(line: string, real: Ran, ours: Ran): Difference | null {
  const parts: string[] = [];
  const note = (what: string, a: unknown, b: unknown) => {
    if (a !== b) parts.push(`${what}\n  original: ${a}\n  ours:     ${b}`);
  };
  // Two that were both cut off would look alike.
  for (const { outcome } of [real, ours]) if (outcome.code < 0) parts.push("a command hung");
  note("exit code", real.outcome.code, ours.outcome.code);
  note("standard output", plain(real.outcome.stdout), plain(ours.outcome.stdout));
  for (const name of new Set([...real.files.keys(), ...ours.files.keys()])) {
    note(`file ${name}`, real.files.get(name), ours.files.get(name));
  }
  if (parts.length === 0) return null;
  parts.push(`stderr: ${real.outcome.stderr}\n  ours: ${ours.outcome.stderr}`);
  return { line, parts };
}

interface Ran {
  outcome: Outcome;
  files: Map<string, string>;
}

function runLine(root: DebianRoot, line: string): Ran {
  const outcome = root.run(["/bin/sh", "-c", line], { cwd: FOLDER });
  return { outcome, files: files(root) };
}

function inTodaysSyntax(line: string, { outcome }: Ran): string {
  const today = /^Deprecation Warning: This is the syntax .* Running: (.*)$/m.exec(outcome.stderr);
  if (today === null) return line;
  // `constraint rule add` is two steps for the original, and its warning leaves out the file.
  const [, pcs, replaced] = /^(.*) constraint rule add (\S+)/.exec(line) ?? [];
  // The warning names only pcs's own command, and not what reads its output.
  if (pcs === undefined) return today[1]! + (/ \| .*/.exec(line)?.[0] ?? "");
  const removal = outcome.stderr.includes("is replaced")
    ? `${pcs} constraint delete ${replaced}`
    : ":";
  return `${removal} && ${today[1]!.replace(/^pcs/, pcs)}`;
}

function runScript(file: string): { count: number; differences: Difference[] } {
  const roots: DebianRoot[] = [];
  const differences: Difference[] = [];
  const all = lines(file);
  try {
    roots.push(new DebianRoot("original"), new DebianRoot("ours", true));
    const [original, ours] = roots as [DebianRoot, DebianRoot];
    for (const root of roots) mkdirSync(join(root.path, FOLDER));
    for (const line of all) {
      const ran = runLine(ours, line);
      const own = OWN_ANSWERS[line];
      if (own !== undefined) {
        const { code, stdout, stderr } = ran.outcome;
        expect([code, stdout + stderr], line).toEqual([own[0], expect.stringContaining(own[1])]);
        expect(ran.files, line).toEqual(files(original));
        continue;
      }
      const real = runLine(original, inTodaysSyntax(line, ran));
      const set = SET_ORDERS[line];
      if (set !== undefined) real.outcome.stdout = real.outcome.stdout.replaceAll(...set);
      const difference = compare(line, real, ran);
      if (difference !== null) {
        differences.push(difference);
        show(difference);
      }
      copyFiles(original, ours);
    }
  } finally {
    for (const root of roots) root.close();
  }
  return { count: all.filter((line) => !(line in OWN_ANSWERS)).length, differences };
}

/** At once: a whole file takes minutes. */
function show({ line, parts }: Difference): void {
  if (process.env["MUSTER_DROP_IN_SHOW"] === "1") console.log(`--- ${line}\n${parts.join("\n")}`);
}

const only = process.env["MUSTER_DROP_IN"];
const names = readdirSync(scripts).filter((name) => only === undefined || name === only);

describe("command lines of other software", () => {
  for (const name of names) {
    test.skipIf(missing !== null)(
      name,
      () => {
        const { count, differences } = runScript(name);
        console.log(`${name}: ${count} lines, ${count - differences.length} the same`);
        expect(differences.map(({ line }) => line)).toEqual([]);
      },
      LIMIT_MS,
    );
  }
});
