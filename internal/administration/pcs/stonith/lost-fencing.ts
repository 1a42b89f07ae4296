import {
  devicesOf,
  othersCanFence,
  outOfReach,
  readConfiguration,
  supposedWatchdog,
} from "../../../engine/fencer/mod.ts";
import type { LocalTime } from "../../../foundations/base/mod.ts";
import { localDate, propertiesAt } from "../../../foundations/cib/mod.ts";
import { english } from "../../../foundations/messages/mod.ts";
import type { Element } from "../../../foundations/xml/mod.ts";
import { type Report, warning } from "../frame/report.ts";

const DISABLED =
  "Fencing is now disabled. When a node stops answering, its resources are started elsewhere " +
  "although they may still run there, which can destroy shared data";
const NO_DEVICE =
  "No enabled fence device is left. When a node fails, the cluster cannot fence it and does not " +
  "recover its resources. Create or enable a device with 'pcs stonith'";

/**
 * The warning for a change that leaves the cluster without a way to fence a node. Without `namesNodes`
 * only the loss of all fencing counts, because a program that builds a file passes through other states.
 */
export function lostFencing(
  before: Element,
  after: Element,
  time: LocalTime,
  namesNodes = true,
): Report[] {
  const propertiesOf = (cib: Element) => propertiesAt(cib, localDate(time));
  const now = propertiesOf(after);
  if (!now.get("stonith-enabled")) {
    const isNews = propertiesOf(before).get("stonith-enabled") && !now.get("stateless");
    return isNews ? [warning(DISABLED)] : [];
  }
  const [was, is] = [before, after].map((cib) =>
    readConfiguration(cib, "", localDate(time), supposedWatchdog(true)),
  );
  if (is!.watchdog === null && is!.clusterDevices.length === 0)
    return was!.clusterDevices.length > 0 ? [warning(NO_DEVICE)] : [];
  if (!namesNodes) return [];
  const names = [...is!.nodeAttributes.keys()];
  const members = names.map((node) => ({ node, online: true, running: [] }));
  const isReached = (cib: Element, node: string): boolean =>
    othersCanFence(cib, node, members, localDate(time));
  const lost = names.filter((node) => !isReached(after, node) && isReached(before, node));
  return lost.length === 0 ? [] : [warning(english(outOfReach(lost)))];
}

/** The warning for a new remote node that no device knows. Whether it has a watchdog shows only once it is connected. */
export function unfenceableRemote(cib: Element, node: string, time: LocalTime): Report[] {
  const date = localDate(time);
  const { clusterDevices, watchdog } = readConfiguration(cib, "", date, supposedWatchdog(true));
  const devices = devicesOf(clusterDevices, node).filter(({ agent }) => agent !== "fence_watchdog");
  if (!propertiesAt(cib, date).get("stonith-enabled") || devices.length > 0) return [];
  const remedy =
    watchdog === null
      ? "Create a device for it with 'pcs stonith'"
      : "It needs no device if SBD runs there; 'muster node add --remote' sets that up";
  return [
    warning(
      `No fence device can fence '${node}', so its loss would keep resources from starting on all nodes. ${remedy}`,
    ),
  ];
}
