/** What this node can show of whether a service works with its files. */
import { readdirSync, readlinkSync } from "node:fs";
import type { Service } from "../../foundations/cib/mod.ts";
import { rootPrefix, textOrEmpty } from "../../host/os/mod.ts";
import { type Cluster, parseMounts, settingsTestsOf } from "../../reports/check/mod.ts";
import { identityPattern, type Trial } from "../../reports/settings/mod.ts";
import { type Tested, testConfigs } from "../check/mod.ts";
import { Tried } from "../settings/mod.ts";
import { type OwnSettings, SyncError } from "./own.ts";

export const TEST_MS = 60_000;

/** Throws if a program refuses its settings. */
export async function trial(
  own: OwnSettings,
  { primitives }: Cluster,
  service: Service,
  node: string,
): Promise<Trial> {
  const results = await testConfigs(settingsTestsOf(primitives, service.resources), TEST_MS);
  const runsHere = (resource: string): boolean =>
    primitives.some(({ id, activeOn }) => id === resource && activeOn.some((n) => n.name === node));
  const broken = results.filter(
    (each) => each.outcome === "failed" && (runsHere(each.resource) || !lacksService(own, each)),
  );
  const tried = new Tried(node);
  const untried = [...own.parts()].flatMap(([resource, part]) => {
    const result = results.find((each) => each.resource === resource);
    const hasPassed =
      result?.outcome === "passed" || (result && broken.includes(result) ? false : undefined);
    if (tried.judge(resource, part, hasPassed).isFit) return [];
    return { resource, ...(result && { reason: result.reason }) };
  });
  if (broken[0])
    throw new SyncError(`${broken[0].resource} refuses its settings: ${broken[0].reason}`);
  return { untried };
}

/** Whether the test has missed the service's storage or address, which only the node that runs it has. */
function lacksService({ places, floating }: OwnSettings, { complaints }: Tested): boolean {
  const text = complaints.join("\n");
  const paths = text.match(/\/[^\s"'`,:;()<>[\]]+/g) ?? [];
  return identityPattern(floating).test(text) || paths.some((path) => !places.resolve(path));
}

/** The files that are mounted singly, as into a container. Such a mount goes on showing a file that has been replaced. */
export function boundFiles({ files, places }: OwnSettings): string[] {
  if (rootPrefix() !== "") return [];
  const pids = readdirSync("/proc").filter((name) => /^\d+$/.test(name));
  const roots = [...new Map(pids.map((pid) => [namespaceOf(pid), pid])).values()]
    .flatMap((pid) => parseMounts(textOrEmpty(`/proc/${pid}/mountinfo`)))
    .map(({ root }) => root.replace(/\/\/deleted$/, ""));
  const distinct = [...new Set(roots)];
  // A mount names its source from the root of that file system.
  return [...files.keys()].filter((path) => {
    const real = places.resolve(path) ?? path;
    return distinct.some((root) => real.endsWith(root));
  });
}

function namespaceOf(pid: string): string {
  try {
    return readlinkSync(`/proc/${pid}/ns/mnt`);
  } catch {
    return "";
  }
}
