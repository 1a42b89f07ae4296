/** What the nodes tell each other and the status: node attributes, and the record of the last promotion. */
import { ExitCode } from "../../internal/base/mod.ts";
import { sanitizeId } from "../../internal/cib/mod.ts";
import { optionValue, parseConf, sectionsNamed } from "../../internal/corosync-conf/mod.ts";
import type { DatabaseRemark } from "../../internal/forecast/mod.ts";
import { callEngine } from "../../internal/host/clients/mod.ts";
import { Paths, underRoot } from "../../internal/host/os/mod.ts";
import type { CibCall, LocalFailure } from "../../internal/node/mod.ts";
import { type Promotion, parsePromotion, promotionText } from "../../internal/postgresql/mod.ts";
import { Element, parseXml, printXml, xpathLiteral } from "../../internal/xml/mod.ts";
import { Failure, type Instance, note, textOf } from "./instance.ts";

/** These stay out of the CIB, where each change makes the cluster plan again. */
const PRIVATE = ["position", "vote", "ended", "has-seen-primary", "following-slots"] as const;

/** `internal/forecast/postgresql.ts` reads `state`, `lag` and the remarks. */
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

function nameOf({ id }: Instance, attribute: Attribute): string {
  return attribute === "score" ? `master-${id}` : `${id}-${attribute}`;
}

function refusal({ message }: LocalFailure): Failure {
  return new Failure(`cannot reach the cluster: ${message}`);
}

/** The values by node. An attribute lasts until its node leaves. */
export async function published(db: Instance, attribute: Attribute): Promise<Map<string, string>> {
  const answer = await callEngine("attributeQuery", {
    name: nameOf(db, attribute),
    allNodes: true,
  });
  if (!answer.ok && answer.error.code !== ExitCode.NOSUCH) throw refusal(answer.error);
  const values = answer.ok ? answer.value.values : [];
  return new Map(values.flatMap(({ node, value }) => (value ? [[node, value] as const] : [])));
}

/** Sets the values that differ; an empty one deletes. With `wait`, all nodes have them afterwards. */
export async function publishFor(
  db: Instance,
  attribute: Attribute,
  values: readonly (readonly [node: string, value: string])[],
  wait = false,
): Promise<void> {
  const known = await published(db, attribute);
  const isPrivate = PRIVATE.some((each) => each === attribute);
  const changed = values.filter(([node, value]) => value !== (known.get(node) ?? ""));
  await Promise.all(
    changed.map(async ([node, value]) => {
      const answer = await callEngine("attributeUpdate", {
        name: nameOf(db, attribute),
        node,
        value: value || null,
        private: isPrivate,
        // The next comparison has to see this value.
        wait: wait ? "cluster" : "local",
      });
      if (!answer.ok) throw refusal(answer.error);
    }),
  );
}

export function publish(db: Instance, attribute: Attribute, value: string): Promise<void> {
  return publishFor(db, attribute, [[db.node, value]]);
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
export function setState(db: Instance, state: string): Promise<void> {
  note(db, "state", state);
  return publish(db, "state", state);
}

async function callCib(call: CibCall): Promise<string | null> {
  const answer = await callEngine("cib", { ...call, client: "postgresql" });
  if (answer.ok) return answer.value.output;
  if (answer.error.code === ExitCode.NOSUCH && call.operation !== "modify") return null;
  throw refusal(answer.error);
}

async function pairsAt(xpath: string): Promise<Element[]> {
  const found = parseXml((await callCib({ operation: "query", xpath })) ?? "<xpath-query/>");
  if (!found.ok) throw new Failure("cannot read the configuration of the cluster");
  return found.value.name === "nvpair" ? [found.value] : found.value.elements("nvpair");
}

function permanentPath(name: string, node: string | null): string {
  const which = node === null ? "" : `[@uname=${xpathLiteral(node)}]`;
  return `/cib/configuration/nodes/node${which}/instance_attributes/nvpair[@name=${xpathLiteral(name)}]`;
}

/** Deletes a permanent attribute of one node, or of all. */
export async function forgetPermanent(name: string, node: string | null): Promise<void> {
  for (const { id } of await pairsAt(permanentPath(name, node))) {
    const input = printXml(new Element("nvpair", { id, name }));
    await callCib({ operation: "delete", scope: "nodes", input });
  }
}

/** The administrator's order names a timeline, so that it does not outlast its occasion. */
export async function isOrdered(
  { id, node }: Instance,
  order: "rejoin" | "promote",
  record: Promotion | null,
): Promise<boolean> {
  const [pair] = await pairsAt(permanentPath(`${id}-${order}`, node));
  return pair?.get("value") === `${record?.timeline ?? 0}`;
}

const RECORD_SET = "muster-postgresql";

/** `outside-last-promotion` has the system and the timeline that was last begun on a log from outside; the record has no room for it. */
type Property = "last-promotion" | "outside-last-promotion";

async function propertyPair({ id }: Instance, property: Property): Promise<Element | undefined> {
  const set = `/cib/configuration/crm_config/cluster_property_set[@id='${RECORD_SET}']`;
  return (await pairsAt(`${set}/nvpair[@name=${xpathLiteral(`${id}-${property}`)}]`))[0];
}

export async function readProperty(db: Instance, property: Property): Promise<string> {
  return (await propertyPair(db, property))?.get("value") ?? "";
}

/** It is on this node's disk afterwards. */
export async function saveProperty(db: Instance, property: Property, value: string): Promise<void> {
  const old = await propertyPair(db, property);
  if (old?.get("value") === value) return;
  const name = `${db.id}-${property}`;
  const id = old?.id ?? sanitizeId(`${RECORD_SET}-${name}`);
  const pair = new Element("nvpair", { id, name, value });
  const input = printXml(new Element("cluster_property_set", { id: RECORD_SET }, [pair]));
  await callCib({ operation: "modify", scope: "crm_config", input, allowCreate: true });
}

export async function readRecord(db: Instance): Promise<Promotion | null> {
  return parsePromotion(await readProperty(db, "last-promotion"));
}

export function saveRecord(db: Instance, record: Promotion): Promise<void> {
  return saveProperty(db, "last-promotion", promotionText(record));
}

/** The nodes of this partition. */
export async function members(): Promise<string[]> {
  const info = await callEngine("info", {});
  if (!info.ok) throw refusal(info.error);
  return info.value.peers.filter(({ member }) => member).map(({ name }) => name);
}

/** All nodes of corosync.conf, with their address on each link. */
export function configuredNodes(): { name: string | null; addresses: string[] }[] {
  const conf = parseConf(textOf(underRoot(Paths.corosyncConf)));
  const lists = conf.ok ? sectionsNamed(conf.value, "nodelist") : [];
  return lists
    .flatMap((list) => sectionsNamed(list, "node"))
    .map((node) => ({
      name: optionValue(node, "name"),
      addresses: node.options.flatMap(({ name, value }) =>
        /^ring\d_addr$/.test(name) ? value : [],
      ),
    }));
}
