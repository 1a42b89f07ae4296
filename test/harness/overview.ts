import { type Facts, noFacts, type ResourceState } from "../../internal/reports/status/mod.ts";

export function resource(differences: Partial<ResourceState> = {}): ResourceState {
  return {
    id: "web",
    agent: "ocf:pacemaker:Dummy",
    description: "",
    parents: [],
    cloned: false,
    promotable: false,
    managed: true,
    disabled: false,
    ofReplica: false,
    serving: true,
    instances: [{ node: "node1", state: "started" }],
    failCounts: {},
    ...differences,
  };
}

/** A healthy cluster of one node and one resource. */
export function madeUpFacts(name = "node1"): Facts {
  return {
    ...noFacts("running", name),
    name,
    dc: name,
    quorate: true,
    nodes: [
      {
        name,
        type: "member",
        state: "online",
        standby: false,
        healthy: true,
        maintenance: false,
        attributes: { [name]: name },
      },
    ],
    resources: [resource()],
    fencing: {
      enabled: true,
      targets: [{ node: name, fenceable: "yes", devices: [name] }],
      history: [],
    },
  };
}
