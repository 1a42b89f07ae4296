import { printable, VERSION } from "../../foundations/base/mod.ts";
import { type Missing, type Part, partJson, partSchema, writeCompressed } from "./file.ts";
import { packPart } from "./pack.ts";

/** What another node's `muster incident part` printed. */
export async function partFrom(node: string, answer: string): Promise<Part | Missing> {
  try {
    const part = partSchema().parse(JSON.parse(answer));
    // A node that does not tell its clock runs a release that knew fewer secrets.
    return part.clock === undefined ? await packPart(part) : part;
  } catch {
    return { node, why: "its answer does not have the format of incident data" };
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
    ...missing.map(({ node, why }) => `no data from ${node}: ${why}`),
    ...leftOut,
    `secrets removed: ${[...removed].sort().join("; ") || "none were found"}`,
  ].map((line) => printable(line));
}
