/** The words that all examples take. */
import { z } from "zod";
import { err, ok, type Result } from "../../../foundations/base/mod.ts";
import { parseCheckTarget } from "../../../foundations/cib/mod.ts";

/** The words `KEY=VALUE` after an example's name. */
export type Words = ReadonlyMap<string, string>;

/** The parameters of IPaddr2. Without a length or an interface, the agent goes by the node's routes. */
export interface Address {
  ip: string;
  cidr_netmask?: number;
  nic?: string;
}

export interface Wishes {
  addresses: Address[];
  /** For a load balancer: one beside each address in turn, or in place of addresses. */
  ports: number[];
  /** The program that tells the provider where each address is. */
  provider: string | undefined;
  /** Is put before each id, for a second service of this kind. */
  prefix: string | undefined;
  check: string | undefined;
  /**
   * Only earlier releases have these words in their manual. `fast` asks for what is now the default, and so for a service
   * that can have it. With `safe`, the addresses wait for the fencing.
   */
  failover: "fast" | "safe" | undefined;
}

export function readWishes(words: Words): Result<Wishes> {
  const addresses: Address[] = [];
  for (const text of words.get("address")?.split(",") ?? []) {
    const address = parseAddress(text.trim());
    if (address === null)
      return err(
        `'${text}' is not an address such as 192.0.2.10, 192.0.2.10/24 or 192.0.2.10/24@eth1`,
      );
    addresses.push(address);
  }
  const [prefix, check, failover] = ["prefix", "check", "failover"].map((key) => words.get(key));
  if (prefix !== undefined && !/^[a-z_][\w.-]*$/i.test(prefix))
    return err("a prefix begins with a letter, and has only letters, digits, '-', '_' and '.'");
  for (const each of checksOf(check, listOf(words.get("unit")).length)) {
    const target = each === undefined ? null : parseCheckTarget(each);
    if (target?.ok === false) return err(`the check ${target.error}`);
  }
  if (failover !== undefined && failover !== "safe" && failover !== "fast")
    return err(`failover is 'safe' or 'fast', not '${failover}'`);
  const ports = listOf(words.get("balancer-port")).map(Number);
  if (
    !ports.every(
      (port, at) =>
        z.int().min(1).max(65_535).safeParse(port).success && ports.indexOf(port) === at,
    )
  )
    return err("balancer-port takes different TCP ports, such as 62000 or 62000,62001");
  const provider = words.get("provider");
  if (provider?.startsWith("/") === false)
    return err("provider takes the absolute path of a program; see 'muster help clouds'");
  return ok({ addresses, ports, provider, prefix, check, failover });
}

export function listOf(text: string | undefined): string[] {
  return (text?.split(",") ?? []).map((each) => each.trim()).filter(Boolean);
}

/** The check of each unit in turn; `none` leaves one out. A URL may have commas of its own. */
export function checksOf(check: string | undefined, units: number): (string | undefined)[] {
  if (check === undefined || units < 2) return [check];
  const checks = check.split(/\s*,\s*(?=\w+:\/\/|\/|none\s*(?:,|$))/);
  return checks.map((each) => (each === "none" ? undefined : each));
}

function parseAddress(text: string): Address | null {
  const [, ip = "", length, nic] = /^([^/@]+)(?:\/(\d+))?(?:@([\w.:-]+))?$/.exec(text) ?? [];
  const isV6 = ip.includes(":");
  const isValid = (isV6 ? z.ipv6() : z.ipv4()).safeParse(ip.split("%")[0]).success;
  if (!isValid || Number(length) > (isV6 ? 128 : 32)) return null;
  return { ip, ...(length && { cidr_netmask: Number(length) }), ...(nic && { nic }) };
}
