import { z } from "zod";
import { printable, VERSION } from "../../internal/base/mod.ts";
import { type Missing, type Part, partJson, writeCompressed } from "./file.ts";
import { packPart } from "./pack.ts";

const Documents = z.array(
  z.object({
    file: z.string(),
    savedMs: z.number(),
    localOffset: z.number().exactOptional(),
    xml: z.string(),
  }),
);
const Lines = z.array(z.string());
const Answer = z.object({
  node: z.string(),
  cib: z.string().nullable(),
  history: Documents,
  inputs: Documents,
  log: Lines,
  removed: Lines.exactOptional(),
  leftOut: Lines.exactOptional(),
});

/** What another node's `muster incident part` printed. */
export async function partFrom(node: string, answer: string): Promise<Part | Missing> {
  try {
    const part = Answer.parse(JSON.parse(answer));
    // A node that does not say what it removed runs a release that knew fewer secrets.
    return part.removed === undefined ? await packPart(part) : part;
  } catch {
    return { node, why: "its answer is no part of an incident" };
  }
}

/** Writes each node's part before it asks for the next. Returns what to tell the user. */
export async function saveIncident(
  path: string,
  parts: AsyncIterable<Part | Missing>,
): Promise<string[]> {
  const missing: Missing[] = [];
  const names: string[] = [];
  const leftOut: string[] = [];
  const removed = new Set<string>();
  let inputs = 0;
  async function* json(): AsyncGenerator<string> {
    yield `{"format":1,"version":"${VERSION}","savedMs":${Date.now()},"parts":[`;
    for await (const part of parts) {
      if ("why" in part) {
        missing.push(part);
        continue;
      }
      if (names.push(part.node) > 1) yield ",";
      yield* partJson(part);
      inputs += part.inputs.length;
      for (const kind of part.removed ?? []) removed.add(kind);
      for (const what of part.leftOut ?? []) leftOut.push(`left out of ${part.node}: ${what}`);
    }
    yield `],"missing":${JSON.stringify(missing)}}`;
  }
  await writeCompressed(path, json());
  return [
    `saved ${path}: ${names.join(", ")}; ${inputs} scheduler inputs`,
    ...missing.map(({ node, why }) => `nothing from ${node}: ${why}`),
    ...leftOut,
    `secrets removed: ${[...removed].sort().join("; ") || "none were found"}`,
  ].map((line) => printable(line));
}
