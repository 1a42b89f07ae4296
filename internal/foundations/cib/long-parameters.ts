/**
 * Values that would keep an agent from being started, since they reach it as environment variables;
 * and names of resources that are too long for the tools' requests.
 */
import { ExitCode, Limits } from "../base/mod.ts";
import type { Element } from "../xml/mod.ts";
import type { CibFailure } from "./failure.ts";

/** Linux's limit for one variable: name, `=`, value and a closing zero. */
const VARIABLE_BYTES = 128 * 1024;
const META_PREFIX = "OCF_RESKEY_CRM_meta_";
const SECTIONS = ["resources", "rsc_defaults", "op_defaults", "alerts"];
const E2BIG = -7;

const RESOURCES = ["primitive", "group", "clone", "master", "bundle"];
const LONG_QUOTED_WORD = new RegExp(`["'][^"'\\s]{${Limits.nameCharacters + 1}}`);

/** False when this XML text cannot hold a value or a name that is too long. */
export function mayHoldTooLong(xml: string): boolean {
  return mayBeTooLong(xml.length) || LONG_QUOTED_WORD.test(xml);
}

function mayBeTooLong(characters: number): boolean {
  return 3 * characters + META_PREFIX.length + 2 > VARIABLE_BYTES;
}

/** A sentence for each value or resource name that is too long. */
export function longParameters(cib: Element): string[] {
  const found: string[] = [];
  const check = (owner: string, prefix: string, name: string, value: string): void => {
    if (!mayBeTooLong(name.length + value.length)) return;
    const [size, most] = [bytes(value), VARIABLE_BYTES - bytes(`${prefix}${name}=`) - 1];
    if (size <= most) return;
    found.push(
      `The value of '${name.slice(0, 100)}' in '${owner}' has ${size} bytes, but an agent can be ` +
        `given ${Math.max(0, most)} at most: put it in a file and pass the file's name`,
    );
  };
  const visit = (element: Element, owner: string, prefix: string): void => {
    if (RESOURCES.includes(element.name) && element.id.length > Limits.nameCharacters) {
      found.push(
        `The name of resource '${element.id.slice(0, 40)}...' has ${element.id.length} characters, ` +
          `but ${Limits.nameCharacters} are allowed at most: choose a shorter name`,
      );
    }
    // Only OCF agents get their parameters this way.
    if ((element.get("class") ?? "ocf") !== "ocf") return;
    if (element.name === "op")
      for (const [name, value] of element.entries()) check(owner, META_PREFIX, name, value);
    for (const child of element.elements()) {
      if (child.name === "nvpair")
        check(owner, prefix, child.get("name") ?? "", child.get("value") ?? "");
      else if (child.name === "meta_attributes") visit(child, owner, META_PREFIX);
      else if (child.name === "instance_attributes") visit(child, owner, prefix);
      else visit(child, child.get("id") ?? owner, prefix);
    }
  };
  for (const name of SECTIONS) {
    const section = cib.first("configuration")?.first(name);
    if (section != null) visit(section, name, name === "alerts" ? "" : "OCF_RESKEY_");
  }
  return found;
}

/** Refuses a change that brings such a value. One that was there keeps no other change out. */
export function refuseLongParameters(cib: Element, before: Element): CibFailure | null {
  const now = longParameters(cib);
  const known = now.length === 0 ? [] : longParameters(before);
  const message = now.find((text) => !known.includes(text));
  return message === undefined ? null : { code: ExitCode.CONFIG, message, legacy: E2BIG };
}

function bytes(text: string): number {
  return new TextEncoder().encode(text).length;
}
