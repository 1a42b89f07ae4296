import { propertiesAt, type RuleInput } from "../../foundations/cib/mod.ts";
import { type Message, say } from "../../foundations/messages/mod.ts";
import type { Element } from "../../foundations/xml/mod.ts";
import { isSbdAgent } from "../sbd/mod.ts";
import {
  type FenceConfiguration,
  levelsFor,
  readConfiguration,
  usableDevices,
} from "./configuration.ts";
import { hostCheck, inStaticList, onlyObserves } from "./device-parameters.ts";
import { makePlans, type Plan } from "./plan.ts";
import type { FenceAction, FenceDevice } from "./types.ts";
import { fencesItself, isMeantFor, SBD_DISK_COUNT, supposedWatchdog } from "./watchdog.ts";

/** A member that may be asked, with the ids of the resources that run on it. */
interface Helper {
  node: string;
  running: readonly string[];
}

/**
 * Whether the configuration gives one of `helpers` a way to switch a node off, or on. A device without
 * a list of hosts, which would have to be asked, is taken to know the cluster's nodes and no others.
 */
export function canBeFenced(
  cib: Element,
  target: string,
  helpers: readonly Helper[],
  now: RuleInput["now"],
  action: "off" | "on",
): boolean {
  const watchdog = supposedWatchdog(propertiesAt(cib, now).get("have-watchdog"));
  const configuration = readConfiguration(cib, target, now, watchdog);
  const states = cib.first("status")?.elements("node_state") ?? [];
  // Only the scheduler asks for `on`, also for a remote node that has no state yet.
  const isNode =
    action === "on" ||
    configuration.nodeAttributes.has(target) ||
    states.some((state) => state.get("uname") === target);
  const devices = helpers
    .flatMap(({ node, running }) =>
      usableDevices(readConfiguration(cib, node, now, watchdog), (id) => running.includes(id)),
    )
    .filter((device) =>
      hostCheck(device, null) === "static-list" ? inStaticList(device, target) : isNode,
    );
  const own = isNode ? configuration : { ...configuration, watchdog: null };
  return canFenceWith(own, target, devices, action);
}

/** The plans that the fencer makes when these devices are offered for a target. */
export function plansWith(
  configuration: FenceConfiguration,
  target: string,
  devices: readonly FenceDevice[],
  action: FenceAction,
): Plan[] {
  const offer = { node: "", verified: true, timeoutMs: 0, required: false };
  const offers = [...new Set(devices.map(({ id }) => id))].map((device) => ({ ...offer, device }));
  const itself = fencesItself(configuration.watchdog, target);
  return makePlans(action, target, levelsFor(configuration, target), offers, "", itself);
}

/** Whether a silent node can be fenced if just these devices work on it. All other answers to that come from here. */
export function canFenceWith(
  configuration: FenceConfiguration,
  target: string,
  devices: readonly FenceDevice[],
  action: FenceAction = "off",
): boolean {
  const observers = devices.filter(onlyObserves).map(({ id }) => id);
  return plansWith(configuration, target, devices, action)
    .flatMap(({ steps }) => steps)
    .some(
      (step) => step.watchdog || step.attempts.some(({ device }) => !observers.includes(device)),
    );
}

/** Whether one of the other `members` could fence a node. A node that is alone is judged as if they were back. */
export function othersCanFence(
  cib: Element,
  target: string,
  members: readonly (Helper & { online: boolean })[],
  now: RuleInput["now"],
): boolean {
  const others = members.filter(({ node }) => node !== target);
  const online = others.filter((other) => other.online);
  const helpers = online.length > 0 ? online : others;
  // Each helper costs a reading of the configuration, and mostly the first is enough.
  return [helpers.slice(0, 1), helpers].some((some) => canBeFenced(cib, target, some, now, "off"));
}

export function outOfReach(nodes: readonly string[]): Message {
  return say("forecast.fencing-lost", { nodes });
}

/** The longest timeout of its watchdog with which a node's daemon runs; Infinity if it needs none. */
export function watchdogLimitMs(cib: Element, node: string, now: RuleInput["now"]): number {
  const { watchdog } = readConfiguration(cib, node, now, { watchdogTimeoutMs: null });
  return watchdog !== null && isMeantFor(watchdog, node) ? watchdog.waitMs : Infinity;
}

/** Its SBD disks keep this node alive without quorum, since no peer counts on its watchdog alone. */
export function livesOnDisks(
  cib: Element,
  node: { name: string; attributes: ReadonlyMap<string, string> },
  now: RuleInput["now"],
): boolean {
  // Only a running muster sets the attribute. Elsewhere the fence device shows that there are disks.
  const isReported = (cib.first("status")?.descendants("nvpair") ?? []).some(
    (pair) => pair.get("name") === SBD_DISK_COUNT,
  );
  const hasDisks = isReported
    ? node.attributes.has(SBD_DISK_COUNT)
    : readConfiguration(cib, node.name, now, supposedWatchdog(true)).clusterDevices.some(
        ({ agent }) => isSbdAgent(agent),
      );
  return hasDisks && watchdogLimitMs(cib, node.name, now) === Infinity;
}
