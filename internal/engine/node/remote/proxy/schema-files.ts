/** Pacemaker's daemon asks for the schemas that are newer than its own, and stores them for its tools. */
import { grammarsBetween, schemaNumber } from "../../../../foundations/cib/mod.ts";
import { type Element, printXml } from "../../../../foundations/xml/mod.ts";
import { tag } from "../lrmd/xml.ts";

/** Every daemon that asks has this one. */
const OLDEST_ASKER = 309;

/** None beyond the CIB's own: the tools would want to upgrade to it, and we have no XSLT for them. */
export function schemaFiles(newestThere: string, cib: Element): string {
  const after = Math.max(schemaNumber(newestThere) ?? Infinity, OLDEST_ASKER);
  const last = schemaNumber(cib.get("validate-with")) ?? 0;
  const schemas = grammarsBetween(after, last).map(([version, grammar]) => {
    const file = tag("file", { path: `${version}.rng` }, `<![CDATA[${printXml(grammar)}]]>`);
    return tag("schema", { version }, file);
  });
  return tag("schemas", {}, schemas.join(""));
}
