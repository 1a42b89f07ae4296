import { out } from "../../../internal/command-support/program/mod.ts";
import { Element } from "../../../internal/foundations/xml/mod.ts";
import { clusterStatusXml } from "../../../internal/reports/crm-output/mod.ts";
import { reportOn } from "./render.ts";
import type { MonitorRequest } from "./request.ts";
import { takeSnapshot } from "./source.ts";

/** Exit codes of a Nagios plugin. */
const STATES = { OK: 0, WARN: 1, CRIT: 2 };

function print(state: keyof typeof STATES, text: string): number {
  out(`CLUSTER ${state}: ${text}\n`);
  return STATES[state];
}

function counted(count: number, noun: string): string {
  return `${count} ${noun}${count === 1 ? "" : "s"}`;
}

/**
 * `crm_mon -s` of Pacemaker 2.1. It has no successor, and so prints no warning: a monitor would show
 * that in the place of the state.
 */
export async function printSimpleStatus(request: MonitorRequest): Promise<number> {
  const snapshot = await takeSnapshot();
  if (!snapshot.ok) return print("CRIT", snapshot.message);
  const status = new Element("crm_mon", {}, clusterStatusXml(reportOn(snapshot.value, request)));
  const summary = (name: string, attribute: string): string | null =>
    status.first("summary")?.first(name)?.get(attribute) ?? null;
  const nodes = status.first("nodes")?.elements("node") ?? [];
  const having = (state: string): Element[] => nodes.filter((node) => stateOf(node) === state);
  const troubles = [
    summary("current_dc", "present") === "true" ? "" : "No DC",
    having("offline")
      .map((node) => `offline node: ${node.get("name")}`)
      .join(" "),
  ].filter((text) => text !== "");
  if (troubles.length > 0) return print("WARN", troubles.join(", "));
  const instances = Number(summary("resources_configured", "number"));
  const parts = [
    `${counted(having("online").length, "node")} online`,
    ...["standby", "maintenance"]
      .filter((state) => having(state).length > 0)
      .map((state) => counted(having(state).length, `${state} node`)),
    `${counted(instances, "resource instance")} configured`,
  ];
  return print("OK", parts.join(", "));
}

function stateOf(node: Element): string {
  if (node.get("online") !== "true") return "offline";
  return ["standby", "maintenance"].find((state) => node.get(state) === "true") ?? "online";
}
