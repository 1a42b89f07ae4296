import { agentCatalog } from "../../command-support/pcs/mod.ts";
import { withFreeText } from "../../foundations/messages/mod.ts";
import type { Saved, Variants } from "../../reports/timeline/mod.ts";
import { compressed, type Part } from "./file.ts";
import { Secrets } from "./secrets.ts";
import { VariantCounter } from "./variants.ts";

interface Room {
  files: number;
  bytes: number;
}

/** Null: the document cannot be read. */
type Clean = (saved: Omit<Saved, "file">) => Promise<{ xml: string; variants: Variants } | null>;

/** An incident is about the last hours, and is saved on a node that has other things to do. */
export const ROOM: Record<"inputs" | "history", Room> = {
  inputs: { files: 200, bytes: 64 * 1024 * 1024 },
  history: { files: 100, bytes: 16 * 1024 * 1024 },
};
/** The trees of a larger document are freed before the next is read. */
const LARGE_BYTES = 1024 * 1024;

async function describe(agent: string): Promise<string | null> {
  const metadata = await agentCatalog.metadata(agent);
  return metadata.ok ? metadata.value : null;
}

/**
 * A part as it may be handed on: without secrets, and the newest documents that there is room for.
 * `others` are configurations that are not handed on, but whose secrets may stand in the log.
 */
export async function packPart(
  raw: Part,
  { room = ROOM, others = [] }: { room?: typeof ROOM; others?: Saved[] } = {},
): Promise<Part> {
  const secrets = new Secrets(describe);
  const clean = cleaner(secrets);
  const cib = await clean({ xml: raw.cib ?? "", savedMs: Date.now() });
  const inputs = await newest(clean, raw.inputs, room.inputs, "scheduler inputs");
  const history = await newest(clean, raw.history, room.history, "configurations");
  await newest(clean, others, room.history, "configurations");
  const log = raw.log.map((line) => secrets.line(line));
  return {
    ...raw,
    cib: cib?.xml ?? null,
    cibVariants: cib?.variants ?? {},
    history: history.kept,
    inputs: inputs.kept,
    log,
    ...(raw.events && { events: withFreeText(raw.events, (text) => secrets.line(text)) }),
    removed: [...secrets.kinds].sort(),
    leftOut: [...(raw.leftOut ?? []), ...inputs.leftOut, ...history.leftOut],
  };
}

function cleaner(secrets: Secrets): Clean {
  const counter = new VariantCounter();
  return async (saved) => {
    let variants: Variants = {};
    try {
      const xml = await secrets.cib(saved.xml, saved.savedMs, saved.localOffset, (...both) => {
        variants = counter.of(...both);
      });
      return xml === null ? null : { xml, variants };
    } catch {
      return null;
    }
  };
}

async function newest(
  clean: Clean,
  all: Saved[],
  room: Room,
  what: string,
): Promise<{ kept: Saved[]; leftOut: string[] }> {
  const [older, kept, leftOut]: [Saved[], Saved[], string[]] = [[...all], [], []];
  for (let bytes = 0; older.length > 0 && kept.length < room.files && bytes < room.bytes; ) {
    const saved = older.pop()!;
    const cleaned = await clean(saved);
    if (cleaned === null) {
      leftOut.push(`${saved.file}, which cannot be read`);
      continue;
    }
    const { xml, variants } = cleaned;
    bytes += xml.length;
    kept.unshift(compressed(saved, xml, variants));
    if (xml.length > LARGE_BYTES) Bun.gc(true);
  }
  if (older.length > 0) leftOut.push(`${older.length} older ${what}, up to ${older.at(-1)!.file}`);
  return { kept, leftOut };
}
