import { err, ok, type Result } from "../../foundations/base/mod.ts";
import {
  type ConfMeaningError,
  type ConfNode,
  type ConfSection,
  type CorosyncConfig,
  type IpVersion,
  isAddress,
  type Resolved,
  readConf,
} from "../../foundations/corosync-conf/mod.ts";

/** A parsed corosync.conf, with the addresses of its names. */
export interface ConfFile {
  tree: ConfSection;
  resolved: Resolved;
}

/** A configuration that the ring can run on. */
export interface RingConfig extends ConfFile {
  path: string;
  settings: CorosyncConfig;
  me: ConfNode;
  /** Literal address by node id and link. */
  addresses: Map<number, Map<number, string>>;
}

export const FAMILIES: Record<IpVersion, number[]> = {
  ipv4: [4],
  ipv6: [6],
  "ipv4-6": [4, 6],
  "ipv6-4": [6, 4],
};

/** What the file means on any node. */
export function interpret(
  path: string,
  tree: ConfSection,
  resolved: Resolved,
): Result<Omit<RingConfig, "me">, ConfMeaningError> {
  const settings = readConf(tree, resolved);
  if (!settings.ok) return settings;
  const addresses = linkAddresses(settings.value, resolved);
  if (!addresses.ok) return err({ line: null, message: addresses.error });
  return ok({ path, tree, resolved, settings: settings.value, addresses: addresses.value });
}

export function complaintText(path: string, { line, message }: ConfMeaningError): string {
  return line === null ? message : `parser error: ${path}:${line}: ${message}`;
}

function linkAddresses(
  settings: CorosyncConfig,
  resolved: Resolved,
): Result<RingConfig["addresses"]> {
  const all = new Map<number, Map<number, string>>();
  for (const node of settings.nodes) {
    const links = new Map<number, string>();
    for (const [link, name] of node.addresses) {
      const address = chooseAddress(name, resolved.get(name) ?? [], settings.ipVersion);
      if (address === undefined) {
        return err(`failed to parse bindnet address '${name}'`);
      }
      links.set(link, address);
    }
    all.set(node.nodeId, links);
  }
  return ok(all);
}

/** The one that the ring uses. */
function chooseAddress(name: string, all: string[], version: IpVersion): string | undefined {
  if (isAddress(name)) return all[0];
  return FAMILIES[version].flatMap((family) => all.filter((one) => familyOf(one) === family))[0];
}

export function familyOf(address: string): 4 | 6 {
  return address.includes(":") ? 6 : 4;
}
