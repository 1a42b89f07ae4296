import { err, ok, type Result } from "../../../foundations/base/mod.ts";
import { type CibRequest, diffCib } from "../../../foundations/cib/mod.ts";
import type { Element } from "../../../foundations/xml/mod.ts";
import type { CibStore, PcsEnvironment, TextStore } from "../frame/environment.ts";
import { dryNodes, tryService } from "./nodes.ts";
import { tryTool } from "./tools.ts";
import type { ChangedFile, Trial } from "./trial.ts";

/** Files of one folder whose removal is told by name. */
const NAMED_MAX = 3;

/**
 * The environment of a verb that is only tried out: it sees its own changes, nobody else does. What
 * looks is let through; what would do something is done to the copy, or noted.
 */
export function dryRunEnvironment(trial: Trial): PcsEnvironment {
  const { env, files, effects } = trial;
  const store =
    (read: PcsEnvironment["readFile"]): PcsEnvironment["writeFile"] =>
    async (path, content) => {
      const old = await read(path);
      files.push({ path, before: shown(old.ok ? old.value : ""), after: shown(content) });
      return ok(null);
    };
  const writeFile = store(async (path) =>
    env.fileKind(path) === "other" ? ok("") : env.readFile(path),
  );
  const lacksFolder = (path: string) =>
    path.lastIndexOf("/") > 0 && env.fileKind(path.replace(/[^/]*$/, "")) === "none";
  return {
    ...env,
    cib: dryCib(trial),
    tool: (argv, stdin) => tryTool(trial, argv, stdin),
    // Going on does no harm here. But where nobody can be asked, the real command is refused.
    ask: () => (env.user.atTerminal ? "yes" : null),
    corosyncConf: dryFile(env.corosyncConf, files),
    writeFile: async (path, content) =>
      lacksFolder(path) ? err("No such file or directory") : writeFile(path, content),
    writeSystemFile: store(env.systemFile),
    serviceControl: (verb, name) => tryService(trial, verb, name),
    removeAll: dryRemoval(effects),
    archive: {
      ...env.archive,
      pack: async (entries, path) => {
        if (path !== null && lacksFolder(path)) return err("No such file or directory");
        effects.add(`put ${entries.length} files into ${path ?? "an archive on standard output"}`);
        return ok(null);
      },
    },
    nodes: dryNodes(trial),
  };
}

/** A folder may hold hundreds of backups, whose names would push the outages off the screen. */
function dryRemoval(effects: Set<string>): PcsEnvironment["removeAll"] {
  const counts = new Map<string, number>();
  return async (path) => {
    const folder = path.replace(/\/[^/]*$/, "");
    const count = (counts.get(folder) ?? 0) + 1;
    counts.set(folder, count);
    const rest = (n: number): string => `remove ${n} more in ${folder} on this machine`;
    effects.delete(rest(count - NAMED_MAX - 1));
    effects.add(count > NAMED_MAX ? rest(count - NAMED_MAX) : `remove ${path} on this machine`);
  };
}

function dryCib(trial: Trial): CibStore {
  const after = async (request: CibRequest): Promise<Result<Element, string>> => {
    const copy = await trial.copy();
    if (!copy.ok) return copy;
    const applied = trial.request(copy.value, request);
    return applied.ok ? ok(copy.value.cib.clone()) : err(applied.error.message);
  };
  return {
    live: trial.env.cib.live,
    standIn: trial.env.cib.standIn === true,
    read: () => after({ operation: "query" }),
    upgrade: () => after({ operation: "upgrade" }),
    write: async (from, to) => {
      const input = diffCib(from, to, { attributeOrder: true });
      if (input === null) return ok(null);
      input.first("version")?.remove();
      const patched = await after({ operation: "apply_patch", input });
      return patched.ok ? ok(null) : err(`Call failed: ${patched.error}\n`);
    },
  };
}

/** Keys are nobody's business, and bytes are not for reading. */
function shown(content: string | Uint8Array): string {
  const text = typeof content === "string" ? content : textOf(content);
  if (text !== null && !text.includes("\0") && !text.includes("PRIVATE KEY")) return text;
  return `(${content.length} bytes)`;
}

function textOf(bytes: Uint8Array): string | null {
  try {
    return new TextDecoder("utf-8", { fatal: true }).decode(bytes);
  } catch {
    return null;
  }
}

function dryFile(store: TextStore, files: ChangedFile[]): TextStore {
  let written: string | null = null;
  return {
    live: store.live,
    path: store.path,
    read: async () => (written === null ? store.read() : ok(written)),
    write: async (text) => {
      const old = await store.read();
      files.push({ path: store.path, before: old.ok ? old.value : "", after: text });
      written = text;
      return ok(null);
    },
  };
}
