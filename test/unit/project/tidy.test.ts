/** The order of the parts, and that the pure modules use nothing non-deterministic. */
import { describe, expect, test } from "bun:test";
import { readdirSync, readFileSync, statSync } from "node:fs";
import { dirname, join, relative, resolve } from "node:path";

const root = resolve(import.meta.dir, "../../..");
const internal = join(root, "internal");

/** The lowest first. A part imports only from itself and from those before it. */
const PARTS = [
  "foundations",
  "ring",
  "engine",
  "resource-agents",
  "host",
  "reports",
  "administration",
  "frontends",
  "command-support",
  "operations",
];
/** The other parts are pure: they use no clock, randomness, file, socket or process, and import none of these. */
const IMPURE = ["host", "frontends", "command-support", "operations"];

/** `engine/scheduler` for each file of that module. */
const moduleOf = (file: string): string => relative(internal, file).split("/", 2).join("/");
const partOf = (file: string): string => moduleOf(file).split("/")[0]!;

/** node:crypto is deterministic but for these. */
const forbidden = [
  /\bDate\.now\b/,
  /\bnew Date\(\s*\)/,
  /\bTemporal\.Now\b/,
  /\bperformance\./,
  /\bMath\.random\b/,
  /\brandomBytes\b/,
  /\brandomUUID\b/,
  /\bgetRandomValues\b/,
  /\bset(Timeout|Interval|Immediate)\b/,
  /(?<!\.)\bprocess\.(argv|cwd|env|exit|hrtime|kill|memoryUsage|nextTick|on|std\w+|uptime)\b/,
  /\bBun\./,
  /\bfetch\(/,
];
const deterministicModules = new Set(["node:crypto"]);
/** The one thing of the runtime that pure modules may use. */
const deterministicImport = 'import { MD5 } from "bun";';

function sources(folder: string): string[] {
  return readdirSync(folder).flatMap((name) => {
    const path = join(folder, name);
    if (statSync(path).isDirectory()) return sources(path);
    return /\.tsx?$/.test(name) ? [path] : [];
  });
}

/** Specifiers of static, type-only, re-export and dynamic imports. */
function imports(text: string): string[] {
  const pattern =
    /(?:^|[\s;}])(?:import|export)\s(?:[^"';]*?\sfrom\s)?\s*["']([^"']+)["']|import\(\s*["']([^"']+)["']/g;
  return [...text.matchAll(pattern)].map((match) => match[1] ?? match[2]!);
}

function withoutComments(text: string): string {
  return text.replace(/\/\*[\s\S]*?\*\//g, "").replace(/(^|\s)\/\/.*$/gm, "");
}

describe("boundaries between the modules", () => {
  const files = sources(internal);

  test("every folder is a known part", () => {
    expect([...new Set(files.map(partOf))].sort()).toEqual(PARTS.toSorted());
  });

  /** The imports in `files` that `mayImport` refuses. */
  function refusedImports(files: string[], mayImport: (file: string, target: string) => boolean) {
    return files.flatMap((file) =>
      imports(readFileSync(file, "utf8"))
        .filter(
          (spec) => /^\..*\.tsx?$/.test(spec) && !mayImport(file, resolve(dirname(file), spec)),
        )
        .map((spec) => `${relative(root, file)} imports ${spec}`),
    );
  }

  const isEntry = (target: string) =>
    /^(agents|internal\/[^/]+\/[^/]+)\/mod\.ts$/.test(relative(root, target));

  test("imports run downward and through the module's entry", () => {
    const mayImport = (file: string, target: string) => {
      const [from, to] = [partOf(file), partOf(target)];
      // The adapters of `host` share their files; `agents` lies outside and serves the commands.
      if (moduleOf(target) === moduleOf(file) || (from === "host" && to === "host")) return true;
      if (to === "..") return isEntry(target) && ["command-support", "operations"].includes(from);
      const staysPure = IMPURE.includes(from) || !IMPURE.includes(to);
      return isEntry(target) && staysPure && PARTS.indexOf(to) <= PARTS.indexOf(from);
    };
    expect(refusedImports(files, mayImport)).toEqual([]);
  });

  test("no two modules import each other, even through others", () => {
    const uses = new Map<string, Set<string>>();
    refusedImports(files, (file, target) => {
      const [from, to] = [moduleOf(file), moduleOf(target)];
      if (from !== to && partOf(file) !== "host")
        uses.set(from, (uses.get(from) ?? new Set()).add(to));
      return true;
    });
    const isInCircle = (name: string): boolean => {
      const reached = new Set(uses.get(name));
      for (const each of reached) for (const next of uses.get(each) ?? []) reached.add(next);
      return reached.has(name);
    };
    expect([...uses.keys()].filter(isInCircle)).toEqual([]);
  });

  test("a command imports modules, its own folder and the table of commands, but no other command", () => {
    const folderOf = (file: string) => /^cmd\/([^/]+)\//.exec(relative(root, file))?.[1];
    const mayImport = (file: string, target: string) =>
      isEntry(target) ||
      target === join(root, "cmd/commands.ts") ||
      target.startsWith(join(root, "cmd", folderOf(file) ?? "", "/"));
    expect(refusedImports(sources(join(root, "cmd")), mayImport)).toEqual([]);
  });

  test("pure modules touch nothing of the world", () => {
    const bad: string[] = [];
    for (const file of files) {
      if (IMPURE.includes(partOf(file))) continue;
      const text = readFileSync(file, "utf8").replace(deterministicImport, "");
      for (const spec of imports(text)) {
        const outside = spec.startsWith("node:") || spec.startsWith("bun");
        if (outside && !deterministicModules.has(spec))
          bad.push(`${relative(root, file)} imports ${spec}`);
      }
      const code = withoutComments(text);
      for (const pattern of forbidden) {
        if (pattern.test(code)) bad.push(`${relative(root, file)} uses ${pattern.source}`);
      }
    }
    expect(bad).toEqual([]);
  });

  test("the reports match no pattern against a sentence", () => {
    const readers =
      /^(internal\/((?!operations\/check)[\w-]+\/(timeline|check|drill|web|alert|events|messages|status|node\/(alerts|group))|command-support\/cluster|operations\/service-output)|cmd\/(alert|look|status|top))\//;
    const sentence = String.raw`(?:\w+\??\.)*(?:text|cause|message)`;
    const parses = new RegExp(
      String.raw`\b${sentence}\??\.(?:startsWith|endsWith|includes|match|matchAll|search)\(|\.(?:test|exec)\(${sentence}\b`,
    );
    const parsing = [...files, ...sources(join(root, "cmd"))]
      .map((file) => relative(root, file))
      .filter((file) => readers.test(file) && parses.test(readFileSync(join(root, file), "utf8")));
    expect(parsing.sort()).toEqual([
      // Sorts the refusals of pcs, whose wording is the original's.
      "cmd/look/pcs.ts",
      // Pads the numbers of a timestamp.
      "internal/engine/node/alerts/time.ts",
      // Presents the refusals of pcs.
      "internal/frontends/web/parts.tsx",
      // Picks an agent's output from the log.
      "internal/operations/service-output/own.ts",
      // Encodes the header of a mail.
      "internal/reports/alert/message.ts",
      // Sorts the messages of the scheduler, which have no codes.
      "internal/reports/check/checks/settings.ts",
      // Reads the settings of LVM and of the network.
      "internal/reports/check/needs.ts",
      // Sorts the messages of the parser of corosync.conf, which have no codes.
      "internal/reports/check/take-over.ts",
      // Reads the logs of releases that recorded no events.
      "internal/reports/timeline/old-logs.ts",
    ]);
  });

  test("no file holds more than one idea's worth of lines", () => {
    const long = [...files, ...sources(join(root, "cmd"))].filter(
      (file) => readFileSync(file, "utf8").split("\n").length > 700,
    );
    expect(long.map((file) => relative(root, file))).toEqual([]);
  });
});
