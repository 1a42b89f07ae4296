/** The answers to `data=`, and the mounts that follow from them. */
import { isWithin } from "../../../foundations/base/mod.ts";
import type { Part } from "./layouts.ts";
import { block, item, LIMITS, primitive } from "./parts.ts";
import { listOf, type Words } from "./wishes.ts";

/** By the answer to `data=`: the further words that it needs, those that it takes, and what the file is. */
export const DATA: Readonly<
  Record<string, { needs: Record<string, string>; takes: string[]; about: string }>
> = {
  none: { needs: {}, takes: [], about: "without data" },
  nfs: {
    needs: { directory: "/var/lib/shop", device: "SERVER:/export/shop" },
    takes: [],
    about: "whose data are on an NFS server",
  },
  disk: {
    needs: { directory: "/var/lib/shop", device: "/dev/disk/by-id/NAME" },
    takes: ["fstype"],
    about: "whose data are on a shared disk",
  },
  drbd: {
    needs: { directory: "/var/lib/shop" },
    takes: ["device", "fstype", "drbd"],
    about: "whose data DRBD mirrors between two nodes",
  },
};

/** These depend on the answer to `data=`. */
export const DATA_WORDS = ["directory", "device", "fstype", "drbd"];

/** Storage with several folders is mounted below this one. */
export const MOUNTS = "/srv/muster";

const WAITS_FOR_SERVER = block(
  "operations",
  "# While the NFS server is away, the monitor and the stop hang. A stop that times out gets the node fenced.",
  item({ name: "monitor", interval: "20s", timeout: "600s" }),
  item({ name: "start", timeout: "60s" }),
  item({ name: "stop", timeout: "600s" }),
);

/** `data` must be one of the answers. */
export function storageMistake(words: Words, data: string): string | null {
  const { needs, takes } = DATA[data]!;
  const missing = Object.entries(needs).filter(([key]) => !words.has(key));
  if (missing.length > 0)
    return `data=${data} needs more words, such as ${missing.map((pair) => pair.join("=")).join(" ")}`;
  const extra = DATA_WORDS.find((key) => words.has(key) && !(key in needs) && !takes.includes(key));
  if (extra !== undefined) return `data=${data} does not take ${extra}=...`;
  return folderMistake(words) ?? deviceMistake(words.get("device"), data);
}

function folderMistake(words: Words): string | null {
  const folders = listOf(words.get("directory"));
  if (words.has("directory") && folders.length === 0) return "name the folder of the data";
  for (const [at, folder] of folders.entries()) {
    if (!folder.startsWith("/")) return `the directory must be an absolute path, not '${folder}'`;
    const outer = folders.find((other, place) => place !== at && isWithin(folder, other));
    if (outer !== undefined) return `${outer} includes ${folder}, so name only that directory`;
  }
  return null;
}

function deviceMistake(device: string | undefined, data: string): string | null {
  if (device === undefined) return null;
  if (data === "nfs")
    return /^[^/].*:\//.test(device)
      ? null
      : `for NFS, the device is SERVER:/FOLDER, not '${device}'`;
  return device.startsWith("/dev/") ? null : `the device is a path in /dev, not '${device}'`;
}

/** One folder is the root of its storage. Several lie on it under their whole paths, and each is bound to its place. */
export function mountsOf(service: string, words: Words): Part[] {
  const [folders, drbd] = [listOf(words.get("directory")), words.get("drbd")];
  const isNfs = words.get("data") === "nfs";
  const mount = (id: string, parameters: object, ...comment: string[]): Part => ({
    id,
    lines: [
      ...comment,
      // The usual way to find what keeps a mount busy hangs when any NFS server is gone.
      ...primitive(
        id,
        "ocf:heartbeat:Filesystem",
        { ...parameters, force_unmount: "safe" },
        LIMITS,
      ),
      ...(isNfs ? WAITS_FOR_SERVER.map((line) => `  ${line}`) : []),
    ],
  });
  const root = folders.length > 1 ? `${MOUNTS}/${service}` : folders[0];
  if (root === undefined) return [];
  const storage = mount(`${service}-data`, {
    device:
      words.get("device") ?? (drbd === undefined ? "/dev/drbd0" : `/dev/drbd/by-res/${drbd}/0`),
    directory: root,
    fstype: isNfs ? "nfs" : (words.get("fstype") ?? "ext4"),
  });
  if (folders.length === 1) return [storage];
  const binds = folders.map((directory, at) =>
    mount(
      `${service}-folder-${at + 1}`,
      { device: root + directory, directory, fstype: "none", options: "bind" },
      `# Before the first start, copy it to the mounted storage: cp -a --parents ${directory} MOUNTPOINT`,
    ),
  );
  return [storage, ...binds];
}
