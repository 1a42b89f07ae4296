/** Which module may import which, and that the pure modules use nothing non-deterministic. */
import { describe, expect, test } from "bun:test";
import { readdirSync, readFileSync, statSync } from "node:fs";
import { dirname, join, relative, resolve } from "node:path";

const root = resolve(import.meta.dir, "../..");
const internal = join(root, "internal");

const base = ["base", "messages", "events"];
const xml = [...base, "xml"];
const cib = [...xml, "cib"];
const pure = [
  "scheduler",
  "controller",
  "executor",
  "health",
  "fencer",
  "attributes",
  "totem",
  "quorum",
  "qdevice",
];
const qdevice = [...base, "corosync-conf", "ports", "qdevice"];
const member = [...qdevice, "wire", "totem", "quorum", "member"];
const node = [
  ...cib,
  "wire",
  "corosync-conf",
  "ports",
  "sbd",
  ...pure,
  "changes",
  "secrets",
  "node",
];

const reading = ["crm-output", "forecast", "explain"];

/** The modules of the commands, the lowest first. Each may import those before it, and every module outside `command-support`. */
const tools = [
  "program",
  "help",
  "corosync",
  "crm",
  "daemon",
  "sandbox",
  "packages",
  "alert",
  "pcsd",
  "peers",
  "pcs",
  "incident",
  "cluster",
  "availability",
  "settings",
  "check",
  "sync",
  "service-output",
  "init",
  "setup",
  "status",
  "daily",
].map((name) => `command-support/${name}`);

/** What each module may import besides itself. */
const allowed: Record<string, string[]> = {
  base: [],
  messages: ["base"],
  events: ["base", "messages"],
  xml: base,
  cib: xml,
  "corosync-conf": base,
  wire: base,
  totem: [...base, "ports", "wire"],
  quorum: [...base, "wire"],
  scheduler: [...cib, "health"],
  controller: cib,
  executor: [...cib, "ports"],
  health: [...cib, "ports"],
  fencer: [...cib, "ports", "sbd"],
  attributes: cib,
  ports: base,
  sbd: [...base, "ports"],
  qdevice,
  node,
  "crm-output": node,
  forecast: [...node, "crm-output", "postgresql"],
  explain: [...node, "crm-output", "forecast"],
  settings: [...base, "secrets"],
  check: [...node, ...reading, "status", "settings"],
  pcs: [...node, ...reading, "status", "check", "work", "secrets"],
  secrets: xml,
  postgresql: ["base"],
  init: [...base, "corosync-conf", "fencer", "qdevice", "sbd", "secrets"],
  changes: [...cib, "secrets"],
  "config-file": [...cib, "scheduler", "secrets", ...reading, "pcs", "status", "work"],
  timeline: [...node, ...reading, "secrets"],
  availability: [...node, ...reading, "status", "timeline"],
  alert: [...node, ...reading, "status", "timeline"],
  host: [...node, "postgresql"],
  member,
  ring: [...member, "host"],
  "corosync-ipc": [...member, "host", "ring"],
  status: [...node, ...reading],
  work: [...node, ...reading, "status", "check"],
  daily: [...node, ...reading, "status", "work", "pcs"],
  drill: [...node, ...reading, "status", "work"],
  rolling: [...node, ...reading, "status", "work"],
  api: [
    ...node,
    "init",
    "settings",
    "rolling",
    "status",
    ...reading,
    "pcs",
    "host",
    "web",
    "timeline",
    "availability",
    "config-file",
  ],
  web: [...cib, "status", "check", "pcs", "timeline", "availability", "daily", "secrets"],
};

const outsideTools = Object.keys(allowed);
for (const [at, name] of tools.entries())
  allowed[name] = [...outsideTools, ...tools.slice(0, at), "../agents"];

/** `cib`, `host` or `command-support/crm`; for a file outside `internal`, its folder at the top, such as `../cmd`. */
function moduleOf(file: string): string {
  return /^(?:command-support\/|\.\.\/)?[^/]+/.exec(relative(internal, file))![0];
}

/** Modules without clock, random, file, socket or process. */
const pureModules = new Set([
  "events",
  "alert",
  "availability",
  "messages",
  ...reading,
  "work",
  "daily",
  "drill",
  "rolling",
  "base",
  "xml",
  "cib",
  "corosync-conf",
  "wire",
  "ports",
  "node",
  "member",
  "sbd",
  "status",
  "check",
  "pcs",
  "timeline",
  "secrets",
  "settings",
  "changes",
  "config-file",
  "postgresql",
  ...pure,
]);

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

  test("every module is known", () => {
    expect(files.map(moduleOf).filter((name) => !(name in allowed))).toEqual([]);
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

  /** Each folder of `host` and `command-support` has an entry of its own. */
  const isEntry = (target: string) =>
    /^(agents|internal\/(host\/|command-support\/)?[^/]+)\/mod\.ts$/.test(relative(root, target));

  test("imports run downward and through the module's entry", () => {
    const mayImport = (file: string, target: string) =>
      moduleOf(target) === moduleOf(file) ||
      (isEntry(target) && allowed[moduleOf(file)]!.includes(moduleOf(target)));
    expect(refusedImports(files, mayImport)).toEqual([]);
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
      if (!pureModules.has(relative(internal, file).split("/")[0]!)) continue;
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
      /^(internal\/(timeline|check|drill|web|alert|events|messages|status|node\/(alerts|group)|command-support\/(alert|cluster|service-output|status))|cmd\/(alert|query|status|top))\//;
    const sentence = String.raw`(?:\w+\??\.)*(?:text|cause|message)`;
    const parses = new RegExp(
      String.raw`\b${sentence}\??\.(?:startsWith|endsWith|includes|match|matchAll|search)\(|\.(?:test|exec)\(${sentence}\b`,
    );
    const parsing = [...files, ...sources(join(root, "cmd"))]
      .map((file) => relative(root, file))
      .filter((file) => readers.test(file) && parses.test(readFileSync(join(root, file), "utf8")));
    expect(parsing.sort()).toEqual([
      // Sorts the refusals of pcs, whose wording is the original's.
      "cmd/query/pcs.ts",
      // Encodes the header of a mail.
      "internal/alert/message.ts",
      // Sorts the messages of the scheduler, which have no codes.
      "internal/check/checks/settings.ts",
      // Reads the settings of LVM and of the network.
      "internal/check/needs.ts",
      // Sorts the messages of the parser of corosync.conf, which have no codes.
      "internal/check/take-over.ts",
      // Picks an agent's output from the log.
      "internal/command-support/service-output/own.ts",
      // Pads the numbers of a timestamp.
      "internal/node/alerts/time.ts",
      "internal/timeline/old-logs.ts",
      // These two present the refusals of pcs.
      "internal/web/parts.tsx",
    ]);
  });

  test("no file holds more than one idea's worth of lines", () => {
    const long = [...files, ...sources(join(root, "cmd"))].filter(
      (file) => readFileSync(file, "utf8").split("\n").length > 700,
    );
    expect(long.map((file) => relative(root, file))).toEqual([]);
  });
});
