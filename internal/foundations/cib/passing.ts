import type { Element } from "../xml/mod.ts";
import { applyStopsIn } from "./apply-stop.ts";
import { sameElement } from "./compare.ts";
import { jobBansIn } from "./job-bans.ts";
import { TEMPORARY_CLIENT } from "./program-state.ts";
import { withheldPromotionsIn } from "./withheld.ts";

function passingIn(cib: Element): Element[] {
  return [jobBansIn(cib), applyStopsIn(cib), withheldPromotionsIn(cib)].flat();
}

/** Whether two configurations differ only in what a command writes for a while. Nobody would miss such a change. */
export function isPassingChange(before: Element, after: Element): boolean {
  if (passingIn(before).length + passingIn(after).length === 0) return false;
  const [old, now] = [before, after].map((cib) => {
    const copy = cib.clone();
    for (const each of passingIn(copy)) each.remove();
    return copy.ensure("configuration");
  });
  return sameElement(old!, now!);
}

/** Whether a command wrote this version only as a step: the constraint of a move, or the stop of a restart or deletion. */
export function isTemporary(cib: Element): boolean {
  return cib.get("update-client")?.endsWith(TEMPORARY_CLIENT) === true;
}

/** Whether the configuration is again as before such a step. A restart leaves an empty set behind. */
export function endsTemporaryChange(before: Element, after: Element): boolean {
  const [old, now] = [before, after].map((cib) => {
    const copy = cib.first("configuration")!.clone();
    for (const set of copy.descendants("meta_attributes"))
      if (set.elements().length === 0) set.remove();
    return copy;
  });
  return sameElement(old!, now!);
}
