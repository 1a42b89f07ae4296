import { Role } from "../constants.ts";
import type { Node } from "../node.ts";
import { isProbe } from "../remote-state.ts";
import type { WorkingSet } from "../working-set.ts";
import type { Synapse } from "./graph.ts";

/**
 * After a refresh or an engine's restart, a connected guest counts as down until its machine is probed. All that
 * follows from that is wrong, so such probes get a transition of their own, unless a member is to be fenced.
 */
export function probeMachinesFirst(ws: WorkingSet, synapses: Synapse[]): Synapse[] {
  if (!ws.options.forController) return synapses;
  const hosts = new Map(
    ws.nodes
      .filter(isConnectedWithoutMachine)
      .map(({ connection }) => [connection!.launcher, connection!.activeOn]),
  );
  const probes = synapses.filter(
    ({ action, inputs }) =>
      isProbe(action) && inputs.length === 0 && hosts.get(action.resource)?.includes(action.node!),
  );
  const fences = ({ action }: Synapse): boolean =>
    action.task === "stonith" && action.node!.unclean && !action.node!.isRemote;
  if (probes.length === 0 || synapses.some(fences)) return synapses;
  ws.interim = true;
  return probes;
}

function isConnectedWithoutMachine({ connectedRemote, connection }: Node): boolean {
  if (!connectedRemote || connection?.launcher?.activeOn.length !== 0) return false;
  return connection.currentRole === Role.started && !connection.failed;
}
