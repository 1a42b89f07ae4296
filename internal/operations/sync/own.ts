/** One service's settings on this node, as both ends of `muster sync` see them. */
import { Limits } from "../../foundations/base/mod.ts";
import type { Service } from "../../foundations/cib/mod.ts";
import { entryOf } from "../../host/os/mod.ts";
import { type Cluster, settingsPlanOf } from "../../reports/check/mod.ts";
import {
  type Access,
  type Collected,
  collect,
  type Listing,
  type Stat,
} from "../../reports/settings/mod.ts";
import { packagesOfUnits } from "../packages/mod.ts";
import { Disk, identityOf, sourcesOf } from "../settings/mod.ts";

export interface OwnSettings extends Collected {
  identity: string[];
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
  const of = (key: keyof (typeof each)[number]): string[] =>
    each.flatMap((sources) => sources[key]);
  const identity = identityOf(plan);
  const found = collect(new Disk(identity), {
    own: of("own"),
    listed: of("listed"),
    named: of("named"),
    shared: [...new Set(of("shared"))],
  });
  if (found.isTooMany)
    throw new SyncError(
      `the settings of ${service.name} have more than ${Limits.settingsFiles} files; copy them by other means`,
    );
  return { ...found, identity };
}

const entries = new Map<string, string[]>();

/** `key` is a name or a number. */
function entry(database: "passwd" | "group", key: string | number): string[] {
  const asked = `${database} ${key}`;
  if (!entries.has(asked)) entries.set(asked, entryOf(database, `${key}`).split(":"));
  return entries.get(asked)!;
}

/** By names, because a package's user can have another number on each node. */
export function accessOf({ mode, uid, gid }: Pick<Stat, "mode" | "uid" | "gid">): Access {
  return {
    mode,
    user: entry("passwd", uid)[0] || `${uid}`,
    group: entry("group", gid)[0] || `${gid}`,
  };
}

/** Null if this node lacks the user or the group. */
export function ownershipOf({
  mode,
  user,
  group,
}: Access): Pick<Stat, "mode" | "uid" | "gid"> | null {
  const numberOf = (database: "passwd" | "group", name: string): number =>
    Number(/^\d+$/.test(name) ? name : entry(database, name)[2]);
  const [uid, gid] = [numberOf("passwd", user), numberOf("group", group)];
  return Number.isNaN(uid + gid) ? null : { mode, uid, gid };
}

export function listOf({ files }: Collected): Listing["files"] {
  return Object.fromEntries(
    [...files].map(([path, file]) => {
      const { uid: _uid, gid: _gid, changedMs: _changedMs, ...rest } = file;
      return [path, { ...rest, ...accessOf(file) }];
    }),
  );
}
