/** The addresses that another node tries, as a client would, and the node attribute that carries the result. */
import type { Element } from "../xml/mod.ts";
import { addressOf, clientAddressOf } from "./addresses.ts";
import { healthCheckOf, metaOf, withDefaults } from "./health-settings.ts";
import { holdersOf, usualParameters } from "./inheritance.ts";
import { knownFamily } from "./known-agents.ts";
import { servicesOf } from "./services.ts";

const PREFIX = "#reach-";

export interface ReachTarget {
  /** The id of the address's resource. */
  id: string;
  ip: string;
  /** Null if no TCP port of the service is known. Only the route can be tried then. */
  port: number | null;
  /** The address and its service's programs. It is tried while all of them work on one node. */
  parts: string[];
}

export function reachAttribute(address: string): string {
  return PREFIX + address;
}

/** The id of the address that this attribute is about; null for any other attribute. */
export function parseReachAttribute(name: string): string | null {
  return name.startsWith(PREFIX) ? name.slice(PREFIX.length) : null;
}

/** Null if the value of `reach-port` is neither a port nor `none`. */
export function parseReachPort(text: string): number | "none" | null {
  const port = /^\d+$/.test(text) ? Number(text) : 0;
  return text === "none" ? text : port > 0 && port < 65_536 ? port : null;
}

export function reachTargetsOf(cib: Element): ReachTarget[] {
  const all = cib.first("configuration")?.first("resources")?.descendants("primitive") ?? [];
  const byId = new Map(all.map((each) => [each.id, each]));
  return servicesOf(cib).flatMap(({ addresses, programs }) => {
    const candidates = addresses
      .flatMap(({ id }) => byId.get(id) ?? [])
      .filter((each) => !each.ancestor("clone") && !usualParameters(each)["network_namespace"]);
    const serving = programs.filter((id) => !addresses.some((each) => each.id === id));
    const ports = serving.flatMap((id) => (byId.has(id) && portOf(byId.get(id)!)) || []);
    // A provider's agent often stands beside IPaddr2, with the same address.
    return [...Map.groupBy(candidates, clientAddressOf)].flatMap(([ip, twins]) => {
      const address = twins.find(addressOf) ?? twins[0]!;
      const wanted = parseReachPort(metaOf(withDefaults(address), "reach-port") ?? "");
      if (ip === null || !/^[\d.]+(\/|$)|:/.test(ip) || wanted === "none") return [];
      const port = wanted ?? ports.at(-1) ?? null;
      return { id: address.id, ip: ip.split("/")[0]!, port, parts: [address.id, ...serving] };
    });
  });
}

/** The port that its agent is known to open, or else that of its health check. */
function portOf(program: Element): number | null {
  const { port } = knownFamily(holdersOf(program)[0].get("type") ?? "");
  const known = Number(usualParameters(program)[port?.parameter ?? ""]) || port?.usual;
  const check = healthCheckOf(program);
  return known ?? (check?.ok && "port" in check.value.target ? check.value.target.port : null);
}
