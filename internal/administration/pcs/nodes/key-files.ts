import type { PcsContext } from "../frame/context.ts";

export const RING_KEY = "/etc/corosync/authkey";
export const REMOTE_KEY = "/etc/pacemaker/authkey";
export const SAVED_CIB = "/var/lib/pacemaker/cib/cib.xml";
const NO_SUCH_FILE = "No such file or directory";

/** Null only if there is none: one that is taken for missing would be replaced, or left out of a copy. */
export async function readIfThere(context: PcsContext, path: string): Promise<Uint8Array | null> {
  const bytes = await context.env.systemBytes(path);
  if (bytes !== null) return bytes;
  const read = await context.env.systemFile(path);
  if (!read.ok && read.error === NO_SUCH_FILE) return null;
  return context.die(`Unable to read ${path}${read.ok ? "" : `: ${read.error}`}`);
}

/** False also for a file that may not be read. */
export async function isMissing(context: PcsContext, path: string): Promise<boolean> {
  if ((await context.env.systemBytes(path)) !== null) return false;
  const read = await context.env.systemFile(path);
  return !read.ok && read.error === NO_SUCH_FILE;
}
