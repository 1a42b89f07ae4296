/**
 * The one definition of an address: a resource that leads a service's clients to the node on which it runs.
 * It does so in one of three ways:
 * - announced: the node adds the address to an interface, and tells its neighbours.
 * - provider: the node tells a cloud or a hoster, whose network then routes the address to it.
 * - balancer: the node opens a port, by which a load balancer finds it.
 */
import type { Element } from "../xml/mod.ts";
import { holdersOf, usualParameters } from "./inheritance.ts";
import { knownAgent } from "./known-agents.ts";

export interface FollowedAddress {
  ip: string;
  /** Empty if the routes decide. */
  nic: string;
}

/** An agent that muster does not know counts if its resource has a name that the examples give to addresses. */
export function isAddress(primitive: Element): boolean {
  const [holder] = holdersOf(primitive);
  if (holder.get("class") !== "ocf") return false;
  const isKnown = knownAgent(holder.get("type") ?? "").address !== undefined;
  return isKnown || /^address-|(^|-)address(-\d+)?$/.test(primitive.id);
}

/** Whether this type of agent adds an address to an interface of its node. */
export function isAnnouncedBy(type: string): boolean {
  return knownAgent(type).address?.way === "announced";
}

/** The IP address that the clients use. Null if the resource does not tell, as a port for a balancer does not. */
export function clientAddressOf(primitive: Element): string | null {
  const parameters = usualParameters(primitive);
  const known = knownAgent(typeOf(primitive)).address;
  if (known === undefined) return parameters["ip"] ?? parameters["ipv6addr"] ?? null;
  return parameters[known.parameter ?? ""] ?? null;
}

/** The address that a resource adds to its node, if it does. */
export function addressOf(primitive: Element): FollowedAddress | null {
  if (!isAnnouncedBy(typeOf(primitive))) return null;
  const { nic = "", network_namespace } = usualParameters(primitive);
  const ip = clientAddressOf(primitive);
  // eth0:3 is eth0 with a label.
  return ip && !network_namespace ? { ip, nic: nic.split(":")[0]! } : null;
}

function typeOf(primitive: Element): string {
  return holdersOf(primitive)[0].get("type") ?? "";
}
