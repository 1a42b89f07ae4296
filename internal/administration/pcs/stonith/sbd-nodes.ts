/** Sets SBD up on nodes through their pcsd, for `stonith sbd enable` and `cluster node add`. */
import {
  MOST_DISKS,
  sameTimeouts,
  type Timeouts,
  timeoutsInDump,
} from "../../../engine/sbd/mod.ts";
import type { PcsContext } from "../frame/context.ts";
import { error, forceable, type Report } from "../frame/report.ts";
import { formatList } from "../frame/text.ts";
import { explainFailure } from "../nodes/access.ts";
import { askAll, type Target } from "../nodes/everywhere.ts";
import { parse } from "../nodes/files.ts";
import { printSbdConfig } from "./sbd-config.ts";

export interface SbdNode extends Target {
  watchdog: string;
  devices: readonly string[];
}

interface Checked {
  sbd?: { installed?: boolean };
  watchdog?: { path: string; exist: boolean; is_supported?: boolean };
  /** Only muster's pcsd sends `dump`: the output of `sbd dump`, or its error. */
  device_list?: { path: string; exist: boolean; block_device: boolean; dump?: string }[];
}

export function checkDeviceList({ name, devices }: Pick<SbdNode, "name" | "devices">): Report[] {
  const reports = devices
    .filter((device) => !device.startsWith("/"))
    .map((device) => error(`Device path '${device}' on node '${name}' is not absolute`));
  if (devices.length <= MOST_DISKS) return reports;
  const many = `At most ${MOST_DISKS} SBD devices can be specified for a node, ${formatList(devices)}`;
  return [error(`${many} specified for node '${name}'`), ...reports];
}

/**
 * Has each node look at its watchdog and disks, and stops if SBD could not start there. Gives the
 * timeouts on the disks; null without disks, or where no node tells them.
 */
export async function checkNodes(
  context: PcsContext,
  nodes: readonly SbdNode[],
  { validateWatchdog, forced }: { validateWatchdog: boolean; forced: boolean },
): Promise<Timeouts | null> {
  if (!validateWatchdog) context.report.warning("Not validating the watchdog");
  context.report.info("Running SBD pre-enabling checks...");
  const dumps = new Map<string, string[]>();
  const form = (target: Target): Record<string, string> => {
    const { watchdog, devices } = nodes.find(({ name }) => name === target.name)!;
    return {
      watchdog: validateWatchdog ? watchdog : "",
      device_list: JSON.stringify(devices),
      dump: "1",
    };
  };
  await askAll(context, nodes, "remote/check_sbd", form, ({ name }, answer) => {
    const checked = answer.ok ? parse<Checked>(answer.body) : null;
    if (!answer.ok) return context.report.error(explainFailure(name, answer));
    if (checked === null) return context.report.error(`${name}: Invalid format of response`);
    const reports = nodeReports(name, checked, forced);
    context.report.all(reports);
    if (reports.length === 0) context.report.info(`${name}: SBD pre-enabling checks done`);
    const told = (checked.device_list ?? []).flatMap(({ dump }) => dump ?? []);
    if (told.length > 0) dumps.set(name, told);
  });
  context.report.stopOnErrors();
  const timeouts = [...dumps.values()].flat().flatMap((dump) => timeoutsInDump(dump) ?? []);
  const anew = "Run 'pcs stonith sbd device setup' once, with all disks";
  if (timeouts.some((each) => !sameTimeouts(each, timeouts[0]!)))
    context.report.add(forceable(forced, `The disks have different timeouts. ${anew}`));
  const uuids = [...dumps.values()].map((each) =>
    each.flatMap((dump) => /^UUID.*/m.exec(dump) ?? []),
  );
  if (new Set(uuids.map((each) => each.toSorted().join())).size > 1)
    context.report.add(forceable(forced, "The nodes do not share these disks: their UUIDs differ"));
  if (uuids.some((each) => new Set(each).size < each.length))
    context.report.add(forceable(forced, "Two of the paths lead to the same disk"));
  context.report.stopOnErrors();
  return timeouts[0] ?? null;
}

function nodeReports(
  name: string,
  { sbd, watchdog, device_list }: Checked,
  forced: boolean,
): Report[] {
  const reports: Report[] = [];
  if (sbd?.installed !== true) reports.push(error(`SBD is not installed on node '${name}'`));
  if (watchdog?.exist === false)
    reports.push(error(`Watchdog '${watchdog.path}' does not exist on node '${name}'`));
  else if (watchdog?.is_supported === false)
    reports.push(
      error(
        `${name}: Watchdog '${watchdog.path}' is not supported (it may be a software watchdog)`,
      ),
    );
  for (const { path, exist, block_device, dump } of device_list ?? []) {
    if (!exist) reports.push(error(`${name}: device '${path}' not found`));
    else if (!block_device) reports.push(error(`${name}: device '${path}' is not a block device`));
    else if (dump !== undefined && timeoutsInDump(dump) === null)
      reports.push(forceable(forced, `${name}: SBD would not start: ${dump}`));
  }
  return reports;
}

/** Writes each node's /etc/default/sbd: the common variables, and its own name, watchdog and disks. */
export async function distributeConfig(
  context: PcsContext,
  nodes: readonly SbdNode[],
  common: Readonly<Record<string, string>>,
): Promise<void> {
  context.report.info("Distributing SBD config...");
  const form = (target: Target): Record<string, string> => {
    const { name, watchdog, devices } = nodes.find((node) => node.name === target.name)!;
    const own = { SBD_OPTS: `-n ${name}`, SBD_WATCHDOG_DEV: watchdog };
    const disks = devices.length > 0 ? { SBD_DEVICE: devices.join(";") } : {};
    return { config: printSbdConfig({ ...common, ...own, ...disks }) };
  };
  await onEach(context, nodes, "remote/set_sbd_config", form, "SBD config saved");
}

export async function enableService(context: PcsContext, nodes: readonly Target[]): Promise<void> {
  context.report.info("Enabling sbd...");
  await onEach(context, nodes, "remote/sbd_enable", () => ({}), "sbd enabled");
}

export async function onEach(
  context: PcsContext,
  nodes: readonly Target[],
  path: string,
  form: (target: Target) => Record<string, string>,
  done: string | null,
): Promise<void> {
  await askAll(context, nodes, path, form, ({ name }, answer) => {
    if (!answer.ok) context.report.error(explainFailure(name, answer));
    else if (done !== null) {
      context.report.info(`${name}: ${done}`);
      context.completed.add(done.replace(/ (\w+)$/, " was $1"), name);
    }
  });
  context.report.stopOnErrors();
}
