/** The programs of PostgreSQL that the agent runs. Distributions divide them among their packages in different ways. */
import { exists } from "./data.ts";
import type { Instance } from "./instance.ts";

/** No instance works without these. */
const ESSENTIAL = ["postgres", "pg_controldata", "psql"];
/** One without these serves, and fails only when it needs them. */
const OCCASIONAL = ["pg_isready", "pg_waldump", "pg_rewind", "pg_basebackup", "initdb"];

/** Such as `pg_waldump (package postgresql-contrib)`; empty if none is missing. */
export function missingPrograms(db: Instance, which: "essential" | "all"): string {
  return [...ESSENTIAL, ...(which === "all" ? OCCASIONAL : [])]
    .filter((name) => !exists(db, `${db.bindir}/${name}`))
    .map((name) => `${name} (package ${packageOf(name, db.bindir)})`)
    .join(", ");
}

/** The folder tells Debian's packages, and the PostgreSQL project's for Red Hat, from Red Hat's own. */
function packageOf(name: string, bindir: string): string {
  const isClient = name === "psql" || name === "pg_isready";
  const debian = /^\/usr\/lib\/postgresql\/(\d+)\//.exec(bindir)?.[1];
  if (debian) return `postgresql-${isClient || name === "pg_basebackup" ? "client-" : ""}${debian}`;
  const project = /^\/usr\/pgsql-(\d+)\//.exec(bindir)?.[1];
  if (project)
    return `postgresql${project}${isClient || name === "pg_basebackup" || name === "pg_waldump" ? "" : "-server"}`;
  return isClient ? "postgresql" : `postgresql-${name === "pg_waldump" ? "contrib" : "server"}`;
}
