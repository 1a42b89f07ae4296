/**
 * A copy of a node's certificates in an NSS database, for other programs. Ansible's ha_cluster role looks
 * for them there, and restarts the cluster whenever it finds none. The original corosync-qdevice needs it too.
 */
import { rmSync } from "node:fs";
import { writeAtomic } from "../files/mod.ts";
import { type CertificateStore, NICKNAMES } from "./certificate-store.ts";
import { writePkcs12 } from "./pkcs12.ts";

const TOOL_TIMEOUT_MS = 20_000;

/** Does nothing where NSS's tools are not installed: whoever reads the database has them. */
export function copyToNss(store: CertificateStore): void {
  const [certutil, pk12util] = [Bun.which("certutil"), Bun.which("pk12util")];
  if (certutil === null || pk12util === null) return;
  const database = ["-d", `sql:${store.folder}`];
  if (!store.hasDatabase()) run([certutil, ...database, "-N", "--empty-password"]);
  run(
    [certutil, ...database, "-A", "-t", "CT,c,c", "-n", NICKNAMES.ca],
    store.certificate("ca").raw,
  );
  const { certificate, key } = store.pair("cluster");
  const file = store.path("import.p12");
  writeAtomic(file, writePkcs12(certificate, key, NICKNAMES.cluster));
  try {
    run([pk12util, ...database, "-i", file, "-W", ""]);
  } finally {
    rmSync(file, { force: true });
  }
}

function run(argv: string[], stdin?: Uint8Array): void {
  const done = Bun.spawnSync(argv, { stdin: stdin ?? "ignore", timeout: TOOL_TIMEOUT_MS });
  if (!done.success) throw new Error(`${argv[0]} failed: ${done.stderr.toString().trim()}`);
}
