/** What `muster sync` shows before it asks. */

import { isWithin, shell } from "../../foundations/base/mod.ts";
import type { Service } from "../../foundations/cib/mod.ts";
import { listed } from "../../reports/check/mod.ts";
import type { WayBack } from "../../reports/settings/mod.ts";
import type { OwnSettings } from "./own.ts";
import type { NodeChanges } from "./plan.ts";

type Change = NodeChanges["changes"][number];

const MOST_FILES = 50;

const SPARED = {
  acknowledged: "its difference is acknowledged",
  personal: "it holds the node's own name or address",
  newer: "only that node has changed it",
};

/** The files and folders that were compared. */
export function placesLine({ scope, files }: OwnSettings, { name, programs }: Service): string {
  const paths = [...files.keys()];
  const places = Object.keys(scope).filter(
    (place) => scope[place] && paths.some((path) => isWithin(path, place)),
  );
  return `The settings of ${name} are ${listed(places.sort())}. If it has others, list them with '${shell`pcs resource meta ${programs[0]!}`} settings-files=PATH,PATH'.`;
}

export function changeLines(byNode: ReadonlyMap<string, NodeChanges>): string[] {
  return blocksOf(byNode, ({ changes, spared, folders, listing }) => {
    const lines = [
      ...atMost(changes, linesOfChange),
      ...atMost(spared, ({ path, reason }) => [`leave ${path}, because ${SPARED[reason]}`]),
      ...atMost(folders, (path) => [
        `leave the folder ${path}, although its owner, mode or ACL DIFFERS; change that by hand`,
      ]),
      ...(listing.isOpen ? ["try the files of an earlier sync, which was cut off"] : []),
      ...(changes.length > 0 && listing.history === undefined
        ? ["no ACL is copied, because its muster is older"]
        : []),
    ];
    return lines.length > 0 ? lines : ["the files are the same already"];
  });
}

export function backLines(byNode: ReadonlyMap<string, WayBack>): string[] {
  return blocksOf(byNode, ({ changes }) =>
    changes.length === 0
      ? ["the last sync has left nothing to take back"]
      : atMost(changes, ({ action, path }) => [
          `${action === "remove" ? action : "restore"} ${path}`,
        ]),
  );
}

/** Nodes with the same lines are shown together. */
function blocksOf<T>(byNode: ReadonlyMap<string, T>, linesOf: (found: T) => string[]): string[] {
  const blocks = Map.groupBy(byNode, ([, found]) => linesOf(found).join("\n"));
  return [...blocks.values()].flatMap((same) => [
    `On ${listed(same.map(([node]) => node))}:`,
    ...linesOf(same[0]![1]).map((line) => `  ${line}`),
  ]);
}

function atMost<T>(files: readonly T[], linesOf: (file: T) => string[]): string[] {
  const more = files.length - MOST_FILES;
  const lines = files.slice(0, MOST_FILES).flatMap(linesOf);
  return more > 0 ? [...lines, `and ${more} more files; --json lists all`] : lines;
}

function linesOfChange({ action, path, lines }: Change): string[] {
  if (action === "access") return [`change the owner, mode or ACL of ${path}`];
  return lines === undefined
    ? [`${action} ${path} (its content is not shown)`]
    : [`${action} ${path}`, ...lines.map((line) => `  ${line}`)];
}
