export { xmlSafe } from "./characters.ts";
export { declaringUtf8, decodeXml } from "./decode.ts";
export { isXmlName, parseXml, type XmlError } from "./parse.ts";
export { escapeAttribute, escapeText, type PrintOptions, printXml } from "./print.ts";
export { Comment, cloneNode, Element, type Node, Text } from "./tree.ts";
export { XPathLimitError } from "./xpath/budget.ts";
export { evaluateXPath, findAttributes, findXPath, mayEndInAttribute } from "./xpath/find.ts";
export { xpathLiteral } from "./xpath/literal.ts";
