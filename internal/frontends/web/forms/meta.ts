/** The meta-attributes that the forms offer. */
import { OWN_META } from "../../../foundations/cib/mod.ts";
import type { Setting } from "../../../reports/status/mod.ts";
import type { Phrase } from "../frame.ts";
import { type Field, settingField } from "./form.ts";

type Offer = [name: string, help: Phrase, values?: string[], fallback?: string];

const BOOLEAN = ["true", "false"];

const PACEMAKER_META: Offer[] = [
  ["resource-stickiness", "How strongly the resource prefers to stay on its current node"],
  ["migration-threshold", "The resource leaves a node after this many failures there"],
  ["failure-timeout", "A failure expires after this time"],
  ["priority", "If not all resources can run, those with a higher priority go first"],
];

function ownOffers(isOffered: (meta: (typeof OWN_META)[number]) => boolean): Offer[] {
  return OWN_META.filter(isOffered).map((meta) => [
    meta.name,
    meta.short,
    meta.type === "boolean" || meta.type === "switch" ? BOOLEAN : [],
    "default" in meta ? meta.default : "",
  ]);
}

const isOfDevice = ({ name }: { name: string }): boolean => name === "muster-power-check";

export const RESOURCE_META: Offer[] = [
  ...PACEMAKER_META,
  ...ownOffers((meta) => !isOfDevice(meta)),
];
export const DEVICE_META: Offer[] = [...PACEMAKER_META, ...ownOffers(isOfDevice)];

/** A check belongs to one service, so it cannot be a default. */
export const DEFAULT_META: Offer[] = [
  ...PACEMAKER_META,
  ...ownOffers(({ type }) => type !== "check"),
];

export const CLONE_META: Offer[] = [
  ["clone-max", "How many instances run; by default one on each node"],
  ["promoted-max", "How many instances are promoted; by default one"],
  ["interleave", "An instance waits only for the other clone's instance on the same node", BOOLEAN],
  ["notify", "The agent is told when other instances start and stop", BOOLEAN],
];

export const OPERATION_META: Offer[] = [
  ["timeout", "The time limit of an operation that has none of its own"],
];

/** Those offered, and any other that is set. */
export function metaFields(offers: Offer[], settings: readonly Setting[]): Field[] {
  const others = new Set(settings.filter(({ rule }) => rule === null).map(({ name }) => name));
  const offered = offers.map(([name, help, values = [], fallback = ""]) => {
    others.delete(name);
    return { ...settingField("meta", { name, values, default: fallback }, settings), help };
  });
  return [...offered, ...[...others].map((name) => settingField("meta", { name }, settings))];
}
