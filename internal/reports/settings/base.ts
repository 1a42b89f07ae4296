/**
 * Who has changed a file? Each node has a *base*: what its files were at the last sync that it took part in. A file
 * that differs from its base was changed there. A node that was off has an older base, and a change can be taken back,
 * so the digest alone cannot tell which base is the later one. Each version therefore has an id, and lists those that
 * it has replaced. No time is compared.
 */
import { exactDigest } from "./content.ts";
import { type Base, type Listed, LONGEST_LINEAGE, type Mark } from "./protocol.ts";

export interface Side {
  files: Record<string, Listed>;
  base: Base;
}

/** Of the sender. `ahead`: the receiver's copy is one that the sender's has replaced. */
export type Standing = "ahead" | "behind" | "conflict";

const CONTENT_DIGITS = 16;

/** Its content, and then its owner and rights. Null if there is no such file. */
export function stateOf(file: Listed | undefined): string | null {
  if (file === undefined) return null;
  const { exact, isOnlyLink, mode, user, group, acl = "" } = file;
  const access = isOnlyLink ? "" : exactDigest(`${mode} ${user} ${group} ${acl}`).slice(0, 8);
  return exact.slice(0, CONTENT_DIGITS) + access;
}

/** `exact` is a file's exact digest, or its state. */
export function hasContent(state: string | null, exact: string | null | undefined): boolean {
  return state?.slice(0, CONTENT_DIGITS) === exact?.slice(0, CONTENT_DIGITS);
}

export function isEdited({ files, base }: Side, path: string): boolean {
  return stateOf(files[path]) !== (base[path]?.state ?? null);
}

/** Whether `later` is the version `earlier`, or has replaced it. Without a mark, the node has never had the file. */
export function descendsFrom(
  later: Pick<Mark, "lineage"> | undefined,
  earlier: Pick<Mark, "lineage"> | undefined,
): boolean {
  return earlier === undefined || later?.lineage.includes(earlier.lineage[0]!) === true;
}

/** For a file that differs. */
export function standingOf(path: string, sender: Side, receiver: Side): Standing {
  const isSuperseded = (side: Side, by: Side): boolean =>
    !isEdited(side, path) && descendsFrom(by.base[path], side.base[path]);
  if (isSuperseded(receiver, sender)) return "ahead";
  return isSuperseded(sender, receiver) ? "behind" : "conflict";
}

export function succeeding(id: string, state: string | null, marks: readonly Mark[]): Mark {
  const [heads, all] = [marks.map(({ lineage }) => lineage[0]!), marks.flatMap((m) => m.lineage)];
  return { state, lineage: [...new Set([id, ...heads, ...all])].slice(0, LONGEST_LINEAGE) };
}

/** A receiver, with the files that it is going to get or lose. */
export type Receiver = Side & { replaced: ReadonlySet<string> };

/** Whether the receiver has the sender's copy after the sync. */
export function agreesOn(path: string, sender: Side, receiver: Receiver): boolean {
  return (
    receiver.replaced.has(path) || stateOf(receiver.files[path]) === stateOf(sender.files[path])
  );
}

/** The sender's base after a sync. `id` is for the versions that are new. */
export function nextBase(id: string, sender: Side, receivers: readonly Receiver[]): Base {
  const paths = new Set([
    ...[sender.files, sender.base, ...receivers.map(({ base }) => base)].flatMap(Object.keys),
    ...receivers.flatMap(({ replaced }) => [...replaced]),
  ]);
  const next: Base = {};
  for (const path of paths) {
    const state = stateOf(sender.files[path]);
    const agreeing = receivers.filter((each) => agreesOn(path, sender, each));
    const marks = [sender, ...agreeing].flatMap(({ base }) => base[path] ?? []);
    const known = marks.find(
      (mark) => mark.state === state && marks.every((other) => descendsFrom(mark, other)),
    );
    if (state !== null || marks.length > 0 || agreeing.some(({ replaced }) => replaced.has(path)))
      next[path] = known ?? succeeding(id, state, marks);
  }
  return next;
}
