import { readdirSync, statSync } from "node:fs";
import { join } from "node:path";
import { Paths } from "../../internal/host/paths.ts";
import { readInput } from "../../internal/host/scheduler-inputs.ts";
import type { Part, Saved } from "./file.ts";

const LOG_BYTES = 4 * 1024 * 1024;

/**
 * What the node whose files lie under `root` (empty: this machine) knows, secrets included.
 * A document is read when its text is asked for.
 */
export async function collectPart(root: string, node: string): Promise<Part> {
  const at = (path: string): string => join(root, path);
  return {
    node,
    cib: await Bun.file(at(Paths.cibFile))
      .text()
      .catch(() => null),
    history: documents(at(Paths.cibFolder), /^cib-\d+\.raw$/),
    inputs: documents(at(Paths.schedulerInputs), /^pe-(input|warn|error)-\d+\.(zst|bz2)$/),
    log: [
      ...(await logLines(at(join(Paths.logFolder, "pacemaker.log")))),
      ...(await logLines(at(join(Paths.corosyncLogFolder, "corosync.log")))),
    ],
  };
}

function documents(folder: string, name: RegExp): Saved[] {
  let files: string[] = [];
  try {
    files = readdirSync(folder).filter((file) => name.test(file));
  } catch {
    return [];
  }
  const all = files.map((file) => ({
    file,
    savedMs: statSync(join(folder, file), { throwIfNoEntry: false })?.mtimeMs ?? 0,
    get xml(): string {
      return readInput(join(folder, file));
    },
  }));
  return all.sort((a, b) => a.savedMs - b.savedMs || numberOf(a.file) - numberOf(b.file));
}

function numberOf(file: string): number {
  return Number(/\d+/.exec(file)?.[0] ?? 0);
}

/** The last lines of a log. */
async function logLines(path: string): Promise<string[]> {
  const file = Bun.file(path);
  const start = Math.max(0, file.size - LOG_BYTES);
  const text = await file
    .slice(start)
    .text()
    .catch(() => "");
  // A line that lost its beginning may have lost the name that gives its secret away.
  return text
    .split("\n")
    .slice(start > 0 ? 1 : 0)
    .filter(Boolean);
}
