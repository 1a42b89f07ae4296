/** What a node tells about itself. Nodes of several releases exchange this, so new fields are optional. */
import { z } from "zod";
import type { KnownSbdTimeouts } from "../forecast/mod.ts";
import { ReportedSettings } from "../settings/mod.ts";
import { Finding } from "../status/mod.ts";

const texts = z.array(z.string());

/** An agent or a systemd unit, by its name in the CIB, such as `systemd:haproxy`. */
const AgentState = z.object({
  /** Why it cannot be used, such as "is not installed"; null if it can. */
  problem: z.string().nullable(),
  /** Of its file. Empty for an agent inside the executable. */
  digest: z.string(),
});
export type AgentState = z.infer<typeof AgentState>;

export const AgentStates = z.record(z.string(), AgentState);
export type AgentStates = z.infer<typeof AgentStates>;

/** A unit whose start, or whose socket or timer, makes systemd start another one. */
const Starter = z.object({
  unit: z.string(),
  /** Its setting, such as `Wants`. */
  by: z.string(),
  /** The unit of the cluster's resource that leads to it; null if the boot does. */
  resourceUnit: z.string().nullable(),
});
export type Starter = z.infer<typeof Starter>;

const Unit = z.object({
  enabled: z.boolean(),
  after: texts,
  /** Its own name, if it was asked about by an alias. */
  aliasOf: z.string().optional(),
  starters: z.array(Starter).optional(),
  /** It counts as active, although its program has ended. */
  hasExited: z.boolean().optional(),
  /** Its `KillMode` is `process` or `none`. */
  sparesProcesses: z.boolean().optional(),
  /** The file from which a generator has made it. */
  source: z.string().optional(),
  /** The setting by which a timer runs its job whenever it is started itself, such as `OnBootSec`. */
  runsAtStart: z.string().optional(),
});
export type Unit = z.infer<typeof Unit>;

/** What a fence device answered when it was asked about one node. */
const DeviceAnswer = z.object({
  device: z.string(),
  target: z.string(),
  /**
   * `unknown`: the device works, and has no such plug. `answers`: it cannot tell a plug's state.
   * `late`: the check's time ran out, which is shorter than a fencing's.
   */
  answer: z.enum(["on", "off", "answers", "unknown", "failed", "late"]),
  reason: z.string(),
  tookMs: z.number(),
});
export type DeviceAnswer = z.infer<typeof DeviceAnswer>;

const Refusal = z.object({ resource: z.string(), reason: z.string() });

const Advised = z.object({
  name: z.string(),
  interval: z.string().nullable(),
  timeout: z.string().nullable(),
});

const Space = z.object({ path: z.string(), freeBytes: z.number(), totalBytes: z.number() });

export const NodeReport = z.object({
  version: z.string(),
  hostname: z.string(),
  /** The node's clock when it had finished the report, and how long the report took. */
  nowMs: z.number(),
  tookMs: z.number(),
  /** Digests of the files that all nodes need alike, by path. Null for a file that is missing. */
  files: z.record(z.string(), z.string().nullable()),
  /** What the names in corosync.conf resolve to. */
  addresses: z.record(z.string(), texts),
  /** Those of these names that resolve, but are not in /etc/hosts. */
  dnsNames: texts.optional(),
  /** Those that run. `domain` is SELinux's, and null unless the policy has one for clusters. */
  daemons: z
    .array(
      z.object({ unit: z.string(), version: z.string().nullable(), domain: z.string().nullable() }),
    )
    .optional(),
  disks: z.array(Space),
  volumes: z.array(Space.extend({ resource: z.string() })),
  agents: AgentStates,
  /** The units that exist, of those that matter. Empty without systemd. */
  units: z.record(z.string(), Unit),
  /** The resources whose `validate-all` failed: those that do not run here, and those that do. */
  invalid: z.array(Refusal),
  invalidInUse: z.array(Refusal).optional(),
  /** The resources for which the time ran out. */
  unvalidated: texts,
  /** The operations that agents advise, for the agents that the plan names. */
  advised: z.record(z.string(), z.array(Advised)).optional(),
  /** The resources whose program refuses its own configuration file. */
  brokenConfigs: z.array(z.object({ resource: z.string(), file: z.string(), reason: z.string() })),
  /** What resources need, such as `path /etc/app.conf`: null if it is missing, and `uid:gid` for a user. */
  needs: z.record(z.string(), z.string().nullable()).optional(),
  /** By resource. Release 0.6.0 has `serviceFiles` instead, with too few files to be compared with these. */
  settings: z.record(z.string(), ReportedSettings).optional(),
  /** By service: the nodes that this node's last `muster sync` has not reached. */
  missedBySync: z.record(z.string(), texts).optional(),
  /** By resource: the folders on the node's own disks in which it keeps data. */
  localData: z.record(z.string(), texts).optional(),
  /** The files by which the node itself would set up a resource at boot. */
  rivals: z.array(z.object({ resource: z.string(), file: z.string() })).optional(),
  devices: z.array(DeviceAnswer),
  /** The paths of alert agents that are not executable files. */
  missingAlerts: texts,
  /** Whether sendmail or mail is installed. */
  canMail: z.boolean().optional(),
  /** It runs under a hypervisor, and not in a container. */
  isVirtual: z.boolean().optional(),
  /** If the built-in alert sends mail: the units that have come with that program, and the addresses of its mail servers. */
  mailUnits: texts.optional(),
  mailAddresses: texts.optional(),
  /** `uuids` has one for each disk whose header could be read and has one. */
  sbd: z.object({
    disks: texts,
    uuids: texts,
    msgwait: z.number().nullable(),
    watchdog: z.number().optional(),
  }),
  /** Of the checks that read only this node's files. */
  findings: z.array(Finding),
});
export type NodeReport = z.infer<typeof NodeReport>;

/** What came of asking all nodes. */
export interface Survey {
  /** `skewMs`: how far the node's clock is ahead of the asker's, at least. Negative if it is behind. */
  reports: (NodeReport & { node: string; skewMs: number })[];
  silent: {
    node: string;
    /** `slow`: no answer came in time, and the node's engine says that its processors are overloaded. */
    cause: "unauthorized" | "unreachable" | "older" | "slow";
    /** This node has a token for it, which it no longer accepts. */
    hasRefusedToken?: boolean;
    reason: string;
    /** Of a slow node. */
    loadPerCore?: number;
  }[];
}

/** What the nodes have read from their SBD disks and settings. */
export function sbdTimeoutsOf({ reports }: Survey): KnownSbdTimeouts {
  return {
    msgwait: reports.flatMap(({ sbd }) => sbd.msgwait ?? [])[0],
    watchdog: reports.flatMap(({ sbd }) => sbd.watchdog ?? [])[0],
  };
}
