/** Host names of corosync.conf as addresses. */
import { lookup } from "node:dns/promises";
import { isIP } from "node:net";
import { canonical } from "./address.ts";

const ONLY_FAMILY = new Map([
  ["ipv4", 4],
  ["ipv6", 6],
]);

/** Every address of each name, in one spelling; none for a name that is not known. */
export async function resolveAll(names: string[], ipVersion = ""): Promise<Map<string, string[]>> {
  const family = ONLY_FAMILY.get(ipVersion);
  const pairs = [...new Set(names)].map(
    async (name) => [name, await resolve(name, family)] as const,
  );
  return new Map(await Promise.all(pairs));
}

async function resolve(name: string, family: number | undefined): Promise<string[]> {
  if (isIP(name.split("%")[0]!) !== 0) return [canonical(name)];
  const found = await addressesOf(name, 0);
  if (family === undefined || found.length === 0 || found.some((one) => isIP(one) === family))
    return found;
  // The C library stops at the first source that knows the name, in whichever family.
  return [...found, ...(await addressesOf(name, family))];
}

/** Family 0 is any. */
async function addressesOf(name: string, family: number): Promise<string[]> {
  const found = await lookup(name, { all: true, family }).catch(() => []);
  return found.map((entry) => canonical(entry.address));
}
