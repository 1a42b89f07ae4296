/** Gets the parts of this node and of all others of its cluster. */

import { hostname } from "node:os";
import { explainFailure, type NodeAccess } from "../../administration/pcs/mod.ts";
import { shell } from "../../foundations/base/mod.ts";
import { type Element, parseXml } from "../../foundations/xml/mod.ts";
import { callEngine } from "../../host/clients/mod.ts";
import { linesOf, type Saved } from "../../reports/timeline/mod.ts";
import { collectBackTo, collectPart, configuredNodes, fromTime } from "./collect.ts";
import type { Missing, Part } from "./file.ts";
import { packPart, ROOM } from "./pack.ts";
import { partFrom } from "./save.ts";

/** How long another node may take to pack its part. */
const PEER_MS = 60_000;
const ENGINE_MS = 10_000;
/** Somebody waits for a report. */
const REPORT_MS = 30_000;
const ABSENT_MS = 2_500;
/** Each input costs a run of the scheduler. Earlier outages are told from the events, as on a node that was not the DC. */
const REPLAYED = { bytes: 1024 * 1024, least: 15, most: 60 };

/** The time whose documents are wanted. */
export interface Period {
  fromMs: number;
  toMs: number;
}

/** With `sinceMs`, of the documents before that time only the last; none after `untilMs`. */
export async function ownPart(name?: string, sinceMs = 0, untilMs = Infinity): Promise<Part> {
  return packed(await collectPart(0), name, { fromMs: sinceMs, toMs: untilMs });
}

/** For a report that somebody waits for: its cost does not grow with what the node has stored. */
export async function recentPart(sinceMs: number): Promise<Part> {
  const part = await collectBackTo(sinceMs);
  // An input is about three times as large as the configuration.
  const fitting = Math.floor(REPLAYED.bytes / (3 * (part.cib?.length ?? 1)));
  const inputs = Math.min(REPLAYED.most, Math.max(REPLAYED.least, fitting));
  return packed(part, undefined, { fromMs: sinceMs, toMs: Infinity }, inputs);
}

async function packed(
  part: Omit<Part, "node">,
  name: string | undefined,
  { fromMs, toMs }: Period,
  inputs = ROOM.inputs.files,
): Promise<Part> {
  const inPeriod = (all: Saved[]): Saved[] =>
    fromTime(all, fromMs).filter(({ savedMs }) => savedMs <= toMs);
  const history = inPeriod(part.history);
  const raw = {
    ...part,
    node: name ?? (await ownName(part)),
    history,
    inputs: inPeriod(part.inputs),
  };
  return packPart(raw, {
    room: { ...ROOM, inputs: { ...ROOM.inputs, files: inputs } },
    others: part.history.filter((saved) => !history.includes(saved)),
  });
}

/** Null when no engine answers here. */
export async function engineName(): Promise<string | null> {
  const answer = await callEngine("info", {}, { timeoutMs: ENGINE_MS }).catch(() => null);
  return answer?.ok === true ? answer.value.nodeName : null;
}

async function ownName({ log, events = [], clock }: Omit<Part, "node">): Promise<string> {
  const name = await engineName();
  if (name !== null) return name;
  const all = [...linesOf("", log, clock!, () => {}), ...events].map(({ event }) => event);
  return all.findLast((event) => event?.kind === "engine-started")?.node ?? hostname();
}

/** The cluster nodes beside this one, each with the time that it gets for an answer. Nobody waits long for one that is out. */
export async function otherMembers(
  timeoutMs: number,
  onlyPresent = false,
): Promise<[node: string, timeoutMs: number][]> {
  const info = await callEngine("info", {}, { timeoutMs: ENGINE_MS }).catch(() => null);
  const self = info?.ok ? info.value.nodeName : await ownName(await collectBackTo(Date.now()));
  const isIn = (node: string): boolean =>
    info?.ok === true && info.value.peers.some(({ name, member }) => name === node && member);
  return configuredNodes()
    .filter((node) => node !== self && (!onlyPresent || isIn(node)))
    .map((node) => [node, isIn(node) ? timeoutMs : ABSENT_MS]);
}

/** The recent parts of all nodes that answer. They are in the order of their names, so that every node tells the same story. */
export async function recentParts(
  sinceMs: number,
): Promise<{ own: Part; parts: Part[]; missing: Missing[] }> {
  const { askNode } = await import("../../command-support/peers/mod.ts");
  const ask = async ([node, timeoutMs]: [string, number]): Promise<Part | Missing> => {
    const answer = await askNode(node, "recentPart", { sinceMs }, timeoutMs);
    return answer.ok
      ? partFrom(node, JSON.stringify(answer.value))
      : { node, why: answer.error.reason };
  };
  const others = Promise.all((await otherMembers(REPORT_MS)).map(ask));
  const own = await recentPart(sinceMs);
  const all = [own, ...(await others)].sort((a, b) => (a.node < b.node ? -1 : 1));
  return {
    own,
    parts: all.filter((each): each is Part => !("why" in each)),
    missing: all.filter((each) => "why" in each),
  };
}

/** `only` names the other nodes to ask; without it, all are asked. */
export async function* allParts(
  own: Part,
  only: readonly string[] = [],
  period?: Period,
): AsyncGenerator<Part | Missing> {
  yield own;
  // pcs may also know the nodes of other clusters.
  const members = new Set(only.length > 0 ? only : [...configuredNodes(), ...nodesIn(own.cib)]);
  const known = new Map(await (await peers()).known());
  for (const node of members.size > 0 ? members : known.keys()) {
    if (node !== own.node) yield peerPart(node, period);
  }
}

async function peers(): Promise<NodeAccess> {
  return (await import("../../command-support/peers/mod.ts")).nodeAccess(PEER_MS);
}

/** Asks another node's pcsd. */
export async function peerPart(node: string, period?: Period): Promise<Part | Missing> {
  const access = await peers();
  const host = new Map(await access.known()).get(node);
  if (host === undefined)
    return {
      node,
      why: shell`pcs has no token for it; run 'pcs host auth ${node}' and save again`,
    };
  const times = period && { period: `${Math.max(0, period.fromMs)}-${Math.max(0, period.toMs)}` };
  const answer = await access.call(host, "remote/incident", times);
  // Without the advice of an option that only pcs has.
  return answer.ok
    ? partFrom(node, answer.body)
    : { node, why: explainFailure(node, answer).replace(/,? (or )?try setting .* option/, "") };
}

/** Cluster, remote and guest nodes. */
function nodesIn(cib: string | null): string[] {
  const parsed = parseXml(cib ?? "");
  return (parsed.ok ? [...parsed.value.walk()] : []).flatMap(nodeNamedBy);
}

/** The node that this element of a CIB defines, if any. */
export function nodeNamedBy(element: Element): string | [] {
  if (element.name === "node") return element.get("uname") ?? [];
  if (element.name === "primitive" && element.get("type") === "remote") return element.id;
  return element.get("name") === "remote-node" ? (element.get("value") ?? []) : [];
}
