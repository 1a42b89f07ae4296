import {
  lastValue,
  type ParsedOptions,
  ToolError,
} from "../../../internal/command-support/crm/mod.ts";
import { ExitCode } from "../../../internal/foundations/base/mod.ts";
import type { Access } from "../../../internal/foundations/cib/mod.ts";
import { Element, escapeAttribute, printXml } from "../../../internal/foundations/xml/mod.ts";

export type AccessStyle = "text" | "color" | "namespace";

/** The style that `cibadmin --show-access` asks for; null without that option. */
export function showAccess(options: ParsedOptions): AccessStyle | null {
  const given = lastValue(options, "show-access");
  if (given === undefined) return null;
  const style = given ?? "auto";
  const known: Record<string, AccessStyle> = {
    auto: process.stdout.isTTY && lastValue(options, "output-as") !== "xml" ? "color" : "text",
    "ns-full": "namespace",
    "ns-simple": "namespace",
    namespace: "namespace",
    color: "color",
    text: "text",
  };
  if (!Object.hasOwn(known, style)) {
    throw new ToolError(ExitCode.USAGE, `Invalid value '${style}' for option '--show-access'`);
  }
  if (lastValue(options, "user") === undefined) {
    throw new ToolError(ExitCode.USAGE, "The supplied command requires -U user specified.");
  }
  return known[style]!;
}

type Rights = (element: Element) => Access;

const NAMESPACES = { write: "writable", read: "readable", deny: "denied" } as const;
const LABELS = { write: "WRITABLE", read: "READABLE", deny: "~DENIED~" } as const;
const COLORS = { write: "\u001b[32m", read: "\u001b[34m", deny: "\u001b[31m" } as const;

/** The CIB with a mark wherever a user's access becomes another. */
export async function accessText(cib: Element, user: string, style: AccessStyle): Promise<string> {
  const { accessOf, accessTo } = await import("../../../internal/foundations/cib/mod.ts");
  const { namedCaller } = await import("../../../internal/host/os/mod.ts");
  const map = accessOf(cib, user, { always: true, groups: namedCaller(user)?.groups ?? [] });
  const rights: Rights = (element) => (map === null ? "write" : accessTo(map, element));
  const marked =
    style === "namespace" ? withNamespaces(cib, rights) : withMarks(cib, rights, style);
  return `<!-- ACLs as evaluated for user ${user} -->\n${marked}`;
}

function withNamespaces(cib: Element, rights: Rights): string {
  const copy = (element: Element, above: Access | null): Element => {
    const access = rights(element);
    const prefix = access === above ? "" : `pcmk-access-${NAMESPACES[access]}:`;
    const children = element.elements().map((child) => copy(child, access));
    return new Element(prefix + element.name, element.attributes.slice(), children);
  };
  const root = copy(cib, null);
  for (const name of Object.values(NAMESPACES))
    root.set(`xmlns:pcmk-access-${name}`, `http://clusterlabs.org/ns/pacemaker/access/${name}`);
  return printXml(root, { pretty: true });
}

function withMarks(cib: Element, rights: Rights, style: AccessStyle): string {
  const lines: string[] = [];
  let last: string | null = null;
  const mark = (element: Element): void => {
    const access = rights(element);
    if (access === last) return;
    last = access;
    lines.push(style === "color" ? COLORS[access] : `vvv---[ ${LABELS[access]} ]---vvv`);
  };
  const walk = (element: Element, indent: string): void => {
    mark(element);
    const attributes = [...element.entries()].map(([n, v]) => ` ${n}="${escapeAttribute(v)}"`);
    const head = `${indent}<${element.name}${attributes.join("")}`;
    const children = element.elements();
    if (children.length === 0) {
      lines.push(`${head}/>`);
      return;
    }
    lines.push(`${head}>`);
    for (const child of children) walk(child, `${indent}  `);
    mark(element);
    lines.push(`${indent}</${element.name}>`);
  };
  walk(cib, "");
  if (style === "color") lines.push("\u001b[0m");
  return `${lines.join("\n")}\n`;
}
