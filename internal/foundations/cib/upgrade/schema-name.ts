import type { Element } from "../../xml/mod.ts";

export interface SchemaVersion {
  major: number;
  minor: number;
}

export const LATEST_SCHEMA: SchemaVersion = { major: 4, minor: 0 };

/** Newest minor version of each major one. */
const LAST_MINOR: Record<number, number> = { 1: 3, 2: 10, 3: 10, 4: 0 };

/** `pacemaker-3.10` as numbers; null for a schema that does not exist. */
export function parseSchema(name: string): SchemaVersion | null {
  const match = /^pacemaker-(\d+)\.(\d+)$/.exec(name);
  if (match === null) return null;
  const version = { major: Number(match[1]), minor: Number(match[2]) };
  const last = LAST_MINOR[version.major];
  if (last === undefined || version.minor > last) return null;
  return version.major === 1 && version.minor === 1 ? null : version;
}

export function compareSchemas(a: SchemaVersion, b: SchemaVersion): number {
  return a.major - b.major || a.minor - b.minor;
}

/** Whether a CIB is held to a schema that is older than this one. */
export function hasSchemaBefore(cib: Element, major: number, minor: number): boolean {
  const version = parseSchema(cib.get("validate-with") ?? "");
  return version !== null && compareSchemas(version, { major, minor }) < 0;
}

/** A role as the CIB's schema spells it. Pacemaker refuses a whole CIB for a name that came later. */
export function roleInSchema(cib: Element, role: string): string {
  if (!hasSchemaBefore(cib, 3, 7)) return role;
  return role === "Promoted" ? "Master" : role === "Unpromoted" ? "Slave" : role;
}
