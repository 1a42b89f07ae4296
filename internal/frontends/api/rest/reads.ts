import { z } from "zod";
import {
  Availability,
  AvailabilityRequest,
  absent,
  Explanation,
  Fencing,
  Forecast,
  Id,
  NodeState,
  Operation,
  Overview,
  Period,
  Problem,
  ResourceState,
  Ring,
  Supposition,
  Timeline,
  unknownName,
} from "../../../reports/status/mod.ts";
import { Nothing } from "../input.ts";
import { query } from "../requests/query.ts";
import type { WebRequest } from "../requests/request.ts";
import { Endpoint } from "./endpoint.ts";

/** The commands of pcs that print JSON. */
const SECTIONS = {
  resources: ["resource", "config"],
  "resource-defaults": ["resource", "defaults", "config"],
  "operation-defaults": ["resource", "op", "defaults", "config"],
  "fence-devices": ["stonith", "config"],
  "fencing-levels": ["stonith", "level", "config"],
  properties: ["property", "config"],
  tags: ["tag", "config"],
  corosync: ["cluster", "config", "show"],
};
const PcsJson = z.looseObject({}).describe("As pcs prints it with --output-format=json");
const reading = { right: "read", input: Nothing } as const;

/** Never from the feed: a script must see what it has just changed. */
async function current(request: WebRequest): Promise<Overview> {
  return JSON.parse(await query(request, "overview", null));
}

/** An empty list would be a wrong answer from a node that knows nothing. */
async function running(request: WebRequest): Promise<Overview> {
  const overview = await current(request);
  if (overview.engine !== "running") throw absent(overview.engine);
  return overview;
}

export const reads: Record<string, Endpoint> = {
  "/api/v1/cluster": new Endpoint("GET", {
    ...reading,
    name: "getCluster",
    summary: "The whole state, what is wrong and what to do; also while the cluster is stopped",
    output: Overview,
    handle: (request) => query(request, "overview", null),
  }),
  "/api/v1/nodes": new Endpoint("GET", {
    ...reading,
    name: "listNodes",
    summary: "All nodes",
    output: z.array(NodeState),
    handle: async (request) => (await running(request)).nodes,
  }),
  "/api/v1/nodes/{name}": new Endpoint("GET", {
    ...reading,
    name: "getNode",
    summary: "One node",
    input: z.object({ name: Id }),
    output: NodeState,
    async handle(request, { name }) {
      const node = (await running(request)).nodes.find((each) => each.name === name);
      if (node === undefined) throw unknownName("node", name);
      return node;
    },
  }),
  "/api/v1/resources": new Endpoint("GET", {
    ...reading,
    name: "listResources",
    summary: "All primitives, and where they run",
    output: z.array(ResourceState),
    handle: async (request) => (await running(request)).resources,
  }),
  "/api/v1/resources/{id}": new Endpoint("GET", {
    ...reading,
    name: "getResource",
    summary: "A primitive, or those in a group, clone or bundle",
    input: z.object({ id: Id }),
    output: z.array(ResourceState),
    async handle(request, { id }) {
      const found = (await running(request)).resources.filter(
        (each) => each.id === id || each.parents.includes(id),
      );
      if (found.length === 0) throw unknownName("resource", id);
      return found;
    },
  }),
  "/api/v1/resources/{id}/explain": new Endpoint("GET", {
    ...reading,
    name: "explainResource",
    summary: "Why it runs where it does, and why not elsewhere",
    input: z.object({ id: Id }),
    output: z.array(Explanation),
    handle: (request, { id }) => query(request, "explain", id),
  }),
  "/api/v1/constraints": new Endpoint("GET", {
    ...reading,
    name: "listConstraints",
    summary: "All constraints, expired ones too",
    output: PcsJson,
    handle: (request) => query(request, "configuration", ["constraint", "config", "--all"]),
  }),
  "/api/v1/configuration/{section}": new Endpoint("GET", {
    ...reading,
    name: "getConfiguration",
    summary: "A part of the configuration",
    input: z.object({ section: z.enum(Object.keys(SECTIONS) as (keyof typeof SECTIONS)[]) }),
    output: PcsJson,
    handle: (request, { section }) => query(request, "configuration", SECTIONS[section]),
  }),
  "/api/v1/fencing": new Endpoint("GET", {
    ...reading,
    name: "getFencing",
    summary: "Which nodes can be fenced, and the fencing history",
    output: Fencing,
    handle: async (request) => (await running(request)).fencing,
  }),
  "/api/v1/quorum": new Endpoint("GET", {
    ...reading,
    name: "getQuorum",
    summary: "Votes, links and timing of corosync on this node",
    output: Ring,
    async handle(request) {
      const { ring } = await current(request);
      if (ring !== null) return ring;
      throw new Problem(
        503,
        "ring",
        "corosync does not answer on this node",
        absent("stopped").body.next,
      );
    },
  }),
  "/api/v1/history": new Endpoint("GET", {
    ...reading,
    name: "getHistory",
    summary: "The operations that the CIB records, newest first",
    input: z.object({ resource: Id.optional(), node: Id.optional() }),
    output: z.array(Operation),
    handle: (request, wanted) => query(request, "history", wanted),
  }),
  "/api/v1/timeline": new Endpoint("GET", {
    ...reading,
    name: "getTimeline",
    summary: "What happened and why, from the files of all nodes that answer",
    input: Period,
    output: Timeline,
    handle: (request, period) => query(request, "timeline", period),
  }),
  "/api/v1/availability": new Endpoint("GET", {
    ...reading,
    name: "getAvailability",
    summary: "For how long each service did not serve, planned and unplanned apart",
    input: AvailabilityRequest,
    output: Availability,
    handle: (request, period) => query(request, "availability", period),
  }),
  "/api/v1/what-if": new Endpoint("GET", {
    ...reading,
    name: "whatIf",
    summary: "The moves and outages that an event would bring",
    input: Supposition,
    output: Forecast,
    handle: (request, supposition) => query(request, "whatIf", supposition),
  }),
  "/api/v1/cib": new Endpoint("GET", {
    ...reading,
    name: "getCib",
    summary: "The CIB; attributes are @name, and children are lists by their tag",
    output: z.object({ cib: z.looseObject({}) }),
    handle: (request) => query(request, "cib", null),
  }),
};
