/** The ban with which `muster node lost` keeps a copy that may lack writes from being promoted. */
import { Element } from "../xml/mod.ts";
import { sanitizeId } from "./ids.ts";
import { roleInSchema } from "./upgrade/mod.ts";

/** The id begins like those of `pcs resource ban`, so that every release takes it for passing state. */
const WITHHELD = /^cli-ban-.+-may-lack-writes$/;

export function isWithheldPromotion({ name, id }: Element): boolean {
  return name === "rsc_location" && WITHHELD.test(id);
}

export function withheldPromotionsIn(cib: Element): Element[] {
  return (
    cib.first("configuration")?.first("constraints")?.elements().filter(isWithheldPromotion) ?? []
  );
}

export function withholdPromotion(cib: Element, clone: string, node: string): void {
  const id = sanitizeId(`cli-ban-${clone}-on-${node}-may-lack-writes`);
  const constraints = cib.ensure("configuration").ensure("constraints");
  const ban = { id, rsc: clone, role: roleInSchema(cib, "Promoted"), node, score: "-INFINITY" };
  if (constraints.child("rsc_location", id) === null)
    constraints.append(new Element("rsc_location", ban));
}
