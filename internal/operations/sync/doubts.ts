/** Whose copy is right? Decides which files a sync sends, what it has to ask first, and what it refuses. */
import { shell } from "../../foundations/base/mod.ts";
import type { Service } from "../../foundations/cib/mod.ts";
import { listed } from "../../reports/check/mod.ts";
import type { Spared } from "../../reports/settings/mod.ts";
import { type NodeChanges, type Sender, without } from "./plan.ts";

type Change = NodeChanges["changes"][number];
type RunningService = Pick<Service, "name" | "programs"> & { running: readonly string[] };

/** An answer at a terminal settles it, or `--force`. `--yes` does not, because a hook must destroy nobody's work. */
export interface Doubt {
  fact: string;
  advice: string;
}

export interface Decision {
  /** What is sent once the doubts are settled. */
  byNode: Map<string, NodeChanges>;
  refusals: string[];
  doubts: Doubt[];
  /** A sentence for each file that stays, because only the other node has changed it. */
  newer: string[];
}

export function decide(
  found: ReadonlyMap<string, NodeChanges>,
  service: RunningService,
  sender: Pick<Sender, "node" | "listing">,
  force: boolean,
): Decision {
  const byNode = new Map(
    [...found].map(([node, each]) => [node, without(each, leftOn(each, force))]),
  );
  const ofEach = <T>(nodes: typeof found, judge: (node: string, change: Change) => T | null): T[] =>
    [...nodes].flatMap(([node, { changes }]) => changes.flatMap((each) => judge(node, each) ?? []));
  const refusals = ofEach(byNode, (node, change) => refusalOf(node, change, service));
  if (force) return { byNode, refusals, doubts: [], newer: [] };
  const stranger = doubtAboutSender(found, service, sender);
  if (stranger?.isCertain)
    return { byNode, refusals: [`${stranger.fact} ${stranger.advice}`], doubts: [], newer: [] };
  const doubts = [
    ...(stranger ? [stranger] : []),
    ...ofEach(found, (node, change) => doubtAboutOwnFile(node, change, service)),
    ...ofEach(byNode, (node, change) =>
      change.refusal ? null : doubtAbout(node, change, service, sender.node, found),
    ),
  ];
  const newer = ofEach(found, (node, { path, standing, isPersonal }) =>
    standing === "behind" && !isPersonal
      ? `${path} was changed later on ${node}. If that copy is right, sync from there; otherwise add --force.`
      : null,
  );
  return { byNode, refusals, doubts, newer };
}

function leftOn({ changes }: NodeChanges, force: boolean): Spared[] {
  const isBehind = !force && changes.some(({ standing }) => standing === "behind");
  return changes.flatMap(({ path, isPersonal, standing, refusal }): Spared[] => {
    if (isPersonal) return [{ path, reason: "personal" }];
    // The newer settings there may no longer name a file that ours do.
    const isNewer = standing === "behind" || refusal === "foreign";
    return isBehind && isNewer ? [{ path, reason: "newer" }] : [];
  });
}

/** A node that no sync has reached may have only what its packages wrote. Before the first sync, the nodes that run the service are trusted. */
function doubtAboutSender(
  byNode: ReadonlyMap<string, NodeChanges>,
  { name, running }: RunningService,
  { node: self, listing: own }: Pick<Sender, "node" | "listing">,
): (Doubt & { isCertain: boolean }) | null {
  const differing = [...byNode].filter(([, { changes }]) => changes.length > 0);
  const synced = differing.filter(
    ([, { listing }]) =>
      (listing.wasSynced && !own.wasSynced) || (listing.history?.base && !own.history?.base),
  );
  const isIdle = !own.wasSynced && !running.includes(self);
  const trusted = differing.filter(
    (each) => synced.includes(each) || (isIdle && running.includes(each[0])),
  );
  if (trusted.length === 0) return null;
  return {
    fact: own.wasSynced
      ? `${self} has missed a sync of ${name}, so its files may be out of date.`
      : `${self} has never been part of a sync of ${name}, so it may have only the files of its installation.`,
    advice: `If those on ${listed(trusted.map(([node]) => node))} are right, sync from there; otherwise add --force.`,
    // A first sync that has failed leaves a base on its sender, whose files may be the broken ones.
    isCertain: synced.some(([, { listing }]) => listing.wasSynced),
  };
}

function refusalOf(
  node: string,
  { path, refusal }: Change,
  { name, programs }: RunningService,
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
      return `${node} lacks a user or a group that owns ${path}, or that its ACL names. Create it there.`;
    case "dangling":
      return `On ${node}, the link ${path} would lead nowhere. Install there what it leads to, or remove the link here.`;
  }
}

/** The file stays in any case. But whoever has edited it here must learn that the edit does not travel. */
function doubtAboutOwnFile(
  node: string,
  { path, isPersonal, isEdited }: Change,
  { programs }: RunningService,
): Doubt | null {
  if (!isPersonal || !isEdited) return null;
  const acknowledge = shell`muster check --acknowledge ${`service-file-differs:${programs[0]}:${path}`} --reason TEXT`;
  return {
    fact: `${path} holds the own name or address of ${node}, so no sync changes it there.`,
    advice: `Edit it there too, and add --force to copy the other files; or leave it out with '${acknowledge}'.`,
  };
}

function doubtAbout(
  node: string,
  { path, action, isLater, standing }: Change,
  { name, running }: RunningService,
  self: string,
  byNode: ReadonlyMap<string, NodeChanges>,
): Doubt | null {
  if (standing === "conflict")
    return {
      fact: `${path} has a CONFLICT: it was changed both on ${self} and on ${node}.`,
      advice: `Bring both changes into this node's copy, and then agree at a terminal, or add --force.`,
    };
  if (standing !== undefined) return null;
  // Packages write many of their files during the installation, so the defaults of a new node are the newest.
  if (isLater && !running.includes(node))
    return {
      fact: `${path} was changed later on ${node}, which does not run ${name}, perhaps only by its installation.`,
      advice: "If this node's copy is right, add --force.",
    };
  if (isLater)
    return {
      fact: `${path} was changed later on ${node}.`,
      advice: "If that copy is right, sync from there; otherwise add --force.",
    };
  // Any edit in a folder hides when a file was removed from it. But one that was removed here is still on all other nodes.
  const lacks = ({ changes, listing }: NodeChanges): boolean =>
    !listing.isOpen && !changes.some((each) => each.path === path);
  return action === "remove" && [...byNode.values()].some(lacks)
    ? {
        fact: `${path} may have been added on ${node}.`,
        advice: "To keep it, sync from there; to remove it, add --force.",
      }
    : null;
}
