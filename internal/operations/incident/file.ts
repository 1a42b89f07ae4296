/** An incident file is JSON under zstd. Each CIB stands on a line of its own, to be read one at a time. */

import { createReadStream, createWriteStream } from "node:fs";
import { pipeline } from "node:stream/promises";
import { constants, createZstdCompress, createZstdDecompress } from "node:zlib";
import { z } from "zod";
import { knownEvents } from "../../foundations/events/mod.ts";
import type { NodeRecords, Saved, Variants } from "../../reports/timeline/mod.ts";

/** A node that did not answer. */
export interface Missing {
  node: string;
  why: string;
}

/** What one node knows of an incident. */
export interface Part extends NodeRecords {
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

const Time = z.number().min(0).max(1e14);
const Offset = z.number().min(-86_400).max(86_400);
const Lines = z.array(z.string());
const Numbers = z.record(z.string(), z.int());
const Document = z
  .object({
    file: z.string(),
    savedMs: Time,
    localOffset: Offset.exactOptional(),
    variants: Numbers.exactOptional(),
    xml: z.string(),
  })
  .transform((saved) => compressed(saved, saved.xml, saved.variants));

export function partSchema(document: z.ZodType<Saved> = Document): z.ZodType<Part> {
  const zone = z.array(z.object({ sinceMs: Time, offset: Offset }));
  return z.object({
    node: z.string(),
    cib: z.string().nullable(),
    cibVariants: Numbers.exactOptional(),
    history: z.array(document),
    inputs: z.array(document),
    log: Lines,
    events: z.array(z.unknown()).transform(knownEvents).exactOptional(),
    clock: z.object({ nowMs: Time, zone }).exactOptional(),
    removed: Lines.exactOptional(),
    leftOut: Lines.exactOptional(),
  });
}

/** A document that waits for its turn at a small part of its size. */
export function compressed(
  { file, savedMs, localOffset = 0 }: Saved,
  xml: string,
  variants?: Variants,
): Saved {
  return unpacking(
    { file, savedMs, localOffset, ...(variants && { variants }) },
    Uint8Array.from(Bun.zstdCompressSync(xml, { level: 1 })),
  );
}

/** Apart, so that the getter keeps no text alive. */
function unpacking(about: Omit<Saved, "xml">, bytes: Uint8Array): Saved {
  return {
    ...about,
    get xml(): string {
      return Bun.zstdDecompressSync(bytes).toString();
    },
  };
}

/** A part as JSON, one document at a time. */
export function* partJson({ history, inputs, ...rest }: Part): Generator<string> {
  yield JSON.stringify(rest).slice(0, -1);
  for (const [name, documents] of Object.entries({ history, inputs })) {
    yield `,"${name}":[`;
    for (const [i, saved] of documents.entries())
      yield `${i > 0 ? "," : ""}\n${JSON.stringify(saved)}\n`;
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

/** Characters of a file besides its documents (all of an older file), and with them. */
const LARGEST = { held: 1024 ** 3, whole: 8 * 1024 ** 3 };

export async function readIncident(path: string): Promise<Incident> {
  try {
    const text = createZstdDecompress({ chunkSize: 1024 * 1024 }).setEncoding("utf8");
    const { json, documents } = await pipeline(createReadStream(path), text, setDocumentsAside);
    const read = JSON.parse(json) as { format: number };
    if (read.format > 1) throw new IncidentError("has a newer format: read it with a newer muster");
    const setAside = z
      .int()
      .min(0)
      .lt(documents.length)
      .transform((i) => documents[i]!);
    const parts = z.array(partSchema(z.union([setAside, Document])));
    const missing = z.array(z.object({ node: z.string(), why: z.string() }));
    return z
      .object({ format: z.literal(1), version: z.string(), savedMs: Time, parts, missing })
      .parse(read);
  } catch (error) {
    throw new IncidentError(`${path} ${whyUnreadable(error as NodeJS.ErrnoException)}`);
  }
}

function whyUnreadable(error: NodeJS.ErrnoException): string {
  if (error.code === "ENOENT") return "does not exist";
  if (error.code === "EACCES")
    return "cannot be read: only root and the user who saved it have permission";
  return error instanceof IncidentError ? error.message : "is not an incident file, or is damaged";
}

/** The JSON with each document's number in its place. */
async function setDocumentsAside(
  chunks: AsyncIterable<string | Buffer>,
): Promise<{ json: string; documents: Saved[] }> {
  const documents: Saved[] = [];
  const kept: Buffer[] = [];
  let [line, held, whole] = ["", 0, 0];
  for await (const chunk of chunks) {
    const [first, ...others] = chunk.toString().split("\n");
    line += first;
    for (const next of others) {
      const isDocument = line.startsWith('{"file":');
      const rest = isDocument ? String(documents.push(Document.parse(JSON.parse(line))) - 1) : line;
      // As bytes: a piece of a text keeps the whole of it in memory.
      kept.push(Buffer.from(rest));
      held += rest.length;
      line = next;
    }
    whole += chunk.length;
    if (held + line.length > LARGEST.held || whole > LARGEST.whole)
      throw new IncidentError("is too large for an incident file");
  }
  return { json: Buffer.concat(kept).toString() + line, documents };
}
