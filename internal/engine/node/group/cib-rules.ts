import {
  type ApplyOptions,
  authorizeChange,
  CibFailures,
  readableCib,
  upgradeCib,
  validateShared,
} from "../../../foundations/cib/mod.ts";
import { type Element, findXPath } from "../../../foundations/xml/mod.ts";
import { firstEditionAllows } from "./first-edition-rights.ts";

/**
 * Counts the editions of the rules by which a change is judged. All members must judge alike, or
 * their copies part: they go by the oldest edition among them. An offer without one has the first.
 */
export const RULES_EDITION = 2;

/** What the cluster's CIB must satisfy: its schema, and the rights of whoever changes it. */
export const cibRules: ApplyOptions = {
  validate: (cib) => (validateShared(cib) === null ? null : CibFailures.schemaValidation),
  authorize: authorizeChange,
  readable: readableCib,
  keepsXmlLimits: true,
  upgrade: (cib) => upgradeCib(cib),
};

/** As version 0.1.0 judges: without groups, and with an XPath that sees everything at any cost. */
export const firstEdition: ApplyOptions = {
  ...cibRules,
  believesScope: true,
  validate: (cib) =>
    validateShared(cib) === null && !hasNormalNode(cib) && !hasDefaultRequires(cib)
      ? null
      : CibFailures.schemaValidation,
  upgrade: (cib) => upgradeCib(cib, undefined, { firstEdition: true }),
  movesAside: false,
  keepsXmlLimits: false,
  deletesSections: true,
  select: (cib, xpath) => findXPath(cib, xpath, { unbounded: true }) ?? [],
  authorize: (before, after, user) =>
    firstEditionAllows(before, after, user) ? null : CibFailures.accessDenied,
};

/** Version 0.1.0 refuses that default of operations in the schemas 3.x. */
function hasDefaultRequires(cib: Element): boolean {
  if (!cib.get("validate-with")?.startsWith("pacemaker-3.")) return false;
  const pairs = cib.first("configuration")?.first("op_defaults")?.descendants("nvpair") ?? [];
  return pairs.some((pair) => pair.has("id") && pair.get("name") === "requires");
}

/** Version 0.1.0 knows that type of node in the oldest schema only. */
function hasNormalNode(cib: Element): boolean {
  if (["none", "pacemaker-1.0"].includes(cib.get("validate-with") ?? "")) return false;
  const nodes = cib.first("configuration")?.first("nodes")?.elements("node") ?? [];
  return nodes.some((node) => node.get("type")?.trim() === "normal");
}
