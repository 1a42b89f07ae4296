/** This node's end of `muster sync`. It goes by its own CIB, units and packages: the sender names only the service, once that exists. */
import { existsSync, mkdirSync } from "node:fs";
import { mayCheck, now } from "../../command-support/cluster/mod.ts";
import { err, ok, type Result } from "../../foundations/base/mod.ts";
import { type Service, serviceNamed } from "../../foundations/cib/mod.ts";
import { parseXml } from "../../foundations/xml/mod.ts";
import { FileLockedError, withFileLock } from "../../host/files/mod.ts";
import { Paths, rootPrefix, underRoot } from "../../host/os/mod.ts";
import { type Cluster, clusterOf } from "../../reports/check/mod.ts";
import {
  type Accepted,
  accept,
  ancestryOf,
  fateOfIdentity,
  keepingAgentsLine,
  type Listing,
  type Note,
  type Offer,
  type Preview,
  type SignedRequest,
  SyncRequest,
  shownLines,
} from "../../reports/settings/mod.ts";
import { anyCib } from "../check/mod.ts";
import { installed } from "../packages/mod.ts";
import { Tried } from "../settings/mod.ts";
import { aclAttributes } from "./acl.ts";
import { baseAfterBack, wayBack } from "./back.ts";
import { History } from "./history.ts";
import { LABEL } from "./offer.ts";
import {
  foldersAt,
  isUnitFile,
  listOf,
  type OwnSettings,
  ownershipOf,
  ownSettings,
  SyncError,
} from "./own.ts";
import { doubtAboutProof } from "./proof.ts";
import { type Folder, folderAt, Replacement, type Version, versionAt } from "./replace.ts";
import { boundFiles, TEST_MS, trial } from "./trial.ts";

/** Of the files in one preview. */
const MOST_SHOWN = 50;
const NOTHING = Buffer.alloc(0);

export async function receive(given: SignedRequest): Promise<Result<unknown>> {
  if (!mayCheck()) return err("only root may do that");
  const doubt = doubtAboutProof(given);
  if (doubt !== null) return err(doubt);
  const request = SyncRequest.safeParse(JSON.parse(given.request));
  if (!request.success) return err("the request is not understood");
  const read = await anyCib();
  if (!read.ok) return read;
  const { service: name, draft } = request.data;
  // Whoever has the proof could write that configuration anyway.
  const planned =
    draft === undefined || serviceNamed(read.value.cib, name) ? null : parseXml(draft);
  const cib = planned?.ok ? planned.value : read.value.cib;
  const service = serviceNamed(cib, name);
  if (service === null) return err(`its configuration has no service ${name}`);
  try {
    const cluster = clusterOf({ cib, conf: null, options: now() });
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
  const [replacement, history] = [new Replacement(service.name), new History(service.name)];
  const own = (): Promise<OwnSettings> => ownSettings(cluster, service, request.node);
  switch (request.step) {
    case "list":
      return listingOf(await own(), service.name, request.node, request.folders);
    case "preview":
      return preview(await own(), request.offer);
    case "write":
      return announced(write(await own(), request.offer, request.note, replacement, history));
    case "preview-back": {
      const last = history.latest(replacement.replaced);
      const isDue = last?.sync.id === request.id && !last.isTakenBack;
      const { changes = [], notKept = [] } = isDue ? wayBack(await own(), history, last) : {};
      return { changes, notKept };
    }
    case "back": {
      const settings = await own();
      return announced(locked(() => back(settings, request, replacement, history)));
    }
    case "test":
      return trial(await own(), cluster, service, request.node);
    case "join": {
      const { note } = request;
      const settings = note && (await own());
      locked(() => {
        // The sender has built on what a sync that was cut off has left here.
        if (replacement.isOpen) keep(replacement, history);
        if (note) history.note(settings!, note.marks, note.sync, note.sent);
        else history.forget();
        history.noteSynced();
      });
      return null;
    }
    case "keep":
      return locked(() => keep(replacement, history));
    case "give-up":
      return locked(() => history.giveUp()) ?? null;
    case "put-back":
      return announced(
        locked(() => {
          history.putBack();
          return replacement.putBack();
        }),
      );
  }
}

export function listingOf(
  own: OwnSettings,
  service: string,
  node: string,
  folders: string[] = [],
): Listing {
  const [history, tried] = [new History(service), new Tried(node)];
  return {
    files: listOf(own),
    isOpen: new Replacement(service).isOpen,
    wasSynced: history.wasSynced,
    history: history.listing(own),
    inUse: [...own.parts()].flatMap(([id, part]) => (tried.judge(id, part).isInUse ? id : [])),
    bound: boundFiles(own),
    folders: foldersAt(own, folders),
  };
}

/** The journal ends first: its `putBack` must never leave old files under a new base. */
function keep(replacement: Replacement, history: History): string | null {
  const { replaced } = replacement;
  const former = replacement.keep();
  history.keep(replaced);
  return former;
}

/** Returns the places that have changed. */
function back(
  own: OwnSettings,
  { id, edited = [] }: { id: string; edited?: string[] | undefined },
  replacement: Replacement,
  history: History,
): string[] {
  const last = history.latest(replacement.replaced);
  const way = last?.sync.id === id && !last.isTakenBack ? wayBack(own, history, last) : null;
  if (!last || !way || way.changes.some(({ path, isEdited }) => isEdited && !edited.includes(path)))
    throw new SyncError("its files have just changed; run the command again");
  if (history.listing(own).last?.isOpen) keep(replacement, history);
  const folderAccess = (folder: string): Folder => {
    const kept = `${last.replaced?.former}${folder}`;
    const isKept = last.replaced !== null && existsSync(underRoot(kept));
    return folderAt(isKept ? kept : ancestryOf(folder).find((up) => existsSync(underRoot(up)))!);
  };
  replacement.write(way.versions, folderAccess, () => {
    const after = own.again();
    history.noteBack(after, baseAfterBack(after, history.now?.base ?? {}, last), last.sync);
  });
  return [...way.versions.keys()];
}

function locked<T>(work: () => T): T {
  const folder = underRoot(Paths.syncFolder);
  mkdirSync(folder, { recursive: true, mode: 0o700 });
  return withFileLock(folder, work);
}

/** systemd reads a unit's files only when it is told to. Resolves to why that has failed, or to null. */
export async function reloadUnits(changed: readonly string[]): Promise<string | null> {
  if (rootPrefix() !== "" || !changed.some(isUnitFile)) return null;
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
    if (file !== null && !(ownershipOf(file) && aclAttributes(file)))
      acceptance.refused.set(path, "no-account");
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
  const fate = fateOfIdentity(
    { bytes: before, identity: own.identity },
    { bytes: after, identity: offer.identity },
  );
  return {
    path,
    isPersonal: fate === "swapped",
    losesIdentity: fate === "lost",
    lines:
      (isShown &&
        isPublic &&
        shownLines(path, keepingAgentsLine(after, before), keepingAgentsLine(before, after))) ||
      undefined,
  };
}

/** Returns the places that have changed. */
function write(
  own: OwnSettings,
  offer: Offer,
  note: Note | undefined,
  replacement: Replacement,
  history: History,
): string[] {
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
  const folderAccess = (folder: string): Folder => {
    const access = folders.get(folder);
    const [ownership, attributes] = [
      access && ownershipOf(access),
      access && aclAttributes(access),
    ];
    if (!ownership || !attributes) throw new SyncError(`it lacks a user or a group of ${folder}`);
    return { ...ownership, attributes };
  };
  const finish = (): void =>
    note ? history.note(own.again(), note.marks, note.sync) : history.forget();
  locked(() => replacement.write(versions, folderAccess, finish));
  return [...versions.keys()];
}

function versionOf({ change: { file }, bytes }: Accepted): Version | null {
  if (file === null) return null;
  const { label, link, modifiedMs } = file;
  const hasLabel = label !== undefined && existsSync("/sys/fs/selinux/enforce");
  const attributes = new Map(aclAttributes(file));
  if (hasLabel) attributes.set(LABEL, Buffer.from(label));
  return { ...ownershipOf(file)!, content: bytes ?? link!, modifiedMs, attributes };
}
