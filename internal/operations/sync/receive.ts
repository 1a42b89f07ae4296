/** This node's end of `muster sync`. It goes by its own CIB, units and packages: the sender names only the service. */
import { existsSync, mkdirSync } from "node:fs";
import { mayCheck, now } from "../../command-support/cluster/mod.ts";
import { err, ok, type Result } from "../../foundations/base/mod.ts";
import { type Service, serviceNamed } from "../../foundations/cib/mod.ts";
import { FileLockedError, withFileLock } from "../../host/files/mod.ts";
import { Paths, rootPrefix, underRoot } from "../../host/os/mod.ts";
import { type Cluster, clusterOf, settingsTestsOf } from "../../reports/check/mod.ts";
import {
  type Accepted,
  accept,
  ancestryOf,
  holdsIdentity,
  type Offer,
  type Preview,
  type SignedRequest,
  SyncRequest,
  shownLines,
} from "../../reports/settings/mod.ts";
import { anyCib, testConfigs } from "../check/mod.ts";
import { installed } from "../packages/mod.ts";
import { LABEL } from "./offer.ts";
import { listOf, type OwnSettings, ownershipOf, ownSettings, SyncError } from "./own.ts";
import { isProven } from "./proof.ts";
import { type Ownership, Replacement, type Version, versionAt } from "./replace.ts";
import { noteSynced, wasSynced } from "./synced.ts";

const TEST_MS = 60_000;
/** Of the files in one preview. */
const MOST_SHOWN = 50;
const NOTHING = Buffer.alloc(0);

export async function receive(given: SignedRequest): Promise<Result<unknown>> {
  if (!mayCheck()) return err("only root may do that");
  if (!isProven(given))
    return err(`the request was not made by root on a node with the same ${Paths.corosyncAuthkey}`);
  const request = SyncRequest.safeParse(JSON.parse(given.request));
  if (!request.success) return err("the request is not understood");
  const read = await anyCib();
  if (!read.ok) return read;
  const service = serviceNamed(read.value.cib, request.data.service);
  if (service === null) return err(`its configuration has no service ${request.data.service}`);
  try {
    const cluster = clusterOf({ cib: read.value.cib, conf: null, options: now() });
    return ok(await takeStep(request.data, cluster, service));
  } catch (error) {
    const { code, message } = error as NodeJS.ErrnoException;
    if (code !== undefined) return err(code === "ENOSPC" ? "its disk is full" : message);
    if (error instanceof SyncError || error instanceof FileLockedError) return err(message);
    throw error;
  }
}

async function takeStep(
  request: SyncRequest,
  cluster: Cluster,
  service: Service,
): Promise<unknown> {
  const replacement = new Replacement(service.name);
  const own = (): Promise<OwnSettings> => ownSettings(cluster, service, request.node);
  switch (request.step) {
    case "list":
      return {
        files: listOf(await own()),
        isOpen: replacement.isOpen,
        wasSynced: wasSynced(service.name),
      };
    case "preview":
      return preview(await own(), request.offer);
    case "write":
      return announced(write(await own(), request.offer, replacement));
    case "test": {
      const [broken] = await testConfigs(
        settingsTestsOf(cluster.primitives, service.resources),
        TEST_MS,
      );
      if (broken) throw new SyncError(`${broken.resource} refuses its settings: ${broken.reason}`);
      return null;
    }
    case "join":
      locked(() => noteSynced(service.name));
      return null;
    case "keep":
      return locked(() => {
        const former = replacement.keep();
        noteSynced(service.name);
        return former;
      });
    case "put-back":
      return announced(locked(() => replacement.putBack()));
  }
}

function locked<T>(work: () => T): T {
  const folder = underRoot(Paths.syncFolder);
  mkdirSync(folder, { recursive: true, mode: 0o700 });
  return withFileLock(folder, work);
}

/** systemd reads a unit's files only when it is told to. Resolves to why that has failed, or to null. */
export async function reloadUnits(changed: readonly string[]): Promise<string | null> {
  const isUnit = (path: string): boolean => /^\/etc\/((containers\/)?systemd|init\.d)\//.test(path);
  if (rootPrefix() !== "" || !changed.some(isUnit)) return null;
  const printed = await installed(["systemctl", "daemon-reload"], TEST_MS);
  return printed === null ? "'systemctl daemon-reload' has failed" : null;
}

/** Resolves to whether any file has changed. */
async function announced(changed: readonly string[]): Promise<boolean> {
  const failure = await reloadUnits(changed);
  if (failure !== null) throw new SyncError(failure);
  return changed.length > 0;
}

function acceptOffer(own: OwnSettings, { changes }: Offer): ReturnType<typeof accept> {
  const acceptance = accept(own, changes);
  for (const { path, file } of changes)
    if (file !== null && ownershipOf(file) === null) acceptance.refused.set(path, "no-account");
  return acceptance;
}

function preview(own: OwnSettings, offer: Offer): Preview[] {
  const { accepted, refused } = acceptOffer(own, offer);
  const taken = accepted.filter(({ change }) => !refused.has(change.path));
  return [
    ...[...refused].map(([path, refusal]) => ({ path, refusal })),
    ...taken.map((each, at) => previewOf(own, offer, each, at < MOST_SHOWN)),
  ];
}

function previewOf(own: OwnSettings, offer: Offer, accepted: Accepted, isShown: boolean): Preview {
  const { change, place, bytes } = accepted;
  const { path, file } = change;
  if (place === null) return { path, isEqual: true };
  const listed = own.files.get(path);
  const real = listed && !listed.isOnlyLink ? own.places.resolve(path) : null;
  const content = real === null ? null : versionAt(real)?.content;
  const [before, after] = [content instanceof Buffer ? content : NOTHING, bytes ?? NOTHING];
  // What not every user of both nodes can read is taken for a secret.
  const modes = [
    ...ancestryOf(real ?? place).map((each) => own.places.files.stat(each)?.mode),
    ...ancestryOf(path).map((each) => offer.folders[each]?.mode),
    file?.mode,
  ];
  const isPublic = modes.every((mode = 0o4) => (mode & 0o4) !== 0);
  return {
    path,
    isPersonal: holdsIdentity(
      { bytes: before, identity: own.identity },
      { bytes: after, identity: offer.identity },
    ),
    lines: (isShown && isPublic && shownLines(path, before, after)) || undefined,
  };
}

/** Returns the places that have changed. */
function write(own: OwnSettings, offer: Offer, replacement: Replacement): string[] {
  const { accepted, refused } = acceptOffer(own, offer);
  const [unwanted] = refused.keys();
  if (unwanted !== undefined)
    throw new SyncError(`it does not take ${unwanted} now; run the command again to see why`);
  const versions = new Map(
    accepted.flatMap((each) =>
      each.place === null ? [] : [[each.place, versionOf(each)] as const],
    ),
  );
  const folders = new Map(
    Object.entries(offer.folders).map(([path, access]) => [own.places.resolve(path), access]),
  );
  const folderAccess = (folder: string): Ownership => {
    const ownership = folders.has(folder) ? ownershipOf(folders.get(folder)!) : null;
    if (ownership === null) throw new SyncError(`it lacks the user or the group of ${folder}`);
    return ownership;
  };
  if (versions.size > 0) locked(() => replacement.write(versions, folderAccess));
  return [...versions.keys()];
}

function versionOf({ change: { file }, bytes }: Accepted): Version | null {
  if (file === null) return null;
  const { label, link, modifiedMs } = file;
  const hasLabel = label !== undefined && existsSync("/sys/fs/selinux/enforce");
  const attributes = new Map(hasLabel ? [[LABEL, Buffer.from(label)]] : []);
  return { ...ownershipOf(file)!, content: bytes ?? link!, modifiedMs, attributes };
}
