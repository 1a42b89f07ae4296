/** Reads and prints YAML. */
import {
  Document,
  isAlias,
  isMap,
  isNode,
  isPair,
  isScalar,
  isSeq,
  LineCounter,
  type Node,
  parseDocument,
  visit,
  type YAMLError,
} from "yaml";
import { err, Limits, ok, type Result } from "../../../foundations/base/mod.ts";
import type { Data, Path, Remark } from "./data.ts";

export interface ParsedYaml {
  /** Texts, lists and mappings; null where a key has no value. */
  data: unknown;
  /** The line of the last part of a path that the file has. */
  lineOf(path: Path): number;
}

const ADVICE: Partial<Record<YAMLError["code"], string>> = {
  TAB_AS_INDENT: "this line is indented with a tab; YAML takes only spaces",
  MULTIPLE_DOCS: "a second document begins here; join the documents into one",
  BLOCK_AS_IMPLICIT_KEY:
    "check the indentation of this line and the next, and put a value that contains ': ' in quotes",
  TAG_RESOLVE_FAILED: "tags are not supported; put a value that begins with '!' in quotes",
  MULTILINE_IMPLICIT_KEY: "expected 'key: value' on this line, with a space after the colon",
};
const NO_BREAK_SPACE = "this line has a no-break space; replace it with a plain space";

/** The parser does not name what comes along when a text is copied from a web page. */
function adviceFor({ code, message }: YAMLError, line: string): string {
  if (/^\s*```/.test(line)) return "this line is a Markdown code fence; delete it";
  if (/(^[ -]*|:)\u00a0/.test(line)) return NO_BREAK_SPACE;
  return ADVICE[code] ?? message;
}

export function parseYaml(text: string): Result<ParsedYaml, Remark[]> {
  const lineCounter = new LineCounter();
  const document = parseDocument(text, {
    schema: "failsafe",
    merge: true,
    // Checked below, where the message can name the key and both lines.
    uniqueKeys: false,
    prettyErrors: false,
    lineCounter,
  });
  const lineAt = (offset: number): number => lineCounter.linePos(offset).line;
  const refusal = (line: number, message: string): Remark => ({
    severity: "error",
    path: [],
    line,
    message,
  });
  // What follows the first syntax error is mostly its consequence.
  const [fault] = [...document.errors, ...document.warnings];
  if (fault !== undefined) {
    const line = lineAt(fault.pos[0]);
    return err([refusal(line, adviceFor(fault, text.split("\n")[line - 1] ?? ""))]);
  }
  const mistakes = checkNodes(document, (node) => lineAt(node.range?.[0] ?? 0));
  if (mistakes.length > 0) return err(mistakes.map(([line, message]) => refusal(line, message)));
  try {
    const data: unknown = document.toJS({ maxAliasCount: Limits.configFileAliases });
    return ok({ data, lineOf: (path) => lineAt(offsetOf(document, path)) });
  } catch (error) {
    return err([refusal(1, (error as Error).message)]);
  }
}

/** Finds duplicate keys and broken aliases, and turns each missing value into null. */
function checkNodes(document: Document, lineOf: (node: Node) => number): [number, string][] {
  const mistakes: [number, string][] = [];
  const anchors = new Map<string, Node>();
  const sizes = new Map<unknown, number>();
  let expanded = 0;
  visit(document, {
    Node(_, node, ancestors) {
      if (isAlias(node)) {
        const target = anchors.get(node.source);
        if (target === undefined || ancestors.includes(target)) {
          const advice = "put a value that begins with '*' in quotes";
          mistakes.push([
            lineOf(node),
            `no anchor '&${node.source}' is defined above this line; ${advice}`,
          ]);
          return undefined;
        }
        sizes.set(node, sizeOf(target, sizes));
        expanded += sizes.get(node)!;
        if (expanded <= Limits.configFileAliases) return undefined;
        mistakes.push([
          lineOf(node),
          `the aliases up to here expand to more than ${Limits.configFileAliases} keys and values; use 'templates' or defaults for what many resources share`,
        ]);
        return visit.BREAK;
      }
      if (node.anchor !== undefined) anchors.set(node.anchor, node);
      if (isScalar(node) && node.type === "PLAIN" && /^(|~|null)$/.test(node.source ?? ""))
        node.value = null;
      if (isMap(node)) mistakes.push(...keyMistakes(node.items, lineOf, lineOf(node)));
      return undefined;
    },
  });
  return mistakes;
}

/** The number of nodes with all aliases expanded. `known` has the sizes of the aliases above. */
function sizeOf(node: unknown, known: ReadonlyMap<unknown, number>): number {
  if (isPair(node)) return sizeOf(node.key, known) + sizeOf(node.value, known);
  if (!isMap(node) && !isSeq(node)) return known.get(node) ?? 1;
  return node.items.reduce<number>((sum, item) => sum + sizeOf(item, known), 1);
}

function* keyMistakes(
  pairs: readonly { key: unknown }[],
  lineOf: (node: Node) => number,
  firstLine: number,
): Iterable<[number, string]> {
  const seen = new Map<string, number>();
  for (const { key } of pairs) {
    if (!isScalar(key)) {
      yield [firstLine, "a key must be a word; put a value that begins with '{{' in quotes"];
      continue;
    }
    const name = key.source ?? "";
    const first = seen.get(name);
    if (first !== undefined) yield [lineOf(key), `'${name}' is already set in line ${first}`];
    else if (name === "__proto__") yield [lineOf(key), `'${name}' cannot be used as a name`];
    else if (name.includes("\u00a0")) yield [lineOf(key), NO_BREAK_SPACE];
    seen.set(name, first ?? lineOf(key));
  }
}

function offsetOf(document: Document, path: Path): number {
  let node: unknown = document.contents;
  let offset = 0;
  for (const step of path) {
    const pair = isMap(node)
      ? node.items.find(({ key }) => isScalar(key) && key.source === step)
      : undefined;
    node = isSeq(node) ? node.items[Number(step)] : pair?.value;
    const start = pair?.key ?? node;
    if (!isNode(start)) break;
    offset = start.range?.[0] ?? offset;
  }
  return offset;
}

/** Lists of words, and mappings in a list, stand on one line if they are at most this long. */
const ONE_LINE_CHARACTERS = 90;

/** Other programs may read the file too, so what they would take for another type is quoted. */
export function printYaml(data: Data): string {
  const document = new Document(data, unquoted, {
    compat: "yaml-1.1",
    aliasDuplicateObjects: false,
  });
  visit(document, {
    Collection(key, node) {
      const isReference = isMap(node) && node.items.length === 1 && node.has("env");
      node.flow =
        (typeof key === "number" || isSeq(node) || isReference) &&
        node.items.every((item) => isScalar(isSeq(node) ? item : pairValue(item))) &&
        JSON.stringify(node).length <= ONE_LINE_CHARACTERS;
    },
  });
  return document.toString({ lineWidth: 0, flowCollectionPadding: false });
}

function pairValue(pair: unknown): unknown {
  return (pair as { value: unknown }).value;
}

function unquoted(_key: unknown, value: unknown): unknown {
  if (value === "true" || value === "false") return value === "true";
  return typeof value === "string" && /^(0|-?[1-9]\d{0,14})$/.test(value) ? Number(value) : value;
}
