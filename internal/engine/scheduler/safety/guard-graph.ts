/** The part of the guard that needs to know which actions are in the graph, and what each waits for. */

import { historiesOf, isPending, statesOf } from "../../../foundations/cib/mod.ts";
import type { Synapse } from "../graph/graph.ts";
import { orderIn } from "../graph/progress.ts";
import type { Action } from "../model/action.ts";
import { O, Role } from "../model/constants.ts";
import type { Node } from "../model/node.ts";
import { isProbe, isProbedFirst } from "../model/remote-state.ts";
import type { WorkingSet } from "../model/working-set.ts";

export function guardGraph(ws: WorkingSet, synapses: Synapse[]): Synapse[] {
  if (ws.corrects.probeBeforeLeaving) leaveAfterProbes(synapses);
  if (ws.corrects.guestConnectionMigrates && ws.haveGuests) migrateWithConnection(synapses);
  return ws.corrects.probeMachinesFirst ? onlyProbesIfMachineUnknown(ws, synapses) : synapses;
}

function addInput(synapse: Synapse, input: Action): void {
  if (synapse.inputs.includes(input)) return;
  synapse.inputs.push(input);
  synapse.action.before.push({ action: input, flags: O.ordered, graphed: true });
}

/** A node that leaves before its probes have ended leaves behind what they would have found running. */
function leaveAfterProbes(synapses: Synapse[]): void {
  for (const synapse of synapses) {
    const { task, node, resource, pseudo } = synapse.action;
    const disconnects = task === "stop" && !pseudo && resource?.isConnection === true;
    if (task !== "do_shutdown" && !disconnects) continue;
    const leaving = disconnects ? resource.connectionOf : node;
    for (const { action, inputs } of synapses) {
      if (action.node !== leaving || !isProbe(action)) continue;
      // A probe with inputs may itself be waiting for this connection to be made anew.
      if (!disconnects || inputs.length === 0) addInput(synapse, action);
    }
  }
}

/**
 * A guest's machine migrates only once its connection can too: the connection's former driver may not reach
 * the guest afterwards. An order that would close a cycle is left out.
 */
function migrateWithConnection(synapses: Synapse[]): void {
  const departures = synapses.filter(({ action }) => action.task === "migrate_to");
  for (const { action, inputs } of departures) {
    const machine = departures.find((each) => each.action.resource === action.resource!.launcher);
    if (machine === undefined || !action.resource!.isConnection) continue;
    const precedes = orderIn(synapses);
    for (const input of inputs)
      if (input !== machine.action && !precedes(machine.action, input)) addInput(machine, input);
  }
}

/**
 * After a refresh or an engine's restart, a connected guest counts as down until its machine is probed. All that
 * follows from that is wrong, so only probes run until then, unless a fencing is due.
 */
function onlyProbesIfMachineUnknown(ws: WorkingSet, synapses: Synapse[]): Synapse[] {
  const guests = ws.nodes.filter(isConnectedWithoutMachine);
  if (guests.length === 0 || synapses.some(isDueFencing)) return synapses;
  const hosts = new Map(
    guests.map(({ connection }) => [connection!.launcher, connection!.activeOn]),
  );
  // No connection runs on a remote host, but its doubts tell what ran there.
  const findsMachine = ({ resource, node }: Action): boolean =>
    node!.isRemote
      ? hosts.has(resource) && node!.doubts.lostHistory(resource!)
      : hosts.get(resource)?.includes(node!) === true;
  const { machines, others } = Object.groupBy(freeProbes(ws, synapses), ({ action }) =>
    findsMachine(action) ? "machines" : "others",
  );
  if (machines === undefined) return synapses;
  ws.interim = true;
  // A machine that is found first would move with what it follows, which counts as stopped.
  return others ?? machines;
}

function isConnectedWithoutMachine({ reach, connection }: Node): boolean {
  if (reach !== "connected" || connection?.launcher?.activeOn.length !== 0) return false;
  return connection.currentRole === Role.started && !connection.failed;
}

/** A remote node's fencing may wait for the probes of its connection, which call it off. */
function isDueFencing({ action: { task, node }, inputs }: Synapse): boolean {
  if (task !== "stonith" || !node!.unclean || node!.isGuest) return false;
  return !node!.isRemote || !inputs.some(isProbe);
}

/** Probes that wait for nothing, not even a connection. One whose last result has expired may come again for ever. */
function freeProbes(ws: WorkingSet, synapses: Synapse[]): Synapse[] {
  const answered = new Set(
    statesOf(ws.cib).flatMap((state) =>
      historiesOf(state)
        .filter((history) => !history.elements().every(isPending))
        .map(({ id }) => `${state.id} ${id}`),
    ),
  );
  return synapses.filter(({ action, inputs }) => {
    if (!isProbe(action) || inputs.length > 0) return false;
    if (action.node!.isRemote && !isProbedFirst(ws, action)) return false;
    return !answered.has(`${action.node!.id} ${action.resource!.probedId}`);
  });
}
