import { livesOnDisks } from "../../engine/fencer/mod.ts";
import { type Node, type WorkingSet, wouldFence } from "../../engine/scheduler/mod.ts";
import { isTrue } from "../../foundations/base/mod.ts";
import {
  discardedIn,
  evaluateDate,
  isWithheldPromotion,
  jobOfBan,
  jobsIn,
  rollingValue,
  servicesOf,
  statesOf,
  withheldPromotionsIn,
} from "../../foundations/cib/mod.ts";
import { shownAttribute } from "../../foundations/secrets/mod.ts";
import { connectivityFaults, nodeHealth } from "../crm-output/mod.ts";
import { transientPair } from "../forecast/mod.ts";
import { acknowledgedIn } from "./acknowledged.ts";
import { fenceTargets } from "./fence-targets.ts";
import type { Facts, NodeState } from "./model.ts";
import { failuresOf } from "./operations.ts";
import { withPrerequisites } from "./prerequisites.ts";
import { invalidResources, resourcesOf } from "./resources.ts";
import { serviceStates } from "./services.ts";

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
    services: [],
    resources: [],
    invalid: [],
    moved: [],
    failures: [],
    fencing: { enabled: false, targets: [], history: [] },
    ring: null,
  };
}

/** What the CIB tells. */
export function factsOf(working: WorkingSet, seenFrom: string): Facts {
  const resources = withPrerequisites(working, resourcesOf(working));
  return {
    ...noFacts("running", seenFrom),
    dc: working.dcNode?.name ?? null,
    quorate: working.haveQuorum,
    maintenance: working.config.maintenanceMode,
    stopAll: working.config.stopAll,
    ...plannedWork(working),
    ...afterALoss(working),
    ...acknowledgedIn(working.cib),
    nodes: working.nodes.map((node) => nodeState(working, node)),
    services: serviceStates({ resources }, servicesOf(working.cib)),
    resources,
    invalid: invalidResources(working),
    moved: movedResources(working),
    failures: failuresOf(working),
    fencing: {
      enabled: working.config.fencingEnabled,
      ...(working.config.stateless && { stateless: true }),
      watchdog: working.config.haveWatchdog,
      ...(working.nodes.some((node) => livesOnDisks(working.cib, node, working.now)) && {
        livesOnDisks: true,
      }),
      targets: fenceTargets(working, resources),
      history: [],
    },
  };
}

function plannedWork({ cib, nowSeconds }: WorkingSet): Pick<Facts, "rolling" | "job"> {
  const [job] = jobsIn(cib, 1000 * nowSeconds);
  if (job === undefined) return {};
  const { kind, user, node } = job;
  if (kind !== "rolling") return { job: { kind, user, node } };
  const stopped = rollingValue(cib, "state") === "stopped";
  return { rolling: { node, stopped, reason: rollingValue(cib, "reason") } };
}

function afterALoss({ cib }: WorkingSet): Pick<Facts, "withheld" | "discarded"> {
  const withheld = withheldPromotionsIn(cib).map((ban) => ({
    id: ban.id,
    resource: ban.get("rsc") ?? "",
    node: ban.get("node") ?? "",
  }));
  const discarded = discardedIn(cib).map(({ node, checkpoint, edits }) => ({
    node,
    checkpoint,
    edits,
  }));
  return { ...(withheld.length > 0 && { withheld }), ...(discarded.length > 0 && { discarded }) };
}

function movedResources({ cib, now }: WorkingSet): string[] {
  const locations =
    cib.first("configuration")?.first("constraints")?.elements("rsc_location") ?? [];
  const holding = locations
    .filter(
      (each) => each.id.startsWith("cli-") && jobOfBan(each) === null && !isWithheldPromotion(each),
    )
    .filter((each) =>
      each.descendants("date_expression").every((date) => evaluateDate(date, { now }) !== "after"),
    );
  return [...new Set(holding.flatMap((each) => each.get("rsc") ?? []))];
}

function nodeState(working: WorkingSet, node: Node): NodeState {
  const { name, standby, maintenance } = node;
  const shown = [...node.attributes]
    .filter(([key]) => !/^(#(?!health)|fail-count-|last-failure-)/.test(key))
    .map(([key, value]) => [key, shownAttribute(key, value)]);
  return {
    name,
    type: typeOf(node),
    state: stateOf(node),
    spared: node.unclean && !wouldFence(working, node),
    standby,
    standbyUntil: standbyUntil(working, node),
    healthy: nodeHealth(working, node) > 0,
    connectivity: connectivityFaults(node),
    maintenance,
    attributes: Object.fromEntries(shown),
  };
}

function standbyUntil({ cib }: WorkingSet, node: Node): NodeState["standbyUntil"] {
  if (!node.standby) return undefined;
  if (node.standbyOnFail) return "cleanup";
  const values = statesOf(cib, node.name).map(
    (state) => transientPair(state, "standby")?.get("value") ?? null,
  );
  return values.some(isTrue) ? "reboot" : undefined;
}

function typeOf(node: Node): NodeState["type"] {
  if (node.isGuest) return node.isBundle ? "bundle" : "guest";
  return node.isRemote ? "remote" : "member";
}

function stateOf(node: Node): NodeState["state"] {
  if (node.unclean) return "unclean";
  if (node.pending || node.connection?.startPending) return "joining";
  if (!node.online) return "offline";
  if (node.shutdown) return "leaving";
  if (node.maintenance) return "maintenance";
  return node.standby ? "standby" : "online";
}
