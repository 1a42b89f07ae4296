/** The pcs commands that build the cluster. Those from the start onwards can be repeated without harm. */

import { DEFAULT_WATCHDOG, leaseMs, waitAfterLossMs } from "../../engine/sbd/mod.ts";
import { shellWords } from "../../foundations/base/mod.ts";
import { defaultTimers, type TotemTimers } from "../../foundations/corosync-conf/mod.ts";
import { isPasswordName, MASK } from "../../foundations/secrets/mod.ts";
import { neededSyncMs } from "../../ring/qdevice/mod.ts";
import type { Stage } from "./stage.ts";
import { devicesIn, type Machines, type Wishes } from "./types.ts";

/** Twice SBD's default, because hypervisors pause their guests for snapshots and migrations. */
const SHORTEST_WATCHDOG_S = 10;
/** The pause that the default timers bear. A longer one adds as much to the watchdog's timeout. */
export const USUAL_PAUSE_S = 6;
const START_LIMIT_S = 300;
/**
 * A silent node is lost after 2.2 s. A hiccup of the network then stops or moves services, which costs little without data.
 * In a pair, a node that boots while the other is off does not wait for it.
 */
const STATELESS_TOKEN_MS = 1_000;
const STATELESS_PAIR = ["totem", `token=${STATELESS_TOKEN_MS}`, "quorum", "wait_for_all=0"];
/**
 * What each node beyond the second adds to the token's timeout. A failover by watchdog takes 5.6 such timeouts, so
 * Corosync's 650 ms would make twelve nodes wait for a minute. With this value, three nodes still bear a pause of 6 s.
 */
const WATCHDOG_COEFFICIENT_MS = 100;

export interface Step {
  /** What follows `pcs`. */
  words: string[];
  /** The arbitrator, for the one command that runs there. */
  on?: string;
  /** The fence device that it creates, which an interrupted run may have left. */
  creates?: string;
}

export const UNPROVEN_NOTE =
  "Fencing is unproven until each watchdog has been seen to reset its machine, and a failover waits longer until then. " +
  "'muster drill --fence NODE --prove-watchdog' tests one, and resets that machine.";

export function stepsOf(wishes: Wishes, machines: Machines, stage: Stage): Step[] {
  return [...setupOf(wishes, machines, stage), ...startOf(wishes, stage)];
}

/** The steps before the start. After them, the watchdogs can be tested. */
export function setupOf(wishes: Wishes, machines: Machines, stage: Stage): Step[] {
  if (stage === "started" || stage === "finished") return [];
  return [...setupSteps(wishes, stage), ...sbdSteps(wishes, machines)];
}

/** `measuredMs` is the time of the slowest watchdog that was tested. */
export function startOf(wishes: Wishes, stage: Stage, measuredMs = 0): Step[] {
  if (stage === "finished") return [];
  return [
    startStep("--all"),
    ...fencingSteps(wishes, measuredMs),
    pcs("resource defaults update resource-stickiness=100"),
    pcs("property set independent-recovery=true"),
    pcs("cluster enable --all"),
  ];
}

/** As it is shown, without passwords. The ring's `token` is none. */
export function stepLine({ words, on }: Step): string {
  const shown = words.map((word) =>
    word.replace(/^([^=]+)=.*/s, (whole, name: string) =>
      isPasswordName(name) && words[0] !== "cluster" ? `${name}=${MASK}` : whole,
    ),
  );
  return `pcs ${shellWords(shown)}${on === undefined ? "" : `    # on ${on}`}`;
}

export function startStep(nodes: string): Step {
  return pcs("cluster start", nodes, `--wait=${START_LIMIT_S}`);
}

function pcs(line: string, ...more: string[]): Step {
  return { words: [...line.split(" "), ...more] };
}

/** A node is lost after `token` and `consensus`, which is 2.2 times `token`. A tenth of that is left for its return. */
function tokenMsOf({ pauseS }: Wishes): number | undefined {
  return pauseS && 500 * pauseS;
}

function timersOf(wishes: Wishes): TotemTimers {
  const { nodes, fencing, isStateless } = wishes;
  if (isStateless) return defaultTimers(nodes.length, 0, STATELESS_TOKEN_MS);
  const coefficientMs = fencing.kind === "watchdog" ? WATCHDOG_COEFFICIENT_MS : undefined;
  return defaultTimers(nodes.length, coefficientMs, tokenMsOf(wishes));
}

function setupSteps(wishes: Wishes, stage: Stage): Step[] {
  const { name, nodes, arbitrator, fencing } = wishes;
  const listed = (all: Wishes["nodes"], most?: number): string[] =>
    all.flatMap((each) => [
      each.name,
      ...each.addresses.slice(0, most).map((address) => `addr=${address}`),
    ]);
  const byWatchdog = fencing.kind === "watchdog";
  const tokenMs = wishes.isStateless ? STATELESS_TOKEN_MS : tokenMsOf(wishes);
  const coefficientMs = wishes.isStateless ? 0 : WATCHDOG_COEFFICIENT_MS;
  const totem = [
    ...(tokenMs ? [`token=${tokenMs}`] : []),
    ...(byWatchdog ? [`token_coefficient=${coefficientMs}`] : []),
  ];
  // pcs knows the arbitrator by what corosync.conf calls it.
  const host = arbitrator ? [arbitrator.addresses[0] ?? arbitrator.name] : [];
  return [
    pcs("host auth", ...listed(nodes, 1), ...host, "-u", "hacluster"),
    pcs(
      "cluster setup",
      name,
      ...listed(nodes),
      ...(fencing.kind === "stateless" ? STATELESS_PAIR : []),
      ...(totem.length > 0 ? ["totem", ...totem] : []),
      ...(stage === "prepared" ? ["--force"] : []),
    ),
    ...(arbitrator ? arbitratorSteps(arbitrator, totem.length > 0 ? timersOf(wishes) : null) : []),
  ];
}

/** Every wait for a watchdog includes the device's sync_timeout, so a cluster that fences by watchdog gives its timers, and gets no more than they need. */
export function arbitratorSteps(
  { name, addresses }: Wishes["nodes"][number],
  timers: TotemTimers | null,
): Step[] {
  const timeout = timers ? ` sync_timeout=${neededSyncMs(timers.consensus)}` : "";
  return [
    { ...pcs("qdevice setup model net --enable --start"), on: name },
    pcs(`quorum device add${timeout} model net algorithm=ffsplit`, `host=${addresses[0] ?? name}`),
  ];
}

function watchdogSeconds(wishes: Wishes): number {
  const longerS = (wishes.pauseS ?? USUAL_PAUSE_S) - USUAL_PAUSE_S;
  return Math.max(SHORTEST_WATCHDOG_S + longerS, Math.ceil(timersOf(wishes).token / 1000) + 1);
}

function softdogNodes({ nodes }: Wishes, machines: Machines): string[] {
  return nodes.map(({ name }) => name).filter((name) => machines.get(name)?.watchdog === "softdog");
}

function sbdSteps(wishes: Wishes, machines: Machines): Step[] {
  const { fencing, watchdog } = wishes;
  if (fencing.kind !== "watchdog" && fencing.kind !== "disks") return [];
  const softdog = softdogNodes(wishes, machines).length > 0 ? ["SBD_SOFTDOG=yes"] : [];
  // Each node's watchdog has been looked at, and softdog's appears only at the start.
  const device = [
    `watchdog=${watchdog ?? DEFAULT_WATCHDOG}`,
    ...softdog,
    "--no-watchdog-validation",
  ];
  const seconds = watchdogSeconds(wishes);
  if (fencing.kind !== "disks")
    return [pcs("stonith sbd enable", `SBD_WATCHDOG_TIMEOUT=${seconds}`, ...device)];
  const disks = fencing.disks.map((disk) => `device=${disk}`);
  return [
    pcs("stonith sbd device setup", ...disks, `watchdog-timeout=${seconds}`, "--yes"),
    pcs("stonith sbd enable", ...disks, ...device),
  ];
}

function fencingSteps(wishes: Wishes, measuredMs: number): Step[] {
  const { fencing, nodes } = wishes;
  const create = (id: string, ...words: string[]): Step => ({
    ...pcs("stonith create", id, ...words),
    creates: id,
  });
  const devices = devicesIn(fencing).map((words, at) => {
    const hosts = words.some((word) => word.startsWith("pcmk_host_"))
      ? []
      : [`pcmk_host_list=${nodes.map(({ name }) => name).join()}`];
    return create(`fence${at + 1}`, ...words, ...hosts);
  });
  switch (fencing.kind) {
    case "none":
      return [pcs("property set stonith-enabled=false")];
    case "stateless":
      return [
        pcs("property set stonith-enabled=false stateless=true"),
        // After a split, the nodes' checks of the network tell which of them has served the clients.
        pcs("resource defaults update follow-network=true"),
      ];
    case "watchdog":
      return [
        pcs(
          `property set stonith-watchdog-timeout=${2 * Math.max(watchdogSeconds(wishes), Math.round(measuredMs / 1000))}`,
        ),
        pcs("property set watchdog-lease=true", ...(wishes.isStateless ? ["stateless=true"] : [])),
        ...devices,
      ];
    case "disks":
      return [create("sbd", "fence_sbd", `devices=${fencing.disks.join()}`)];
    case "devices":
      return devices;
  }
}

/** What the user has to know about the chosen method. */
export function fencingNotes(wishes: Wishes, machines: Machines): string[] {
  return [...methodNotes(wishes, machines), ...(wishes.pauseS ? [pauseNote(wishes)] : [])];
}

function pauseNote(wishes: Wishes): string {
  const { fencing, arbitrator, pauseS } = wishes;
  const { token: tokenMs, consensus: consensusMs } = timersOf(wishes);
  const [lostMs, watchdogMs] = [tokenMs + consensusMs, 1000 * watchdogSeconds(wishes)];
  const deviceSyncMs = arbitrator ? neededSyncMs(consensusMs) : 0;
  const leftMs = leaseMs(watchdogMs, { tokenMs, consensusMs, deviceSyncMs }) - lostMs;
  const after = (proof: number | null): number =>
    Math.round(
      (lostMs + waitAfterLossMs(leftMs, proof, { watchdogMs, fullMs: 2 * watchdogMs })) / 1000,
    );
  const seconds = Math.round(lostMs / 1000);
  const costs = [
    ...(devicesIn(fencing).length > 0 ? [`${seconds} s and the fence device's time`] : []),
    ...(fencing.kind === "watchdog"
      ? [`${after(watchdogMs)} s by watchdog, or ${after(null)} s until the watchdogs are proven`]
      : []),
    ...(fencing.kind === "disks" ? [`${seconds + (2 * watchdogMs) / 1000} s or more`] : []),
  ];
  return `The cluster bears a pause of ${pauseS} s, so it counts a silent node as lost only after ${seconds} s. A failover then takes about ${costs.join("; ") || `${seconds} s`}.`;
}

function methodNotes(wishes: Wishes, machines: Machines): string[] {
  const { kind } = wishes.fencing;
  if (kind === "devices") return [];
  if (kind === "stateless")
    return [
      "This pair has no fencing. If the nodes cannot reach each other, BOTH hold each address and run each service, as with keepalived. " +
        "That would damage data, so 'muster apply' refuses a service that has any.",
    ];
  if (kind === "none")
    return [
      "Fencing is OFF, as you asked. A service can then run twice and damage its data. Use this only for tests.",
    ];
  const soft = softdogNodes(wishes, machines);
  if (devicesIn(wishes.fencing).length > 0)
    return [
      "Fencing is through the device first, and by watchdog if the device fails, as when a host dies with its guest. " +
        "A guest that is paused while its hypervisor does not answer can then run its services twice for a moment, which can destroy a file system on a shared disk. See 'muster help clouds'.",
    ];
  return [
    kind === "watchdog"
      ? `Fencing is by watchdog: a node is reset if it hangs for ${watchdogSeconds(wishes)} s, or loses the majority and cannot stop its services in about that time.`
      : "Fencing is through the shared disk, and each node's watchdog resets it if it hangs.",
    ...(wishes.isStateless
      ? [
          "A node counts as lost after 2.2 s, and a switch that is away for that long stops all services until it is back. " +
            "So 'muster apply' refuses a service that has data.",
        ]
      : []),
    ...(soft.length === 0
      ? []
      : [
          `On ${soft.join(", ")}, the watchdog is the kernel's softdog. It cannot reset a kernel that is frozen or a virtual machine that is paused. ` +
            "If such a machine resumes, its services run twice for some seconds. Where that can damage data, fence through the hypervisor ('muster help clouds').",
        ]),
  ];
}
