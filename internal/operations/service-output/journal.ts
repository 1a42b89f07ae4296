/** The lines of systemd units, and systemd's lines about them. */
import { z } from "zod";
import { Limits } from "../../foundations/base/mod.ts";
import type { PrintedLine } from "../../reports/status/mod.ts";

const TIMEOUT_MS = 5_000;
/** The journal dates a line when it reads it, which can be after the cluster has noticed the failure. */
const LATE = { ms: 1_000, lines: 200 };
/** systemd's messages "Starting", "Started", "Stopping" and "Stopped". */
const NEXT_JOB: readonly string[] = [
  "7d4958e842da4a758f6c1cdc7b36dcc5",
  "39f53479d3a045ac8e11786248231fbf",
  "de5b426a63be47a7b6ac3eaac82e2f6f",
  "9d1aaa27d60140bd96365438aad20286",
];

const Entry = z.object({
  __CURSOR: z.string(),
  __REALTIME_TIMESTAMP: z.coerce.number(),
  MESSAGE_ID: z.string().catch(""),
  // A text with control characters comes as bytes, and a very long one as null.
  MESSAGE: z
    .union([z.string(), z.array(z.number()).transform((bytes) => Buffer.from(bytes).toString())])
    .catch("(a line that is too long; see journalctl --all)"),
});

/** Throws if the journal cannot be read. */
export async function journalLines(
  units: readonly string[],
  fromMs: number,
  toMs: number,
  count: number,
): Promise<PrintedLine[]> {
  const read = async (sinceMs: number, untilMs: number, most: number): Promise<string> => {
    const child = Bun.spawn(
      [
        "journalctl",
        ...units.map((unit) => `--unit=${unit}`),
        "--quiet",
        "--reverse",
        "--output=json",
        "--output-fields=MESSAGE,MESSAGE_ID",
        `--lines=${most}`,
        `--since=@${(sinceMs / 1000).toFixed(3)}`,
        `--until=@${(untilMs / 1000).toFixed(3)}`,
      ],
      { stderr: "pipe", timeout: TIMEOUT_MS, maxBuffer: Limits.pcsdAnswerBytes },
    );
    const [json, complaint] = await Promise.all([child.stdout.text(), child.stderr.text()]);
    if ((await child.exited) === 0) return json;
    throw new Error(`journalctl failed: ${complaint.trim() || "no answer in time"}`);
  };
  const parts = await Promise.all([
    read(toMs, toMs + LATE.ms, LATE.lines),
    read(fromMs, toMs, count),
  ]);
  return parseJournal(parts.join("\n"), toMs);
}

/** `json` has the newest entry first. Entries after `toMs` count until the unit's next job. */
export function parseJournal(json: string, toMs: number): PrintedLine[] {
  const lines: PrintedLine[] = [];
  for (const row of json.split("\n").filter(Boolean).reverse()) {
    const entry = Entry.parse(JSON.parse(row));
    const atMs = Math.floor(entry.__REALTIME_TIMESTAMP / 1000);
    if (atMs > toMs && NEXT_JOB.includes(entry.MESSAGE_ID)) break;
    lines.push({ id: entry.__CURSOR, atMs, text: entry.MESSAGE });
  }
  return lines;
}
