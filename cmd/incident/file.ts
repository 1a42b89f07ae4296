import { createWriteStream } from "node:fs";
import { pipeline } from "node:stream/promises";
import { constants, createZstdCompress } from "node:zlib";

/** A CIB of some time. */
export interface Saved {
  file: string;
  savedMs: number;
  /** Seconds east of UTC on its node then, for rules. Absent in older files, whose rules went by UTC. */
  localOffset?: number;
  readonly xml: string;
}

/** A node that did not answer. */
export interface Missing {
  node: string;
  why: string;
}

/** What one node knows of an incident. */
export interface Part {
  node: string;
  /** The configuration now, and the numbered backups, oldest first. XML. */
  cib: string | null;
  history: Saved[];
  /** What the scheduler was asked, oldest first; only on nodes that were DC. */
  inputs: Saved[];
  /** Lines of the engine's and the ring's log, oldest first. */
  log: string[];
  /** Kinds of secrets that were removed, and what there was no room for. Not in older files. */
  removed?: string[];
  leftOut?: string[];
}

export interface Incident {
  format: 1;
  version: string;
  savedMs: number;
  parts: Part[];
  missing: Missing[];
}

/** A refusal that the user can act on. */
export class IncidentError extends Error {
  override name = "IncidentError";
}

/** A file is JSON under zstd; larger ones than this are nobody's. */
const LARGEST = 512 * 1024 * 1024;

/** A part as JSON, one document at a time. */
export function* partJson({ history, inputs, ...rest }: Part): Generator<string> {
  yield JSON.stringify(rest).slice(0, -1);
  for (const [name, documents] of Object.entries({ history, inputs })) {
    yield `,"${name}":[`;
    for (const [i, saved] of documents.entries()) yield (i > 0 ? "," : "") + JSON.stringify(saved);
    yield "]";
  }
  yield "}";
}

/** A new file is the caller's alone; one that is there already keeps its mode. */
export async function writeCompressed(path: string, json: AsyncIterable<string>): Promise<void> {
  const zstd = createZstdCompress({ params: { [constants.ZSTD_c_compressionLevel]: 9 } });
  try {
    await pipeline(json, zstd, createWriteStream(path, { mode: 0o600 }));
  } catch (error) {
    if ((error as NodeJS.ErrnoException).syscall === undefined) throw error;
    throw new IncidentError(
      `cannot write ${path} (${(error as Error).message}): name another file`,
    );
  }
}

export async function readIncident(path: string): Promise<Incident> {
  const file = Bun.file(path);
  if (!(await file.exists())) throw new IncidentError(`${path} does not exist`);
  if (file.size > LARGEST) throw new IncidentError(`${path} is too large for an incident file`);
  try {
    const text = Buffer.from(Bun.zstdDecompressSync(await file.bytes())).toString();
    const incident = JSON.parse(text) as Incident;
    if (incident.format === 1) return incident;
  } catch {
    throw new IncidentError(`${path} is no incident file, or damaged`);
  }
  throw new IncidentError(`${path} is of a newer format: use a newer muster`);
}
