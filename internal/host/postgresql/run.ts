/** Runs programs as the owner of the database. */
import { join } from "node:path";
import { Failure, type Parameters } from "../../resource-agents/postgresql/mod.ts";

/** For a program that only reads or writes a few small files. */
const USUAL_MS = 120_000;

export interface Ran {
  /** Null if it has not ended in time. */
  code: number | null;
  output: string;
  errors: string;
}

export interface Options {
  input?: string;
  /** Null for work that takes as long as the database is large. A stop of the instance ends that. */
  limitMs?: number | null;
}

/** The words and options for `Bun.spawn`. The server needs its owner's other groups too, as for Debian's TLS key. */
export function asOwner(
  { owner }: Parameters,
  words: string[],
): { cmd: string[]; cwd: string; env: Record<string, string | undefined> } {
  const become = ["setpriv", `--reuid=${owner.uid}`, `--regid=${owner.gid}`, "--init-groups"];
  return {
    cmd: process.getuid?.() === owner.uid ? words : [...become, ...words],
    cwd: "/",
    env: { ...process.env, HOME: owner.home, LC_ALL: "C" },
  };
}

/** A program of PostgreSQL. */
export function program({ bindir }: Parameters, name: string): string {
  return join(bindir, name);
}

export async function run(db: Parameters, words: string[], options: Options = {}): Promise<Ran> {
  const { input, limitMs = USUAL_MS } = options;
  const child = Bun.spawn({
    ...asOwner(db, words),
    stdin: input === undefined ? "ignore" : Buffer.from(input),
    stdout: "pipe",
    stderr: "pipe",
    ...(limitMs !== null && { timeout: Math.ceil(limitMs), killSignal: "SIGKILL" }),
  });
  const texts = Promise.all([child.stdout.text(), child.stderr.text()]);
  const code = await child.exited;
  if (child.signalCode === "SIGKILL")
    return { code: null, output: "", errors: `${words[0]} has not ended in time` };
  const [output, errors] = await texts;
  return { code, output: output.trimEnd(), errors };
}

/** Returns the output, or fails with the program's complaint. */
export async function must(db: Parameters, words: string[], options?: Options): Promise<string> {
  const { code, output, errors } = await run(db, words, options);
  if (code !== 0) throw new Failure(complaintIn(errors) || `exit code ${code}`);
  return output;
}

/** The first line that names an error, or else the last. */
export function complaintIn(text: string): string {
  const lines = text.split(/[\r\n]+/).filter((line) => line.trim() !== "");
  return lines.find((line) => /error|FATAL|PANIC/.test(line)) ?? lines.at(-1) ?? "";
}
