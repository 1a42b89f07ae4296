/** Where the tests find PostgreSQL's programs: by default, Debian's newest. */
import { existsSync, readdirSync } from "node:fs";
import { join } from "node:path";

const DEBIAN = "/usr/lib/postgresql";

export const POSTGRESQL_BINDIR =
  process.env["POSTGRESQL_BINDIR"] ??
  join(DEBIAN, existsSync(DEBIAN) ? readdirSync(DEBIAN).sort().at(-1)! : "", "bin");

const server = join(POSTGRESQL_BINDIR, "postgres");

/** The major version; 0 if there is no server. */
export const POSTGRESQL_VERSION = existsSync(server)
  ? Number(/\d+/.exec(`${Bun.spawnSync([server, "--version"]).stdout}`))
  : 0;
