/** The commands by which programs test their settings without starting anything. `known-agents.ts` says whose they are. */

/** How the unit starts the program. It is empty for an agent. */
export interface UnitCommand {
  program: string;
  variables: Record<string, string>;
  /** Each of these options that it has, and its value. */
  options(...names: string[]): string[];
  /** The value of the first of them. */
  value(...names: string[]): string | undefined;
}

export interface ConfigTest {
  /** The options by which a unit names the main file, and its usual places. Without that file, nothing is tested. */
  fileOptions: string[];
  files: string[];
  argv(file: string, unit: UnitCommand, parameters: Record<string, string | undefined>): string[];
}

/** The exit code of a test that cannot run, as a shell has it for a missing program. */
export const CANNOT_TEST = 127;

const HBA_MISTAKES =
  "select 'error in pg_hba.conf, line ' || line_number || ': ' || error from pg_hba_file_rules where error is not null";

export const CONFIG_TESTS = {
  apache2: {
    fileOptions: [],
    files: ["/etc/apache2/apache2.conf"],
    argv: () => ["apache2ctl", "-t"],
  },
  httpd: {
    fileOptions: ["-f"],
    files: ["/etc/httpd/conf/httpd.conf"],
    argv: (_, unit) => ["httpd", "-t", ...unit.options("-d", "-f", "-D")],
  },
  haproxy: {
    fileOptions: ["-f"],
    files: ["/etc/haproxy/haproxy.cfg"],
    argv: (file, unit) => [
      "haproxy",
      "-c",
      ...unit.options("-C", "-L"),
      "-f",
      file,
      ...unit.options("-f").slice(2),
    ],
  },
  nginx: {
    fileOptions: ["-c"],
    files: ["/etc/nginx/nginx.conf"],
    argv: (_, unit) => ["nginx", "-t", "-q", ...unit.options("-p", "-c")],
  },
  php: {
    fileOptions: ["--fpm-config", "-y"],
    files: ["/etc/php-fpm.conf"],
    argv: (file, unit) => [unit.program, "-t", "-y", file, ...unit.options("-c", "-p")],
  },
  named: {
    fileOptions: ["-c"],
    files: ["/etc/bind/named.conf", "/etc/named.conf"],
    argv: (file, unit) => ["named-checkconf", "-z", ...unit.options("-t"), file],
  },
  dovecot: {
    fileOptions: ["-c"],
    files: ["/etc/dovecot/dovecot.conf"],
    argv: (file) => ["doveconf", "-n", "-c", file],
  },
  mosquitto: {
    fileOptions: ["-c", "--config-file"],
    files: ["/etc/mosquitto/mosquitto.conf"],
    // It reads the file before it prints its help, and has the same exit code either way.
    argv: (file) => ["sh", "-c", '! mosquitto -c "$0" -h 2>&1 | grep Error >&2', file],
  },
  samba: {
    fileOptions: ["-s", "--configfile"],
    files: ["/etc/samba/smb.conf"],
    argv: (file) => ["testparm", "-s", file],
  },
  prometheus: {
    fileOptions: ["--config.file"],
    files: ["/etc/prometheus/prometheus.yml"],
    argv: (file, unit) => [
      "promtool",
      ...unit.options("--enable-feature"),
      "check",
      "config",
      "--lint=none",
      file,
    ],
  },
  // Debian's AppArmor profile lets only the folder's owner read it, and not root.
  kea: {
    fileOptions: ["-c"],
    files: [],
    argv: (file, unit) => [
      "sh",
      "-c",
      'exec runuser -u "$(stat -c %U "$(dirname "$1")")" -- "$0" -t "$1"',
      unit.program,
      file,
    ],
  },
  freeradius: {
    fileOptions: [],
    files: ["/etc/freeradius/3.0/radiusd.conf", "/etc/raddb/radiusd.conf"],
    argv: (_, unit) => [unit.program, "-C", "-lstdout", ...unit.options("-d", "-n")],
  },
  // The agent's reload tests postgresql.conf. A server ignores a broken pg_hba.conf until its next start, which fails.
  postgresql: {
    fileOptions: [],
    files: ["/etc/postgresql", "/var/lib/pgsql"],
    argv: (_file, _unit, { system_user, pghost, pgport }) => [
      "sh",
      "-c",
      `said=$(runuser -u "$0" -- psql -XAtw -h "$1" -p "$2" -d postgres -c "$3") || exit ${CANNOT_TEST}; echo "$said"; [ -z "$said" ]`,
      system_user || "postgres",
      pghost || "/var/run/postgresql",
      pgport || "5432",
      HBA_MISTAKES,
    ],
  },
} satisfies Record<string, ConfigTest>;
