import { mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import type { ArchiveEntry } from "../../administration/pcs/mod.ts";
import { err, Limits, ok, type Result } from "../../foundations/base/mod.ts";
import { fileErrorText, readStdinBytes, readUserFile, writeUserFile } from "../program/mod.ts";

/** Archives as pcs makes them: tar, compressed by bzip2, both run as programs. */
export const archive = { pack, bytes: archiveOf, unpack };

function archiveOf(entries: readonly ArchiveEntry[]): Promise<Result<Uint8Array, string>> {
  return inScratch((folder) => {
    for (const { name, content } of entries) {
      mkdirSync(dirname(join(folder, name)), { recursive: true });
      writeFileSync(join(folder, name), content, { mode: 0o600 });
    }
    const names = [...new Set(entries.map(({ name }) => name.split("/")[0]!))];
    return tar(["-cj", "-C", folder, "--", ...names], null);
  });
}

async function pack(
  entries: readonly ArchiveEntry[],
  path: string | null,
): Promise<Result<null, string>> {
  const packed = await archiveOf(entries);
  if (!packed.ok) return packed;
  try {
    if (path !== null) writeUserFile(path, packed.value, 0o600);
    else await Bun.write(Bun.stdout, packed.value);
    return ok(null);
  } catch (error) {
    return err(fileErrorText(error));
  }
}

async function unpack(path: string | null): Promise<Result<ArchiveEntry[], string>> {
  const limit = Limits.archiveBytes;
  let bytes: Uint8Array | null;
  try {
    bytes = path === null ? readStdinBytes(limit) : readUserFile(path, limit);
  } catch (error) {
    return err(path === null ? fileErrorText(error) : `'${path}': ${fileErrorText(error)}`);
  }
  if (bytes === null) return err(`it is larger than ${limit} bytes`);
  const extract = extractOption(bytes);
  // A few packed bytes can fill a disk: measured first, without writing.
  const measured = await tar([extract, "--to-stdout"], bytes);
  if (!measured.ok) return measured;
  return inScratch(async (folder) => {
    // Nothing leads out of the folder: tar takes no absolute names and no '..' by itself.
    const done = await tar(
      [extract, "--no-same-owner", "--no-same-permissions", "-C", folder],
      bytes,
    );
    return done.ok ? ok(filesBelow(folder)) : done;
  });
}

/** People pack a backup again after an edit, and tar does not tell the compression of a pipe. */
function extractOption(bytes: Uint8Array): string {
  const start = String.fromCharCode(...bytes.subarray(0, 262));
  if (start.startsWith("\x1f\x8b")) return "-xz";
  if (start.startsWith("\xfd7zXZ")) return "-xJ";
  return start.endsWith("ustar") ? "-x" : "-xj";
}

function filesBelow(folder: string, prefix = ""): ArchiveEntry[] {
  return readdirSync(join(folder, prefix), { withFileTypes: true }).flatMap((entry) => {
    const name = join(prefix, entry.name);
    if (entry.isDirectory()) return filesBelow(folder, name);
    // A link could lead anywhere.
    return entry.isFile() ? [{ name, content: readFileSync(join(folder, name)) }] : [];
  });
}

async function tar(words: string[], input: Uint8Array | null): Promise<Result<Uint8Array, string>> {
  const maxBuffer = Limits.archiveBytes;
  let child: Bun.Subprocess<"ignore" | Uint8Array, "pipe", "pipe">;
  try {
    const stdin = input ?? "ignore";
    child = Bun.spawn(["tar", ...words], { stdin, stdout: "pipe", stderr: "pipe", maxBuffer });
  } catch {
    return err("tar is not installed");
  }
  const [stdout, stderr] = await Promise.all([child.stdout.bytes(), child.stderr.text()]);
  if (stdout.length > maxBuffer) return err(`it holds more than ${maxBuffer} bytes`);
  return (await child.exited) === 0
    ? ok(stdout)
    : err(stderr.trim().split("\n")[0] ?? "tar failed");
}

async function inScratch<T>(work: (folder: string) => Promise<T>): Promise<T> {
  const folder = mkdtempSync(join(tmpdir(), "muster-archive-"));
  try {
    return await work(folder);
  } finally {
    rmSync(folder, { recursive: true, force: true });
  }
}
