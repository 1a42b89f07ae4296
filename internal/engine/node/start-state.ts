import { isTrue } from "../../foundations/base/mod.ts";
import { Element } from "../../foundations/xml/mod.ts";
import { type CibChange, nodeEntry } from "../controller/mod.ts";

export const START_STATE = "PCMK_node_start_state";

/** What puts a node that joins into standby, or out of it, as its PCMK_node_start_state says. */
export function startStateChanges(
  cib: Element,
  node: { uuid: string; name: string; remote?: boolean },
  state: string | undefined,
): CibChange[] {
  const wanted = state?.toLowerCase();
  if (wanted !== "standby" && wanted !== "online") return [];
  const value = String(wanted === "standby");
  const before = standbyPair(cib, node.uuid);
  if (before?.get("value") === value) return [];
  const setId = before?.parent?.id ?? `nodes-${node.uuid}`;
  const pair = new Element("nvpair", {
    id: before?.id ?? `${setId}-standby`,
    name: "standby",
    value,
  });
  const changed = nodeEntry(cib, node);
  changed.append(new Element("instance_attributes", { id: setId }, [pair]));
  if (node.remote === true) changed.set("type", "remote");
  return [
    {
      operation: "modify",
      scope: "nodes",
      input: new Element("nodes", {}, [changed]),
      allowCreate: true,
    },
  ];
}

/** Whether a change has taken the node out of the state that it started in. */
export function leavesStartState(
  before: Element,
  after: Element,
  uuid: string,
  state: string | undefined,
): boolean {
  const isIn = (cib: Element): boolean =>
    state?.toLowerCase() === (isTrue(standbyPair(cib, uuid)?.get("value")) ? "standby" : "online");
  return isIn(before) && !isIn(after);
}

function standbyPair(cib: Element, uuid: string): Element | undefined {
  const entry = cib.first("configuration")?.first("nodes")?.byId(uuid, "node");
  return (entry?.elements("instance_attributes") ?? [])
    .flatMap((set) => set.elements("nvpair"))
    .find((pair) => pair.get("name") === "standby");
}
