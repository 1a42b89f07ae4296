import type { Node, WorkingSet } from "../scheduler/mod.ts";
import { fenceTargets } from "./fence-targets.ts";
import type { Facts, NodeState } from "./model.ts";
import { failuresOf } from "./operations.ts";
import { resourcesOf } from "./resources.ts";

/** All that is known of a node whose engine tells nothing. */
export function noFacts(engine: Facts["engine"], seenFrom: string): Facts {
  return {
    name: "",
    seenFrom,
    engine,
    cibVersion: "",
    dc: null,
    quorate: false,
    maintenance: false,
    nodes: [],
    resources: [],
    failures: [],
    fencing: { enabled: false, targets: [], history: [] },
    ring: null,
  };
}

/** What the CIB tells. */
export function factsOf(working: WorkingSet, seenFrom: string): Facts {
  const resources = resourcesOf(working);
  return {
    ...noFacts("running", seenFrom),
    dc: working.dcNode?.name ?? null,
    quorate: working.haveQuorum,
    maintenance: working.config.maintenanceMode,
    nodes: working.nodes.map(nodeState),
    resources,
    failures: failuresOf(working),
    fencing: {
      enabled: working.config.fencingEnabled,
      targets: fenceTargets(working, resources),
      history: [],
    },
  };
}

function nodeState(node: Node): NodeState {
  const { name, standby, maintenance } = node;
  const shown = [...node.attributes].filter(([key]) => !/^(#|fail-count-|last-failure-)/.test(key));
  return {
    name,
    type: typeOf(node),
    state: stateOf(node),
    standby,
    maintenance,
    attributes: Object.fromEntries(shown),
  };
}

function typeOf(node: Node): NodeState["type"] {
  if (node.isGuest) return node.isBundle ? "bundle" : "guest";
  return node.isRemote ? "remote" : "member";
}

function stateOf(node: Node): NodeState["state"] {
  if (node.unclean) return "unclean";
  if (node.pending) return "joining";
  if (!node.online) return "offline";
  if (node.shutdown) return "leaving";
  if (node.maintenance) return "maintenance";
  return node.standby ? "standby" : "online";
}
