/** Users and groups travel by their names, because a package's user can have another number on each node. */
import { entryOf } from "../../host/os/mod.ts";

export type Database = "passwd" | "group";

const entries = new Map<string, string[]>();

function entry(database: Database, key: string | number): string[] {
  const asked = `${database} ${key}`;
  if (!entries.has(asked)) entries.set(asked, entryOf(database, `${key}`).split(":"));
  return entries.get(asked)!;
}

/** The number itself, if it has no name. */
export function nameOf(database: Database, id: number): string {
  return entry(database, id)[0] || `${id}`;
}

/** NaN if this node lacks the account. */
export function numberOf(database: Database, name: string): number {
  return Number(/^\d+$/.test(name) ? name : entry(database, name)[2]);
}
