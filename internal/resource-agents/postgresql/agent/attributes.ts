/** What the nodes tell each other and the status: node attributes, and the record of the last promotion. */
import { type DatabaseRemark, type Hindrance, stateText } from "../published.ts";
import { type Promotion, parsePromotion, promotionText } from "../record.ts";
import type { Instance } from "./instance.ts";

/** These stay out of the CIB, where each change makes the cluster plan again. */
const PRIVATE = [
  "position",
  "vote",
  "ended",
  "has-seen-primary",
  "vouched",
  "following-slots",
] as const;

/** `internal/reports/forecast/postgresql.ts` reads `state`, `lag` and the remarks. */
type Attribute = (typeof PRIVATE)[number] | "score" | "state" | "lag" | "reader" | DatabaseRemark;

/** A standby that is in sync goes first, and among these, one that has the slots of the primary. */
export const SCORES = {
  primary: "1001",
  inSync: "1000",
  withoutSlots: "950",
  behind: "900",
  never: "-INFINITY",
};

const MOST_CHARACTERS = 300;

export function nameOf({ id }: Instance, attribute: Attribute): string {
  return attribute === "score" ? `master-${id}` : `${id}-${attribute}`;
}

/** The values by node. */
export function published(db: Instance, attribute: Attribute): Promise<Map<string, string>> {
  return db.cluster.attributes(nameOf(db, attribute));
}

/** Sets the values that differ; an empty one deletes. With `wait`, it sets all, and all nodes have them afterwards. */
export async function publishFor(
  db: Instance,
  attribute: Attribute,
  values: readonly (readonly [node: string, value: string])[],
  wait = false,
): Promise<void> {
  const known = await published(db, attribute);
  const options = { isPrivate: PRIVATE.some((each) => each === attribute), wait };
  await Promise.all(
    values
      .filter(([node, value]) => wait || value !== (known.get(node) ?? ""))
      .map(([node, value]) => db.cluster.setAttribute(nameOf(db, attribute), node, value, options)),
  );
}

export function publish(db: Instance, attribute: Attribute, value: string): Promise<void> {
  return publishFor(db, attribute, [[db.node, value]]);
}

/** No node that is present has the attribute afterwards, even if an earlier attempt has reached only some of them. */
export async function withdrawEverywhere(db: Instance, attribute: Attribute): Promise<void> {
  const nodes = new Set([
    ...(await published(db, attribute)).keys(),
    ...(await db.cluster.members()).map(({ name }) => name),
  ]);
  const values = [...nodes].map((node) => [node, ""] as const);
  await publishFor(db, attribute, values, true);
}

/** What an instance must not claim while its server does not run. */
export async function withdraw(db: Instance): Promise<void> {
  const claims = ["score", "position", "vote", "ended", "reader", "following-slots"] as const;
  await Promise.all([
    ...claims.map((each) => publish(db, each, "")),
    publish(db, "vouched", ""),
    publish(db, "lag", "disconnected"),
  ]);
}

/** Text from elsewhere, made fit for an attribute. */
export function printable(text: string): string {
  return text
    .replace(/[\p{Cc}\s]+/gu, " ")
    .replaceAll('"', "'")
    .slice(0, MOST_CHARACTERS)
    .trim();
}

/** What keeps this node from replicating. */
export async function setState(db: Instance, hindrance: Hindrance | null): Promise<void> {
  const text = hindrance === null ? "" : stateText(hindrance);
  db.notes.set("state", text);
  await publish(db, "state", text);
}

type Order = "rejoin" | "promote";

/** The administrator's order names a timeline, so that it does not outlast its occasion. */
export async function isOrdered(
  { id, node, cluster }: Instance,
  order: Order,
  record: Promotion | null,
): Promise<boolean> {
  return (await cluster.permanent(`${id}-${order}`, node)) === `${record?.timeline ?? 0}`;
}

/** That for this node, or those for all. */
export function forgetOrder(db: Instance, order: Order, node: string | null): Promise<void> {
  return db.cluster.forgetPermanent(`${db.id}-${order}`, node);
}

export async function readRecord({ id, cluster }: Instance): Promise<Promotion | null> {
  return parsePromotion(await cluster.property(`${id}-last-promotion`));
}

export function saveRecord({ id, cluster }: Instance, record: Promotion): Promise<void> {
  return cluster.saveProperty(`${id}-last-promotion`, promotionText(record));
}

/** See `Return.adopted`. It has a property of its own, since the record has no room for it. */
export async function readAdopted({ id, cluster }: Instance, record: Promotion): Promise<number> {
  const [system, timeline] = (await cluster.property(`${id}-outside-last-promotion`)).split(" ");
  return system === record.system ? Number(timeline) : 0;
}

export function saveAdopted({ id, cluster }: Instance, record: Promotion): Promise<void> {
  return cluster.saveProperty(
    `${id}-outside-last-promotion`,
    `${record.system} ${record.timeline}`,
  );
}
