import { XMLParser } from "fast-xml-parser";
import { Limits } from "../../internal/foundations/base/mod.ts";

/** Attributes are `@name`, always text; children are lists, so that one looks like many. */
export function cibJson(xml: string): object {
  return new XMLParser({
    ignoreAttributes: false,
    attributeNamePrefix: "@",
    parseTagValue: false,
    trimValues: false,
    htmlEntities: true,
    maxNestedTags: Limits.xmlDepth,
    isArray: (name, _path, _isLeaf, isAttribute) => !isAttribute && name !== "cib",
  }).parse(xml.replace(/>\s+(?=<|$)/g, ">"));
}
