/** The instance that an action is for: its parameters, its paths, and the notes that last while it is started. */
import {
  existsSync,
  readdirSync,
  readFileSync,
  realpathSync,
  renameSync,
  rmSync,
  writeFileSync,
} from "node:fs";
import { basename, dirname, join, resolve } from "node:path";
import { Ocf } from "../../internal/base/mod.ts";
import { callEngine } from "../../internal/host/clients/mod.ts";
import { entryOf } from "../../internal/host/os/mod.ts";

/** Ends an action with this exit code. The cluster shows the message beside the failure. */
export class Failure extends Error {
  readonly code: number;

  constructor(message: string, code: number = Ocf.error) {
    super(message);
    this.code = code;
  }
}

/** Logs an error that does not end the action. Given the error itself, Bun would add lines of the compiled source. */
export function logError(error: unknown): void {
  console.error(error instanceof Failure ? error.message : `${error}`);
}

export interface Instance {
  id: string;
  node: string;
  /** The folder of the notes. An instance that 0.5.0 has started has the same, and is taken over as it runs. */
  run: string;
  bindir: string;
  /** The folder of postgresql.conf. */
  pgdata: string;
  datadir: string;
  /** Gets what is in the way. It is on the same file system, so that whole databases can be renamed into it. */
  aside: string;
  port: string;
  socketFolder: string;
  owner: { name: string; uid: number; gid: number; home: string };
  synchronous: boolean;
  /** Of the action. */
  timeoutMs: number;
}

export function parameter(name: string): string {
  return process.env[`OCF_RESKEY_${name}`] ?? "";
}

/** The nodes on which the present transition does this, or on which the resource is active. */
export function notified(what: "start" | "stop" | "promote" | "demote" | "active"): string[] {
  return parameter(`CRM_meta_notify_${what}_uname`).split(" ").filter(Boolean);
}

/** A started instance keeps its paths, whatever is installed meanwhile, unless they are asked for `anew`. */
export async function readInstance(anew: boolean): Promise<Instance> {
  const id = (process.env["OCF_RESOURCE_INSTANCE"] ?? "").replace(/:\d+$/, "");
  const run = join(process.env["HA_RSCTMP"] ?? "/run/resource-agents", `postgresql-${id}`);
  const port = parameter("pgport") || "5432";
  const noted = anew ? "" : textOf(join(run, "paths"));
  const [bindir = "", pgdata = "", datadir = ""] = noted ? noted.split("\n") : findPaths(port);
  return {
    id,
    node: parameter("CRM_meta_on_node") || (await ownName()),
    run,
    bindir,
    pgdata,
    datadir,
    aside: `${datadir}.muster`,
    port,
    socketFolder: parameter("pghost") || "/var/run/postgresql",
    owner: ownerOf(parameter("system_user") || "postgres", noted ? { run } : null),
    synchronous: !/^(false|no|off|n|0)$/.test(parameter("synchronous")),
    timeoutMs: Number(parameter("CRM_meta_timeout")) || 120_000,
  };
}

async function ownName(): Promise<string> {
  const info = await callEngine("info", {});
  return info.ok ? info.value.nodeName : "";
}

/**
 * The numbers are NaN if there is no such account. A started instance keeps the answer, so that a directory server that hangs
 * makes no stop fail.
 */
function ownerOf(name: string, started: Notes | null): Instance["owner"] {
  const known = started === null ? "" : noted(started, "owner");
  const line = known.startsWith(`${name}:`) ? known : entryOf("passwd", name);
  try {
    if (started !== null && line !== known) note(started, "owner", line);
  } catch {
    // The folder is full, or a stop has just removed it.
  }
  const entry = line.split(":");
  return { name, uid: Number(entry[2]), gid: Number(entry[3]), home: entry[5] ?? "/" };
}

/** Of several versions, Debian gives the port to the one in use. Otherwise the oldest counts, so that installing a newer one changes nothing. */
function findPaths(port: string): string[] {
  let [bindir, pgdata] = [parameter("bindir"), parameter("pgdata")];
  const all = Array.from({ length: 28 }, (_, at) => `${13 + at}`);
  const hasPort = (major: string): boolean =>
    [...textOf(`/etc/postgresql/${major}/main/postgresql.conf`).matchAll(/^port *= *(\d+)/gm)].some(
      ([, found]) => found === port,
    );
  const majors = parameter("version") ? [parameter("version")] : [...all.filter(hasPort), ...all];
  for (const major of majors) {
    if (
      existsSync(`/etc/postgresql/${major}/main`) ||
      bindir === `/usr/lib/postgresql/${major}/bin`
    ) {
      bindir ||= `/usr/lib/postgresql/${major}/bin`;
      pgdata ||= `/etc/postgresql/${major}/main`;
    } else if (existsSync(`/usr/pgsql-${major}/bin/postgres`)) {
      bindir ||= `/usr/pgsql-${major}/bin`;
      pgdata ||= `/var/lib/pgsql/${major}/data`;
    }
  }
  pgdata ||= "/var/lib/pgsql/data";
  const named = /^ *data_directory *= *'([^']*)'/m.exec(textOf(join(pgdata, "postgresql.conf")));
  return [bindir || "/usr/bin", pgdata, withoutLinks(parameter("datadir") || named?.[1] || pgdata)];
}

/** The end of the path need not exist. */
function withoutLinks(path: string): string {
  const whole = resolve(path);
  return existsSync(whole)
    ? realpathSync(whole)
    : join(withoutLinks(dirname(whole)), basename(whole));
}

/** Without the last line's end; empty if the file cannot be read. */
export function textOf(path: string): string {
  try {
    return readFileSync(path, "utf8").replace(/\n$/, "");
  } catch {
    return "";
  }
}

export function namesIn(folder: string): string[] {
  try {
    return readdirSync(folder).sort();
  } catch {
    return [];
  }
}

type Notes = Pick<Instance, "run">;

type Note =
  | "paths"
  | "owner"
  // The background process that rejoins: its number, whether it has had its first turn, and since when it expects a promotion.
  | "worker"
  | "settled"
  | "expects"
  | "state"
  // The record before and after the coming promotion, and whether that has happened.
  | "elected"
  | "promoted"
  // The primary's positions at the last monitors.
  | "positions"
  | "role-exists"
  | "idle-slots"
  // The slots of the last primary that this one lacks.
  | "lost-slots"
  // The path of pg_hba.conf.
  | "rules"
  // What goes into postgresql.conf.
  | "postgresql.conf"
  | "upstream"
  | "standbys"
  | "slot"
  | "awaited-slots"
  | "limits"
  // The administrator's settings when they last had no mistake, and whether they stand in for the files.
  | "good-settings"
  | "uses-good-settings"
  | "mistake"
  // The administrator's restore_command, and whether the server may use it.
  | "restore-command"
  | "uses-archive";

export function noted({ run }: Notes, name: Note): string {
  return textOf(join(run, name));
}

export function hasNote({ run }: Notes, name: Note): boolean {
  return existsSync(join(run, name));
}

/** Null deletes the note. */
export function note({ run }: Notes, name: Note, value: string | null = ""): void {
  const path = join(run, name);
  if (value === null) return rmSync(path, { force: true });
  writeFileSync(`${path}.${process.pid}`, `${value}\n`);
  renameSync(`${path}.${process.pid}`, path);
}
