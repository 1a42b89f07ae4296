/** Who changed what: the logs tell who and when, the saved configurations what. */

import { connectsToRemote, followedAddressOf, needsIn } from "../../foundations/cib/mod.ts";
import { asMessage, distinct, type Message, say, someOf } from "../../foundations/messages/mod.ts";
import { type Element, parseXml } from "../../foundations/xml/mod.ts";
import { byTime, is } from "./line.ts";
import type { MergedLog } from "./one-clock.ts";
import { type Edit, editsBetween, hasSecrets, type Settings, settingsOf } from "./settings.ts";
import type { NodeRecords, Saved, Variants } from "./types.ts";

export interface Change {
  atMs: number;
  node: string;
  /** `root on node1`. */
  who: Message;
  /** `admin_epoch.epoch`. */
  version: string;
  /** What the engine recorded of it, for when no copies are at hand. */
  summary?: string;
  /** Empty when the versions to compare were not kept. */
  edits: Edit[];
  /** The version that they start from. */
  before?: Saved;
}

/** How many edits a cause names. */
export const MOST_EDITS = 3;

/** What a primitive is part of. */
export interface Place {
  group: string | null;
  /** Its own id and those of all that hold it. */
  ids: string[];
  /** The same for all resources that groups and constraints tie together. */
  family: string;
  isFenceDevice: boolean;
  /** It connects to a remote node, whose services run on while it moves. */
  isConnection: boolean;
  /** It is an address whose network every node checks. */
  followsNetwork: boolean;
  isCloned: boolean;
  /** In any version at hand. */
  wasCloned: boolean;
  /** How many instances may be promoted, as it is written. */
  promotedMax: string | null;
  /** When it stopped being a clone, or (`promoted`) that number was changed. */
  newLimits: { atMs: number; promoted: boolean }[];
}

export interface ConfigurationHistory {
  changes: Change[];
  /** Of the newest version. */
  settings: Settings;
  places: Map<string, Place>;
}

interface Version extends Omit<Change, "edits" | "before" | "who"> {
  who: Message | null;
  copies: Saved[];
  /** By the node that numbered them. */
  variants: Map<string, Variants>;
}

/** Holds two versions at a time. */
export function historyOf(
  parts: NodeRecords[],
  log: MergedLog,
  nowMs: number,
): ConfigurationHistory {
  const changes: Change[] = [];
  const places = new Map<string, Place>();
  let settings: Settings | null = null;
  let before: Saved | undefined;
  let newest: Element | null = null;
  let earlier: Version["variants"] = new Map();
  /** Who made versions that were not kept: their edits show in the next that was. */
  let authors: Message[] = [];
  for (const { copies, variants, who, ...version } of versionsOf(parts, log, nowMs)) {
    const { cib = null, saved } = firstReadable(copies) ?? {};
    if (who !== null) authors = distinct([...authors, who]);
    if (who !== null && (cib === null || settings === null))
      changes.push({ ...version, who, edits: [] });
    if (cib === null) continue;
    const next = settingsOf(cib);
    const witness = variants.keys().find((node) => earlier.has(node));
    const changedUnseen = (key: string): boolean =>
      witness !== undefined && earlier.get(witness)![key] !== variants.get(witness)![key];
    const edits = settings === null ? [] : editsBetween(settings, next, changedUnseen);
    const mayHideEdits = settings !== null && witness === undefined && hasSecrets(next);
    if (authors.length > 0 && (edits.length > 0 || mayHideEdits))
      changes.push({
        ...version,
        who: authors.reduce((first, second) => say("or", { first, second })),
        edits,
        ...(before && { before }),
      });
    for (const primitive of cib.descendants("primitive"))
      places.set(primitive.id, placeOf(primitive, places.get(primitive.id), version.atMs));
    [settings, earlier, before, newest] = [next, variants, saved, cib.first("configuration")];
    authors = [];
  }
  noteUnclonings(places, log);
  if (newest !== null) joinFamilies(places, newest);
  return {
    changes: changes.sort(byTime),
    settings: settings ?? new Map(),
    places,
  };
}

function joinFamilies(places: Map<string, Place>, configuration: Element): void {
  const joined = new Map<string, string>();
  const headOfFamily = (id: string): string => {
    let head = id;
    while (joined.has(head)) head = joined.get(head)!;
    return head;
  };
  for (const { dependent, needed } of needsIn(configuration)) {
    const [one, other] = [headOfFamily(dependent), headOfFamily(needed)];
    if (one !== other) joined.set(one, other);
  }
  for (const place of places.values()) place.family = headOfFamily(place.family);
}

/** The events tell of them also where the earlier configurations are not at hand. */
function noteUnclonings(places: Map<string, Place>, { lines }: MergedLog): void {
  for (const { atMs, event } of lines.filter((line) => is(line, "configuration-edits"))) {
    for (const place of event.uncloned.flatMap((id) => places.get(id) ?? [])) {
      place.wasCloned = true;
      place.newLimits = [...place.newLimits, { atMs, promoted: false }].sort(byTime);
    }
  }
}

/** The configuration just after `atMs`: the newest, with the later edits undone. */
export function settingsAt(atMs: number, { settings, changes }: ConfigurationHistory): Settings {
  const earlier = new Map(settings);
  for (const { edits } of changes.filter((change) => change.atMs > atMs).reverse()) {
    for (const { key, old } of edits) {
      if (old === null) earlier.delete(key);
      else earlier.set(key, old);
    }
  }
  return earlier;
}

export function changeMessage({ who: author, edits, summary }: Change, most: number): Message {
  const messages =
    edits.length === 0 && summary ? [asMessage(summary)] : edits.map(({ message }) => message);
  if (messages.length === 0) return say("unknown-change", { author });
  return say("change", { author, edits: someOf(messages, most) });
}

/** Without the count of status updates. */
function epochOf(version: string): string {
  return version.split(".", 2).join(".");
}

function versionsOf(parts: NodeRecords[], log: MergedLog, nowMs: number): Version[] {
  const versions = new Map<string, Version>();
  const restores = restoresOf(log);
  const keyOf = (number: string, atMs: number): string =>
    `${restores.filter((ms) => ms <= atMs).length}.${number}`;
  for (const { node, cib, cibVariants, history, inputs, clock } of parts) {
    const present: Saved = {
      file: "cib.xml",
      savedMs: clock?.nowMs ?? nowMs,
      xml: cib ?? "",
      ...(cibVariants && { variants: cibVariants }),
    };
    for (const saved of [...history, present, ...inputs]) {
      const head = headOf(saved);
      if (head === null) continue;
      const atMs = log.commonTime(node, Math.floor(saved.savedMs));
      const key = keyOf(head.number, atMs);
      const version: Version = versions.get(key) ?? {
        atMs,
        node,
        who: head.who,
        version: head.number,
        copies: [],
        variants: new Map(),
      };
      version.atMs = Math.min(version.atMs, atMs);
      version.copies.push(saved);
      if (saved.variants !== undefined) version.variants.set(node, saved.variants);
      versions.set(key, version);
    }
  }
  for (const atMs of restores) {
    const [first] = [...versions.keys()]
      .filter((key) => key.startsWith(keyOf("", atMs)))
      .sort(byNumber);
    if (first !== undefined) versions.get(first)!.who = say("restorer");
  }
  for (const line of log.lines) {
    if (!is(line, "configuration-changed", "configuration-edits")) continue;
    const { atMs, node, event } = line;
    const version = epochOf(event.version);
    const key = keyOf(version, atMs);
    const known = versions.get(key);
    if (event.kind === "configuration-changed") {
      const who = say("author", { user: event.user, origin: event.origin });
      versions.set(key, { copies: [], variants: new Map(), ...known, atMs, node, who, version });
    } else if (known !== undefined) known.summary = event.edits;
  }
  return [...versions.keys()].sort(byNumber).map((key) => versions.get(key)!);
}

function byNumber(a: string, b: string): number {
  return a.localeCompare(b, "en", { numeric: true });
}

/** When the cluster started with an older configuration: from then on, numbers come again. */
function restoresOf({ lines }: MergedLog): number[] {
  const restores: number[] = [];
  let last = "0.0";
  let startedMs: number | null = null;
  for (const { atMs, event } of lines) {
    if (event?.kind === "engine-started") startedMs ??= atMs;
    if (event?.kind !== "configuration-changed") continue;
    const number = epochOf(event.version);
    if (startedMs !== null && byNumber(number, last) < 0) restores.push(startedMs);
    [last, startedMs] = [number, null];
  }
  return restores;
}

/** Most documents repeat a version: only their first tag is parsed. */
function headOf({ xml }: Saved): { number: string; who: Message | null } | null {
  const parsed = parseXml(`${/<cib\s[^>]*>/.exec(xml)?.[0]}</cib>`);
  if (!parsed.ok) return null;
  const [admin, epoch, user, origin] = ["admin_epoch", "epoch", "update-user", "update-origin"].map(
    (name) => parsed.value.get(name),
  );
  return {
    number: `${admin ?? 0}.${epoch ?? 0}`,
    who: user ? say("author", { user, origin: origin ?? "" }) : null,
  };
}

function firstReadable(copies: Saved[]): { cib: Element; saved: Saved } | null {
  for (const saved of copies) {
    const parsed = parseXml(saved.xml);
    if (parsed.ok) return { cib: parsed.value, saved };
  }
  return null;
}

function placeOf(primitive: Element, earlier: Place | undefined, atMs: number): Place {
  const holders = ["group", "clone", "master", "bundle"].flatMap(
    (name) => primitive.ancestor(name)?.id ?? [],
  );
  const isCloned = holders.some((id) => id !== primitive.ancestor("group")?.id);
  const promotedMax = isCloned ? promotedMaxOf(primitive) : null;
  const newLimits = earlier?.newLimits ?? [];
  if (earlier?.isCloned && (!isCloned || earlier.promotedMax !== promotedMax))
    newLimits.push({ atMs, promoted: isCloned });
  return {
    promotedMax,
    newLimits,
    group: primitive.ancestor("group")?.id ?? null,
    ids: [primitive.id, ...holders],
    family: holders.at(-1) ?? primitive.id,
    isFenceDevice: primitive.get("class") === "stonith",
    isConnection: connectsToRemote(primitive),
    followsNetwork: followedAddressOf(primitive) !== null,
    isCloned,
    wasCloned: isCloned || earlier?.wasCloned === true,
  };
}

function promotedMaxOf(primitive: Element): string | null {
  const holder =
    primitive.ancestor("clone") ?? primitive.ancestor("master") ?? primitive.ancestor("bundle");
  for (const element of holder?.walk() ?? []) {
    const isPair = /^(promoted|master)-max$/.test(element.get("name") ?? "");
    const value = element.get(isPair ? "value" : "promoted-max");
    if (value !== null) return value;
  }
  return null;
}
