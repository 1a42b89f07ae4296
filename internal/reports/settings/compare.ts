/** What a node tells `muster check` of a service's settings, and which files then differ. */
import { z } from "zod";
import { type Collected, covers } from "./collect.ts";

/** It has no content, and no digest that is long enough to confirm a guess of it. */
export const ReportedSettings = z.object({
  files: z.record(
    z.string(),
    z.object({
      digest: z.string(),
      neutral: z.string().optional(),
      modifiedMs: z.number(),
      changedMs: z.number(),
    }),
  ),
  scope: z.record(z.string(), z.boolean()),
  leftOut: z.array(z.string()),
  isTooMany: z.boolean(),
  foldersChangedMs: z.number(),
});
export type ReportedSettings = z.infer<typeof ReportedSettings>;

export function reportedOf(collected: Collected): ReportedSettings {
  const { files, places: _, ...rest } = collected;
  const compared = [...(rest.isTooMany ? [] : files)].filter(([, file]) => !file.isGenerated);
  return {
    ...rest,
    ...(rest.isTooMany && { scope: {} }),
    files: Object.fromEntries(
      compared.map(([path, { digest, neutral, modifiedMs, changedMs }]) => [
        path,
        { digest, ...(neutral && { neutral }), modifiedMs, changedMs },
      ]),
    ),
  };
}

export interface Difference {
  path: string;
  /** The nodes with the same copy, the most first. Those without the file are one of these groups. */
  groups: string[][];
  missing: string[];
  /** The nodes with the copy that was modified last. */
  newest: string[];
  /** The copies differ only in their nodes' own names and addresses. */
  isPersonal: boolean;
  /** When it last changed on any node. */
  changedMs: number;
}

/** The most recently changed file comes first. */
export function differencesOf(reports: ReadonlyMap<string, ReportedSettings>): Difference[] {
  // A node without any of the files lacks the service, which other checks report.
  const nodes = [...reports].filter(([, { files }]) => Object.keys(files).length > 0);
  const paths = new Set(nodes.flatMap(([, { files }]) => Object.keys(files)));
  const differences = [...paths].flatMap((path) => {
    // A file that only some nodes name is not missing on the others. What names it differs already.
    const copies = nodes
      .map(([node, report]) => ({ node, report, file: report.files[path] }))
      .filter(({ report, file }) => file !== undefined || covers(report.scope, path));
    const same = Map.groupBy(copies, ({ file }) => file?.digest);
    if (same.size < 2) return [];
    const alike = Map.groupBy(copies, ({ file }) => file?.neutral ?? file?.digest);
    const groups = [...(alike.size > 1 && alike.size < same.size ? alike : same).values()];
    const latestMs = (group: typeof copies): number =>
      Math.max(...group.map(({ file }) => file?.modifiedMs ?? -1));
    const names = (group: typeof copies): string[] => group.map(({ node }) => node);
    return {
      path,
      groups: groups.toSorted((a, b) => b.length - a.length).map(names),
      missing: names(same.get(undefined) ?? []),
      newest: names(groups.toSorted((a, b) => latestMs(b) - latestMs(a))[0]!),
      isPersonal: alike.size === 1,
      changedMs: Math.max(
        ...copies.map((each) => each.file?.changedMs ?? each.report.foldersChangedMs),
      ),
    };
  });
  return differences.sort((a, b) => b.changedMs - a.changedMs);
}
