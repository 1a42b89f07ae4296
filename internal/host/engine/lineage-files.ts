/** The lineage of the stored CIB (see node/group/lineage.ts), in two small files beside it. */
import { type Lineage, lineageSchema, NO_LINEAGE } from "../../engine/node/mod.ts";

/**
 * Power can fail between the writes. A new CIB must never be found with an old `writer`, nor an old
 * CIB with new `fenced` records: either could make the copy with more changes lose.
 */
export const LINEAGE_BEFORE_CIB = "cib.lineage";
export const LINEAGE_AFTER_CIB = "cib.fenced";

type FileName = typeof LINEAGE_BEFORE_CIB | typeof LINEAGE_AFTER_CIB;

export function lineageTexts({ fenced, ...rest }: Lineage): Record<FileName, string> {
  return {
    [LINEAGE_BEFORE_CIB]: `${JSON.stringify(rest)}\n`,
    [LINEAGE_AFTER_CIB]: `${JSON.stringify({ fenced })}\n`,
  };
}

/** A file that is missing or damaged counts as empty. Versions then decide, as they do in Pacemaker. */
export function readLineage(read: (name: FileName) => string | null): Lineage {
  const part = (name: FileName): Partial<Lineage> => {
    try {
      return lineageSchema.partial().parse(JSON.parse(read(name) ?? "{}")) as Partial<Lineage>;
    } catch {
      return {};
    }
  };
  return { ...NO_LINEAGE, ...part(LINEAGE_BEFORE_CIB), ...part(LINEAGE_AFTER_CIB) };
}
