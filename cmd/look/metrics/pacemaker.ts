/** ha_cluster_exporter's `pacemaker` metrics, from the XML that crm_mon would give it. */

import type { WorkingSet } from "../../../internal/engine/scheduler/mod.ts";
import {
  INFINITY_SCORE,
  parseScore,
  withoutInstance,
} from "../../../internal/foundations/base/mod.ts";
import { shownAttribute } from "../../../internal/foundations/secrets/mod.ts";
import type { Element } from "../../../internal/foundations/xml/mod.ts";
import { localOffset } from "../../../internal/host/os/mod.ts";
import {
  attributesXml,
  historyXml,
  nodesXml,
  resourcesXml,
  timeTexts,
} from "../../../internal/reports/crm-output/mod.ts";
import { metric, type Sample } from "../../../internal/reports/status/mod.ts";

const PREFIX = "ha_cluster_pacemaker";
const NODE_FLAGS = [
  "online",
  "standby",
  "standby_onfail",
  "maintenance",
  "pending",
  "unclean",
  "shutdown",
  "expected_up",
  "is_dc",
];
const RESOURCE_FLAGS = ["active", "orphaned", "blocked", "failed", "failure_ignored"];

const text = (element: Element | null, name: string): string => element?.get(name) ?? "";

export function pacemakerMetrics(working: WorkingSet): string {
  const { cib, config } = working;
  const resources = resourcesXml(working, { inactive: true })?.descendants("resource") ?? [];
  const attributes = attributesXml(working, {})?.descendants("attribute") ?? [];
  const histories =
    historyXml(working, {}, timeTexts(localOffset), true)?.descendants("resource_history") ?? [];
  const ofHistory = (value: (entry: Element) => number): Sample[] =>
    histories.map((entry) => [
      { node: text(entry.parent, "name"), resource: entry.id },
      value(entry),
    ]);
  // The exporter reads this local time as UTC.
  const written = Date.parse(`${text(cib, "cib-last-written")} UTC`) / 1000;
  return [
    metric(
      `${PREFIX}_config_last_change`,
      "When the configuration was written",
      [[{}, written]],
      "counter",
    ),
    metric(`${PREFIX}_stonith_enabled`, "1 if fencing is on", [[{}, config.fencingEnabled]]),
    metric(`${PREFIX}_maintenance_mode_enabled`, "1 in maintenance mode", [
      [{}, config.maintenanceMode],
    ]),
    metric(
      `${PREFIX}_nodes`,
      "1 if the node has this status",
      nodesXml(working, {}).elements().flatMap(ofNode),
    ),
    metric(`${PREFIX}_node_attributes`, "Attributes, as labels", attributes.map(ofAttribute)),
    metric(
      `${PREFIX}_resources`,
      "1 if the resource has this status",
      resources.flatMap(ofResource),
    ),
    metric(
      `${PREFIX}_fail_count`,
      "Failures on the node",
      ofHistory((entry) => score(entry, "fail-count")),
    ),
    metric(
      `${PREFIX}_migration_threshold`,
      "The migration-threshold of the resource",
      ofHistory((entry) => Number(entry.get("migration-threshold"))),
    ),
    metric(
      `${PREFIX}_location_constraints`,
      "The constraint's score",
      cib.descendants("rsc_location").map(ofLocation),
    ),
  ].join("");
}

function score(element: Element, name: string): number {
  const value = parseScore(text(element, name)) ?? 0;
  return Math.abs(value) >= INFINITY_SCORE ? value * Infinity : value;
}

function ofNode(node: Element): Sample[] {
  const labels = { node: text(node, "name"), type: text(node, "type") };
  return NODE_FLAGS.map((flag) => [
    { ...labels, status: flag.replace("is_", "") },
    node.get(flag) === "true",
  ]);
}

function ofAttribute(pair: Element): Sample {
  const name = text(pair, "name");
  const value = shownAttribute(name, text(pair, "value"));
  return [{ node: text(pair.parent, "name"), name, value }, 1];
}

function ofResource(resource: Element): Sample[] {
  const labels = {
    node: text(resource.elements("node").at(-1) ?? null, "name"),
    resource: resource.id,
    role: text(resource, "role").toLowerCase(),
    managed: text(resource, "managed"),
    agent: text(resource, "resource_agent"),
    group: withoutInstance(text(resource.ancestor("group"), "id")),
    clone: text(resource.ancestor("clone") ?? resource.ancestor("bundle"), "id"),
  };
  return RESOURCE_FLAGS.map((status) => [{ ...labels, status }, resource.get(status) === "true"]);
}

function ofLocation(location: Element): Sample {
  const labels = {
    constraint: location.id,
    node: text(location, "node"),
    resource: text(location, "rsc"),
    role: text(location, "role").toLowerCase(),
  };
  return [labels, score(location, "score")];
}
