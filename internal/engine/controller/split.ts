import { isTrue } from "../../foundations/base/mod.ts";
import { propertiesOf, statesOf, type TimedCib } from "../../foundations/cib/mod.ts";
import { Element } from "../../foundations/xml/mod.ts";
import type { CibChange, ClusterNode } from "./dc-types.ts";
import { findNodeState } from "./node-state.ts";
import { isZero } from "./presence.ts";

const BARRED = "barred";

/** The ring as one side of a split sees it. */
export interface Side {
  members: number[];
  expectedVotes: number;
  totalVotes: number;
  neededVotes: number;
  /** This node shuts down. */
  stopping: boolean;
}

/** How many turns we wait for a `target` on another side that may fence ours right now; null if none may. */
export function turnsToWait(
  target: string,
  ours: Side,
  configured: ClusterNode[],
  view: TimedCib,
): number | null {
  const mayHaveQuorum = ours.expectedVotes - ours.totalVotes >= ours.neededVotes;
  const policy = propertiesOf(view).get("no-quorum-policy");
  if (!mayHaveQuorum && policy !== "ignore") return null;
  const theirs = configured.filter(
    ({ nodeId, uuid }) => !ours.members.includes(nodeId) && !isDown(findNodeState(view.cib, uuid)),
  );
  if (!theirs.some(({ name }) => name === target)) return null;
  const self = configured.find(({ nodeId }) => nodeId === ours.members[0]);
  const ids = theirs.map(({ nodeId }) => nodeId);
  return turnsBehind({ ...ours, uuid: self?.uuid }, ids, view.cib);
}

/**
 * The larger side goes first, or of equal ones that with the lowest node id. Who was DC, or runs more,
 * would not do: the sides can differ on that, and then both would go first. A lone node, known by its
 * `uuid`, that shuts down or can run nothing would leave the services down. Its peer may not know of that, so it
 * lets both ordinary turns pass.
 */
export function turnsBehind(
  ours: { members: number[]; stopping: boolean; uuid: string | undefined },
  theirs: number[],
  cib: Element,
): number {
  const idle = ours.stopping || (ours.uuid !== undefined && canRunNothing(cib, ours.uuid));
  const passed = idle && ours.members.length === 1 ? 2 : 0;
  return passed + (goFirst(theirs, ours.members) ? 1 : 0);
}

function goFirst(theirs: number[], ours: number[]): boolean {
  if (theirs.length !== ours.length) return theirs.length > ours.length;
  return Math.min(...theirs) < Math.min(...ours);
}

/** The node is in standby, or the DC has found that it could run no service, or could not take over a promoted role. */
export function canRunNothing(cib: Element, uuid: string): boolean {
  return inStandby(cib, uuid) || isTrue(findNodeState(cib, uuid)?.get(BARRED));
}

/** Marks the node that the scheduler has found barred, so that the node still knows it in a split. */
export function barredChanges(cib: Element, barred: string | null): CibChange[] {
  return statesOf(cib)
    .filter((state) => isTrue(state.get(BARRED)) !== (state.id === barred))
    .map(({ id }) => {
      const input = new Element("node_state", { id, [BARRED]: id === barred ? "1" : "0" });
      return { operation: "modify", scope: "status", input };
    });
}

function inStandby(cib: Element, uuid: string): boolean {
  const transient = findNodeState(cib, uuid)?.first("transient_attributes");
  const permanent = cib.first("configuration")?.first("nodes")?.byId(uuid, "node");
  const pair = [transient, permanent]
    .flatMap((owner) => owner?.elements("instance_attributes") ?? [])
    .filter((set) => set.first("rule") === null)
    .flatMap((set) => set.elements("nvpair"))
    .find((each) => each.get("name") === "standby");
  return isTrue(pair?.get("value"));
}

function isDown(state: Element | null): boolean {
  return state?.get("expected") === "down" && isZero(state.get("in_ccm"));
}
