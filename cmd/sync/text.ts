/** What `muster sync` shows before it asks, and what speaks against it. */

import { isWithin, shell } from "../../internal/foundations/base/mod.ts";
import type { Service } from "../../internal/foundations/cib/mod.ts";
import type { NodeChanges, OwnSettings } from "../../internal/operations/sync/mod.ts";
import { listed } from "../../internal/reports/check/mod.ts";

type Change = NodeChanges["changes"][number];
type RunningService = Service & { running: readonly string[] };

interface Sender {
  node: string;
  wasSynced: boolean;
}

const MOST_FILES = 50;
const MOST_OBJECTIONS = 10;

const SPARED = {
  acknowledged: "its difference is acknowledged",
  personal: "it holds the node's own name or address",
};

/** The files and folders that were compared. */
export function placesLine({ scope, files }: OwnSettings, { name, programs }: Service): string {
  const paths = [...files.keys()];
  const places = Object.keys(scope).filter(
    (place) => scope[place] && paths.some((path) => isWithin(path, place)),
  );
  return `The settings of ${name} are ${listed(places.sort())}. If it has others, list them with '${shell`pcs resource meta ${programs[0]!}`} settings-files=PATH,PATH'.`;
}

/** Nodes with the same changes are shown together. */
export function changeLines(byNode: ReadonlyMap<string, NodeChanges>): string[] {
  const blocks = Map.groupBy(byNode, ([, found]) => linesOf(found).join("\n"));
  return [...blocks.values()].flatMap((same) => [
    `On ${listed(same.map(([node]) => node))}:`,
    ...linesOf(same[0]![1]).map((line) => `  ${line}`),
  ]);
}

function linesOf({ changes, spared, isOpen }: NodeChanges): string[] {
  const more = changes.length - MOST_FILES;
  const lines = [
    ...changes.slice(0, MOST_FILES).flatMap(linesOfChange),
    ...(more > 0 ? [`and ${more} more files; --json lists all`] : []),
    ...spared
      .slice(0, MOST_FILES)
      .map(({ path, reason }) => `leave ${path}, because ${SPARED[reason]}`),
    ...(isOpen ? ["try the files of an earlier sync, which was cut off"] : []),
  ];
  return lines.length > 0 ? lines : ["the files are the same already"];
}

function linesOfChange({ action, path, lines }: Change): string[] {
  if (action === "access") return [`change the owner or mode of ${path}`];
  return lines === undefined
    ? [`${action} ${path} (its content is not shown)`]
    : [`${action} ${path}`, ...lines.map((line) => `  ${line}`)];
}

/** Each names a file, and what to do about it. `--force` overrides only those about whose copy is right. */
export function objectionsTo(
  byNode: ReadonlyMap<string, NodeChanges>,
  service: RunningService,
  sender: Sender,
  force: boolean,
): string[] {
  const stranger = force ? null : doubtAboutSender(byNode, service, sender);
  if (stranger !== null) return [stranger];
  const all = [...byNode].flatMap(([node, { changes }]) =>
    changes.flatMap(
      (change) =>
        refusalOf(node, change, service) ??
        (force ? [] : (doubtAbout(node, change, service) ?? additionOn(node, change, byNode))),
    ),
  );
  const more = all.length - MOST_OBJECTIONS;
  return more > 0 ? [...all.slice(0, MOST_OBJECTIONS), `There are ${more} more such files.`] : all;
}

/** A node that no sync has reached may have only what its packages wrote. Before the first sync, the nodes that run the service are trusted. */
function doubtAboutSender(
  byNode: ReadonlyMap<string, NodeChanges>,
  { name, running }: RunningService,
  sender: Sender,
): string | null {
  if (sender.wasSynced) return null;
  const isIdle = !running.includes(sender.node);
  const trusted = [...byNode].flatMap(([node, { changes, wasSynced }]) =>
    changes.length > 0 && (wasSynced || (isIdle && running.includes(node))) ? node : [],
  );
  return trusted.length === 0
    ? null
    : `${sender.node} has never been part of a sync of ${name}, so it may have only the files of its installation. If those on ${listed(trusted)} are right, sync from there; otherwise add --force.`;
}

function refusalOf(
  node: string,
  { path, refusal }: Change,
  { name, programs }: Service,
): string | null {
  const list = `If it belongs to ${name}, add it to the meta attribute settings-files of ${programs[0]}.`;
  switch (refusal) {
    case undefined:
      return null;
    case "foreign":
      return `${node} does not count ${path} among the settings of ${name}. ${list}`;
    case "uncounted":
      return `${node} has another ${path}, which its settings do not name yet. ${list}`;
    case "changed":
      return `On ${node}, something else is in the place of ${path}. Move that away.`;
    case "no-account":
      return `${node} lacks the user or the group of ${path}. Create it there.`;
  }
}

function doubtAbout(
  node: string,
  { path, isLater, isPersonal }: Change,
  { name, programs, running }: RunningService,
): string | null {
  const acknowledge = shell`muster check --acknowledge ${`service-file-differs:${programs[0]}:${path}`} --reason TEXT`;
  if (isPersonal)
    return `${path} holds the own name or address of ${node}. Edit it there too, or leave it out with '${acknowledge}'. With --force, it is left alone.`;
  if (!isLater) return null;
  // Packages write many of their files during the installation, so the defaults of a new node are the newest.
  return running.includes(node)
    ? `${path} was changed later on ${node}. If that copy is right, sync from there; otherwise add --force.`
    : `${path} was changed later on ${node}, which does not run ${name}, perhaps only by its installation. If this node's copy is right, add --force.`;
}

/** Any edit in a folder hides when a file was removed from it. But one that was removed here is still on all other nodes. */
function additionOn(
  node: string,
  { path, action }: Change,
  byNode: ReadonlyMap<string, NodeChanges>,
): string[] {
  const all = [...byNode.values()];
  const lacks = ({ changes, isOpen }: NodeChanges): boolean =>
    !isOpen && !changes.some((each) => each.path === path);
  return action === "remove" && all.some(lacks)
    ? [
        `${path} may have been added on ${node}. To keep it, sync from there; to remove it, add --force.`,
      ]
    : [];
}
