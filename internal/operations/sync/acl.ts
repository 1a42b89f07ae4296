/** POSIX ACLs between the kernel's attributes, which have numbers, and a text with names, such as `user:www-data:4`. */
import { type Attributes, attributesOf } from "../../host/files/mod.ts";
import { underRoot } from "../../host/os/mod.ts";
import type { Access } from "../../reports/settings/mod.ts";
import { nameOf, numberOf } from "./accounts.ts";

/** By the prefix of their entries in the text. Only a folder has a default ACL. */
const ATTRIBUTES = { "": "system.posix_acl_access", "default:": "system.posix_acl_default" };
const TAGS = { owner: 1, user: 2, "owning-group": 4, group: 8, mask: 16, other: 32 };
const DATABASES = { user: "passwd", group: "group" } as const;
const [HEADER_BYTES, ENTRY_BYTES, NOBODY] = [4, 8, 0xffff_ffff];

/** A header without entries. Setting it removes the ACL, such as one that a new file has got from its folder. */
export const NO_ACL: Buffer = Buffer.from([2, 0, 0, 0]);

/** Empty without an ACL. */
export function aclAt(place: string): string {
  const attributes = attributesOf(underRoot(place));
  const entries = Object.entries(ATTRIBUTES).flatMap(([prefix, attribute]) => {
    const bytes = attributes.get(attribute) ?? NO_ACL;
    return Array.from({ length: (bytes.length - HEADER_BYTES) / ENTRY_BYTES }, (_, n) => {
      const entry = bytes.subarray(HEADER_BYTES + n * ENTRY_BYTES);
      const [tag] = Object.entries(TAGS).find(([, code]) => code === entry.readUInt16LE(0))!;
      const database = DATABASES[tag as "user"];
      const name = database ? nameOf(database, entry.readUInt32LE(4)) : "";
      return `${prefix}${tag}:${name}:${entry.readUInt16LE(2)}`;
    });
  });
  return entries.sort().join(",");
}

/** Null if this node lacks an account that it names. A sender of 0.7.0 tells of no ACL, so the file keeps its own. */
export function aclAttributes({ acl }: Access): Attributes | null {
  const attributes = new Map<string, Buffer>();
  if (acl === undefined) return attributes;
  const entries = [...acl.matchAll(/(default:|)([a-z-]+):([^:,]*):([0-7])/g)].map(
    ([, prefix, tag, name, rights]) => ({
      prefix: prefix as keyof typeof ATTRIBUTES,
      tag: TAGS[tag as "user"] ?? Number.NaN,
      id: tag! in DATABASES ? numberOf(DATABASES[tag as "user"], name!) : NOBODY,
      rights: Number(rights),
    }),
  );
  if (entries.some(({ tag, id }) => !(tag > 0 && id <= NOBODY))) return null;
  for (const [prefix, same] of Map.groupBy(entries, (each) => each.prefix)) {
    const packed = same
      .sort((a, b) => a.tag - b.tag || a.id - b.id)
      .map(({ tag, rights, id }) => {
        const entry = Buffer.alloc(ENTRY_BYTES);
        entry.writeUInt16LE(tag, 0);
        entry.writeUInt16LE(rights, 2);
        entry.writeUInt32LE(id, 4);
        return entry;
      });
    attributes.set(ATTRIBUTES[prefix], Buffer.concat([NO_ACL, ...packed]));
  }
  return withOwnAcl(attributes);
}

/** With these attributes, a file takes no ACL from its folder, nor from the file that it replaces. */
export function withOwnAcl(attributes: Attributes): Attributes {
  return new Map([[ATTRIBUTES[""], NO_ACL], ...attributes]);
}
