/** `alert config --output-format json|cmd`. */
import { shell } from "../../../foundations/base/mod.ts";
import type { Element } from "../../../foundations/xml/mod.ts";
import { exportNvsets } from "../cib/nvset-data.ts";
import { findSection } from "../cib/sections.ts";
import { pythonJsonPretty } from "../frame/json.ts";
import { statusUnknown } from "../rule/data.ts";

function alertsOf(cib: Element): Element[] {
  return findSection(cib, "alerts")?.elements("alert") ?? [];
}

function setsOf(element: Element): object {
  return {
    meta_attributes: exportNvsets(element, "meta_attributes", statusUnknown),
    instance_attributes: exportNvsets(element, "instance_attributes", statusUnknown),
  };
}

function selectionOf(select: Element | null): object | null {
  if (select === null) return null;
  const has = (kind: string): boolean => select.first(`select_${kind}`) !== null;
  return {
    nodes: has("nodes"),
    fencing: has("fencing"),
    resources: has("resources"),
    attributes: has("attributes"),
    attributes_select: select
      .descendants("attribute")
      .map((attribute) => ({ id: attribute.id, name: attribute.get("name") ?? "" })),
  };
}

export function alertsAsJson(cib: Element): string {
  const alerts = alertsOf(cib).map((alert) => ({
    id: alert.id,
    path: alert.get("path") ?? "",
    description: alert.get("description"),
    recipients: alert.elements("recipient").map((recipient) => ({
      id: recipient.id,
      value: recipient.get("value") ?? "",
      description: recipient.get("description"),
      ...setsOf(recipient),
    })),
    select: selectionOf(alert.first("select")),
    ...setsOf(alert),
  }));
  return pythonJsonPretty({ alerts });
}

/** The words that `alert create` and `alert recipient add` share, after `main` and the id. */
function wordsOf(element: Element, main: "path" | "value"): string[] {
  const pairs = (keyword: string, kind: "instance_attributes" | "meta_attributes"): string[] => {
    const given = exportNvsets(element, kind, statusUnknown)[0]?.nvpairs ?? [];
    return given.length === 0 ? [] : [keyword, ...given.map((p) => `${p.name}=${p.value}`)];
  };
  const description = element.get("description") ?? "";
  return [
    `${main}=${element.get(main) ?? ""}`,
    `id=${element.id}`,
    ...(description === "" ? [] : [`description=${description}`]),
    ...pairs("options", "instance_attributes"),
    ...pairs("meta", "meta_attributes"),
  ];
}

export function alertsAsCommands(cib: Element): string {
  const commands = alertsOf(cib).flatMap((alert) => [
    shell`pcs -- alert create ${wordsOf(alert, "path")}`,
    ...alert
      .elements("recipient")
      .map((each) => shell`pcs -- alert recipient add ${alert.id} ${wordsOf(each, "value")}`),
  ]);
  return commands.join(";\n");
}
