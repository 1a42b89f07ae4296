import { parseBoolean } from "../../../foundations/base/mod.ts";
import type { Element } from "../../../foundations/xml/mod.ts";
import { error, type Report } from "../frame/report.ts";

/** Attributes for which the schema allows fewer spellings of a boolean than Pacemaker does elsewhere. */
const STRICT_ATTRIBUTES = new Map([
  ["op", ["enabled", "record-pending"]],
  ["resource_set", ["require-all", "sequential"]],
  ["rsc_order", ["require-all", "symmetrical"]],
]);

/** Names each `yes`, `off` or the like for which the schema refuses this CIB. */
export function checkSchemaBooleans(cib: Element): Report[] {
  return [...cib.walk()].flatMap((element) =>
    (STRICT_ATTRIBUTES.get(element.name) ?? []).flatMap((name) => {
      const value = element.get(name) ?? "";
      const meant = parseBoolean(value);
      if (meant === null || /^(true|false|1|0)$/.test(value)) return [];
      return error(`'${value}' is not a valid ${name} value, use '${meant}'`);
    }),
  );
}
