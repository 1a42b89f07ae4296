/** The systemd units that bear on a cluster. */
import { unitName } from "../executor/mod.ts";
import type { Service } from "./services.ts";

export const CLUSTER_UNITS: readonly string[] = [
  "corosync.service",
  "corosync-qdevice.service",
  "pacemaker.service",
  "pacemaker_remote.service",
];

/** The units of distributions that start the same program as a common OCF agent. */
const UNITS_OF_AGENT: Readonly<Record<string, string>> = {
  apache: "apache2 httpd",
  drbd: "drbd",
  galera: "mariadb mysql mysqld",
  mariadb: "mariadb",
  mysql: "mariadb mysql mysqld",
  named: "named",
  nfsserver: "nfs-server",
  nginx: "nginx",
  pgsql: "postgresql",
  pgsqlms: "postgresql",
  postgresql: "postgresql",
  postfix: "postfix",
  "rabbitmq-cluster": "rabbitmq-server",
  redis: "redis redis-server",
  slapd: "slapd",
  Squid: "squid",
};

/** The units that would start a resource's program behind the cluster's back. */
export function unitsOf({ resource: { cls, type } }: Service): string[] {
  if (["systemd", "service", "lsb"].includes(cls))
    return type.includes("/") ? [] : [unitName(type)];
  if (cls !== "ocf" || !Object.hasOwn(UNITS_OF_AGENT, type)) return [];
  return UNITS_OF_AGENT[type]!.split(" ").map(unitName);
}

/** Whether the cluster starts the resource through its unit. The agent nfsserver does that too. */
export function isRunAsUnit({ resource: { cls, type } }: Service): boolean {
  return cls !== "ocf" || type === "nfsserver";
}

/** By unit: the usual file, and a command that tests it without starting anything or binding an address. */
const CONFIG_TESTS: Readonly<Record<string, [file: string, ...argv: string[]]>> = {
  "apache2.service": ["/etc/apache2/apache2.conf", "apache2ctl", "-t"],
  "haproxy.service": [
    "/etc/haproxy/haproxy.cfg",
    "haproxy",
    "-c",
    "-f",
    "/etc/haproxy/haproxy.cfg",
  ],
  "httpd.service": ["/etc/httpd/conf/httpd.conf", "httpd", "-t"],
};

export function configTestOf({
  resource: { cls, type },
}: Service): { file: string; argv: string[] } | null {
  const test = cls === "ocf" ? undefined : CONFIG_TESTS[unitName(type)];
  return test === undefined ? null : { file: test[0], argv: test.slice(1) };
}
