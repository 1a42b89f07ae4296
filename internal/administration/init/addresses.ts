import type { Machines, Wishes } from "./types.ts";

/**
 * The given addresses, or else the machine's own address to which its name leads. Other machines are asked
 * too, because Debian resolves a machine's own name to a loopback address.
 */
export function addressesOf(
  { name, addresses }: Wishes["nodes"][number],
  machines: Machines,
): string[] {
  if (addresses.length > 0) return addresses;
  const own = machines.get(name)?.addresses ?? [];
  const named = own.filter((address) =>
    machines.values().some(({ resolved }) => resolved[name]?.includes(address)),
  );
  const ipv4 = (all: string[]): string[] => all.filter((address) => !address.includes(":"));
  if (named.length > 0) return [ipv4(named)[0] ?? named[0]!];
  return ipv4(own).length === 1 ? ipv4(own) : [];
}
