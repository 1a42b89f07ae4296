/** What holds a resource back whichever node it might use. */

import {
  type Node,
  primitivesOf,
  type Resource,
  type WorkingSet,
} from "../../engine/scheduler/mod.ts";
import { isTrue } from "../../foundations/base/mod.ts";
import { earlyAddressOf } from "../../foundations/cib/mod.ts";
import { say } from "../../foundations/messages/mod.ts";
import { lineage, membersCanFence, pairsOf } from "../forecast/mod.ts";
import { type Cause, nodeList } from "./cause.ts";
import {
  cleanUp,
  confirmDown,
  obtainTicket,
  resetMeta,
  section,
  setProperty,
  startNode,
  unsetAttribute,
} from "./remedies.ts";
import { unmanagedBefore, waiting } from "./waiting.ts";
import { lastFailure } from "./words.ts";

function noFenceDevice({ properties }: WorkingSet): Cause {
  const name = properties.nameInUse("stonith-enabled");
  return {
    code: "no-fence-device",
    why: say("explain.no-fence-device", { name }),
    remedies: [
      {
        ...setProperty(name, "false"),
        first: say("explain.define-device"),
      },
    ],
  };
}

const TARGET_ROLE = {
  name: "target-role",
  value: "Started",
  verb: "enable",
  hinders: (role: string) => /^(stopped|unpromoted|slave)$/i.test(role),
};
const IS_MANAGED = {
  name: "is-managed",
  value: "true",
  verb: "manage",
  hinders: (value: string) => !isTrue(value),
};
const MAINTENANCE = { name: "maintenance", value: "false", hinders: isTrue };

/** Gravest first. */
export function hindrancesOf(working: WorkingSet, resource: Resource): Cause[] {
  const firm = [
    ...leftAlone(working, resource),
    ...unwanted(working, resource),
    ...quorum(working, resource),
  ];
  return [
    ...firm,
    ...waiting(working, resource),
    ...unfenced(working, resource),
    ...lockedOut(working, resource),
  ];
}

/** Why the cluster neither starts nor stops it. */
export function* leftAlone(working: WorkingSet, resource: Resource): Iterable<Cause> {
  if (resource.managed) return;
  const { cib, config } = working;
  if (config.fencingEnabled && !working.haveFencing) yield noFenceDevice(working);
  if (config.maintenanceMode) {
    yield {
      code: "maintenance-mode",
      why: say("explain.maintenance-mode"),
      remedies: [setProperty("maintenance-mode", "false")],
    };
    return;
  }
  const serviced = resource.activeOn.filter((node) => node.maintenance);
  for (const node of serviced) {
    const remedy = unsetAttribute(cib, node, "maintenance", "unmaintenance");
    // Without its connection, a remote node is fenced when its maintenance ends.
    const { connection } = node;
    const enable =
      connection && isDisabled(connection) ? resetMeta(cib, connection, TARGET_ROLE) : [];
    yield {
      code: "node-maintenance",
      values: { node: node.name },
      why: say("explain.node-maintenance", { node: node.name }),
      remedies: [...enable, remedy],
    };
  }
  if (isTrue(resource.meta.get("maintenance"))) {
    yield {
      code: "resource-maintenance",
      why: say("explain.resource-maintenance"),
      remedies: resetMeta(cib, resource, MAINTENANCE),
    };
  }
  if (!isTrue(resource.meta.get("is-managed") ?? "true")) {
    yield {
      code: "unmanaged",
      why: say("explain.is-managed-false"),
      remedies: resetMeta(cib, resource, IS_MANAGED),
    };
  }
  if (resource.blocked) yield* blocked(working, resource);
  for (const { ticket, lossPolicy } of lineage(resource).flatMap(({ tickets }) => tickets)) {
    if (lossPolicy !== "freeze" || (ticket.granted && !ticket.standby)) continue;
    yield {
      code: "ticket",
      values: { ticket: ticket.id },
      why: say("explain.ticket-frozen", { ticket: ticket.id }),
      remedies: [obtainTicket(ticket)],
    };
  }
}

/** What its stop waits for in vain. The stop itself may look possible, as that of a clone's instance does. */
export function causesOfWaiting(working: WorkingSet, resource: Resource): Cause[] {
  return unmanagedBefore(resource).map((other) => ({
    code: "waits-for-unmanaged",
    values: { resource: other.id },
    why: say("explain.waits-for-unmanaged", { resource: other.id }),
    remedies: [...leftAlone(working, other)].flatMap(({ remedies = [] }) => remedies),
  }));
}

function* blocked(working: WorkingSet, resource: Resource): Iterable<Cause> {
  const { activeOn } = resource;
  for (const node of activeOn) {
    const failure = lastFailure(working, resource, node);
    if (failure === undefined || !resource.failed) continue;
    const why = say("explain.blocked", {
      task: failure.task,
      node: node.name,
      reason: failure.result,
    });
    yield {
      code: "blocked",
      values: { node: node.name },
      why,
      remedies: [cleanUp(resource, node)],
      isFailure: true,
    };
  }
  if (activeOn.length > 1)
    yield {
      code: "multiply-active",
      values: { nodes: activeOn.map(({ name }) => name) },
      why: say("explain.active-at-once", { nodes: nodeList(activeOn) }),
    };
}

export function* unwanted(working: WorkingSet, resource: Resource): Iterable<Cause> {
  if (working.config.stopAll) {
    yield {
      code: "stop-all",
      why: say("explain.stop-all"),
      remedies: [setProperty("stop-all-resources", "false")],
    };
  }
  if (isDisabled(resource)) yield targetRole(working, resource);
}

function isDisabled(resource: Resource): boolean {
  return resource.meta.get("target-role")?.toLowerCase() === "stopped";
}

/** Names where the resource has its target-role from. */
export function targetRole({ cib }: WorkingSet, resource: Resource): Cause {
  const owner = lineage(resource).find(
    ({ xml }) => pairsOf(xml, "meta_attributes", "target-role").length > 0,
  );
  const inDefaults =
    pairsOf(section(cib, "rsc_defaults"), "meta_attributes", "target-role").length > 0;
  const role = resource.meta.get("target-role") ?? "";
  const own =
    owner === undefined || owner === resource
      ? say("explain.target-role", { role })
      : say("explain.target-role-of", { role, resource: owner.xml.id });
  return {
    code: "target-role",
    values: { resource: (owner ?? resource).xml.id },
    why: owner === undefined && inDefaults ? say("explain.target-role-by-default", { role }) : own,
    remedies: resetMeta(cib, resource, TARGET_ROLE),
  };
}

function* quorum(working: WorkingSet, resource: Resource): Iterable<Cause> {
  const policy = working.properties.get("no-quorum-policy")?.toLowerCase() ?? "stop";
  const needsIt = resource.needsQuorum || resource.needsFencing;
  if (working.haveQuorum || policy === "ignore" || !needsIt) return;
  // A node that left in order can be started; a lost one may be running, out of reach.
  const absent = working.nodes
    .filter((node) => !node.online)
    .sort((a, b) => Number(a.expectedUp) - Number(b.expectedUp));
  yield {
    code: "no-quorum",
    values: { policy },
    why: say("explain.no-quorum", { policy }),
    remedies: absent.flatMap(startNode),
  };
}

export function* unfenced(working: WorkingSet, resource: Resource): Iterable<Cause> {
  for (const node of working.nodes) {
    if (!node.unclean || node.isGuest || !working.config.fencingEnabled) continue;
    const waits =
      resource.activeOn.includes(node) ||
      (resource.needsFencing && resource.activeOn.length === 0 && resource.assignedTo !== null);
    if (!waits) continue;
    const cause = awaitedFencing(working, node);
    const isEarly = earlyAddressOf(resource.xml) !== null;
    if (isEarly && resource.activeOn.some(({ unclean }) => !unclean)) continue;
    yield isEarly ? { ...cause, why: say("explain.awaits-silence", { node: node.name }) } : cause;
  }
}

/** Its start waits for its probes, and so for the unfencing of other nodes too. */
function* lockedOut({ actions, cib, options }: WorkingSet, resource: Resource): Iterable<Cause> {
  if (!resource.needsUnfencing && resource.cls !== "stonith") return;
  for (const { task, meta, optional, pseudo, node } of actions) {
    if (task !== "stonith" || meta.get("stonith_action") !== "on" || optional || pseudo) continue;
    if (node === null || membersCanFence(cib, node.name, options, "on")) continue;
    yield {
      code: "cannot-unfence",
      values: { node: node.name },
      why: say("explain.cannot-unfence", { node: node.name }),
    };
  }
}

function awaitedFencing({ cib, options, resources }: WorkingSet, node: Node): Cause {
  const why = say("explain.awaits-fencing", { node: node.name });
  if (membersCanFence(cib, node.name, options))
    return {
      code: "awaits-fencing",
      values: { node: node.name },
      why,
      remedies: [confirmDown(node)],
    };
  const disabled = resources
    .flatMap(primitivesOf)
    .filter((each) => each.cls === "stonith" && isDisabled(each));
  const what = say("explain.cannot-fence", { node: node.name });
  const detail = say("explain.fencing-goes-on");
  return {
    code: "cannot-fence",
    values: { node: node.name },
    why: disabled.length > 0 ? say("aside", { what, detail }) : what,
    remedies: [...disabled.flatMap((each) => resetMeta(cib, each, TARGET_ROLE)), confirmDown(node)],
  };
}
