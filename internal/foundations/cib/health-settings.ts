/** The meta attributes `health-check`, `follow-check` and `follow-network`, and the node attributes that carry their results. */
import { err, isTrue, ok, type Result } from "../base/mod.ts";
import type { Element } from "../xml/mod.ts";
import { addressOf, type FollowedAddress } from "./addresses.ts";
import { holdersOf } from "./inheritance.ts";
import { parseIntervalMs } from "./interval.ts";
import { usualNvpairs } from "./rules/nvpairs.ts";

/** Only programs in this folder are run, so the right to set a meta attribute is no right to run anything as root. */
export const CHECK_FOLDER = "/etc/muster/health-checks";
export const CHECK_USER_AGENT = "muster-health-check";
const TIMEOUT_MS = { usual: 2_500, least: 1_000, most: 600_000 };
const INTERVAL_MS = { usual: 1_000, least: 500, most: 600_000 };
/** A busy service looks like a hung one for many seconds. It is also the time for which a check has to pass to count as well again. */
export const PATIENCE_MS = 60_000;
/** A little more than that minute, because nginx and other proxies answer after exactly one if their back end hangs. */
const RESTART_MS = { usual: PATIENCE_MS + 5_000, least: 1_000, most: 86_400_000 };
const LONGEST_CHECK = 1_000;
const FORMS = `write http://localhost:PORT/PATH, the same with https, tcp://localhost:PORT or ${CHECK_FOLDER}/NAME`;

export type CheckTarget =
  | {
      type: "http" | "https" | "tcp";
      host: string;
      port: number;
      path: string;
      hostHeader?: string;
      statuses?: number[];
      /** For TCP, with one character for each byte: what the server says first, what it is sent, and what it answers. */
      greeting?: string;
      send?: string;
      expect?: string;
    }
  | { type: "program"; path: string };

export interface HealthCheck {
  target: CheckTarget;
  /** The check fails when it has had no good answer for this long. */
  timeoutMs: number;
  intervalMs: number;
  /** It is a `follow-check`: every node makes it, wherever the resource runs. */
  isFollowed: boolean;
  /** Null for never. */
  restart: { afterMs: number; afterWrongAnswers: boolean } | null;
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

/** The value of that attribute. Nodes of 0.5.0 also write others, to ask for a move on a guess; those are ignored. */
export const AVOID_MARK = "0";

/** Is set on a remote node whose daemon or connection host makes no checks, while there are any to make. */
export const UNCHECKED_ATTRIBUTE = "#unchecked";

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
  if (isCheckProgram(text)) return ok({ type: "program", path: text });
  if (text.startsWith("/"))
    return err(
      `cannot be run; copy the program to ${CHECK_FOLDER}/NAME on every node, and name it without arguments`,
    );
  if (/^tcp:\S*\?.*[\s#]/.test(text)) return err("has a space or a #; write %20 or %23 for it");
  const url = /\s/.test(text) ? null : URL.parse(text);
  const type = (["http", "https", "tcp"] as const).find((each) => url?.protocol === `${each}:`);
  if (url === null || type === undefined) return err(`is not understood; ${FORMS}`);
  if (url.username !== "" || url.password !== "")
    return err(`cannot hold a user or password; put a program into ${CHECK_FOLDER} for that`);
  const port = Number(url.port || { http: 80, https: 443, tcp: 0 }[type]);
  if (port === 0) return err(`names no port; ${FORMS}`);
  const host = url.hostname.replace(/^\[|\]$/g, "");
  const texts = type === "tcp" ? parseTexts(url.search) : ok({});
  return texts.ok
    ? ok({ type, host, port, path: url.pathname + url.search, ...texts.value })
    : texts;
}

/** Unlike in a form of the web, `+` stands for itself, as in `+OK`, and `%XX` for any byte. */
function parseTexts(query: string): Result<Record<string, string>> {
  const texts: Record<string, string> = {};
  for (const pair of query.slice(1).split("&").filter(Boolean)) {
    const [, key, value] = /^(greeting|send|expect)=(.+)$/.exec(pair) ?? [];
    if (key === undefined || key in texts)
      return err(
        "is not understood; after the ?, write greeting=TEXT, send=TEXT&expect=TEXT, or both",
      );
    texts[key] = value!.replace(/%([\da-f]{2})/gi, (_, hex) =>
      String.fromCharCode(Number.parseInt(hex, 16)),
    );
  }
  if ("send" in texts && !("expect" in texts))
    return err("sends a text, but names no answer; add &expect=TEXT, and put the check in quotes");
  return ok(texts);
}

export function metaOf(holders: Element[], name: string): string | undefined {
  return holders
    .map((holder) => usualNvpairs(holder, "meta_attributes").get(name))
    .find((value) => value !== undefined);
}

export function withDefaults(primitive: Element): Element[] {
  const defaults = primitive.ancestor("configuration")?.elements("rsc_defaults") ?? [];
  return [...holdersOf(primitive), ...defaults];
}

/** The statuses of `health-check-status`, such as `401,403`. Null if the text is no such list. */
export function parseStatuses(text: string): number[] | null {
  const words = text.trim().split(/[\s,]+/);
  return words.every((word) => /^[2-5]\d\d$/.test(word)) ? words.map(Number) : null;
}

/** Nothing else may stand in a header. */
export function isHostName(text: string): boolean {
  return /^[\w.-]{1,253}(:\d{1,5})?$/.test(text);
}

/**
 * A group's `health-check` belongs to its last member, which is the service that the others prepare for.
 * Its `follow-check` belongs to the first member, and so moves all.
 */
export function healthCheckOf(primitive: Element): Result<HealthCheck> | null {
  const members =
    primitive.parent?.name === "group" ? primitive.parent.elements("primitive") : [primitive];
  const checkOf = (name: string, heir: Element | undefined): string | undefined =>
    metaOf(holdersOf(primitive).slice(0, heir === primitive ? undefined : 1), name);
  const followed = checkOf("follow-check", members[0]);
  const text = followed || checkOf("health-check", members.at(-1));
  if (!text) return null;
  const target = parseCheckTarget(text);
  if (!target.ok) return target;
  const setting = (name: string): string =>
    metaOf(withDefaults(primitive), `health-check-${name}`) ?? "";
  const [host, statuses, restart] = [
    setting("host"),
    parseStatuses(setting("status")),
    setting("restart"),
  ];
  const restartMs = restart === "" ? null : parseIntervalMs(restart);
  return ok({
    target: {
      ...target.value,
      ...(isHostName(host) && { hostHeader: host }),
      ...(statuses && { statuses }),
    },
    timeoutMs: within(TIMEOUT_MS, parseIntervalMs(setting("timeout"))),
    intervalMs: within(INTERVAL_MS, parseIntervalMs(setting("interval"))),
    isFollowed: Boolean(followed),
    // A value that is not understood may have been meant as "never".
    restart:
      followed || (restart !== "" && !restartMs)
        ? null
        : { afterMs: within(RESTART_MS, restartMs), afterWrongAnswers: restartMs !== null },
  });
}

function within({ usual, least, most }: typeof TIMEOUT_MS, wantedMs: number | null): number {
  return Math.min(most, Math.max(least, wantedMs || usual));
}

/** The primitives that run together with one: itself, its group, and what a colocation names with them. */
export function companionsOf(primitive: Element): Element[] {
  const configuration = primitive.ancestor("configuration");
  const named = (id: string | null): Element[] => {
    const tagged = configuration
      ?.first("tags")
      ?.child("tag", id ?? "")
      ?.elements("obj_ref");
    const ids = tagged?.map((each) => each.id) ?? [id ?? ""];
    return ids.flatMap((each) => [
      ...(configuration?.first("resources")?.byId(each)?.walk() ?? []),
    ]);
  };
  const own = [...holdersOf(primitive).slice(1), primitive].flatMap((each) => [...each.walk()]);
  const colocated = (configuration?.first("constraints")?.elements("rsc_colocation") ?? [])
    .filter((each) => !each.get("score")?.startsWith("-"))
    .map((each) =>
      [
        each.get("rsc"),
        each.get("with-rsc"),
        ...each.descendants("resource_ref").map(({ id }) => id),
      ].flatMap(named),
    )
    .filter((all) => all.some((each) => own.includes(each)));
  return [...new Set([own, ...colocated].flat())].filter(({ name }) => name === "primitive");
}

export function followedAddressOf(primitive: Element): FollowedAddress | null {
  const address = addressOf(primitive);
  return address && isTrue(metaOf(withDefaults(primitive), "follow-network")) ? address : null;
}

/** An address that moves before its node is fenced, once nobody answers for it. */
export function earlyAddressOf(primitive: Element): FollowedAddress | null {
  const isEarly = metaOf(withDefaults(primitive), "requires")?.toLowerCase() === "quorum";
  return isEarly && primitive.ancestor("clone") === null ? addressOf(primitive) : null;
}

/** Only root can put a program there, so the right to change the CIB is no right to run any other. */
export function isCheckProgram(path: string): boolean {
  return new RegExp(`^${CHECK_FOLDER}/\\w[\\w.-]*$`).test(path);
}
