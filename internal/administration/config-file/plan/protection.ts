/** What protects the cluster, and so is not taken away unasked. */

import { unpackStatus } from "../../../engine/scheduler/mod.ts";
import type { LocalTime } from "../../../foundations/base/mod.ts";
import { connectsToRemote, primitivesWithData } from "../../../foundations/cib/mod.ts";
import type { Element } from "../../../foundations/xml/mod.ts";
import { fenceTargets } from "../../../reports/status/mod.ts";

/** The nodes that have fencing before a change, and none after it. Passing failures do not count. */
export function unfencedNodes(before: Element, after: Element, time: LocalTime): string[] {
  const nodesOf = (cib: Element, withFencing: boolean): string[] => {
    const configured = cib.clone();
    for (const state of configured.ensure("status").elements()) state.remove();
    const working = unpackStatus(configured, time);
    return fenceTargets(working, []).flatMap(({ node, fenceable }) =>
      (working.config.fencingEnabled && fenceable !== "no") === withFencing ? node : [],
    );
  };
  const bare = nodesOf(after, false);
  return bare.length === 0 ? [] : nodesOf(before, true).filter((node) => bare.includes(node));
}

/** The resources with data that a change adds to a stateless cluster, or whose cluster it makes stateless. */
export function newUnfencedData(before: Element, after: Element, time: LocalTime): string[] {
  const idsIn = (cib: Element): string[] => {
    const ids = primitivesWithData(cib).map(({ id }) => id);
    return ids.length > 0 && unpackStatus(cib, time).config.stateless ? ids : [];
  };
  const [was, is] = [idsIn(before), idsIn(after)];
  return is.filter((id) => !was.includes(id));
}

/** The ids of fence devices and remote nodes, of what contains them, and of the tags and constraints that name nothing else. */
export function equipmentIn(configuration: Element): Set<string> {
  const ids = new Set<string>();
  const resources = configuration.ensure("resources");
  for (const each of [...resources.elements("template"), ...resources.descendants("primitive")]) {
    if (
      each.get("class") === "stonith" ||
      connectsToRemote(each) ||
      ids.has(each.get("template") ?? "")
    )
      for (let part = each; part !== resources; part = part.parent!) ids.add(part.id);
  }
  for (const each of ["tags", "constraints"].flatMap(
    (name) => configuration.first(name)?.elements() ?? [],
  )) {
    const named = [
      ...["rsc", "with-rsc", "first", "then"].flatMap((name) => each.get(name) ?? []),
      ...[...each.elements("obj_ref"), ...each.descendants("resource_ref")].map(({ id }) => id),
    ];
    if (named.length > 0 && named.every((id) => ids.has(id))) ids.add(each.id);
  }
  return ids;
}
