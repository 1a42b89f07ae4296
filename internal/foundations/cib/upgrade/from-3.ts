import type { Element } from "../../xml/mod.ts";
import { mergeLifetimes } from "./lifetimes.ts";
import { tidyNames, unifyPairs } from "./pairs.ts";
import { resolveReferences, restoreReferences } from "./references.ts";
import { modernizeResources, splitLocations } from "./resources.ts";
import { dropUnsupported } from "./unsupported.ts";
import type { UpgradeRemark } from "./upgrade.ts";

const CHECK_ACLS =
  'CIB syntax changes may invalidate ACLs that use "xpath". It is strongly recommended to run ' +
  '"cibadmin --upgrade" and then examine the updated CIB carefully to ensure ACLs still match the desired intent.';

/** Turns a 3.x CIB into a 4.0 one, in place. The order of the steps is observable in the result. */
export function upgradeFrom3(cib: Element, onRemark: (remark: UpgradeRemark) => void): void {
  const warn = (text: string) => onRemark({ level: "warning", text });
  const copies = resolveReferences(cib);
  tidyNames(cib, warn);
  unifyPairs(cib);
  modernizeResources(cib);
  splitLocations(cib, copies);
  mergeLifetimes(cib, copies, warn);
  dropUnsupported(cib, onRemark);
  restoreReferences(cib, copies);
  if (cib.descendants("acl_permission").some((each) => each.has("xpath"))) warn(CHECK_ACLS);
}
