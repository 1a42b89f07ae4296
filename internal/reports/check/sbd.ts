import {
  DEFAULT_TIMEOUTS,
  isSbdAgent,
  readSettings,
  type SbdSetup,
  setupProblems,
  splitDevices,
  type Timeouts,
} from "../../engine/sbd/mod.ts";
import { parseDurationMs } from "../../foundations/base/mod.ts";
import { fromEpoch, propertiesAt } from "../../foundations/cib/mod.ts";
import { readConfUnresolved } from "../../foundations/corosync-conf/mod.ts";
import { Element } from "../../foundations/xml/mod.ts";
import { type ConfiguredResource, configuredResources } from "./resources.ts";
import type { Check, Facts } from "./types.ts";

type SbdFacts = Pick<Facts, "cib" | "corosyncConf" | "nowSeconds" | "sbdSettings">;

/** The fence devices that write to SBD disks. */
export function sbdFenceDevices(facts: Pick<Facts, "cib">): ConfiguredResource[] {
  return configuredResources(facts).filter(({ agent }) =>
    isSbdAgent(agent.replace(/^stonith:/, "")),
  );
}

/** All that bears on SBD's timeouts; null without a usable corosync.conf. `disks` is from their header. */
export function sbdSetupOf(facts: SbdFacts, disks: Timeouts | null): SbdSetup | null {
  const { corosyncConf, sbdSettings } = facts;
  const conf = corosyncConf && readConfUnresolved(corosyncConf);
  if (corosyncConf === null || conf?.ok !== true) return null;
  const { nodes, timers, quorum } = conf.value;
  const properties = propertiesAt(facts.cib ?? new Element("cib"), fromEpoch(facts.nowSeconds));
  const settings = readSettings(sbdSettings, "");
  const configured = settings.ok ? settings.value.watchdogTimeout : DEFAULT_TIMEOUTS.watchdog;
  const parameters = sbdFenceDevices(facts)[0]?.parameters ?? {};
  const ms = (name: string): number | null => parseDurationMs(parameters[name] ?? "");
  // One delay for all nodes, or one for each: `node1:5s;node2:0`.
  const delays = (parameters["pcmk_delay_base"] ?? "")
    .split(/[;\s]+/)
    .map((each) => each.split(":").at(-1)!);
  return {
    disks,
    watchdog: disks?.watchdog ?? configured,
    votes: nodes.length + (quorum.device?.votes ?? 0),
    tokenMs: timers.token,
    consensusMs: timers.consensus,
    deviceSyncMs: quorum.device?.syncTimeoutMs ?? 0,
    twoNode: quorum.twoNode && quorum.device === null,
    fencingTimeoutMs: ms("pcmk_reboot_timeout") || properties.get("stonith-timeout"),
    fencingDelayMs: Math.max(
      ms("pcmk_delay_max") ?? 0,
      ...delays.map((each) => parseDurationMs(each) ?? 0),
    ),
    watchdogWaitMs: properties.get("stonith-watchdog-timeout"),
  };
}

const isEnabled = ({ enabledUnits }: Facts): boolean => enabledUnits.includes("sbd.service");

/** These read no disk: one that hangs would hold up an installation. */
export const SBD_CHECKS: readonly Check<Facts>[] = [
  {
    id: "sbd-disk",
    about: "fencing",
    title: "SBD disks that nothing reads on a node",
    basis: "observed",
    severity: "critical",
    effect:
      "Nothing on this node reads its poison pill, so the node can count as fenced while it runs. " +
      "In a cluster of two nodes, the watchdog also resets the remaining node when the other stops or fails.",
    next:
      "Name the disks in SBD_DEVICE and run 'systemctl enable sbd', " +
      "or remove SBD_DEVICE and the fence device.",
    find: (facts) => {
      const disks = splitDevices(facts.sbdSettings["SBD_DEVICE"]);
      const isRemote =
        facts.enabledUnits.includes("sbd_remote.service") && facts.corosyncConf === null;
      if (disks.length > 0)
        return isEnabled(facts) || isRemote
          ? []
          : ["SBD_DEVICE is set, but sbd.service is not enabled."];
      return sbdFenceDevices(facts).map(
        ({ id }) => `Resource ${id} fences through SBD disks, but SBD_DEVICE names none.`,
      );
    },
  },
  {
    id: "sbd-settings",
    about: "fencing",
    title: "SBD settings that keep a node from starting, or reset both nodes",
    basis: "computed",
    severity: "critical",
    effect: "With these settings, SBD keeps a node from starting, or resets a healthy node.",
    next: "Correct the setting that the finding names, on all nodes. 'muster help sbd' explains the settings.",
    find: (facts) => {
      if (!isEnabled(facts)) return [];
      const settings = readSettings(facts.sbdSettings, "");
      if (!settings.ok) return [`${settings.error}.`];
      const setup = sbdSetupOf(facts, settings.value.disks.length > 0 ? DEFAULT_TIMEOUTS : null);
      return [...(setup === null ? [] : setupProblems(setup))]
        .filter(({ kind }) => kind === "never-starts" || kind === "resets-both")
        .map(({ text }) => `${text}.`);
    },
  },
];
