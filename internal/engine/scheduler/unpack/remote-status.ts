import { isTrue } from "../../../foundations/base/mod.ts";
import type { Element } from "../../../foundations/xml/mod.ts";
import { Role } from "../model/constants.ts";
import type { Node } from "../model/node.ts";
import { shutdownRequested } from "../model/node.ts";
import type { WorkingSet } from "../model/working-set.ts";
import { readLostHistory } from "../safety/facts.ts";
import { addNodeAttributes } from "./nodes.ts";

export function wasToldOfMaintenance(state: Element): boolean {
  return Number.parseInt(state.get("node_in_maintenance") ?? "0", 10) > 0;
}

/** Attributes of a remote node that arrive with its state. */
export function unpackRemoteAttributes(ws: WorkingSet, node: Node, state: Element): void {
  if (!node.isRemote) return;
  node.remoteMaintenance = wasToldOfMaintenance(state);
  readLostHistory(ws, node, state);
  // Its state says that it has been there; whether it is now, its connection decides.
  if (!node.remoteReset) {
    node.unclean = false;
    node.unseen = false;
  }
  addNodeAttributes(ws, node, state.first("transient_attributes"), true);
  if (shutdownRequested(node)) node.shutdown = true;
  if (isTrue(node.attributes.get("standby"))) node.standby = true;
  const connection = node.connection;
  if (isTrue(node.attributes.get("maintenance")) || (connection !== null && !connection.managed)) {
    node.maintenance = true;
  }
  // Its connection has ended, and its machine may not be touched. The original plans stops there that delay the rest.
  if (
    ws.corrects.unmanagedGuestMachine &&
    !node.online &&
    connection?.launcher?.managed === false
  ) {
    node.maintenance = true;
    // A start that fails meanwhile would ban the machine from its host.
    if (connection.failed) connection.managed = false;
  }
  const discovery = node.attributes.get("resource-discovery-enabled");
  if (discovery !== undefined && !isTrue(discovery)) {
    // Without probes a real remote node can only be trusted if it can be fenced.
    if (!(node.isBareRemote && !ws.config.fencingEnabled)) node.probesAllowed = false;
  }
}

/** A remote or guest node is what its connection (and container) make of it. */
export function determineRemoteStatus(node: Node): void {
  const connection = node.connection;
  if (connection === null) {
    node.online = false;
    return;
  }
  const container = connection.launcher;
  const { activeOn } = connection;
  const host = container !== null && activeOn.length === 1 ? activeOn[0]! : null;
  if (connection.currentRole === Role.started) node.online = true;
  if (connection.currentRole === Role.started && connection.nextRole === Role.stopped) {
    node.shutdown = true;
  }
  if (container?.failed) {
    node.online = false;
    node.remoteReset = true;
  } else if (connection.failed) {
    node.online = false;
  } else if (
    connection.currentRole === Role.stopped ||
    (container !== null && container.currentRole === Role.stopped)
  ) {
    node.online = false;
    node.remoteReset = false;
  } else if (host !== null && !host.online && host.unclean) {
    node.online = false;
    node.remoteReset = true;
  }
}
