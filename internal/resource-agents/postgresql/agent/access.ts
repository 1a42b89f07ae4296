/** How the standbys get into the primary: their role, its password, and its line in pg_hba.conf. */
import { createHash, createHmac, pbkdf2Sync } from "node:crypto";
import { Failure, type Instance } from "./instance.ts";
import { ROLE } from "./ports.ts";

/**
 * The primary notices a standby that has gone silent a little after the standby itself does. Until then, the dead connection
 * keeps its slot from the next one, and would hold up a shutdown.
 */
const STREAMING = " -ctcp_keepalives_idle=2 -ctcp_keepalives_interval=1 -ctcp_user_timeout=7000";

/** How to reach a node's server, over each link of the cluster in turn, and only if it is a primary. */
export function connectionTo(db: Instance, node: string, streams = false): string {
  const hosts = db.cluster.configuredNodes().find(({ name }) => name === node)?.addresses ?? [node];
  return (
    `host=${hosts.join(",")} port=${db.port} dbname=postgres user=${ROLE} passfile=${db.run}/passfile ` +
    `target_session_attrs=read-write options='-cdefault_transaction_read_only=off${streams ? STREAMING : ""}' ` +
    "connect_timeout=3 keepalives_idle=2 keepalives_interval=1 tcp_user_timeout=5000"
  );
}

/** Every node derives the same password from the cluster's key. */
function password({ cluster }: Instance): string {
  const key = cluster.key();
  if (key === null) throw new Failure("the cluster's key cannot be read");
  return createHash("sha256").update(`${ROLE}\n`).update(key).digest("hex");
}

export function writePassword(db: Instance): void {
  const [path, line] = [`${db.run}/passfile`, `*:*:*:${ROLE}:${password(db)}`];
  if (db.files.read(path) === line) return;
  db.notes.forget("role-exists");
  db.files.asRoot.writeSecret(path, line);
}

/** The password as the server stores it (RFC 5802), so that it gets into no log. */
function scramSecret(db: Instance): string {
  const [salt, rounds] = [Buffer.from(db.machine.salt()), 4096];
  const salted = pbkdf2Sync(password(db), salt, rounds, 32, "sha256");
  const key = (name: string): Buffer => createHmac("sha256", salted).update(name).digest();
  const stored = createHash("sha256").update(key("Client Key")).digest("base64");
  return `SCRAM-SHA-256$${rounds}:${salt.toString("base64")}$${stored}:${key("Server Key").toString("base64")}`;
}

export async function createRole(db: Instance): Promise<void> {
  if (db.notes.get("role-exists")) return;
  await db.local.createRole(scramSecret(db));
  db.notes.set("role-exists", true);
}

/** Returns whether the line had to be added. The primary repeats this, because an administrator may replace the file at any time. */
export async function admitRole({ notes, files }: Instance): Promise<boolean> {
  const rules = notes.get("rules");
  if (new RegExp(`^host.* ${ROLE} `, "m").test(files.read(rules) ?? "")) return false;
  await files.asOwner.prependLine(rules, `host replication,postgres ${ROLE} samenet scram-sha-256`);
  return true;
}
