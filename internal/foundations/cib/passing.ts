import type { Element } from "../xml/mod.ts";
import { applyStopsIn } from "./apply-stop.ts";
import { sameElement } from "./compare.ts";
import { jobBansIn } from "./job-bans.ts";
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
