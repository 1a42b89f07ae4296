import {
  BOOTSTRAP_SET,
  findClusterOption,
  OWN_OPTION_NAMES,
  parseDuration,
  parseIntervalMs,
  usualNvpairs,
} from "../../../foundations/cib/mod.ts";
import { Element } from "../../../foundations/xml/mod.ts";
import type { AgentParameter } from "../agent/model.ts";
import {
  checkNames,
  checkValue,
  type Hardness,
  hardness,
  isInteger,
  oneOf,
  type Pairs,
  pacemakerBoolean,
  percentage,
  portNumber,
  scoreValue,
  timeInterval,
  type ValueRule,
} from "../checks/mod.ts";
import { IdProvider, idExists } from "../cib/ids.ts";
import { setPairsInOrder } from "../cib/nvset.ts";
import { crmConfigOf } from "../cib/sections.ts";
import { keyValues, requireUnique } from "../frame/arguments.ts";
import type { PcsContext } from "../frame/context.ts";
import { type Options, timeoutSeconds } from "../frame/options.ts";
import {
  CommandLineError,
  error,
  forceable,
  LibraryError,
  type Report,
  warning,
} from "../frame/report.ts";
import { formatList, plural } from "../frame/text.ts";
import { propertyMetadata, READ_ONLY } from "./metadata.ts";
import { checkWatchdogTimeout } from "./watchdog.ts";

/** `property set NAME=[VALUE]...`; an empty value removes. */
export async function propertySet(
  context: PcsContext,
  argv: string[],
  options: Options,
): Promise<void> {
  options.allowOnly(["--force", "-f"]);
  if (argv.length === 0) throw new CommandLineError();
  await setProperties(context, keyValues(argv), options.force);
}

/** `property unset NAME...`. */
export async function propertyUnset(
  context: PcsContext,
  argv: string[],
  options: Options,
): Promise<void> {
  options.allowOnly(["--force", "-f"]);
  if (argv.length === 0) throw new CommandLineError();
  if (!options.force) requireUnique(argv);
  await setProperties(context, new Map(argv.map((name) => [name, ""])), options.force);
}

/** Sets and removes properties, after checking them. */
export async function setProperties(
  context: PcsContext,
  wanted: Pairs,
  forced: boolean,
): Promise<void> {
  const cib = await context.cib();
  const ids = new IdProvider(cib);
  const set = propertySetOf(cib);
  const configured = set.elements("nvpair").map((pair) => pair.get("name") ?? "");
  const metadata = await propertyMetadata(context, [...wanted.keys()]);
  const known = metadata.filter(({ name }) => !READ_ONLY.includes(name));
  context.report.all(checkRemoved(wanted, configured, set.id, forced));
  context.report.all(checkPropertyNames(wanted, known, forced));
  context.report.all(checkPropertyValues(wanted, known, hardness(forced)));
  const watchdog = changedWatchdogTimeout(set, wanted);
  if (watchdog !== null) {
    const pairs = set.elements("nvpair");
    const fed = pairs.some((p) => p.get("name") === "have-watchdog" && p.get("value") === "true");
    context.report.all(await checkWatchdogTimeout(context, watchdog, { forced, fed }));
  }
  context.report.stopOnErrors();
  // A file may be meant for a cluster of the original.
  if (context.env.cib.live)
    context.report.all([...withoutEffect(wanted), ...noTimeToFence(wanted)]);
  setPairsInOrder(set, wanted, ids);
  if (wanted.has("stonith-timeout") || wanted.has("fencing-timeout")) {
    const { newSbdProblems } = await import("../stonith/sbd-timeouts.ts");
    context.report.all(await newSbdProblems(context, { cib: set.root }, forced));
    context.report.stopOnErrors();
  }
  await context.pushCib();
  if (!watchdog || timeoutSeconds(watchdog) === 0 || !context.cibIsInEffect) return;
  const text = await context.env.corosyncConf.read();
  const conf = text.ok
    ? (await import("../../../foundations/corosync-conf/mod.ts")).parseConf(text.value)
    : text;
  if (conf.ok)
    await (await import("../nodes/check-watchdogs.ts")).warnOfPairUnderWatchdogs(
      context,
      conf.value,
    );
}

/** In order of precedence. */
const WATCHDOG_TIMEOUT_NAMES = ["fencing-watchdog-timeout", "stonith-watchdog-timeout"];

/** The watchdog timeout that counts after the change, "" for none; null if the change leaves it alone. */
function changedWatchdogTimeout(set: Element, wanted: Pairs): string | null {
  const stored = (name: string) =>
    set
      .elements("nvpair")
      .find((pair) => pair.get("name") === name)
      ?.get("value") ?? "";
  const changes = (name: string) => wanted.has(name) && `${wanted.get(name)}${stored(name)}` !== "";
  if (!WATCHDOG_TIMEOUT_NAMES.some(changes)) return null;
  const values = WATCHDOG_TIMEOUT_NAMES.map((name) => wanted.get(name) ?? stored(name));
  return values.find((value) => value !== "") ?? "";
}

/** The names of the properties that can be set, and what `property set` would say of one value. */
export async function checkProperties(
  context: PcsContext,
  forced: boolean,
): Promise<{ names: string[]; reports(name: string, value: string): Promise<Report[]> }> {
  const known = (await propertyMetadata(context, OWN_OPTION_NAMES)).filter(
    ({ name }) => !READ_ONLY.includes(name),
  );
  const fed =
    usualNvpairs(crmConfigOf(await context.cib()), "cluster_property_set").get("have-watchdog") ===
    "true";
  return {
    names: known.map(({ name }) => name),
    async reports(name, value) {
      const wanted = new Map([[name, value]]);
      const isWatchdog = WATCHDOG_TIMEOUT_NAMES.includes(name) && context.cibIsInEffect;
      return [
        ...checkPropertyNames(wanted, known, forced),
        ...checkPropertyValues(wanted, known, hardness(forced)),
        ...(isWatchdog ? await checkWatchdogTimeout(context, value, { forced, fed }) : []),
        ...withoutEffect(wanted),
        ...noTimeToFence(wanted),
      ];
    },
  };
}

function withoutEffect(wanted: Pairs): Report[] {
  return [...wanted].flatMap(([name, value]) => {
    const why = findClusterOption(name)?.noEffect;
    if (why === undefined || value === "") return [];
    return warning(`Cluster property '${name}' has no effect in muster: ${why}`);
  });
}

function noTimeToFence(wanted: Pairs): Report[] {
  const name = wanted.has("fencing-timeout") ? "fencing-timeout" : "stonith-timeout";
  const value = wanted.get(name) ?? "";
  if (value === "" || parseIntervalMs(value) !== 0) return [];
  return [
    warning(
      `With ${name}=${value}, every fence device without a timeout of its own fails. ` +
        `Run 'pcs property unset ${name}' for the default`,
    ),
  ];
}

/** The first set of properties, made when there is none. */
export function propertySetOf(cib: Element): Element {
  const config = crmConfigOf(cib);
  const existing = config.first("cluster_property_set");
  if (existing !== null) return existing;
  if (idExists(cib, BOOTSTRAP_SET)) {
    throw new LibraryError(
      error(
        `Cannot create default cluster_property_set element, ID '${BOOTSTRAP_SET}' already exists. ` +
          "Find elements with the ID and remove them from cluster configuration.",
      ),
    );
  }
  return config.append(new Element("cluster_property_set", { id: BOOTSTRAP_SET }));
}

function checkRemoved(
  wanted: Pairs,
  configured: readonly string[],
  setId: string,
  forced: boolean,
): Report[] {
  const missing = [...wanted]
    .filter(([name, value]) => value === "" && !configured.includes(name))
    .map(([name]) => name);
  if (missing.length === 0) return [];
  return [
    forceable(
      forced,
      `Cannot remove ${plural(missing, "property")} ${formatList(missing)}, ` +
        `${plural(missing, "it")} ${plural(missing, "is")} not present in property set '${setId}'`,
    ),
  ];
}

/** What Pacemaker does not know may be removed, not set; what it sets itself may be neither. */
function checkPropertyNames(
  wanted: Pairs,
  known: readonly AgentParameter[],
  forced: boolean,
): Report[] {
  const names = known.map(({ name }) => name);
  const readOnly = new Map([...wanted].filter(([name]) => READ_ONLY.includes(name)));
  const others = new Map(
    [...wanted].filter(([name, value]) => !READ_ONLY.includes(name) && value !== ""),
  );
  return [
    ...checkNames(others, names, "cluster property", { hard: hardness(forced) }),
    ...checkNames(readOnly, names, "cluster property"),
  ];
}

const interval: ValueRule = {
  test: (value) =>
    value.startsWith("P") ? parseDuration(value) !== null : timeoutSeconds(value) !== null,
  allowed: "time interval (e.g. 1, 2s, 3m, 4h, PT1H2M3S, ...)",
};

const positiveOrInfinity: ValueRule = {
  test: (value) => ["INFINITY", "+INFINITY"].includes(value) || isInteger(value, 1, null),
  allowed: "a positive integer or INFINITY",
};

/** Rules by the type that the metadata gives; types that are not here hold any text. */
const TYPES: Readonly<Record<string, ValueRule>> = {
  boolean: pacemakerBoolean,
  duration: interval,
  time: interval,
  timeout: timeInterval,
  integer: scoreValue,
  score: scoreValue,
  nonnegative_integer: positiveOrInfinity,
  percentage,
  port: portNumber,
};

function checkPropertyValues(
  wanted: Pairs,
  known: readonly AgentParameter[],
  hard: Hardness,
): Report[] {
  return [...wanted].flatMap(([name, value]) => {
    const parameter = value === "" ? undefined : known.find((one) => one.name === name);
    if (parameter === undefined) return [];
    if (WATCHDOG_TIMEOUT_NAMES.includes(name)) return checkValue(name, value, timeInterval);
    const rule = parameter.values === null ? TYPES[parameter.type] : oneOf(...parameter.values);
    return rule === undefined ? [] : checkValue(name, value, rule, { hard });
  });
}
