/** The meta attributes `health-check` and `follow-network`, and the node attributes that carry their results. */
import { err, isTrue, ok, type Result } from "../base/mod.ts";
import type { Element } from "../xml/mod.ts";
import { holdersOf, usualParameters } from "./inheritance.ts";
import { parseIntervalMs } from "./interval.ts";
import { usualNvpairs } from "./rules/nvpairs.ts";

/** Only programs in this folder are run, so the right to set a meta attribute is no right to run anything as root. */
export const CHECK_FOLDER = "/etc/muster/health-checks";
const TIMEOUT_MS = { usual: 2_500, least: 1_000, most: 600_000 };
const LONGEST_CHECK = 1_000;
const FORMS = `write http://localhost:PORT/PATH, the same with https, tcp://localhost:PORT or ${CHECK_FOLDER}/NAME`;

export type CheckTarget =
  | { type: "http" | "https" | "tcp"; host: string; port: number; path: string }
  | { type: "program"; path: string };

export interface HealthCheck {
  target: CheckTarget;
  /** The check fails when it has had no good answer for this long. */
  timeoutMs: number;
}

export interface FollowedAddress {
  ip: string;
  /** Empty if the routes decide. */
  nic: string;
}

/** What is checked: a service by its health check, or the network of an address. */
export type CheckKind = "service" | "network";

/** Holds a node's report. Its changes alone cause no new decision of the scheduler. */
export function reportAttribute(kind: CheckKind, resource: string): string {
  return `#check-${kind}-${resource}`;
}

/** Is set on a node that the scheduler should avoid, because another node may do better. */
export function avoidAttribute(kind: CheckKind, resource: string): string {
  return `#avoid-${kind}-${resource}`;
}

/** The value of that attribute. */
export interface AvoidMark {
  /** Counts the moves that are made on trial. It is 0 where another node is known to do better. */
  serial: number;
  /** The last move has not helped, so the service is to go back to this node. */
  backTo?: string | undefined;
}

export function printAvoidMark({ serial, backTo = "" }: AvoidMark): string {
  return `${serial} ${backTo}`.trim();
}

export function parseAvoidMark(text: string): AvoidMark {
  const [serial, backTo] = text.split(" ");
  return { serial: Number(serial) || 0, backTo };
}

export function parseCheckAttribute(
  name: string,
): { isReport: boolean; kind: CheckKind; resource: string } | null {
  const [, use, kind, resource] = /^#(check|avoid)-(service|network)-(.+)$/.exec(name) ?? [];
  return resource === undefined
    ? null
    : { isReport: use === "check", kind: kind as CheckKind, resource };
}

/** The error continues a sentence that begins with the setting. */
export function parseCheckTarget(written: string): Result<CheckTarget> {
  const text = written.trim();
  if (text.length > LONGEST_CHECK) return err(`is longer than ${LONGEST_CHECK} characters`);
  if (new RegExp(`^${CHECK_FOLDER}/\\w[\\w.-]*$`).test(text))
    return ok({ type: "program", path: text });
  if (text.startsWith("/"))
    return err(
      `cannot be run; copy the program to ${CHECK_FOLDER}/NAME on every node, and name it without arguments`,
    );
  const url = /\s/.test(text) ? null : URL.parse(text);
  const type = (["http", "https", "tcp"] as const).find((each) => url?.protocol === `${each}:`);
  if (url === null || type === undefined) return err(`is not understood; ${FORMS}`);
  if (url.username !== "" || url.password !== "")
    return err(`cannot hold a user or password; put a program into ${CHECK_FOLDER} for that`);
  const port = Number(url.port || { http: 80, https: 443, tcp: 0 }[type]);
  if (port === 0) return err(`names no port; ${FORMS}`);
  const host = url.hostname.replace(/^\[|\]$/g, "");
  return ok({ type, host, port, path: url.pathname + url.search });
}

function metaOf(holders: Element[], name: string): string | undefined {
  return holders
    .map((holder) => usualNvpairs(holder, "meta_attributes").get(name))
    .find((value) => value !== undefined);
}

function withDefaults(primitive: Element): Element[] {
  const defaults = primitive.ancestor("configuration")?.elements("rsc_defaults") ?? [];
  return [...holdersOf(primitive), ...defaults];
}

/** A check on a group belongs to its last member, which is the service that the others prepare for. */
export function healthCheckOf(primitive: Element): Result<HealthCheck> | null {
  const group = primitive.parent?.name === "group" ? primitive.parent : null;
  const inherits = group === null || group.elements("primitive").at(-1) === primitive;
  const text = metaOf(holdersOf(primitive).slice(0, inherits ? undefined : 1), "health-check");
  if (!text) return null;
  const target = parseCheckTarget(text);
  if (!target.ok) return target;
  const timeout = metaOf(withDefaults(primitive), "health-check-timeout");
  const wantedMs = (timeout && parseIntervalMs(timeout)) || TIMEOUT_MS.usual;
  const timeoutMs = Math.min(TIMEOUT_MS.most, Math.max(TIMEOUT_MS.least, wantedMs));
  return ok({ target: target.value, timeoutMs });
}

/** The address that a resource adds to its node, if it does. */
export function addressOf(primitive: Element): FollowedAddress | null {
  if (!/^IP(v6)?addr2?$/.test(holdersOf(primitive)[0].get("type") ?? "")) return null;
  const { ipv6addr, ip = ipv6addr, nic = "", network_namespace } = usualParameters(primitive);
  // eth0:3 is eth0 with a label.
  return ip && !network_namespace ? { ip, nic: nic.split(":")[0]! } : null;
}

export function followedAddressOf(primitive: Element): FollowedAddress | null {
  const address = addressOf(primitive);
  return address && isTrue(metaOf(withDefaults(primitive), "follow-network")) ? address : null;
}
