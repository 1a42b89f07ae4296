/** What a change of the configuration did, for the log. */
import { jobOfBan, readJobBan, sameElement } from "../cib/mod.ts";
import { english, messageKey, say } from "../messages/mod.ts";
import { isSecretSetting, lineWithoutSecrets } from "../secrets/mod.ts";
import type { Element } from "../xml/mod.ts";
import { editMessage, hasSameDetail, isResource, isSetting, wordingOf } from "./wording.ts";

const MOST_EDITS = 10;
const LONGEST_EDIT = 200;
/** A time, a boolean or an IP address. */
const PLAIN_VALUE = /^(\d{1,5}(ms|s|min|h)|true|false|yes|no|on|off|\d+(\.\d+){3}(\/\d+)?)$/i;
/** A number or a path may be a PIN or a token, unless its name says what it is. */
const NUMBER_OR_PATH = /^(-?\d{1,5}|(\/[\w.-]+)+\/?)$/;
const PLAIN_NAME = /(port|netmask|timeout|delay|dir|directory|device|file|config)$/i;

/** One text for each edit between two CIBs, and the number of those beyond the limit. No secrets. */
export function changeSummary(before: Element, after: Element): string[] {
  const [old, now] = [new Map<string, Element>(), new Map<string, Element>()];
  collectDifferences(before.first("configuration"), after.first("configuration"), old, now);
  const isPartOfWhole = (element: Element, others: Map<string, Element>): boolean => {
    const holder = holderOf(element);
    return !isResource(element) && holder !== null && !others.has(keyOf(holder));
  };
  const edits: [Element | null, Element | null][] = [];
  for (const [key, element] of now) {
    const earlier = old.get(key) ?? null;
    if (earlier === null ? !isPartOfWhole(element, old) : differs(earlier, element))
      edits.push([earlier, element]);
  }
  for (const [key, element] of old)
    if (!now.has(key) && !isPartOfWhole(element, now)) edits.push([element, null]);
  const texts = edits.slice(0, MOST_EDITS).map(([from, to]) => maskedText(from, to));
  const rest = edits.length - texts.length;
  return rest > 0 ? [...texts, `and ${rest} more changes`] : texts;
}

function keyOf({ name, id }: Element): string {
  return `${name} ${id}`;
}

/** Only the entries of a section that differ are walked: a change is small, and the CIB may be large. */
function collectDifferences(
  before: Element | null,
  after: Element | null,
  old: Map<string, Element>,
  now: Map<string, Element>,
): void {
  const entries = (configuration: Element | null): Map<string, Element> =>
    new Map(
      (configuration?.elements() ?? [])
        .flatMap((section) => section.elements())
        .map((entry) => [keyOf(entry), entry]),
    );
  const [earlier, later] = [entries(before), entries(after)];
  const collect = (entry: Element | undefined, into: Map<string, Element>): void => {
    for (const each of entry?.walk() ?? []) if (isSetting(each)) into.set(keyOf(each), each);
  };
  for (const key of new Set([...earlier.keys(), ...later.keys()])) {
    const [a, b] = [earlier.get(key), later.get(key)];
    if (a !== undefined && b !== undefined && sameElement(a, b)) continue;
    collect(a, old);
    collect(b, now);
  }
}

/** The nearest setting that contains it, such as the resource of a parameter. */
function holderOf(element: Element): Element | null {
  let holder = element.parent;
  while (holder !== null && !isSetting(holder)) holder = holder.parent;
  return holder;
}

function differs(before: Element, after: Element): boolean {
  // A job only renews its ban.
  if (jobOfBan(after) !== null)
    return JSON.stringify(readJobBan(before)) !== JSON.stringify(readJobBan(after));
  if (after.parent?.name === "constraints") return !sameElement(before, after);
  const [a, b] = [wordingOf(before), wordingOf(after)];
  return messageKey(a.subject) !== messageKey(b.subject) || !hasSameDetail(a, b);
}

function maskedText(before: Element | null, after: Element | null): string {
  const [old, now] = [before && wordingOf(before), after && wordingOf(after)];
  const isMasked = now !== null && [before, after].some((each) => each && mayBeSecret(each));
  const text = isMasked
    ? english(
        say("edit.not-logged", {
          edit: say(`edit.${old === null ? now.verbs[0] : "changed"}`, { subject: now.subject }),
        }),
      )
    : lineWithoutSecrets(english(editMessage(old, now)).slice(0, 2 * LONGEST_EDIT));
  return text.length > LONGEST_EDIT ? `${text.slice(0, LONGEST_EDIT)}...` : text;
}

/**
 * Only its agent knows which parameters are private, and the engine does not ask it. So of what is
 * passed to agents, only values of a few plain forms are shown.
 */
function mayBeSecret(element: Element): boolean {
  if (["recipient", "docker", "podman"].includes(element.name)) return true;
  if (element.name !== "nvpair") return false;
  const [name, value] = [element.get("name") ?? "", element.get("value") ?? ""];
  if (isSecretSetting(name, value, new Set())) return true;
  const isPlain = PLAIN_VALUE.test(value) || (PLAIN_NAME.test(name) && NUMBER_OR_PATH.test(value));
  return element.parent?.name === "instance_attributes" && !isPlain;
}
