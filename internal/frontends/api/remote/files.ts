import { z } from "zod";
import { BOOTH_FOLDER, isBoothFileName } from "../../../administration/pcs/mod.ts";
import { settingsText } from "../../../foundations/base/mod.ts";
import {
  CONF_OUTDATED,
  confFingerprint,
  parseConf,
} from "../../../foundations/corosync-conf/mod.ts";
import { backupsOf, keepBackup } from "../backups.ts";
import { dataJson, Nothing } from "../input.ts";
import { type CallerWorld, Refusal, Route } from "../route.ts";
import { form } from "./form.ts";

interface FileType {
  /** The name comes from a fixed table, never from the peer; booth files carry a checked one. */
  path: (name: string) => string;
  mode: number;
  binary: boolean;
  /** Belongs to the cluster's user, not to root. */
  clusterOwned?: boolean;
  /** May hold a secret, for which its owner has closed it to others. */
  keepsAccess?: boolean;
}

const fixed = (path: string, mode: number, binary: boolean): FileType => ({
  path: () => path,
  mode,
  binary,
});

const DR_TYPE = "pcs_disaster_recovery_conf";

const TYPES: Record<string, FileType> = {
  booth_authfile: {
    path: (name) => `${BOOTH_FOLDER}/${name}`,
    mode: 0o600,
    binary: true,
    clusterOwned: true,
  },
  booth_config: { path: (name) => `${BOOTH_FOLDER}/${name}`, mode: 0o644, binary: false },
  pcmk_remote_authkey: {
    ...fixed("/etc/pacemaker/authkey", 0o400, true),
    clusterOwned: true,
  },
  corosync_authkey: fixed("/etc/corosync/authkey", 0o400, true),
  corosync_conf: { ...fixed("/etc/corosync/corosync.conf", 0o644, false), keepsAccess: true },
  pcs_settings_conf: fixed("/var/lib/pcsd/pcs_settings.conf", 0o644, false),
  [DR_TYPE]: fixed("/var/lib/pcsd/disaster-recovery", 0o600, false),
};

const REMOVABLE: Record<string, string> = {
  pcmk_remote_authkey: "/etc/pacemaker/authkey",
  pcsd_settings: "/var/lib/pcsd/pcs_settings.conf",
  [DR_TYPE]: "/var/lib/pcsd/disaster-recovery",
};

/** A key or a corosync.conf that is none would keep the node out after its next start. */
export function isUsable(type: string, data: string): boolean {
  if (TYPES[type]?.binary) return /^[\w+/-]{2,}=*$/.test(data.replace(/\s/g, ""));
  return type !== "corosync_conf" || (data.trim() !== "" && parseConf(data).ok);
}

const Files = z.record(
  z.string(),
  z
    .object({
      type: z.enum(Object.keys(TYPES)),
      data: z.string(),
      name: z.string().optional(),
      rewrite_existing: z.boolean().optional(),
    })
    .refine(({ type, name = "" }) => !type.startsWith("booth") || isBoothFileName(name), {
      path: ["name"],
      error: "is not allowed",
    })
    .refine(({ type, data }) => isUsable(type, data), {
      path: ["data"],
      error: "is empty or damaged",
    }),
);

type Outcome = { code: string; message: string };

export function putOne(world: CallerWorld, file: z.infer<typeof Files>[string]): Outcome {
  const type = TYPES[file.type]!;
  const path = world.path(type.path(file.name ?? ""));
  // pcs sends the sites of disaster recovery as base64, which no JSON object can be taken for.
  const isEncoded = type.binary || (file.type === DR_TYPE && !file.data.includes("{"));
  const content = Buffer.from(file.data, isEncoded ? "base64" : "utf8");
  try {
    const old = world.disk.read(path);
    if (old !== null && Buffer.compare(Buffer.from(old), content) === 0) {
      return { code: "same_content", message: "" };
    }
    if (old !== null && file.rewrite_existing !== true) return { code: "conflict", message: "" };
    if (type.keepsAccess === true) world.writeKeepingAccess(path, content, type.mode);
    else world.disk.writeAtomic(path, content, type.mode);
    if (type.clusterOwned === true) world.giveToCluster(path);
    return { code: old === null ? "written" : "rewritten", message: "" };
  } catch (error) {
    return { code: "unexpected", message: (error as Error).message };
  }
}

const putFile = new Route(form, {
  right: "full",
  input: dataJson(Files),
  handle(world, wanted) {
    const files: Record<string, Outcome> = {};
    for (const [id, file] of Object.entries(wanted))
      files[id] = world.withFileHistory(world.who.user, () => putOne(world, file));
    return { files };
  },
});

const removeFile = new Route(form, {
  right: "full",
  input: dataJson(z.record(z.string(), z.object({ type: z.enum(Object.keys(REMOVABLE)) }))),
  handle(world, wanted) {
    const files: Record<string, Outcome> = {};
    for (const [id, { type }] of Object.entries(wanted)) {
      const path = REMOVABLE[type]!;
      const there = world.disk.read(world.path(path)) !== null;
      if (there) world.withFileHistory(world.who.user, () => world.disk.remove(world.path(path)));
      files[id] = { code: there ? "deleted" : "not_found", message: "" };
    }
    return { files };
  },
});

const COROSYNC_CONF = "/etc/corosync/corosync.conf";

const getCorosyncConf = new Route(form, {
  right: "read",
  input: Nothing,
  handle(world) {
    const bytes = world.disk.read(world.path(COROSYNC_CONF));
    if (bytes === null) throw new Refusal(`Unable to read ${COROSYNC_CONF}: it does not exist`);
    return settingsText(bytes);
  },
});

/** This node had the file that the change starts from, and another change has replaced it since. */
function isOutdated({ disk, path }: CallerWorld, basedOn: string, next: string): boolean {
  const fingerprintOf = (file: string): string | null => {
    const parsed = parseConf(settingsText(disk.read(file) ?? new Uint8Array()));
    return parsed.ok ? confFingerprint(parsed.value) : null;
  };
  const file = path(COROSYNC_CONF);
  const present = fingerprintOf(file);
  if (present === basedOn || present === next || disk.read(file) === null) return false;
  return backupsOf(disk, file).some((backup) => fingerprintOf(backup) === basedOn);
}

/** `based_on`, the fingerprint of the file that was edited, is not a field of the original. */
const setCorosyncConf = new Route(form, {
  right: "full",
  input: z.object({ corosync_conf: z.string().default(""), based_on: z.string().optional() }),
  handle(world, { corosync_conf: text, based_on: basedOn }) {
    if (text.trim() === "") throw new Refusal("Invalid corosync.conf: it is empty");
    const parsed = parseConf(text);
    if (!parsed.ok)
      throw new Refusal(
        `Invalid corosync.conf: line ${parsed.error.line}: ${parsed.error.message}`,
      );
    if (basedOn !== undefined && isOutdated(world, basedOn, confFingerprint(parsed.value)))
      throw new Refusal(CONF_OUTDATED);
    keepBackup(world.disk, world.path(COROSYNC_CONF), world.nowMs());
    world.withFileHistory(world.who.user, () =>
      world.writeKeepingAccess(world.path(COROSYNC_CONF), text, 0o644),
    );
    return "Succeeded";
  },
});

const reloadCorosyncConf = new Route(form, {
  right: "write",
  input: Nothing,
  async handle(world) {
    const done = await world.run(["corosync-cfgtool", "-R"]);
    if (done.code === 0) return { code: "reloaded", message: "" };
    const message = (done.stdout + done.stderr).trim();
    const down = /could not initialize|cannot connect|not running/i.test(message);
    return { code: down ? "not_running" : "failed", message };
  },
});

/** Not a route of the original. Empty where no ring runs. */
const getReloadState = new Route(form, {
  right: "read",
  input: Nothing,
  async handle(world) {
    return (await world.run(["corosync-cmapctl", "-b", "config.reload_", "runtime.muster."]))
      .stdout;
  },
});

export const fileCommands: Record<string, Route> = {
  put_file: putFile,
  remove_file: removeFile,
  get_corosync_conf: getCorosyncConf,
  set_corosync_conf: setCorosyncConf,
  reload_corosync_conf: reloadCorosyncConf,
  get_reload_state: getReloadState,
};
