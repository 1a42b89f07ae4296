/** What a node tells `muster check` of a service's settings, and which files then differ. */
import { z } from "zod";
import { descendsFrom, hasContent } from "./base.ts";
import { ownCertificates } from "./certificates.ts";
import { type Collected, covers } from "./collect.ts";
import type { Base } from "./protocol.ts";

export const COPY = "copy:";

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
  /** Absent before the node's first sync: the files that have changed since the last, and the versions of all. */
  base: z
    .object({ edited: z.array(z.string()), lineages: z.record(z.string(), z.array(z.string())) })
    .optional(),
  /** Neither a start nor a test has shown that these files work on this node. */
  isUntried: z.boolean().optional(),
  /** Its own. */
  certificates: z
    .array(z.object({ path: z.string(), fromMs: z.number(), toMs: z.number() }))
    .optional(),
  /** It is an SSH server that shows its clients the machine's own key, and this is a digest of that. */
  hostKey: z.string().optional(),
});
export type ReportedSettings = z.infer<typeof ReportedSettings>;

export function reportedOf(collected: Collected, base: Base | null): ReportedSettings {
  const { files, places: _places, named: _named, ...rest } = collected;
  const compared = [...(rest.isTooMany ? [] : files)].filter(([, file]) => !file.isGenerated);
  const marks = Object.entries(base ?? {}).filter(([path]) => covers(rest.scope, path));
  const edited = [...new Set([...files.keys(), ...marks.map(([path]) => path)])].filter(
    (path) => !hasContent(base?.[path]?.state ?? null, files.get(path)?.exact),
  );
  const lineages = Object.fromEntries(marks.map(([path, { lineage }]) => [path, lineage]));
  return {
    ...rest,
    certificates: ownCertificates(collected),
    ...(base && !rest.isTooMany && { base: { edited, lineages } }),
    ...(rest.isTooMany && { scope: {} }),
    files: Object.fromEntries(
      compared.map(([path, { digest, neutral, modifiedMs, changedMs }]) => [
        path,
        { digest, ...(neutral && { neutral }), modifiedMs, changedMs },
      ]),
    ),
  };
}

/** Stands for one content of a file, or for its absence, in an acknowledgement. */
export function copyName(
  file: { digest: string; neutral?: string | undefined } | undefined,
): string {
  return COPY + (file?.neutral ?? file?.digest ?? "none");
}

export interface Difference {
  path: string;
  /** The nodes with the same copy, the most first. Those without the file are one of these groups. */
  groups: string[][];
  missing: string[];
  /** The nodes that have changed or removed it last. Without a base on all nodes, that goes by the times. */
  newest: string[];
  /** Several of these have changed it, each in its own way. */
  isConflict: boolean;
  /** The copies differ only in their nodes' own names and addresses. */
  isPersonal: boolean;
  /** What an acknowledgement is limited to. */
  copies: string[];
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
    const latest = copies.every(({ report }) => report.base)
      ? groups.filter((group) =>
          group.some(({ report }) => !isSuperseded(path, report, copies, group)),
        )
      : [];
    if (latest.length === 0) latest.push(groups.toSorted((a, b) => latestMs(b) - latestMs(a))[0]!);
    return {
      path,
      groups: groups.toSorted((a, b) => b.length - a.length).map(names),
      missing: names(same.get(undefined) ?? []),
      newest: names(latest.flat()),
      isConflict: latest.length > 1,
      isPersonal: alike.size === 1,
      copies:
        alike.size === 1
          ? [`${COPY}personal`]
          : [...new Set(copies.map(({ file }) => copyName(file)))],
      changedMs: Math.max(
        ...copies.map((each) => each.file?.changedMs ?? each.report.foldersChangedMs),
      ),
    };
  });
  return differences.sort((a, b) => b.changedMs - a.changedMs);
}

/** Whether a node outside its own `group` has built on this node's copy. */
function isSuperseded<Copy extends { report: ReportedSettings }>(
  path: string,
  own: ReportedSettings,
  all: readonly Copy[],
  group: readonly Copy[],
): boolean {
  const markOf = ({ base }: ReportedSettings) =>
    base?.lineages[path] && { lineage: base.lineages[path] };
  return (
    !own.base?.edited.includes(path) &&
    all.some((other) => !group.includes(other) && descendsFrom(markOf(other.report), markOf(own)))
  );
}
