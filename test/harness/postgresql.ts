/** Where the tests find PostgreSQL's programs: by default, Debian's newest. */
import { existsSync, readdirSync } from "node:fs";
import { join } from "node:path";

const DEBIAN = "/usr/lib/postgresql";

export const POSTGRESQL_BINDIR =
  process.env["POSTGRESQL_BINDIR"] ??
  join(DEBIAN, existsSync(DEBIAN) ? readdirSync(DEBIAN).sort().at(-1)! : "", "bin");
