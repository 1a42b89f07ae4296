import { parseCheckAttribute, statesOf } from "../../../foundations/cib/mod.ts";
import type { Element } from "../../../foundations/xml/mod.ts";
import { parseReport } from "../../health/mod.ts";
import { attributesOf } from "../group/condition-events.ts";

/**
 * The node that runs the built-in alert. That is the DC, unless it has lost the network of an address and another
 * member has not. The DC's messages would then probably wait for the repair.
 * A node of 0.4.0 reports no network, and never stands in.
 */
export function senderOf(cib: Element, dc: string, members: string[]): string {
  const statesOn = (node: string): string[] => {
    const state = statesOf(cib).find((each) => each.get("uname") === node);
    return [...attributesOf(state)].flatMap(([name, value]) => {
      const of = parseCheckAttribute(name);
      return of?.isReport && of.kind === "network" ? parseReport(value ?? "").state : [];
    });
  };
  if (!statesOn(dc).includes("failing")) return dc;
  const isConnected = (node: string): boolean =>
    statesOn(node).length > 0 && !statesOn(node).includes("failing");
  return members.toSorted().find(isConnected) ?? dc;
}
