/** A file's SELinux label, its ACL and its other extended attributes. The runtime has no calls for them. */
import { dlopen } from "bun:ffi";

export type Attributes = ReadonlyMap<string, Buffer>;

/** Linux allows no longer value, and no longer list of names. */
const MOST_BYTES = 65_536;

let libc: ReturnType<typeof openLibc> | null = null;

function openLibc() {
  return dlopen("libc.so.6", {
    llistxattr: { args: ["ptr", "ptr", "usize"], returns: "i64" },
    lgetxattr: { args: ["ptr", "ptr", "ptr", "usize"], returns: "i64" },
    fsetxattr: { args: ["i32", "ptr", "ptr", "usize", "i32"], returns: "i32" },
  }).symbols;
}

function terminated(text: string): Buffer {
  return Buffer.from(`${text}\0`);
}

/** None on a file system without them. */
export function attributesOf(path: string): Attributes {
  libc ??= openLibc();
  const { llistxattr, lgetxattr } = libc;
  const buffer = Buffer.allocUnsafe(MOST_BYTES);
  const filled = (size: number | bigint): Buffer =>
    Buffer.from(buffer.subarray(0, Math.max(0, Number(size))));
  const names = filled(llistxattr(terminated(path), buffer, MOST_BYTES)).toString();
  return new Map(
    names
      .split("\0")
      .filter(Boolean)
      .map((name) => [
        name,
        filled(lgetxattr(terminated(path), terminated(name), buffer, MOST_BYTES)),
      ]),
  );
}

/** Returns the names of those that could not be set. */
export function setAttributes(fd: number, attributes: Attributes): string[] {
  libc ??= openLibc();
  const { fsetxattr } = libc;
  return [...attributes]
    .filter(([name, value]) => fsetxattr(fd, terminated(name), value, value.length, 0) !== 0)
    .map(([name]) => name);
}
