/** `stonith sbd enable` and `disable`. */

import {
  DEFAULT_TIMEOUTS,
  DEFAULT_WATCHDOG,
  setupProblems,
  type Timeouts,
} from "../../../engine/sbd/mod.ts";
import { shell } from "../../../foundations/base/mod.ts";
import type { ConfSection } from "../../../foundations/corosync-conf/mod.ts";
import { sbdFenceDevices } from "../../../reports/check/mod.ts";
import { hardness, invalidValue, isInteger, unknownOptions } from "../checks/mod.ts";
import { readCorosyncConf, writeCorosyncConf } from "../corosync/file.ts";
import { setQuorum } from "../corosync/model.ts";
import { KeyValues } from "../frame/arguments.ts";
import type { PcsContext } from "../frame/context.ts";
import type { Options } from "../frame/options.ts";
import { CommandLineError, error, type Report } from "../frame/report.ts";
import { lacksTieBreaker, TIE_BREAKER_WARNING } from "../nodes/check-watchdogs.ts";
import { askAll, reachable, type Target } from "../nodes/everywhere.ts";
import { parse } from "../nodes/files.ts";
import { allNamesIn, memberNames } from "../nodes/members.ts";
import { requireStopped } from "../nodes/stopped.ts";
import { OF_A_NODE } from "./sbd-config.ts";
import { strayFenceDevices } from "./sbd-disks.ts";
import {
  checkDeviceList,
  checkNodes,
  distributeConfig,
  enableService,
  onEach,
} from "./sbd-nodes.ts";
import { knownCib, nextSteps, problemReports, setupOf } from "./sbd-timeouts.ts";

const DEFAULTS = {
  SBD_DELAY_START: "no",
  SBD_PACEMAKER: "yes",
  SBD_STARTMODE: "always",
  SBD_WATCHDOG_TIMEOUT: `${DEFAULT_TIMEOUTS.watchdog}`,
};
const ALLOWED = ["SBD_DELAY_START", "SBD_STARTMODE", "SBD_TIMEOUT_ACTION", "SBD_WATCHDOG_TIMEOUT"];
/** The original lacks these, so its message does not list them. */
const OWN = ["SBD_SOFTDOG"];
const ACTIONS = ["crashdump", "off", "reboot"].flatMap((action) => [
  action,
  ...["flush", "noflush"].flatMap((flush) => [flush, `${action},${flush}`, `${flush},${action}`]),
]);
const RESTART = "Cluster restart is required in order to apply these changes.";

/** Values given as `PATH` or `PATH@NODE`; those for all nodes are under null. */
type ByNode = Map<string | null, string[]>;

function byNode(words: readonly string[]): ByNode {
  const values: ByNode = new Map();
  for (const word of words) {
    const at = word.lastIndexOf("@");
    const node = at < 0 ? null : word.slice(at + 1);
    values.set(node, [...(values.get(node) ?? []), at < 0 ? word : word.slice(0, at)]);
  }
  return values;
}

export async function sbdEnableVerb(
  context: PcsContext,
  argv: string[],
  options: Options,
): Promise<void> {
  options.allowOnly(["--request-timeout", "--force", "--skip-offline", "--no-watchdog-validation"]);
  const given = new KeyValues(argv, ["device", "watchdog"]);
  const [watchdogs, devices] = [
    byNode(given.repeated("watchdog")),
    byNode(given.repeated("device")),
  ];
  for (const [node, { length }] of watchdogs) {
    if (length > 1)
      throw new CommandLineError(
        `Multiple watchdog definitions${node === null ? "." : ` for node '${node}'`}`,
      );
  }
  const wanted = new Map([...given.unique()].map(([name, value]) => [name.toUpperCase(), value]));
  const conf = await readCorosyncConf(context);
  const names = allNamesIn(context, conf);
  const planOf = (name: string) => ({
    name,
    watchdog: watchdogs.get(name)?.[0] ?? (watchdogs.get(null)?.[0] || DEFAULT_WATCHDOG),
    devices: devices.get(name) ?? devices.get(null) ?? [],
  });
  for (const name of new Set([...watchdogs.keys(), ...devices.keys()])) {
    if (name !== null && !names.includes(name))
      context.report.error(`Node '${name}' does not appear to exist in configuration`);
  }
  for (const plan of names.map(planOf)) {
    if (plan.watchdog === "") context.report.error("Watchdog path '' is invalid.");
    if (devices.size > 0 && plan.devices.length === 0)
      context.report.error(`No SBD device specified for node '${plan.name}'`);
    context.report.all(checkDeviceList(plan));
  }
  context.report.all(checkVariables(wanted, options.force));
  context.report.stopOnErrors();

  const skipOffline = options.has("--skip-offline");
  const online = await reachable(context, names, skipOffline);
  const nodes = online.map((target) => ({ ...target, ...planOf(target.name) }));
  const validateWatchdog = !options.has("--no-watchdog-validation");
  const onDisks = await checkNodes(context, nodes, { validateWatchdog, forced: options.force });
  const disks = devices.size === 0 ? null : (onDisks ?? DEFAULT_TIMEOUTS);
  const asked = wanted.get("SBD_WATCHDOG_TIMEOUT");
  if (
    asked !== undefined &&
    disks !== null &&
    onDisks !== null &&
    Number(asked) !== disks.watchdog
  ) {
    context.report.warning(
      `SBD_WATCHDOG_TIMEOUT has no effect with disks: the ${disks.watchdog} s in their header apply. To ` +
        `change that, stop the cluster and run 'pcs stonith sbd device setup' with watchdog-timeout=${asked}`,
    );
  }
  const variables = { ...DEFAULTS, ...Object.fromEntries(wanted) };
  const breaksTies = disks === null && lacksTieBreaker(conf);
  if (breaksTies) setQuorum(conf, new Map([["auto_tie_breaker", "1"]]));
  const steps = await checkTimeouts(
    context,
    { conf, variables, disks, devices: planOf(names[0]!).devices },
    options.force,
  );
  if (breaksTies) {
    context.report.warning(TIE_BREAKER_WARNING);
    await requireStopped(context, skipOffline);
    await writeCorosyncConf(context, conf, skipOffline);
  }
  await distributeConfig(context, nodes, variables);
  await changeWatchdogTimeout(context, online, "remote/remove_stonith_watchdog_timeout");
  await enableService(context, online);
  context.report.warning(RESTART);
  for (const step of steps) context.report.info(`After the restart, run: ${step}`);
}

interface Planned {
  conf: ConfSection;
  variables: Record<string, string>;
  disks: Timeouts | null;
  devices: readonly string[];
}

/** Stops at timeouts that do not fit, and gives the commands that are left to run. */
async function checkTimeouts(
  context: PcsContext,
  planned: Planned,
  forced: boolean,
): Promise<string[]> {
  const { conf, variables, disks, devices } = planned;
  const cib = (await knownCib(context))?.cib ?? null;
  const current = setupOf(context, { corosyncConf: conf, cib, variables }, disks);
  if (current === null) return [];
  // Enabling removes stonith-watchdog-timeout.
  const setup = { ...current, watchdogWaitMs: 0 };
  const problems = [...setupProblems(setup)];
  // On a cluster that is stopped, stonith-timeout can be set only later: it is among the steps.
  const later = problems.map((each) =>
    each.kind === "never-fences" ? { ...each, kind: "advice" as const } : each,
  );
  context.report.all(problemReports(later, forced));
  context.report.stopOnErrors();
  const needsDevice = disks !== null && sbdFenceDevices({ cib }).length === 0;
  if (needsDevice && !(await context.env.agents.metadata("stonith:fence_sbd")).ok) {
    context.report.warning(
      "The fence agent fence_sbd is not installed. Install the package fence-agents-sbd on every node",
    );
  }
  const strays = await strayFenceDevices(context, cib, devices);
  for (const { text } of strays) context.report.warning(text);
  return [
    ...strays.map(({ id, correction }) => shell`pcs stonith update ${id} ${correction}`),
    ...nextSteps(setup, cib, devices),
  ];
}

function checkVariables(wanted: ReadonlyMap<string, string>, forced: boolean): Report[] {
  const hard = hardness(forced);
  const unknown = [...wanted.keys()].filter((name) => ![...ALLOWED, ...OWN].includes(name));
  const banned = unknown.filter((name) => OF_A_NODE.has(name) || !/^\w+$/.test(name));
  const others = unknown.filter((name) => !banned.includes(name));
  const reports: Report[] = [];
  if (others.length > 0) reports.push(unknownOptions(others, ALLOWED, null, { hard }));
  if (banned.length > 0) reports.push(unknownOptions(banned, ALLOWED, null));
  for (const [name, value] of wanted) {
    if (/["\n]/.test(value)) reports.push(error(`${name} cannot contain quotes or line breaks`));
    else if (
      name === "SBD_DELAY_START" &&
      !["yes", "no"].includes(value) &&
      !isInteger(value, 2, null)
    )
      reports.push(invalidValue(name, value, "'yes', 'no' or an integer greater than 1", hard));
    else if (name === "SBD_STARTMODE" && !["always", "clean"].includes(value))
      reports.push(invalidValue(name, value, ["always", "clean"], hard));
    else if (name === "SBD_WATCHDOG_TIMEOUT" && !isInteger(value, 0, null))
      reports.push(invalidValue(name, value, "a non-negative integer"));
    else if (name === "SBD_TIMEOUT_ACTION" && !ACTIONS.includes(value))
      reports.push(invalidValue(name, value, [...new Set(ACTIONS)], hard));
  }
  return reports;
}

/** Through one node that runs. If none does, each edits its stored CIB: the newest one is not known. */
async function changeWatchdogTimeout(
  context: PcsContext,
  nodes: readonly Target[],
  path: string,
): Promise<void> {
  type Host = { services?: { pacemaker?: { running?: boolean } } };
  const hosts = await askAll(
    context,
    nodes,
    "remote/check_host",
    () => ({}),
    () => {},
  );
  const running = nodes.find((_, at) => {
    const answer = hosts[at]!;
    return answer.ok && parse<Host>(answer.body)?.services?.pacemaker?.running === true;
  });
  await onEach(context, running === undefined ? nodes : [running], path, () => ({}), null);
}

export async function sbdDisableVerb(
  context: PcsContext,
  argv: string[],
  options: Options,
): Promise<void> {
  options.allowOnly(["--request-timeout", "--skip-offline", "--force"]);
  if (argv.length > 0) throw new CommandLineError();
  const nodes = await reachable(context, await memberNames(context), options.has("--skip-offline"));
  await changeWatchdogTimeout(context, nodes, "remote/set_stonith_watchdog_timeout_to_zero");
  context.report.info("Disabling sbd...");
  await onEach(context, nodes, "remote/sbd_disable", () => ({ watchdog: "off" }), "sbd disabled");
  context.report.warning(RESTART);
  for (const { id } of sbdFenceDevices({ cib: (await knownCib(context))?.cib ?? null })) {
    context.report.warning(
      "Without SBD nothing reads a poison pill, so its fence device can fence no node. " +
        `Run '${shell`pcs stonith delete ${id}`}'`,
    );
  }
}
