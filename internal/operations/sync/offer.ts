/** Reads the files that `muster sync` sends to one node. */
import { Limits } from "../../foundations/base/mod.ts";
import {
  type Change,
  exactDigest,
  type Listing,
  type Offer,
  type Planned,
} from "../../reports/settings/mod.ts";
import { accessOf, foldersAbove, type OwnSettings, SyncError } from "./own.ts";
import { versionAt } from "./replace.ts";

export const LABEL = "security.selinux";

export function offerOf(own: OwnSettings, planned: readonly Planned[], theirs: Listing): Offer {
  const { files, identity } = own;
  const sent = planned.filter(({ action }) => action !== "remove").map(({ path }) => path);
  if (sent.reduce((sum, path) => sum + files.get(path)!.size, 0) > Limits.syncBytes)
    throw new SyncError(
      `the files that differ have more than ${Limits.syncBytes / 2 ** 20} MiB; copy them by other means`,
    );
  const changes = planned.map(({ path, action }) => ({
    path,
    expected: theirs.files[path]?.exact ?? null,
    file: action === "remove" ? null : fileOf(own, path),
  }));
  return { changes, folders: foldersAbove(own, sent), identity };
}

function fileOf({ files, places }: OwnSettings, path: string): Change["file"] {
  const file = files.get(path)!;
  const { link, isOnlyLink, exact } = file;
  const real = places.resolve(path);
  const access = accessOf(file, isOnlyLink ? null : real);
  const about = { ...access, modifiedMs: Math.max(0, file.modifiedMs), link };
  // What is in /run or on shared storage exists only where the service runs.
  const needsTarget = real !== null && !real.startsWith("/run/") && !!places.files.stat(real);
  if (isOnlyLink) return { ...about, needsTarget };
  const { content, attributes } = versionAt(real ?? path) ?? {};
  if (!(content instanceof Buffer) || exactDigest(content) !== exact)
    throw new SyncError(`${path} has just changed; run the command again`);
  const label = attributes?.get(LABEL)?.toString();
  return { ...about, content: content.toString("base64url"), label };
}
