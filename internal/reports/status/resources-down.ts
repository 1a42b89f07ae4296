/** The resources that should be in service and are not. `muster apply --wait` judges a change by them. */

import { unpackStatus, type WorkingSet } from "../../engine/scheduler/mod.ts";
import type { LocalTime } from "../../foundations/base/mod.ts";
import { upgradeCib } from "../../foundations/cib/mod.ts";
import { Element } from "../../foundations/xml/mod.ts";
import { awaitedAttributes, ClusterCopy } from "../forecast/mod.ts";
import { factsOf } from "./facts.ts";
import type { Facts, ResourceState } from "./model.ts";
import { isSteady } from "./resources.ts";

interface ResourcesDown {
  down: ResourceState[];
  /** An agent that runs has yet to set a promotion score or an attribute, so more may start by itself. */
  awaitsAgent: boolean;
  working: WorkingSet;
}

/** What is disabled, or only waits for a ticket that another site holds, need not run. */
export function resourcesDown(stored: Element, time: LocalTime): ResourcesDown {
  const upgraded = upgradeCib(stored);
  const cib = upgraded.ok ? upgraded.value : stored;
  const working = unpackStatus(cib, time);
  const all = downIn(factsOf(working, ""));
  const excused = all.length === 0 ? [] : waitingForTickets(cib, time);
  const down = all.filter(({ id }) => !excused.includes(id));
  const awaitsScore = down.some(
    ({ managed, instances }) => managed && instances.some(({ state }) => state === "unpromoted"),
  );
  const awaitsAttribute = working.nodes.some(
    (node) => node.online && awaitedAttributes(node).length > 0,
  );
  return {
    down,
    awaitsAgent: working.haveQuorum && (awaitsScore || awaitsAttribute),
    working,
  };
}

function downIn({ resources, stopAll }: Facts): ResourceState[] {
  const hasServingTwin = ({ agent, parents }: ResourceState): boolean =>
    resources.some(
      (each) => each.serving && each.agent === agent && each.parents[0] === parents[0],
    );
  return resources.filter((each) => {
    if (stopAll || each.serving || each.orphaned || each.cloneMax === 0) return false;
    if (each.keptUnpromoted) return !each.instances.some(({ state }) => isSteady(state));
    return !each.disabled && !(each.ofReplica && hasServingTwin(each));
  });
}

/** The resources that would run if this site held all tickets, and otherwise would not. */
function waitingForTickets(cib: Element, time: LocalTime): string[] {
  const constraints =
    cib.first("configuration")?.first("constraints")?.elements("rsc_ticket") ?? [];
  if (constraints.length === 0) return [];
  const granted = new ClusterCopy(cib, time);
  const states = [...new Set(constraints.map((each) => each.get("ticket") ?? ""))].map(
    (id) => new Element("ticket_state", { id, granted: "true" }),
  );
  granted.cib
    .ensure("status")
    .ensure("tickets")
    .replaceWith(new Element("tickets", {}, states));
  return curedIn(granted, new ClusterCopy(cib, time), (copy) => downIn(factsOf(copy.settle(), "")));
}

/** The ids of the resources that stay down in `unchanged`, but not in `changed`. It modifies both copies. */
export function curedIn(
  changed: ClusterCopy,
  unchanged: ClusterCopy,
  downAtRest: (copy: ClusterCopy) => ResourceState[],
): string[] {
  const { nodes, resources } = factsOf(changed.original, "");
  const idsDown = (copy: ClusterCopy): string[] => {
    // An agent that does not run, or whose site is not active, has set no promotion score.
    for (const { id } of resources.filter(({ promotable }) => promotable))
      for (const { name } of nodes) copy.setAttribute(name, `master-${id}`, "1");
    return downAtRest(copy).map(({ id }) => id);
  };
  const anyway = idsDown(changed);
  return idsDown(unchanged).filter((id) => !anyway.includes(id));
}
