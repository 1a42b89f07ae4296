/** The bans that a change lifts. A replication tool that we do not know may have written one to guard its data. */
import { INFINITY_SCORE, parseScore, shell } from "../../../foundations/base/mod.ts";
import { guardsData, isMoveOrBan } from "../../../foundations/cib/mod.ts";
import type { Element } from "../../../foundations/xml/mod.ts";
import { primaryRole, ruleToText } from "../../pcs/mod.ts";
import { ruleOf } from "../mapping/attributes.ts";
import { type Draft, Place } from "../mapping/place.ts";
import { agentOf } from "../mapping/resources.ts";
import { markOf, readRecord } from "../record.ts";

export interface LiftedBan {
  /** The id of the constraint. */
  id: string;
  resource: string;
  /** `on NODE` or `where RULE`. */
  where: string;
  /** Whether it bans only the promoted role. */
  promoted: boolean;
  /** It bans the promoted role, and no file that was applied has listed it. */
  needsConsent: boolean;
}

interface Ban extends Omit<LiftedBan, "needsConsent"> {
  element: Element;
}

function locationsIn(cib: Element): Element[] {
  return cib.first("configuration")?.first("constraints")?.elements("rsc_location") ?? [];
}

function bansIn(cib: Element): Ban[] {
  return locationsIn(cib).flatMap((element) => {
    const rule = ruleOf(element);
    const read = (name: string): string => rule?.get(name) ?? element.get(name) ?? "";
    if ((parseScore(read("score")) ?? 0) > -INFINITY_SCORE) return [];
    const members = element.descendants("resource_ref").map(({ id }) => id);
    return {
      element,
      id: element.id,
      resource: read("rsc") || read("rsc-pattern") || members.join(", "),
      where: rule === null ? `on ${read("node")}` : `where ${ruleToText(rule)}`,
      promoted: primaryRole(read("role")) === "Promoted",
    };
  });
}

function markOfBan({ resource, where, promoted }: Ban): string {
  return markOf(resource, where, String(promoted));
}

function primitivesIn(cib: Element, id?: string): Element[] {
  const all = cib.first("configuration")?.first("resources");
  const part = id === undefined ? all : all?.byId(id);
  return [...(part?.walk() ?? [])].filter(({ name }) => name === "primitive");
}

/** A ban that goes with its resource is not lifted, unless a new resource of the same agent may take that one's place. */
export function liftedBans(before: Element, after: Element): LiftedBan[] {
  const staying = new Set(bansIn(after).map(markOfBan));
  const recorded = readRecord(before);
  const oldIds = new Set(primitivesIn(before).map(({ id }) => id));
  const present = primitivesIn(after);
  const livesOn = (old: Element): boolean =>
    present.some(
      (each) => each.id === old.id || (!oldIds.has(each.id) && agentOf(each) === agentOf(old)),
    );
  return bansIn(before).flatMap((ban) => {
    if (staying.has(markOfBan(ban))) return [];
    const banned = primitivesIn(before, ban.resource);
    if (banned.length > 0 && !banned.some(livesOn)) return [];
    const { element: _, ...facts } = ban;
    return { ...facts, needsConsent: ban.promoted && !recorded.has(markOfBan(ban)) };
  });
}

/** The marks of the bans of a promoted role that this file lists, or that an earlier one did. */
export function banMarks({ origins }: Draft, after: Element): string[] {
  const recorded = readRecord(after);
  return bansIn(after)
    .filter(({ promoted, element }) => promoted && !isMoveOrBan(element))
    .filter((ban) => origins.has(ban.element) || recorded.has(markOfBan(ban)))
    .map(markOfBan);
}

/** A guard's writer finds it by the name of its resource, so it cannot follow the data to another name. */
export function refuseLostGuards(draft: Draft, before: Element, after: Element): void {
  for (const guard of locationsIn(before).filter(({ id }) => guardsData(id))) {
    const resource = guard.get("rsc") ?? "";
    const left = primitivesIn(after, resource).map(({ id }) => id);
    if (primitivesIn(before, resource).every(({ id }) => left.includes(id))) continue;
    new Place(draft).error(
      `'${resource}' cannot be deleted or renamed now: the constraint '${guard.id}' keeps its outdated data from being promoted. ` +
        `Repair the replication first. If its data are no longer needed, run '${shell`pcs resource delete ${resource}`}'`,
    );
  }
}
