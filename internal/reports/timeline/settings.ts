/** A configuration as a flat list of things that can be named, and how two such lists differ. */

import { isTrue, shell } from "../../foundations/base/mod.ts";
import {
  editMessage,
  isResource,
  isSetting,
  type Wording,
  wordingOf,
} from "../../foundations/changes/mod.ts";
import { jobOfBan, readJobBan } from "../../foundations/cib/mod.ts";
import { type Message, say } from "../../foundations/messages/mod.ts";
import { HIDDEN } from "../../foundations/secrets/mod.ts";
import type { Element } from "../../foundations/xml/mod.ts";
import { clearCommand } from "../crm-output/mod.ts";
import { lifetimeEnd } from "../explain/mod.ts";

/** The resources that a setting is `of`, and those that it makes them depend `on`. */
export interface Ties {
  of: string[];
  on: string[];
}

export interface Setting {
  /** `constraint cli-ban-web-on-node1`, `target-role of web`. */
  name: string;
  value: string;
  /** The command that takes it back, if it can keep a service from running somewhere. */
  undo: string | null;
  /** When a constraint ends by itself. */
  end?: string | null;
  /** Null: it may bear on any resource. */
  ties: Ties | null;
  wording: Wording;
  /** The resources and nodes that it is about. */
  names: string[];
}

export type Settings = Map<string, Setting>;

export interface Edit {
  /** That of its setting. */
  key: string;
  message: Message;
  /** Null: it was removed. */
  setting: Setting | null;
  /** Null: it was added. */
  old: Setting | null;
  names: string[];
  ties: Ties | null;
}

type Identity = Omit<Setting, "ties" | "wording" | "names">;

export function settingsOf(cib: Element): Settings {
  const settings: Settings = new Map();
  for (const element of cib.first("configuration")?.walk() ?? []) {
    if (!isSetting(element)) continue;
    const ties = tiesOf(element);
    const node = element.get("node") ?? (element.ancestor("node") ?? element).get("uname");
    const names = [ties?.of ?? [], ties?.on ?? [], node ?? []].flat();
    const setting = { ...settingOf(element), ties, names, wording: wordingOf(element) };
    settings.set(keyOf(element), setting);
  }
  return settings;
}

export function keyOf({ name, id }: Element): string {
  return `${name} ${id}`;
}

/** It makes one resource depend on another. */
export function isLink({ ties }: Edit): boolean {
  return ties !== null && ties.on.length > 0;
}

export function hasGuest(settings: Settings, node: string): boolean {
  return settings
    .values()
    .some(({ name, value }) => name.startsWith("remote-node of ") && value === node);
}

function tiesOf(element: Element): Ties | null {
  const named = (...names: string[]): string[] => names.flatMap((name) => element.get(name) ?? []);
  const refs = [...element.walk()].filter(isReference).map(({ id }) => id);
  if (element.parent?.name === "constraints") {
    const of = [...named("rsc", "then"), ...refs];
    return of.length === 0 ? null : { of, on: [...named("with-rsc", "first"), ...refs] };
  }
  if (element.name === "tag") return together([element.id, ...refs]);
  if (element.name === "primitive") return { of: [element.id], on: named("template") };
  if (isResource(element)) return together([element.id, ...membersOf(element)]);
  let holder = element.parent;
  while (holder !== null && !isResource(holder)) holder = holder.parent;
  if (holder === null) return null;
  if (element.get("name") === "remote-node") return together([holder.id, ...named("value")]);
  return { of: [holder.id], on: [] };
}

function together(ids: string[]): Ties {
  return { of: ids, on: ids };
}

function membersOf(element: Element): string[] {
  return element.elements().flatMap((each) => (isResource(each) ? each.id : []));
}

function settingOf(element: Element): Identity {
  if (element.name === "nvpair") return pair(element);
  if (element.parent?.name === "constraints") return constraint(element);
  const value = [attributesOf(element), ...membersOf(element)].join(" ").trim();
  const kind = element.name === "primitive" ? "resource" : element.name;
  return { name: `${kind} ${element.id}`, value, undo: null };
}

function attributesOf(element: Element): string {
  const named = [...element.entries()].filter(([name]) => name !== "id" || isReference(element));
  return named.map(([name, value]) => `${name}=${value}`).join(" ");
}

function isReference(element: Element): boolean {
  return element.name.endsWith("_ref");
}

function pair(element: Element): Identity {
  const [name, value] = [element.get("name") ?? "", element.get("value") ?? ""];
  const holder = element.parent!.parent!;
  const owner = holder.get("uname") ?? (holder.id || holder.name);
  let undo: string | null = null;
  if (name === "target-role" && value.toLowerCase() !== "started" && isResource(holder))
    undo = shell`pcs resource enable ${owner}`;
  if (name === "standby" && isTrue(value)) undo = shell`pcs node unstandby ${owner}`;
  if (name === "stop-all-resources" && isTrue(value)) undo = shell`pcs property set ${name}=false`;
  return { name: owner === "crm_config" ? `property ${name}` : `${name} of ${owner}`, value, undo };
}

function constraint(element: Element): Identity {
  const { id } = element;
  // A job renews its ban every few seconds, and takes it back itself.
  if (jobOfBan(element) !== null)
    return { name: `constraint ${id}`, value: JSON.stringify(readJobBan(element)), undo: null };
  return {
    name: `constraint ${id}`,
    value: [...element.walk()].map(attributesOf).filter(Boolean).join(" "),
    undo: clearCommand(element) ?? shell`pcs constraint delete ${id}`,
    end: lifetimeEnd(element.first("rule")),
  };
}

export function hasSecrets(settings: Settings): boolean {
  return settings.values().some(({ value }) => value.includes(HIDDEN));
}

/** `changedUnseen`: whether a setting differs in what was removed from it. */
export function editsBetween(
  before: Settings,
  after: Settings,
  changedUnseen: (key: string) => boolean,
): Edit[] {
  const edits: Edit[] = [];
  for (const [key, setting] of after) {
    const { wording, value, ties, names } = setting;
    const edit = { key, setting, old: before.get(key) ?? null, ties, names };
    const old = edit.old?.value;
    if (old === value && changedUnseen(key))
      edits.push({ ...edit, message: say("edit.secret-changed", { subject: wording.subject }) });
    if (old === value) continue;
    edits.push({ ...edit, message: editMessage(edit.old?.wording ?? null, wording) });
  }
  for (const [key, old] of before) {
    if (!after.has(key))
      edits.push({
        key,
        message: editMessage(old.wording, null),
        setting: null,
        old,
        ties: old.ties,
        names: old.names,
      });
  }
  return edits;
}
