/** How the standbys get into the primary: their role, its password, and its line in pg_hba.conf. */
import { createHash, createHmac, pbkdf2Sync, randomBytes } from "node:crypto";
import { chmodSync, chownSync, readFileSync, renameSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { Paths, underRoot } from "../../internal/host/os/mod.ts";
import { configuredNodes } from "./cluster.ts";
import { hasNote, type Instance, note, noted, textOf } from "./instance.ts";
import { ask, localServer, must, outputOf } from "./programs.ts";

export const ROLE = "muster_replication";

/** How to reach a node's server, over each link of the cluster in turn, and only if it is a primary. */
export function connectionTo({ port, run }: Instance, node: string): string {
  const hosts = configuredNodes().find(({ name }) => name === node)?.addresses ?? [node];
  return (
    `host=${hosts.join(",")} port=${port} user=${ROLE} passfile=${run}/passfile target_session_attrs=read-write ` +
    "options=-cdefault_transaction_read_only=off connect_timeout=3 keepalives_idle=2 keepalives_interval=1 tcp_user_timeout=5000"
  );
}

/** Every node derives the same password from the cluster's key. */
function password(): string {
  const key = readFileSync(underRoot(Paths.corosyncAuthkey));
  return createHash("sha256").update(`${ROLE}\n`).update(key).digest("hex");
}

/** The other notes are not for everybody either, since the administrator's settings can hold secrets. */
export function writePassword(db: Instance): void {
  chownSync(db.run, process.getuid!(), db.owner.gid);
  chmodSync(db.run, 0o750);
  const [path, line] = [join(db.run, "passfile"), `*:*:*:${ROLE}:${password()}`];
  if (textOf(path) === line) return;
  const fresh = `${path}.${process.pid}`;
  writeFileSync(fresh, `${line}\n`, { mode: 0o600 });
  chownSync(fresh, db.owner.uid, db.owner.gid);
  renameSync(fresh, path);
  note(db, "role-exists", null);
}

/** The password as the server stores it (RFC 5802), so that it gets into no log. */
function scramSecret(): string {
  const [salt, rounds] = [randomBytes(16), 4096];
  const salted = pbkdf2Sync(password(), salt, rounds, 32, "sha256");
  const key = (name: string): Buffer => createHmac("sha256", salted).update(name).digest();
  const stored = createHash("sha256").update(key("Client Key")).digest("base64");
  return `SCRAM-SHA-256$${rounds}:${salt.toString("base64")}$${stored}:${key("Server Key").toString("base64")}`;
}

/** The role may replicate, and read the files for pg_rewind. Its creation cannot wait for a standby, which needs it to connect. */
export async function createRole(db: Instance): Promise<void> {
  if (hasNote(db, "role-exists")) return;
  const input = `set synchronous_commit = local;
    do $$ begin
      if to_regrole('${ROLE}') is null then create role ${ROLE} login replication in role pg_read_all_stats; end if;
      if to_regrole('pg_use_reserved_connections') is not null then grant pg_use_reserved_connections to ${ROLE}; end if;
      grant connect on database postgres to ${ROLE};
      grant execute on function pg_ls_dir(text, boolean, boolean), pg_stat_file(text, boolean), pg_read_binary_file(text),
        pg_read_binary_file(text, bigint, bigint, boolean) to ${ROLE};
      alter role ${ROLE} password '${scramSecret()}';
    end $$;`;
  outputOf(await ask(db, localServer(db), [], { input }));
  note(db, "role-exists");
}

/** Returns whether the line had to be added. The primary repeats this, because an administrator may replace the file at any time. */
export async function admitRole(db: Instance): Promise<boolean> {
  const rules = noted(db, "rules");
  if (new RegExp(`^host.* ${ROLE} `, "m").test(textOf(rules))) return false;
  const line = `host replication,postgres ${ROLE} samenet scram-sha-256`;
  await must(db, ["sed", "-i", "--follow-symlinks", `1i ${line}`, rules]);
  return true;
}
