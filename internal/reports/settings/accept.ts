/** Where a node puts the files that it is sent. It goes only by what it has found itself. */
import { type Collected, linkTarget, namedBy } from "./collect.ts";
import { exactDigest, namesIn } from "./content.ts";
import { ancestryOf, folderOf, isMachinesOwn, sourceOf } from "./paths.ts";
import type { Change, Refusal } from "./protocol.ts";

export interface Accepted {
  change: Change;
  /** Where it is written or removed, free of links. Null if the node has it already. */
  place: string | null;
  /** Null for a link, and for a removal. */
  bytes: Buffer | null;
}

export interface Acceptance {
  accepted: Accepted[];
  refused: Map<string, Refusal>;
}

/**
 * New settings can name a new file, such as a certificate. That may be created, but never replaces anything.
 * A link arrives as a link only if nothing can be written through it afterwards but the service's own files.
 * Any other arrives as a plain file with its target's content, unless the node has that same link.
 */
export function accept(own: Collected, changes: readonly Change[]): Acceptance {
  const { places } = own;
  const acceptance: Acceptance = { accepted: [], refused: new Map() };
  const named = new Set<string>();
  let waiting = changes;
  // What one round accepts can name files for the next.
  for (let before = -1; before !== waiting.length; ) {
    before = waiting.length;
    waiting = waiting.filter((change) => {
      const verdict = verdictOn(own, change, named);
      if (verdict === "foreign") return true;
      if (typeof verdict === "string") acceptance.refused.set(change.path, verdict);
      else {
        acceptance.accepted.push(verdict);
        for (const real of namesOf(own, verdict).map((path) => places.admitNamed(path)))
          if (real !== null) named.add(real);
      }
      return false;
    });
  }
  for (const { path } of waiting) acceptance.refused.set(path, "foreign");
  const written = new Set(acceptance.accepted.map(({ place }) => place));
  for (const { change, place } of acceptance.accepted)
    if (place !== null && ancestryOf(folderOf(place)).some((each) => written.has(each)))
      acceptance.refused.set(change.path, "foreign");
  for (const path of danglingLinks(own, acceptance.accepted))
    if (!acceptance.refused.has(path)) acceptance.refused.set(path, "dangling");
  return acceptance;
}

/** Such as the link that enables a module, on a node that lacks the module's package. */
function danglingLinks({ places }: Collected, accepted: readonly Accepted[]): string[] {
  const changed = accepted.flatMap(({ change, place }) => (place ? { ...change, place } : []));
  const made = new Set(changed.flatMap(({ file, place }) => (file ? place : [])));
  const above = new Set([...made].flatMap(ancestryOf));
  const gone = new Set(changed.flatMap(({ file, place }) => (file ? [] : place)));
  return changed.flatMap(({ path, file, place }) => {
    const target = file?.needsTarget ? places.follow(place, file.link ?? "") : null;
    if (target === null || above.has(target) || ancestryOf(target).some((each) => made.has(each)))
      return [];
    return places.files.stat(target) === null || gone.has(target) ? path : [];
  });
}

function verdictOn(own: Collected, change: Change, named: ReadonlySet<string>): Accepted | Refusal {
  const { places } = own;
  const { path, expected, file } = change;
  const entry = places.locate(path);
  if (entry === null || isMachinesOwn(entry)) return "foreign";
  const bytes = file?.content === undefined ? null : Buffer.from(file.content, "base64url");
  const [stat, listed] = [places.files.stat(entry), own.files.get(path)];
  const real = places.resolve(entry);
  const target = real === null ? null : places.files.stat(real);
  const isPresent = (): boolean =>
    bytes !== null &&
    target?.kind === "file" &&
    places.files.summary(real!, target)?.exact === exactDigest(bytes);
  if (!places.has(entry)) {
    const isNamed = [sourceOf(entry), real, ...ancestryOf(entry)].some((each) => named.has(each!));
    if (!isNamed || bytes === null) return "foreign";
    if (stat === null) return { change, place: entry, bytes };
    return isPresent() ? { change, place: null, bytes } : "uncounted";
  }
  // It may pass for a backup here, because its original has yet to be removed.
  if (listed === undefined && expected === null && isPresent())
    return { change, place: null, bytes };
  const isVacant = stat === null || (stat.kind === "link" && real !== null && target === null);
  if (listed === undefined ? expected !== null || !isVacant : listed.exact !== expected)
    return "changed";
  if (file?.link === undefined) return { change, place: entry, bytes };
  if (bytes !== null) {
    const isSameLink = listed?.link === file.link && !listed.isOnlyLink;
    return { change, place: isSameLink ? real : entry, bytes };
  }
  const leadsTo = linkTarget(places, entry, file.link);
  const isHarmless = places.has(folderOf(entry)) && (leadsTo === null || places.has(leadsTo));
  return isHarmless ? { change, place: entry, bytes } : "foreign";
}

/** A link that enables a site brings what that site names. */
function namesOf({ places }: Collected, { change: { file }, place, bytes }: Accepted): string[] {
  if (bytes !== null) return namesIn(bytes);
  const target = file?.link && place && linkTarget(places, place, file.link);
  return target ? namedBy(places.files, target) : [];
}
