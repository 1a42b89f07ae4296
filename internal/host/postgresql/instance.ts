/** Reads the parameters of an action from the environment, and joins them with the ports. */
import { existsSync, realpathSync } from "node:fs";
import { basename, dirname, join, resolve } from "node:path";
import {
  type Instance,
  Notes,
  type Parameters,
  type Paths,
  synchronyOf,
  type Told,
} from "../../resource-agents/postgresql/mod.ts";
import { callEngine } from "../clients/mod.ts";
import { entryOf, textOrEmpty } from "../os/mod.ts";
import { clusterOf } from "./cluster.ts";
import { filesOf, NOTE_FILES } from "./files.ts";
import { machineOf, serverOf, sinceBootMs } from "./processes.ts";
import { programsOf } from "./programs.ts";
import { localQueries, remoteQueries } from "./queries.ts";

function parameter(name: string): string {
  return process.env[`OCF_RESKEY_${name}`] ?? "";
}

/** A started instance keeps its paths, whatever is installed meanwhile, unless they are asked for `anew`. */
export async function readInstance(anew: boolean): Promise<Instance> {
  const told = toldBy(process.env);
  const run = join(process.env["HA_RSCTMP"] ?? "/run/resource-agents", `postgresql-${told.id}`);
  const notes = new Notes(NOTE_FILES, run);
  const port = parameter("pgport") || "5432";
  const noted = anew ? null : notes.get("paths");
  const paths = noted ?? findPaths(port);
  const parameters: Parameters = {
    ...told,
    node: parameter("CRM_meta_on_node") || (await ownName()),
    run,
    ...paths,
    aside: `${paths.datadir}.muster`,
    isFolderNamed: ["datadir", "pgdata"].some(
      (name) => parameter(name) !== "" && resolve(parameter(name)) === paths.datadir,
    ),
    port,
    socketFolder: parameter("pghost") || "/var/run/postgresql",
    owner: ownerOf(parameter("system_user") || "postgres", noted && notes),
    beganMs: sinceBootMs() - performance.now(),
  };
  return {
    ...parameters,
    notes,
    machine: machineOf(parameters),
    files: filesOf(parameters),
    programs: programsOf(parameters),
    server: serverOf(parameters),
    local: localQueries(parameters),
    remote: remoteQueries(parameters),
    cluster: clusterOf(parameters.node),
  };
}

/** The parameters that do not depend on the machine. */
export function toldBy(env: Record<string, string | undefined>): Told {
  const meta = (name: string): string => env[`OCF_RESKEY_CRM_meta_${name}`] ?? "";
  const nodesOf = (what: string): string[] =>
    meta(`notify_${what}_uname`).split(" ").filter(Boolean);
  return {
    id: (env["OCF_RESOURCE_INSTANCE"] ?? "").replace(/:\d+$/, ""),
    ...synchronyOf(env["OCF_RESKEY_synchronous"] ?? ""),
    instances: Number(meta("clone_max")) || 1,
    timeoutMs: Number(meta("timeout")) || 120_000,
    notifies: /^(true|yes|on|y|1)$/.test(meta("notify")),
    notification: `${meta("notify_type")}-${meta("notify_operation")}`,
    notified: {
      start: nodesOf("start"),
      stop: nodesOf("stop"),
      promote: nodesOf("promote"),
      demote: nodesOf("demote"),
      active: nodesOf("active"),
    },
  };
}

async function ownName(): Promise<string> {
  const info = await callEngine("info", {});
  return info.ok ? info.value.nodeName : "";
}

/** A started instance keeps the answer, so that a directory server that hangs makes no stop fail. */
function ownerOf(name: string, started: Notes | null): Parameters["owner"] {
  const known = started?.get("owner") ?? "";
  const line = known.startsWith(`${name}:`) ? known : entryOf("passwd", name);
  try {
    started?.set("owner", line);
  } catch {
    // The folder is full, or a stop has just removed it.
  }
  const entry = line.split(":");
  return { name, uid: Number(entry[2]), gid: Number(entry[3]), home: entry[5] ?? "/" };
}

/** Of several versions, Debian gives the port to the one in use. Otherwise the oldest counts, so that installing a newer one changes nothing. */
function findPaths(port: string): Paths {
  let [bindir, pgdata] = [parameter("bindir"), parameter("pgdata")];
  const all = Array.from({ length: 28 }, (_, at) => `${13 + at}`);
  const hasPort = (major: string): boolean =>
    [
      ...textOrEmpty(`/etc/postgresql/${major}/main/postgresql.conf`).matchAll(/^port *= *(\d+)/gm),
    ].some(([, found]) => found === port);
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
  const named = /^ *data_directory *= *'([^']*)'/m.exec(
    textOrEmpty(join(pgdata, "postgresql.conf")),
  );
  const datadir = withoutLinks(parameter("datadir") || named?.[1] || pgdata);
  return { bindir: bindir || "/usr/bin", pgdata, datadir };
}

/** The end of the path need not exist. */
function withoutLinks(path: string): string {
  const whole = resolve(path);
  return existsSync(whole)
    ? realpathSync(whole)
    : join(withoutLinks(dirname(whole)), basename(whole));
}
