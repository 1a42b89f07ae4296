/** Writing and reading the XML of Pacemaker's messages. */
import { z } from "zod";
import { err, Limits, type Result } from "../../../../foundations/base/mod.ts";
import {
  type Element,
  escapeAttribute,
  parseXml,
  xmlSafe,
} from "../../../../foundations/xml/mod.ts";
import { checked, type Description, type MessageOf } from "../../message-schema.ts";

export type Attributes = Record<string, string | number | boolean | null | undefined>;

/** Schemas of attributes. */
export const word = z.string().max(Limits.nameCharacters);
export const integer = z
  .string()
  .regex(/^-?\d{1,15}$/)
  .transform(Number);
export const orZero = integer.default(0);

/** An element as text, without the attributes that have no value. `inner` is XML already. */
export function tag(name: string, attributes: Attributes = {}, inner = ""): string {
  let start = name;
  for (const [key, value] of Object.entries(attributes)) {
    if (value != null) start += ` ${key}="${escapeAttribute(xmlSafe(String(value)))}"`;
  }
  return inner === "" ? `<${start}/>` : `<${start}>${inner}</${name}>`;
}

const COMMENT_OR_CDATA = /<!--(.*?)-->|<!\[CDATA\[.*?\]\]>/gs;

/** A whole message. Our CIB may hold what Pacemaker's parser refuses, such as `--` in a comment. */
export function messageText(name: string, attributes: Attributes, inner: string): string {
  const wellFormed = xmlSafe(inner).replace(COMMENT_OR_CDATA, (all, comment?: string) =>
    comment === undefined ? all : `<!--${comment.replace(/-(?=-|$)/g, "- ")}-->`,
  );
  return tag(name, attributes, wellFormed);
}

const CONTROL_REFERENCE = /&#x0*(?:[0-8BCEF]|1[0-9A-F]);/gi;
const AGENT_TEXTS = ["lrmd_rsc_exit_reason", "lrmd_rsc_output"];
const AFTER_AGENT_TEXT = /" lrmd_(?:rsc_output|remote_msg_id)="/;
const UNESCAPED = /["<]|&(?!(?:amp|lt|gt|quot|#x[0-7][0-9A-F]);)/g;

/** Pacemaker passes on whatever an agent prints, also what XML cannot hold. */
export function parseMessage(payload: string): Result<Element> {
  if (payload === "") return err("it is empty, damaged or too large");
  const text = xmlSafe(payload).replace(CONTROL_REFERENCE, "\ufffd");
  const first = parseXml(text);
  const parsed = first.ok ? first : parseXml(AGENT_TEXTS.reduce(escapeAnew, text));
  return parsed.ok ? parsed : err(parsed.error.message);
}

/** After a byte that is no UTF-8, Pacemaker leaves the next few unescaped. Only what follows ends such a value. */
function escapeAnew(text: string, name: string): string {
  const opening = ` ${name}="`;
  const from = text.indexOf(opening) + opening.length;
  const length = from < opening.length ? -1 : text.slice(from).search(AFTER_AGENT_TEXT);
  if (length < 0) return text;
  const value = text.slice(from, from + length).replace(UNESCAPED, (odd) => escapeAttribute(odd));
  return text.slice(0, from) + value + text.slice(from + length);
}

/** The attributes of several elements together; a later one's win. */
export function attributesOf(...elements: (Element | null | undefined)[]): Record<string, string> {
  return Object.fromEntries(elements.flatMap((element) => [...(element?.entries() ?? [])]));
}

/** The attributes as the table describes them for that kind of message. */
export function readAs<Table extends readonly Description[]>(
  table: Table,
  kind: string | null,
  attributes: Record<string, string>,
): Result<MessageOf<Table>> {
  const described = table.find(({ name }) => name === kind);
  if (described === undefined) return err("its kind is unknown to this version");
  const read = checked(described.schema, { ...attributes, kind }) as Result<MessageOf<Table>>;
  return read.ok ? read : err(`${kind}: ${read.error}`);
}

/** What only muster reads: JSON in an element that Pacemaker passes over. */
export function extension(value: object): string {
  const json = JSON.stringify(value)
    .replaceAll("]]>", "]]\\u003e")
    .replaceAll("&#", "&\\u0023")
    .replace(/[\ufffe\uffff]/g, (odd) => `\\u${odd.charCodeAt(0).toString(16)}`);
  return `<muster><![CDATA[${json}]]></muster>`;
}

export function extensionOf(message: Element): string | undefined {
  return message.first("muster")?.text;
}
