import { z } from "zod";
import { WatchdogProof } from "../../engine/sbd/mod.ts";

/** The ring has one UDP port for each network, counted from `ring`. */
export const PORTS = { pcsd: 2224, remote: 3121, arbitrator: 5403, ring: 5405 } as const;

export type Fencing =
  /** `stateless`: a pair that has no fencing by choice, and so runs nothing with data. */
  | { kind: "stateless" | "none" }
  /** The cluster tries the `devices` first, and waits for the watchdog when they have failed. */
  | { kind: "watchdog"; devices?: string[][] }
  | { kind: "disks"; disks: string[] }
  /** Each device is an agent's name, followed by its parameters. */
  | { kind: "devices"; devices: string[][] };

export function devicesIn(fencing: Fencing): string[][] {
  return ("devices" in fencing && fencing.devices) || [];
}

/** The cluster that the user has asked for. */
export interface Wishes {
  name: string;
  /** One address for each network; none if the name is to be looked up. */
  nodes: { name: string; addresses: string[] }[];
  arbitrator: { name: string; addresses: string[] } | null;
  fencing: Fencing;
  /** Null for /dev/watchdog, which softdog provides where nothing else does. */
  watchdog: string | null;
  /** With a third machine, a cluster for services without data fences by watchdog, and gives a silent node up sooner. */
  isStateless?: boolean;
  /** The longest pause of a machine that must cause no failover, in seconds. */
  pauseS?: number | undefined;
  /** Each machine may be reset once, to prove its watchdog. */
  provesWatchdogs?: boolean;
}

export const MachineReport = z.object({
  version: z.string(),
  nowMs: z.number(),
  /** Its own, without loopback and link-local ones. */
  addresses: z.array(z.string()),
  resolved: z.record(z.string(), z.array(z.string())),
  /** The name in its corosync.conf; null without that file. */
  cluster: z.string().nullable(),
  /** The cluster software runs there, or has stored a CIB. */
  hasStarted: z.boolean(),
  watchdog: z.enum(["present", "softdog", "missing"]),
  /** The program that has the watchdog open. */
  watchdogHolder: z.string().nullish(),
  /** What speaks against it. */
  watchdogFlaw: z.enum(["failed", "suspect"]).nullish(),
  disks: z.record(z.string(), z.enum(["missing", "blank", "sbd", "used"])),
  missingAgents: z.array(z.string()),
});
export type MachineReport = z.infer<typeof MachineReport>;

/** By name. `skewMs` is how far a clock is at least ahead of the asker's, or behind it. */
export type Machines = ReadonlyMap<string, MachineReport & { skewMs: number }>;

/** The paths on which nothing has arrived. */
export const PortReport = z.array(
  z.object({
    protocol: z.enum(["tcp", "udp"]),
    port: z.number(),
    from: z.string(),
    to: z.string(),
  }),
);
export type PortReport = z.infer<typeof PortReport>;

/** Of the watchdog that SBD's settings name. `changedMs` tells one test from the next. */
export const WatchdogReport = z.object({
  proof: WatchdogProof.nullable(),
  isRunning: z.boolean(),
  changedMs: z.number(),
});
export type WatchdogReport = z.infer<typeof WatchdogReport>;
