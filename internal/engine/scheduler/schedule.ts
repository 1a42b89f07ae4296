import type { Element } from "../../foundations/xml/mod.ts";
import { createActions } from "./actions/collective.ts";
import { checkDeferred, handleConfigChanges } from "./actions/config-changes.ts";
import { scheduleFencingAndShutdowns } from "./actions/fencing.ts";
import { scheduleProbes } from "./actions/probes.ts";
import { assignAll } from "./assign/assign.ts";
import { affordableAvoidances } from "./assign/avoided-nodes.ts";
import { applyHealth, applyNodeCriteria } from "./assign/criteria.ts";
import { keepPrerequisitesOutOfGuests } from "./assign/guest-prerequisites.ts";
import { unpackConstraints } from "./constraints/unpack.ts";
import { dotText } from "./graph/dot.ts";
import { createGraph } from "./graph/graph.ts";
import { graphElement, graphText } from "./graph/render.ts";
import { O } from "./model/constants.ts";
import { type Concessions, type ScheduleOptions, WorkingSet } from "./model/working-set.ts";
import { adoptNodes } from "./orderings/adopt-nodes.ts";
import { applyOrderings } from "./orderings/apply-orderings.ts";
import { createInternalOrderings } from "./orderings/internal-orderings.ts";
import { newOrdering } from "./orderings/orderings.ts";
import { orderRemoteActions } from "./orderings/remote-orderings.ts";
import { type Violation, violationsOf } from "./safety/check.ts";
import {
  restartGuestsInDoubt,
  waitForMachineStops,
  waitForProbes,
  waitForUnreachableNodes,
} from "./safety/guard.ts";
import { guardGraph } from "./safety/guard-graph.ts";
import { applyConcessions, type Plan, replan } from "./safety/replan.ts";
import { setStraysAside, stopStrays } from "./safety/strays.ts";
import { unpackRemoteNodes } from "./unpack/connections.ts";
import { clearFailCount, failCount } from "./unpack/fail-count.ts";
import { unpackNodes } from "./unpack/nodes.ts";
import { unpackOptions } from "./unpack/options.ts";
import { unpackResources } from "./unpack/resources.ts";
import { unpackStatusSection } from "./unpack/status.ts";
import { unpackTags } from "./unpack/tags.ts";

/** What a run of the scheduler yields. */
export interface ScheduleResult {
  working: WorkingSet;
  /** The transition_graph element. Made when first asked for. */
  readonly graph: Element;
  /**
   * Its text in pieces of UTF-8, each good until the next is asked for; `pretty`: as
   * `crm_simulate -G` writes it.
   */
  graphText(pretty: boolean): Iterable<Uint8Array>;
  /** The text of `crm_simulate -D` (`all`: with `-a`). Computed when called. */
  dot(all?: boolean): string;
  /** What is unsafe about the graph: see safety/check.ts. Computed when called. */
  violations(): Violation[];
}

/**
 * Reads options, nodes, resources, tags and status of a CIB (already upgraded to pacemaker-4.0):
 * all that a status display needs. The CIB is not changed.
 */
export function unpackStatus(cib: Element, options: ScheduleOptions): WorkingSet {
  const ws = new WorkingSet(cib, options);
  unpackOptions(ws);
  unpackNodes(ws);
  unpackRemoteNodes(ws);
  unpackResources(ws);
  unpackTags(ws);
  unpackStatusSection(ws);
  return ws;
}

/** Decides what the cluster is to do. Pure: the CIB (already upgraded) is not changed. */
export function schedule(cib: Element, options: ScheduleOptions): ScheduleResult {
  return decide(unpackStatus(cib, options));
}

/** {@link schedule}, going on from what {@link unpackStatus} has read. */
export function decide(read: WorkingSet): ScheduleResult {
  const { cib, options } = read;
  const readWith = (concessions: Concessions): WorkingSet =>
    Object.assign(unpackStatus(cib, options), { concessions });
  read.concessions.avoided = affordableAvoidances(read, (avoided) =>
    assignNodes(readWith({ ...read.concessions, avoided })),
  );
  return resultOf(replan(plan(read), (concessions) => plan(readWith(concessions))));
}

export function assignNodes(ws: WorkingSet): WorkingSet {
  setStraysAside(ws);
  restartGuestsInDoubt(ws);
  // What reading alone brought up is said by whoever shows the status.
  ws.notices = [];
  applyConcessions(ws);
  applyHealth(ws);
  unpackConstraints(ws);
  applyNodeCriteria(ws);
  keepPrerequisitesOutOfGuests(ws);
  for (const resource of ws.resources) createInternalOrderings(ws, resource);
  handleConfigChanges(ws);
  assignAll(ws);
  return ws;
}

function plan(ws: WorkingSet): Plan {
  assignNodes(ws);
  checkDeferred(ws);
  waitForMachineStops(ws);
  scheduleProbes(ws);
  waitForProbes(ws);
  if (ws.config.stopOrphanResources) clearOrphanFailCounts(ws);

  for (const resource of ws.resources) createActions(ws, resource);

  orderRemoteActions(ws);
  waitForUnreachableNodes(ws);
  scheduleFencingAndShutdowns(ws);
  applyOrderings(ws);
  adoptNodes(ws);
  stopStrays(ws);
  return { ws, synapses: guardGraph(ws, createGraph(ws)) };
}

function resultOf({ ws, synapses }: Plan): ScheduleResult {
  let tree: Element | null = null;
  const graph = (): Element => (tree ??= graphElement(ws, synapses));
  ws.graph = graph;
  return {
    working: ws,
    get graph() {
      return graph();
    },
    graphText: (pretty) => graphText(ws, synapses, pretty),
    dot: (all = false) => dotText(ws, all),
    violations: () => violationsOf({ ws, synapses }),
  };
}

function clearOrphanFailCounts(ws: WorkingSet): void {
  for (const resource of ws.resources) {
    if (!resource.orphan) continue;
    for (const node of ws.nodes) {
      if (!node.online) continue;
      if (failCount(ws, node, resource, { effective: true }, null).count === 0) continue;
      const clear = clearFailCount(ws, resource, node);
      newOrdering(ws, {
        first: clear,
        thenResource: resource,
        thenTask: resource.key("stop"),
        flags: O.ordered,
      });
    }
  }
}
