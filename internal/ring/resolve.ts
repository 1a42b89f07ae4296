/** Host names of corosync.conf as addresses. */
import { lookup } from "node:dns/promises";
import { isIP } from "node:net";
import { canonical } from "./address.ts";

/** Every address of each name, in one spelling; none for a name that is not known. */
export async function resolveAll(names: string[]): Promise<Map<string, string[]>> {
  const pairs = [...new Set(names)].map(async (name) => [name, await resolve(name)] as const);
  return new Map(await Promise.all(pairs));
}

async function resolve(name: string): Promise<string[]> {
  if (isIP(name.split("%")[0]!) !== 0) return [canonical(name)];
  const found = await lookup(name, { all: true }).catch(() => []);
  return found.map((entry) => canonical(entry.address));
}
