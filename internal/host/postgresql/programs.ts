/** PostgreSQL's programs that need no server on this node. */
import { existsSync } from "node:fs";
import { join } from "node:path";
import { shell } from "../../foundations/base/mod.ts";
import {
  type Control,
  Failure,
  lsnNumber,
  lsnText,
  type Parameters,
  type Programs,
} from "../../resource-agents/postgresql/mod.ts";
import { asOwner, complaintIn, must, program, run } from "./run.ts";

const PROGRESS_MS = 3_000;
const KEPT_OUTPUT = 4_000;

export function programsOf(db: Parameters): Programs {
  const dump = (timeline: number, from: number): string[] => {
    const start = ["-t", `${timeline}`, "-s", lsnText(from)];
    return [program(db, "pg_waldump"), "-p", join(db.datadir, "pg_wal"), ...start];
  };
  return {
    control: async () => parseControl(await must(db, [program(db, "pg_controldata"), db.datadir])),
    async setting(name, file) {
      const words = ["-C", name, "-D", db.pgdata, ...(file ? ["-c", `config_file=${file}`] : [])];
      const { code, output, errors } = await run(db, [program(db, "postgres"), ...words]);
      if (code !== 0) throw new Failure(withoutPrefixes(errors));
      return output;
    },
    async shutdownRecordBytes(timeline, lsn) {
      const { output } = await run(db, [...dump(timeline, lsn), "-n", "1"]);
      const bytes = /len \(rec\/tot\): *\d+\/ *(\d+).*CHECKPOINT_SHUTDOWN/.exec(output)?.[1];
      return bytes === undefined ? null : Number(bytes);
    },
    countCommits: (timeline, from, to) =>
      countCommits(db, [...dump(timeline, from), "-e", lsnText(to), "-r", "Transaction"]),
    isInArchive: (command, file, limitMs) => isInArchive(db, command, file, limitMs),
    async createDatabase() {
      const options = ["--locale=C.UTF-8", "--auth-local=peer", "--auth-host=scram-sha-256"];
      await must(db, [program(db, "initdb"), "-D", db.datadir, ...options], { limitMs: null });
    },
    copy(connection, folder, tablespaces, onProgress) {
      const places = [...tablespaces].map(
        (pair) =>
          `--tablespace-mapping=${pair.map((each) => each.replaceAll("=", "\\=")).join("=")}`,
      );
      return copy(db, ["-d", connection, "-D", folder, ...places], onProgress);
    },
    async rewind(connection, syncsWholeDisk) {
      const options = ["-D", db.datadir, "--source-server", connection, "--no-ensure-shutdown"];
      if (syncsWholeDisk) options.push("--sync-method=syncfs");
      await must(db, [program(db, "pg_rewind"), ...options], { limitMs: null });
    },
  };
}

function parseControl(text: string): Control {
  const fields = new Map(
    [...text.matchAll(/^(.+?): *(.*)$/gm)].map(([, name, value]) => [name, value]),
  );
  const field = (name: string): string => fields.get(name) ?? "";
  const limits = [...text.matchAll(/^(max_\w+) setting: *(\d+)/gm)].map(([, name, least]) => [
    name!.replace("_xact", "_transaction"),
    Number(least),
  ]);
  return {
    system: field("Database system identifier"),
    state: field("Database cluster state"),
    checkpoint: lsnNumber(field("Latest checkpoint location")),
    timeline: Number(field("Latest checkpoint's TimeLineID")),
    leastEnd: lsnNumber(field("Minimum recovery ending location")),
    pageBytes: Number(field("WAL block size")),
    segmentBytes: Number(field("Bytes per WAL segment")),
    limits: Object.fromEntries(limits),
  };
}

/** The lines of the server, without their times and levels. */
function withoutPrefixes(errors: string): string {
  return errors
    .trim()
    .replace(/^.*?\b[A-Z]+: {2}/gm, "")
    .replaceAll("\n", "; ");
}

async function countCommits(db: Parameters, words: string[]): Promise<number | null> {
  const dump = Bun.spawn({ ...asOwner(db, words), stdio: ["ignore", "pipe", "ignore"] });
  let [count, rest] = [0, ""];
  for await (const chunk of dump.stdout) {
    const lines = (rest + Buffer.from(chunk).toString("latin1")).split("\n");
    rest = lines.pop()!;
    count += lines.filter((line) => /desc: (COMMIT|PREPARE)/.test(line)).length;
  }
  return (await dump.exited) === 0 ? count : null;
}

async function isInArchive(
  db: Parameters,
  command: string,
  file: string,
  limitMs: number,
): Promise<boolean> {
  // PostgreSQL has histories restored to this path too.
  const path = "pg_wal/RECOVERYHISTORY";
  const values: Record<string, string> = {
    "%f": file,
    "%p": path,
    "%r": "0".repeat(24),
    "%%": "%",
  };
  const filled = command.replace(/%[fpr%]/g, (each) => values[each]!);
  const line = `${shell`cd ${db.datadir}`} && rm -f ${path} && {\n${filled}\n} >/dev/null 2>&1`;
  // This also ends the programs that the command has started.
  const { code } = await run(db, ["timeout", "-s", "KILL", `${limitMs / 1000}`, "sh", "-c", line]);
  return code === 0 && existsSync(join(db.datadir, path));
}

async function copy(
  db: Parameters,
  options: string[],
  onProgress: (percent: number) => Promise<void>,
): Promise<void> {
  const words = [program(db, "pg_basebackup"), ...options, "-w", "--checkpoint=fast", "--progress"];
  const copier = Bun.spawn({ ...asOwner(db, words), stdio: ["ignore", "ignore", "pipe"] });
  let [said, toldMs] = ["", performance.now()];
  for await (const chunk of copier.stderr) {
    said = (said + Buffer.from(chunk).toString()).slice(-KEPT_OUTPUT);
    if (performance.now() - toldMs < PROGRESS_MS) continue;
    toldMs = performance.now();
    await onProgress(Number(/.*\((\d+)%\)/s.exec(said)?.[1] ?? 0));
  }
  if ((await copier.exited) !== 0) throw new Failure(complaintIn(said));
}
