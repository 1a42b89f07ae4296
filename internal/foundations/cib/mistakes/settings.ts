import { nearest, parseBoolean, parseScore, readableInterval } from "../../base/mod.ts";
import type { Element } from "../../xml/mod.ts";
import {
  CHECK_FOLDER,
  isCheckProgram,
  isHostName,
  parseCheckTarget,
  parseStatuses,
} from "../health-settings.ts";
import { parseIntervalMs } from "../interval.ts";
import {
  CLUSTER_OPTIONS,
  FENCING_OPTIONS,
  type KnownOption,
  OWN_META,
  PRIMITIVE_META,
  RENAMED_OPTIONS,
} from "../options/mod.ts";
import { parseReachPort } from "../reach-targets.ts";
import { PROPERTIES } from "../upgrade/legacy-names.ts";

type Setting = Pick<KnownOption, "name" | "type" | "values">;

function ofType(type: string, names: string): Setting[] {
  return names.split(" ").map((name) => ({ name, type }));
}

/** Meta-attributes are inherited, so each may stand on a resource of any kind. */
const RESOURCE_META: readonly Setting[] = [
  ...PRIMITIVE_META,
  ...ofType("boolean", "promotable notify interleave ordered collocated globally-unique"),
  ...ofType("score", "clone-max clone-min clone-node-max promoted-max promoted-node-max"),
  ...ofType("score", "master-max master-node-max"),
  ...ofType("string", "container provides"),
  ...OWN_META,
];

export const RESOURCE_META_NAMES: string[] = RESOURCE_META.map(({ name }) => name);

const OPERATION_META: readonly Setting[] = [
  ...ofType("duration", "timeout interval start-delay"),
  ...ofType("boolean", "enabled record-pending"),
  ...ofType("string", "on-fail role interval-origin"),
];

const ACTIONS =
  "start stop monitor promote demote notify reload reload-agent migrate_to migrate_from status meta-data validate-all";

/** By the element that holds the set; "stonith" stands for the parameters of a fence device. */
const SETTINGS = new Map<string, readonly Setting[]>([
  ["crm_config", [...CLUSTER_OPTIONS, ...RENAMED_OPTIONS]],
  ["node", ofType("boolean", "standby maintenance")],
  ["op", [...OPERATION_META, { name: "name", type: "select", values: ACTIONS.split(" ") }]],
  ["stonith", FENCING_OPTIONS],
  ["op_defaults", OPERATION_META],
  ...["rsc_defaults", "primitive", "template", "group", "clone", "master", "bundle"].map(
    (holder) => [holder, RESOURCE_META] as const,
  ),
]);

const SET_NAMES: Record<string, string> = {
  crm_config: "cluster_property_set",
  node: "instance_attributes",
  stonith: "instance_attributes",
};

/** Deprecated, but understood. */
const OLD_VALUES = /^(#?default|master|slave|poweroff)$/i;

/** A shell does not split words at the no-break space of a web page. */
const JOINED_OPTION = /\u00a0([\w-]+)=/;

export function settingMistakes(xml: Element): string[] {
  const mistakes: string[] = [];
  for (const holder of xml.walk()) {
    const joined = JOINED_OPTION.exec(holder.get("value") ?? "")?.[1];
    if (joined !== undefined)
      mistakes.push(
        `${holder.id}: a no-break space made '${joined}' a part of the value of ${holder.get("name")}`,
      );
    if (!SETTINGS.has(holder.name)) continue;
    mistakes.push(...mistakesOf(holder, holder.name));
    if (holder.get("class") === "stonith") mistakes.push(...mistakesOf(holder, "stonith"));
  }
  return mistakes;
}

function* mistakesOf(holder: Element, kind: string): Generator<string> {
  for (const [name, value] of settingsOf(holder, kind)) {
    // Only old schemas allow these names, and there they count.
    if (PROPERTIES.has(name)) continue;
    const mistake = settingMistake(kind, name, value);
    if (mistake !== null) yield `${holder.id || holder.name}: ${mistake}`;
  }
}

function* settingsOf(holder: Element, kind: string): Generator<readonly [string, string]> {
  if (kind === "op") yield* holder.entries();
  for (const set of holder.elements(SET_NAMES[kind] ?? "meta_attributes")) {
    for (const pair of set.elements("nvpair"))
      yield [pair.get("name") ?? "", pair.get("value") ?? ""];
  }
}

/** Names of the user's own are allowed, so only one that is nearly a known name counts as a mistake. */
export function settingMistake(holder: string, name: string, value: string): string | null {
  const settings = SETTINGS.get(holder) ?? [];
  const setting = settings.find((known) => known.name === name);
  if (setting === undefined) {
    const names = settings.map((known) => known.name);
    const isCheck = name === "check" && parseCheckTarget(value).ok;
    const meant = nearest(isCheck ? "healthcheck" : name, names);
    if (meant === null && name.startsWith("health-check-")) return `the cluster ignores '${name}'`;
    return meant === null ? null : `the cluster ignores '${name}', did you mean '${meant}'?`;
  }
  const mistake = value === "" || OLD_VALUES.test(value) ? null : valueMistake(setting, value);
  return mistake === null ? null : `${name}=${value} ${mistake}`;
}

/** A number that the cluster would read as another, such as `1,000` as 1, or ignore. */
export function numberMistake(holder: string, name: string, value: string): string | null {
  const type = SETTINGS.get(holder)?.find((known) => known.name === name)?.type ?? "";
  if (
    !/score|integer/.test(type) ||
    /^([-+]?(\d+|INFINITY)|#?default|red|yellow|green|)$/i.test(value)
  )
    return null;
  const read = parseScore(value);
  return `${name}=${value} ${read === null ? "is not understood" : `is read as ${read}`}; write a whole number with digits only`;
}

function valueMistake({ type, values }: Setting, value: string): string | null {
  if (type === "duration" || type === "timeout") return timeMistake(value);
  if (type === "duration-or-never" && value !== "never")
    return parseIntervalMs(value)
      ? timeMistake(value)
      : "is not understood; write a time such as 10s, or never";
  if (type === "statuses" && parseStatuses(value) === null)
    return "is not understood; write HTTP statuses such as 401,403";
  if (type === "host" && !isHostName(value))
    return "is not understood; write a name such as www.example.com";
  if (type === "port-or-none" && parseReachPort(value) === null)
    return "is not understood; write a TCP port such as 443, or none";
  if (type === "paths" && !pathList(value).every((path) => /^\/[^*?]+$/.test(path)))
    return "is not understood; write absolute paths without patterns, such as /opt/shop/config,/opt/shop/.env";
  if (type === "program" && !isCheckProgram(value.trim()))
    return `cannot be run; put a script into ${CHECK_FOLDER}/NAME, and name it without arguments`;
  const target = type === "check" ? parseCheckTarget(value) : null;
  if (target?.ok === false) return target.error;
  if (type === "switch" && parseBoolean(value) === null)
    return "is not understood; write true or false";
  if (type === "count" && !/^(\d+|INFINITY)$/.test(value))
    return "is not understood; write a whole number";
  if (type === "boolean" && parseBoolean(value) === null)
    return slipOf(value, ["true", "false", "off"]);
  if (type === "score" && parseScore(value) === null)
    return slipOf(value, ["INFINITY", "-INFINITY"]);
  if (values === undefined || values.some((word) => word.toLowerCase() === value.toLowerCase()))
    return null;
  return slipOf(value, values);
}

/** The value of `settings-files`. */
export function pathList(value: string): string[] {
  return value
    .trim()
    .split(/\s*,\s*|\s+(?=\/)/)
    .filter(Boolean);
}

function slipOf(value: string, words: readonly string[]): string | null {
  // A shell does not take off the quotation marks of a web page.
  const unquoted = value.replace(/[“”„‘’″]/g, "").toLowerCase();
  const meant =
    words.find((word) => word.toLowerCase() === unquoted) ??
    nearest(value, words) ??
    words.find((word) => word.toLowerCase().startsWith(value.toLowerCase()));
  return meant === undefined ? null : `is not understood, did you mean '${meant}'?`;
}

/**
 * A unit counts by its first letters: `1m30s` and `1month` are both a minute. An ISO 8601 duration
 * loses its first day.
 */
function timeMistake(value: string): string | null {
  const ms = parseIntervalMs(value);
  const isSuspect = /^P?\d/.test(value) || (/^[a-z]/i.test(value) && ms === null);
  if (!isSuspect || /^\d+(ms|s|m|min|h)?$/i.test(value)) return null;
  const outcome = ms === null ? "is not understood" : `is read as ${readableInterval(ms)}`;
  return `${outcome}; write a whole number with ms, s, min or h`;
}
