/** Runs programs as the owner of the database. Root writes nothing among the data, where that user could have put a link. */
import { dirname, join } from "node:path";
import { Failure, type Instance } from "./instance.ts";

export interface Ran {
  code: number;
  output: string;
  errors: string;
}

interface Options {
  input?: string;
  timeoutMs?: number;
}

/** The words and options for `Bun.spawn`. The server needs its owner's other groups too, as for Debian's TLS key. */
export function asOwner(
  { owner }: Instance,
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
export function program({ bindir }: Instance, name: string): string {
  return join(bindir, name);
}

export async function run(db: Instance, words: string[], options: Options = {}): Promise<Ran> {
  const child = Bun.spawn({
    ...asOwner(db, words),
    stdin: options.input === undefined ? "ignore" : Buffer.from(options.input),
    stdout: "pipe",
    stderr: "pipe",
    ...(options.timeoutMs && { timeout: options.timeoutMs, killSignal: "SIGKILL" }),
  });
  const texts = Promise.all([child.stdout.text(), child.stderr.text()]);
  const code = await child.exited;
  if (child.signalCode !== null)
    return { code, output: "", errors: `${words[0]} has not ended in time` };
  const [output, errors] = await texts;
  return { code, output: output.trimEnd(), errors };
}

/** Returns the output, or fails with the program's complaint. */
export async function must(db: Instance, words: string[], options?: Options): Promise<string> {
  return outputOf(await run(db, words, options));
}

export function outputOf({ code, output, errors }: Ran): string {
  if (code !== 0) throw new Failure(complaintIn(errors) || `exit code ${code}`);
  return output;
}

/** The first line that names an error, or else the last. */
export function complaintIn(text: string): string {
  const lines = text.split(/[\r\n]+/).filter((line) => line.trim() !== "");
  return lines.find((line) => /error|FATAL|PANIC/.test(line)) ?? lines.at(-1) ?? "";
}

/** The file has its old content or the new one, also after a power cut. */
export async function writeDurably(db: Instance, path: string, text: string): Promise<void> {
  const script = 'dd of="$0.new" conv=fsync status=none && mv "$0.new" "$0" && sync "$1"';
  await must(db, ["sh", "-c", script, path, dirname(path)], { input: `${text}\n` });
}

/** A value in SQL. */
export function literal(value: string): string {
  return `E'${value.replace(/['\\]/g, "$&$&")}'`;
}

/** The administrator's defaults for sessions must not get in the agent's way. */
const SESSION =
  "-csearch_path=pg_catalog -cstatement_timeout=0 -cdefault_transaction_read_only=off -cdefault_transaction_isolation=read\\\\ committed";

export function localServer({ socketFolder, port }: Instance): string {
  return `host=${socketFolder} port=${port} dbname=postgres options='${SESSION}'`;
}

export function psqlWords(db: Instance, connection: string, statements: string[]): string[] {
  const commands = statements.flatMap((statement) => ["-c", statement]);
  return [program(db, "psql"), "-XqAtw", "-v", "ON_ERROR_STOP=1", "-d", connection, ...commands];
}

/** By psql's exit code, because the server gives its reason in the language of lc_messages. */
export function isRefused({ code }: Ran): boolean {
  return code === 2;
}

/**
 * Connections for replication have places of their own (max_wal_senders), and can run SQL too. So a server can be asked although
 * clients have used up max_connections, as they soon do while their commits wait for a standby.
 */
export async function ask(
  db: Instance,
  connection: string,
  statements: string[],
  options?: Options,
): Promise<Ran> {
  const ran = await run(db, psqlWords(db, connection, statements), options);
  if (!isRefused(ran)) return ran;
  return run(db, psqlWords(db, `${connection} replication=database`, statements), options);
}

/** Runs statements on this node's server. */
export async function sql(db: Instance, ...statements: string[]): Promise<string> {
  return outputOf(await ask(db, localServer(db), statements));
}

/** As `pg_isready` sees the server. One that is full counts as ready. */
export async function readiness(db: Instance): Promise<"ready" | "rejecting" | "silent"> {
  const { code } = await run(db, [program(db, "pg_isready"), "-qt10", "-d", localServer(db)]);
  return code === 0 ? "ready" : code === 1 ? "rejecting" : "silent";
}
