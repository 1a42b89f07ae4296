/** Asks the nodes what a sync, or the way back from one, would change, and shows that. */
import { NotStarted } from "../../internal/administration/daily/mod.ts";
import type { Snapshot } from "../../internal/administration/work/mod.ts";
import { addToResult, errOut } from "../../internal/command-support/program/mod.ts";
import { printable } from "../../internal/foundations/base/mod.ts";
import type { Service } from "../../internal/foundations/cib/mod.ts";
import { print } from "../../internal/operations/daily/mod.ts";
import {
  backLines,
  changeLines,
  changesOn,
  type Decision,
  decide,
  listingOf,
  type NodeChanges,
  type OwnSettings,
  ownSettings,
  placesLine,
  type SyncNodes,
  type Transfer,
  takeBack,
  transferOf,
} from "../../internal/operations/sync/mod.ts";
import { acknowledgedFiles, clusterOf, listed } from "../../internal/reports/check/mod.ts";
import type { Listing } from "../../internal/reports/settings/mod.ts";
import { serviceState } from "../../internal/reports/status/mod.ts";

export interface Prepared extends Omit<Decision, "byNode"> {
  own: OwnSettings;
  /** Of the nodes that take part, with this one. */
  listings: Map<string, Listing>;
  /** The nodes that do not. */
  missed: string[];
  transfer: Transfer;
}

export async function prepareSync(
  now: Snapshot,
  service: Service,
  nodes: SyncNodes,
  force: boolean,
): Promise<Prepared> {
  const { own, others, missed } = await participants(now, service, nodes);
  const node = now.facts.seenFrom;
  const sender = { node, own, listing: listingOf(own, service.name, node) };
  const acknowledged = acknowledgedFiles(now.facts, service.resources);
  const found = new Map<string, NodeChanges>();
  for (const other of others) {
    const changes = await changesOn(sender, acknowledged, (step) => nodes.ask(other, step));
    if (changes.ok) found.set(other, changes.value);
    else missed.set(other, changes.error);
  }
  // Whoever has just edited a file that muster does not know must not take "the same" for done.
  if ([...found.values()].every(({ changes }) => changes.length === 0))
    print(placesLine(own, service));
  const running = serviceState(now.facts, service).nodes;
  const { byNode, ...decision } = decide(found, { ...service, running }, sender, force);
  for (const line of changeLines(byNode)) print(line);
  addToResult({
    nodes: [...byNode].map(([name, { changes, spared, folders }]) => ({
      node: name,
      changes: changes.map(({ path, action, isLater, standing, lines }) => ({
        path,
        action,
        isLater,
        isConflict: standing === "conflict",
        lines,
      })),
      spared,
      folders,
    })),
  });
  const listings = [sender, ...[...found].map(([name, each]) => ({ ...each, node: name }))];
  return {
    ...decision,
    own,
    listings: new Map(listings.map((each) => [each.node, each.listing])),
    missed: told(missed),
    transfer: transferOf(sender, byNode, missed.size > 0),
  };
}

export async function prepareBack(
  now: Snapshot,
  service: Service,
  nodes: SyncNodes,
  force: boolean,
): Promise<Prepared> {
  const { own, others, missed } = await participants(now, service, nodes);
  const all = [now.facts.seenFrom, ...others];
  const { byNode, doubts, transfer } = await takeBack(service.name, all, nodes.ask);
  for (const line of backLines(byNode)) print(line);
  addToResult({
    nodes: [...byNode].map(([node, { changes }]) => ({
      node,
      changes: changes.map(({ path, action, isEdited }) => ({ path, action, isLater: isEdited })),
      spared: [],
    })),
  });
  return {
    own,
    listings: new Map([...byNode].map(([node, { listing }]) => [node, listing])),
    missed: told(missed),
    transfer,
    doubts: force ? [] : doubts,
    refusals: [],
    newer: [...byNode].flatMap(([node, { notKept }]) =>
      notKept.map((path) => `${node} has no copy of the former ${path}, so that stays as it is.`),
    ),
  };
}

/** The other nodes that may run the service. `missed` has the reason for each that does not answer. */
async function participants(
  now: Snapshot,
  service: Service,
  nodes: SyncNodes,
): Promise<{ own: OwnSettings; others: string[]; missed: Map<string, string> }> {
  const { name, programs } = service;
  const self = now.facts.seenFrom;
  const cluster = clusterOf({ cib: now.cib, conf: null, options: now.time });
  const possible = new Set(
    cluster.primitives.flatMap(({ id, possible }) => (programs.includes(id) ? possible : [])),
  );
  const own = await ownSettings(cluster, service, self);
  if (own.files.size === 0)
    throw new NotStarted(
      `muster knows no settings of ${name} on ${self}; name them with 'pcs resource meta ${programs[0]} settings-files=PATH'`,
    );
  if (![...possible].some((node) => node.name === self))
    throw new NotStarted(`${name} may not run on ${self}, so run this on one of its nodes`);
  if (own.leftOut.length > 0)
    errOut(`Warning: ${printable(listed(own.leftOut))} cannot be copied; see 'muster check'\n`);
  const [others, missed] = [[] as string[], new Map<string, string>()];
  for (const { name: node, online } of possible) {
    if (node === self) continue;
    const silence = await nodes.silenceOf(node, online);
    if (silence === null) others.push(node);
    else missed.set(node, `${node} does not answer: ${silence}`);
  }
  return { own, others, missed };
}

function told(missed: ReadonlyMap<string, string>): string[] {
  for (const reason of missed.values()) errOut(`Warning: ${printable(reason)}\n`);
  addToResult({ missed: [...missed].map(([node, reason]) => ({ node, reason })) });
  return [...missed.keys()];
}
