/** How SBD's timeouts fit those of the ring and the cluster, for the commands that change any of them. */

import {
  isSbdAgent,
  proposeTimeouts,
  type SbdSetup,
  type SbdVariables,
  type SetupProblem,
  setupProblems,
  splitDevices,
  type Timeouts,
  timeoutsInDump,
} from "../../../engine/sbd/mod.ts";
import { shell } from "../../../foundations/base/mod.ts";
import type { ConfSection } from "../../../foundations/corosync-conf/mod.ts";
import type { Element } from "../../../foundations/xml/mod.ts";
import { sbdFenceDevices, sbdSetupOf } from "../../../reports/check/mod.ts";
import { storedCib } from "../cluster/unsupported.ts";
import { readCorosyncConf } from "../corosync/file.ts";
import type { PcsContext } from "../frame/context.ts";
import type { Options } from "../frame/options.ts";
import { CommandLineError, error, forceable, type Report, warning } from "../frame/report.ts";
import { localSbdConfig, usesSbd } from "./sbd-config.ts";
import { strayFenceDevices } from "./sbd-disks.ts";

/** The live CIB, or on a node that is stopped the stored one. */
export async function knownCib(
  context: PcsContext,
): Promise<{ cib: Element; live: boolean } | null> {
  const live = await context.env.cib.read();
  if (live.ok) return { cib: live.value, live: true };
  const stored = await storedCib(context.env);
  return stored && { cib: stored, live: false };
}

export function setupOf(
  context: PcsContext,
  parts: { corosyncConf: ConfSection; cib: Element | null; variables: SbdVariables },
  disks: Timeouts | null,
): SbdSetup | null {
  const nowSeconds = Math.floor(context.env.nowMs / 1000);
  const sbdSettings = parts.variables as Record<string, string>;
  return sbdSetupOf({ ...parts, nowSeconds, sbdSettings }, disks);
}

/** As SBD is set up on this node; null if it is not enabled, or none of its disks can be read. */
async function localSetup(context: PcsContext, corosyncConf: ConfSection, cib: Element | null) {
  const variables = await localSbdConfig(context);
  if (!(await usesSbd(context))) return null;
  let disks: Timeouts | null = null;
  if (splitDevices(variables["SBD_DEVICE"]).length > 0) {
    disks = timeoutsInDump((await context.env.tool(["sbd", "dump"])).stdout);
    if (disks === null) return null;
  }
  return setupOf(context, { corosyncConf, cib, variables }, disks);
}

export function problemReports(problems: Iterable<SetupProblem>, forced: boolean | null): Report[] {
  return [...problems].map(({ kind, text }) => {
    if (kind === "advice") return warning(text);
    return forced === null ? error(text) : forceable(forced, text);
  });
}

/** What a changed CIB or corosync.conf breaks for SBD on this node. What was wrong before may stay so. */
export async function newSbdProblems(
  context: PcsContext,
  changed: { corosyncConf?: ConfSection; cib?: Element },
  forced: boolean | null,
): Promise<Report[]> {
  const { cib: store, corosyncConf: file } = context.env;
  if (!store.live || !file.live || !(await usesSbd(context))) return [];
  if (!(await file.read()).ok) return [];
  const conf = await readCorosyncConf(context);
  const cib = (await knownCib(context))?.cib ?? null;
  const before = await localSetup(context, conf, cib);
  if (before === null) return [];
  const parts = { corosyncConf: conf, cib, ...changed, variables: await localSbdConfig(context) };
  const known = new Set([...setupProblems(before)].map(({ kind }) => kind));
  const problems = [...setupProblems(setupOf(context, parts, before.disks) ?? before)];
  return problemReports(
    problems.filter(({ kind }) => !known.has(kind)),
    forced,
  );
}

/** Stops at a fence device for SBD disks that was created or changed so that it cannot work. */
export async function checkSbdFenceDevice(
  context: PcsContext,
  device: Element,
  forced: boolean,
): Promise<void> {
  if (!context.env.cib.live || !isSbdAgent(device.get("type") ?? "")) return;
  if (!(await usesSbd(context))) return;
  const cib = device.root;
  const watched = splitDevices((await localSbdConfig(context))["SBD_DEVICE"]);
  for (const { id, text, correction } of await strayFenceDevices(context, cib, watched))
    if (id === device.id)
      context.report.add(forceable(forced, `${text}. Give the fence device ${correction}`));
  context.report.all(await newSbdProblems(context, { cib }, forced));
  context.report.stopOnErrors();
}

/** The commands that complete a set-up, with the values that fit it. */
export function nextSteps(
  setup: SbdSetup,
  cib: Element | null,
  devices: readonly string[],
): string[] {
  const { watchdogWait, fencingTimeout } = proposeTimeouts(setup);
  if (setup.disks === null) return [`pcs property set stonith-watchdog-timeout=${watchdogWait}`];
  const steps: string[] = [];
  if (sbdFenceDevices({ cib }).length === 0)
    steps.push(shell`pcs stonith create sbd fence_sbd ${`devices=${devices.join(",")}`}`);
  if (1000 * fencingTimeout > setup.fencingTimeoutMs)
    steps.push(`pcs property set stonith-timeout=${fencingTimeout}`);
  return steps;
}

/** `stonith sbd timeouts`: ours. Ends with an error if a combination is unsafe. */
export async function sbdTimeoutsVerb(
  context: PcsContext,
  argv: string[],
  options: Options,
): Promise<void> {
  options.allowOnly([]);
  if (argv.length > 0) throw new CommandLineError();
  const cib = (await knownCib(context))?.cib ?? null;
  const setup = await localSetup(context, await readCorosyncConf(context), cib);
  if (setup === null)
    context.die(
      "SBD is not enabled on this node, or its disks cannot be read: see 'pcs stonith sbd status'",
    );
  const proposal = proposeTimeouts(setup);
  const delay = (await localSbdConfig(context))["SBD_DELAY_START"] || "no";
  const rows: (string | number)[][] = [
    ["Timeout (seconds)", "Now", "Proposed"],
    ["token", setup.tokenMs / 1000, ""],
    ["consensus", setup.consensusMs / 1000, ""],
    ...(setup.deviceSyncMs > 0
      ? [["quorum device sync_timeout", setup.deviceSyncMs / 1000, ""]]
      : []),
    ["watchdog", setup.watchdog, proposal.watchdog],
    ...(setup.disks === null
      ? []
      : [
          ["msgwait", setup.disks.msgwait, proposal.msgwait ?? ""],
          ["stonith-timeout", setup.fencingTimeoutMs / 1000, proposal.fencingTimeout],
        ]),
    ["stonith-watchdog-timeout", setup.watchdogWaitMs / 1000, proposal.watchdogWait],
    ["SBD_DELAY_START", delay, proposal.startDelay],
  ];
  for (const [name, now, proposed] of rows)
    context.print(`${`${name}`.padEnd(28)}${`${now}`.padEnd(8)}${proposed}`.trimEnd());
  context.report.all(problemReports(setupProblems(setup), null));
  context.report.stopOnErrors();
}
