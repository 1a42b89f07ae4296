/** One service's settings on this node, as both ends of `muster sync` see them. */
import { Limits } from "../../foundations/base/mod.ts";
import type { Service } from "../../foundations/cib/mod.ts";
import { type Cluster, settingsPlanOf } from "../../reports/check/mod.ts";
import {
  type Access,
  ancestryOf,
  type Collected,
  collect,
  type Listing,
  type Sources,
  type Stat,
} from "../../reports/settings/mod.ts";
import { packagesOfUnits } from "../packages/mod.ts";
import { Disk, identityOf, sourcesOf } from "../settings/mod.ts";
import { nameOf, numberOf } from "./accounts.ts";
import { aclAt } from "./acl.ts";

export interface OwnSettings extends Collected {
  identity: string[];
  /** The cluster's floating addresses. */
  floating: string[];
  /** The files with the units' variables, which only a start reads. */
  environment: string[];
  /** By resource. */
  parts(): Map<string, Collected>;
  /** Searches the same places once more, after files have changed. */
  again(): Collected;
}

/** What the administrator can act on. */
export class SyncError extends Error {}

export async function ownSettings(
  { primitives: all }: Cluster,
  service: Service,
  node: string,
): Promise<OwnSettings> {
  const plan = settingsPlanOf(
    node,
    all.filter(({ id }) => service.resources.includes(id)),
    all,
  );
  const each = await packagesOfUnits(plan.resources.flatMap(({ units }) => units))
    .then((packages) => Promise.all(plan.resources.map((one) => sourcesOf(one, plan, packages))))
    .catch(({ message }: Error) => {
      throw new SyncError(`the settings of ${service.name} cannot be found, because ${message}`);
    });
  const of = (key: keyof Sources | "environment"): string[] =>
    each.flatMap((sources) => sources[key]);
  const identity = identityOf(plan);
  const disk = new Disk(identity);
  const parts = (): Map<string, Collected> =>
    new Map(plan.resources.map(({ resource }, at) => [resource, collect(disk, each[at]!)]));
  const search = (files: Disk): Collected =>
    collect(files, {
      own: of("own"),
      listed: of("listed"),
      named: of("named"),
      shared: [...new Set(of("shared"))],
    });
  const found = search(disk);
  if (found.isTooMany)
    throw new SyncError(
      `the settings of ${service.name} have more than ${Limits.settingsFiles} files; copy them by other means`,
    );
  return {
    ...found,
    identity,
    floating: plan.floating,
    environment: of("environment"),
    parts,
    again: () => search(new Disk(identity)),
  };
}

/** systemd reads such a file only when it is told to, and uses it at the next start. */
export function isUnitFile(path: string): boolean {
  return /^\/etc\/((containers\/)?systemd|init\.d)\//.test(path);
}

/** `real` is where it is; null for a link, which has no ACL. */
export function accessOf(
  { mode, uid, gid }: Pick<Stat, "mode" | "uid" | "gid">,
  real: string | null,
): Access {
  const acl = real === null ? "" : aclAt(real);
  return { mode, user: nameOf("passwd", uid), group: nameOf("group", gid), acl };
}

/** Null if this node lacks the user or the group. */
export function ownershipOf({
  mode,
  user,
  group,
}: Access): Pick<Stat, "mode" | "uid" | "gid"> | null {
  const [uid, gid] = [numberOf("passwd", user), numberOf("group", group)];
  return Number.isNaN(uid + gid) ? null : { mode, uid, gid };
}

export function listOf({ files, places }: Collected): Listing["files"] {
  return Object.fromEntries(
    [...files].map(([path, file]) => {
      const { uid: _uid, gid: _gid, changedMs: _changedMs, pem: _pem, ...rest } = file;
      return [path, { ...rest, ...accessOf(file, file.isOnlyLink ? null : places.resolve(path)) }];
    }),
  );
}

/** Those of these folders that exist. */
export function foldersAt({ places }: Collected, paths: Iterable<string>): Record<string, Access> {
  const folders = [...paths].flatMap((path) => {
    const real = places.resolve(path);
    const stat = real === null ? null : places.files.stat(real);
    return stat?.kind === "folder" ? [[path, accessOf(stat, real)]] : [];
  });
  return Object.fromEntries(folders);
}

export function foldersAbove(own: Collected, paths: readonly string[]): Record<string, Access> {
  return foldersAt(own, new Set(paths.flatMap((path) => ancestryOf(path).slice(1))));
}
