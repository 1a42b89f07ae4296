import {
  connectsToRemote,
  holdersOf,
  inherited,
  promisedWatchdogs,
  propertiesAt,
  type RuleInput,
  unpackNvpairs,
} from "../../foundations/cib/mod.ts";
import type { Element } from "../../foundations/xml/mod.ts";
import { resetWithinMs } from "../sbd/mod.ts";
import { hasHost, parseHostList } from "./device-parameters.ts";
import type { FencerOptions } from "./types.ts";

/** The name that self-fencing has in the topology and for the tools. */
export const WATCHDOG_DEVICE = "watchdog";
/** Configured under that name it says which nodes fence themselves. */
export const WATCHDOG_AGENT = "fence_watchdog";
/** In a remote node's state: the wait, in ms, that its daemon has found long enough for its watchdog. */
export const WATCHDOG_CHECKED = "watchdog_checked";

export type OwnWatchdog = Pick<FencerOptions, "watchdogTimeoutMs" | "watchdogAskedMs">;

/** For those who have only the CIB: it tells whether there are watchdogs, not how fast they are. */
export function supposedWatchdog(haveWatchdog: boolean): OwnWatchdog {
  return { watchdogTimeoutMs: haveWatchdog ? 1 : null };
}

export interface WatchdogFencing {
  /** After this long without contact a node counts as fenced. */
  waitMs: number;
  /** Nodes that fence themselves; null: all. */
  targets: string[] | null;
  /** Remote and guest nodes that are not known to feed a watchdog, whatever `targets` says. */
  remotes: string[];
  /** Why this node may not take part; null when it may. */
  unfit: string | null;
}

/**
 * stonith-watchdog-timeout: 0 or nothing turns it off, a negative value stands for twice the
 * timeout that was asked of this node's device. That is the same on all nodes, what the devices made
 * of it is not.
 */
export function readWatchdog(
  configuration: Element | null,
  input: RuleInput,
  { watchdogTimeoutMs: ownMs, watchdogAskedMs }: OwnWatchdog,
): WatchdogFencing | null {
  if (configuration === null) return null;
  const properties = propertiesAt(configuration.root, input.now);
  const option = "stonith-watchdog-timeout";
  const name = properties.nameInUse(option);
  const text = properties.text(option);
  const givenMs = properties.get(option);
  const waitMs = givenMs < 0 ? 2 * (watchdogAskedMs ?? ownMs ?? 0) : givenMs;
  if (waitMs === 0) return null;
  let unfit: string | null = null;
  if (ownMs === null) {
    unfit =
      `Shutting down: ${name} is ${text}, but this node feeds no watchdog ` +
      "(SBD_WATCHDOG_DEV in /etc/default/sbd names its device)";
  } else if (waitMs < ownMs) {
    unfit =
      `Shutting down: ${name} (${text}) is too short, this node's watchdog needs ${ownMs}ms ` +
      "(SBD_WATCHDOG_TIMEOUT)";
  }
  const checked = checkedWatchdogs(configuration.root);
  return {
    waitMs,
    targets: readTargets(configuration, input),
    remotes: readRemotes(configuration, input).filter(
      (name) => (checked.get(name) ?? Infinity) > waitMs,
    ),
    unfit,
  };
}

/** A configured wait that could end before the reset is lengthened. */
export function safeWaitMs(
  { waitMs }: WatchdogFencing,
  options: Pick<FencerOptions, "consensusMs" | "deviceSyncMs" | "watchdogTimeoutMs">,
): number {
  const consensusMs = options.consensusMs?.();
  if (consensusMs === undefined) return waitMs;
  const timing = { consensusMs, deviceSyncMs: options.deviceSyncMs?.() ?? 0 };
  return Math.max(waitMs, resetWithinMs(options.watchdogTimeoutMs ?? 0, timing));
}

/** {@link WATCHDOG_CHECKED} by node. Until a node has been connected, its promise in the configuration counts. */
export function checkedWatchdogs(cib: Element): Map<string, number> {
  const checked = promisedWatchdogs(cib);
  for (const state of cib.first("status")?.elements("node_state") ?? [])
    if (state.has(WATCHDOG_CHECKED)) checked.set(state.id, Number(state.get(WATCHDOG_CHECKED)));
  return new Map(checked.entries().filter(([, waitMs]) => waitMs > 0));
}

function readRemotes(configuration: Element, input: RuleInput): string[] {
  const primitives = configuration.first("resources")?.descendants("primitive") ?? [];
  const configured = primitives.flatMap((primitive) => {
    if (connectsToRemote(primitive)) return primitive.id;
    return unpackNvpairs(primitive, "meta_attributes", input).get("remote-node") ?? [];
  });
  // One whose connection was deleted may still have to be fenced.
  const states = configuration.root.first("status")?.elements("node_state") ?? [];
  const known = states.filter((state) => state.get("remote_node") === "true");
  return [...configured, ...known.map(({ id }) => id)];
}

function readTargets(configuration: Element, input: RuleInput): string[] | null {
  const primitives = configuration.first("resources")?.descendants("primitive") ?? [];
  const device = primitives.find((primitive) => primitive.id === WATCHDOG_DEVICE);
  if (device === undefined) return null;
  const holders = holdersOf(device);
  if (holders[0].get("type") !== WATCHDOG_AGENT) return null;
  const list = inherited(holders, "instance_attributes", input).get("pcmk_host_list");
  const targets = parseHostList(list ?? "");
  return targets.length === 0 ? null : targets;
}

export function fencesItself(watchdog: WatchdogFencing | null, target: string): boolean {
  return watchdog !== null && !hasHost(watchdog.remotes, target) && isMeantFor(watchdog, target);
}

export function isMeantFor(watchdog: WatchdogFencing, target: string): boolean {
  return watchdog.targets === null || hasHost(watchdog.targets, target);
}

/** What a node's ring says of its partition. */
interface Partition {
  quorate: boolean;
  members: readonly unknown[];
  expectedVotes: number;
  neededVotes: number;
  totalVotes: number;
}

/**
 * Whether its quorum lets a node feed its watchdog, whatever no-quorum-policy says. With two_node
 * either side of a cut has quorum, so a node without its peer cannot go by it.
 */
export function mayFeedWatchdog(partition: Partition): boolean {
  const { quorate, members, expectedVotes, neededVotes, totalVotes } = partition;
  const aloneOfTwo = members.length === 1 && neededVotes === 1 && totalVotes < expectedVotes;
  return quorate && !aloneOfTwo;
}

/** A transient attribute of each node whose SBD watcher reads disks: their number. */
export const SBD_DISK_COUNT = "#sbd-disk-count";
