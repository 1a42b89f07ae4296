/** Host names of corosync.conf as addresses. */
import { lookup } from "node:dns/promises";
import { isIP } from "node:net";
import type { IpVersion } from "../corosync-conf/mod.ts";
import { canonical } from "./address.ts";

const FAMILIES: Record<IpVersion, number[]> = {
  ipv4: [4],
  ipv6: [6],
  "ipv4-6": [4, 6],
  "ipv6-4": [6, 4],
};

/** Every address of each name, in one spelling; none for a name that is not known. */
export async function resolveAll(names: string[]): Promise<Map<string, string[]>> {
  const pairs = [...new Set(names)].map(async (name) => [name, await resolve(name)] as const);
  return new Map(await Promise.all(pairs));
}

async function resolve(name: string): Promise<string[]> {
  if (familyOf(name) !== 0) return [canonical(name)];
  const found = await lookup(name, { all: true }).catch(() => []);
  return found.map((entry) => canonical(entry.address));
}

/** The one that the ring uses. */
export function chooseAddress(name: string, all: string[], version: IpVersion): string | undefined {
  if (familyOf(name) !== 0) return all[0];
  return FAMILIES[version].flatMap((family) => all.filter((one) => familyOf(one) === family))[0];
}

function familyOf(address: string): number {
  return isIP(address.split("%")[0]!);
}
