/** All that muster knows of particular agents and units, in one row for each. */
import { CONFIG_TESTS, type ConfigTest } from "./config-tests.ts";

/** The ids of location constraints, the names of permanent node attributes, or those of cluster properties. */
export type WrittenNames = Partial<Record<"constraint" | "attribute" | "property", RegExp>>;

export interface KnownAgent {
  /** `storage` makes a device or a file system appear. A `cache` is a database whose copies may differ. */
  data?: "storage" | "database" | "cache" | "other";
  /** Where Heartbeat's agent keeps its database unless a parameter says otherwise. */
  dataFolder?: string;
  /** What it needs for itself alone, and the parameters that name it. Many agents do not call these unique. */
  claims?: [noun: string, ...parameters: string[]];
  /** It is a service's address: `addresses.ts` explains the ways. `parameter` holds the IP address that clients use. */
  address?: { way: "announced" | "provider" | "balancer"; parameter?: string };
  /** The TCP port on which it serves its clients, and the parameter that names another. */
  port?: { usual?: number; parameter?: string };
  /** The units of distributions that start the same program as this OCF agent. */
  units?: string[];
  /** The account that it needs unless a parameter names another. */
  user?: string;
  /** Whoever runs it on several nodes has them replicate. The copies of MariaDB or Redis are usually on their own. */
  replicates?: true;
  /** It cannot replicate unless its instances are told of each other's promotions. */
  needsNotify?: true;
  /** Its authors rule out a monitor. */
  unmonitored?: true;
  /** How it shows whether a replica is in sync; `reports/forecast/replication.ts` has the readers. */
  showsSync?:
    | "drbd"
    | "pgsql"
    | "paf"
    | "postgresql"
    | "galera"
    | "mysql"
    | "mariadb"
    | "redis"
    | "hana";
  /** For an agent that also gives a promotion score to a replica that it would not promote after a crash: the node attribute, after the resource's id, that tells them apart. */
  inSync?: { suffix: string; value: RegExp };
  /** It sets an instance's promotion score once, so a former primary keeps the best one. */
  keepsScore?: true;
  /** Every replica counts as behind while one instance is missing. */
  needsAllPeers?: true;
  /** A former primary needs a new copy of the data, even after a planned switchover. */
  locksPrimaryOut?: true;
  /** An instance catches up during its promotion, and serves only afterwards. */
  joinsByPromotion?: true;
  /** What it writes into the configuration. Messages call the writer `by`, or "the agent NAME". */
  writes?: WrittenNames & { by?: string };
  /** It writes utilization: the prefix of the parameters that turn this on, and their default. */
  measures?: { ofNodes: boolean; prefix: string; byDefault: boolean };
  /** The test of a unit's settings, which every check runs. */
  configTest?: ConfigTest;
  /** One that is slow, or that creates files. Only `muster sync` runs it. */
  syncTest?: ConfigTest;
  /** The same for the OCF agent of this name. */
  agentTest?: ConfigTest;
}

/** What ocf:muster:postgresql adds to pg_hba.conf. */
export const AGENTS_HBA_LINE =
  "host replication,postgres muster_replication samenet scram-sha-256\n";

export const DRBD_CONSTRAINT = /^drbd-fence-by-handler-/;

const STORAGE = { data: "storage" } as const;
const DATABASE = { data: "database" } as const;
const REPLICATING = { ...DATABASE, replicates: true } as const;
/** On Red Hat, the PostgreSQL project's packages have a unit for each major version. */
const VERSIONED_UNITS = Array.from({ length: 14 }, (_, at) => `postgresql-${12 + at}`);
const POSTGRESQL: KnownAgent = {
  ...DATABASE,
  port: { usual: 5432, parameter: "pgport" },
  units: ["postgresql", ...VERSIONED_UNITS],
  needsNotify: true,
};
const MYSQL_UNITS = ["mariadb", "mysql", "mysqld"];
const REPL_INFO: KnownAgent = {
  needsNotify: true,
  writes: { by: "the agent mysql, mariadb, redis or ovndb-servers", property: /_REPL_INFO$/ },
};
const MYSQL_PORT = { port: { usual: 3306 } };
const MYSQL: KnownAgent = { ...DATABASE, ...REPL_INFO, ...MYSQL_PORT, user: "mysql" };
const SAMBA: KnownAgent = { syncTest: CONFIG_TESTS.samba };
const KEA: KnownAgent = { syncTest: CONFIG_TESTS.kea };
const RADIUS: KnownAgent = { syncTest: CONFIG_TESTS.freeradius };
const HANA: KnownAgent = {
  showsSync: "hana",
  // The administrator sets hana_SID_glob_filter.
  writes: {
    by: "SAP HANA",
    attribute: /^(hana|lpa)_/,
    property: /^(hana|lpa)_(?!.*_glob_filter$)/,
  },
};

function announced(parameter: string): KnownAgent {
  return { address: { way: "announced", parameter }, claims: ["address", parameter] };
}

function ofProvider(parameter?: string): KnownAgent {
  return { address: { way: "provider", ...(parameter && { parameter }) } };
}

const FOR_BALANCER: KnownAgent = { address: { way: "balancer" } };

/** By the agent's type, or the unit's name without `.service`. */
export const KNOWN_AGENTS: Readonly<Record<string, KnownAgent>> = {
  IPaddr: announced("ip"),
  IPaddr2: announced("ip"),
  IPv6addr: announced("ipv6addr"),
  "aliyun-vpc-move-ip": ofProvider("address"),
  "aws-vpc-move-ip": ofProvider("ip"),
  "aws-vpc-route53": ofProvider(),
  awseip: ofProvider("elastic_ip"),
  awsvip: ofProvider("secondary_private_ip"),
  "gcp-vpc-move-ip": ofProvider("ip"),
  "gcp-vpc-move-route": ofProvider("ip"),
  "gcp-vpc-move-vip": ofProvider("alias_ip"),
  "ibm-cloud-vpc-cr-vip": ofProvider(),
  "ibm-cloud-vpc-move-fip": ofProvider(),
  ocivip: ofProvider("secondary_private_ip"),
  "openstack-floating-ip": ofProvider(),
  "openstack-virtual-ip": ofProvider("ip"),
  "powervs-move-ip": ofProvider("ip"),
  "powervs-subnet": ofProvider(),
  "azure-lb": FOR_BALANCER,
  "gcp-ilb": FOR_BALANCER,
  "balancer-port": FOR_BALANCER,
  "provider-address": ofProvider("ip"),

  Filesystem: { ...STORAGE, claims: ["device", "device"] },
  LVM: { ...STORAGE, claims: ["volume", "volgrpname"] },
  "LVM-activate": { ...STORAGE, claims: ["volume", "vgname", "lvname"] },
  Raid1: { ...STORAGE, claims: ["array", "raiddev"] },
  mdraid: { ...STORAGE, claims: ["array", "md_dev"] },
  ZFS: { ...STORAGE, claims: ["pool", "pool"] },
  crypt: { ...STORAGE, claims: ["encrypted device", "encrypted_dev"] },
  iscsi: STORAGE,
  rbd: STORAGE,
  "gcp-pd-move": STORAGE,
  "openstack-cinder-volume": STORAGE,
  drbd: {
    ...STORAGE,
    claims: ["DRBD resource", "drbd_resource"],
    units: ["drbd"],
    needsNotify: true,
    showsSync: "drbd",
    needsAllPeers: true,
    writes: { by: "DRBD", constraint: DRBD_CONSTRAINT },
  },
  nfsserver: { data: "other", port: { usual: 2049 }, units: ["nfs-server"] },
  exportfs: { data: "other" },
  iSCSITarget: { data: "other" },
  iSCSILogicalUnit: { data: "other" },

  postgresql: {
    ...POSTGRESQL,
    user: "postgres",
    showsSync: "postgresql",
    inSync: { suffix: "-lag", value: /^in-sync/ },
    agentTest: CONFIG_TESTS.postgresql,
    writes: { property: /-last-promotion$/ },
  },
  pgsql: {
    ...POSTGRESQL,
    user: "postgres",
    dataFolder: "/var/lib/pgsql/data",
    showsSync: "pgsql",
    locksPrimaryOut: true,
    writes: { attribute: /-(data-status|master-baseline)$/ },
  },
  pgsqlms: { ...POSTGRESQL, showsSync: "paf" },
  patroni: REPLICATING,
  galera: {
    ...REPLICATING,
    ...MYSQL_PORT,
    units: MYSQL_UNITS,
    showsSync: "galera",
    joinsByPromotion: true,
    writes: { attribute: /-(last-committed|safe-to-bootstrap|no-grastate)$/ },
  },
  mysql: { ...MYSQL, units: MYSQL_UNITS, dataFolder: "/var/lib/mysql", showsSync: "mysql" },
  mariadb: { ...MYSQL, units: ["mariadb"], showsSync: "mariadb" },
  mysqld: DATABASE,
  // The agent checks the link only during a demotion. The score shows neither a broken link nor lag.
  redis: {
    data: "cache",
    port: { usual: 6379, parameter: "port" },
    ...REPL_INFO,
    units: ["redis", "redis-server", "valkey", "valkey-server"],
    keepsScore: true,
    showsSync: "redis",
  },
  "redis-server": { data: "cache" },
  valkey: { data: "cache" },
  "valkey-server": { data: "cache" },
  mongod: REPLICATING,
  etcd: REPLICATING,
  slapd: { ...REPLICATING, units: ["slapd"] },
  oracle: { ...DATABASE, user: "oracle" },
  db2: { ...DATABASE, writes: { attribute: /^db2hadr_/ } },
  "rabbitmq-server": REPLICATING,
  "rabbitmq-cluster": {
    ...REPLICATING,
    units: ["rabbitmq-server"],
    writes: { attribute: /^rmq-node-attr-/ },
  },
  "ovndb-servers": REPL_INFO,
  ag: { needsNotify: true },
  "azure-events": { writes: { attribute: /^azure-events/, property: /^azure-events/ } },
  SAPHana: HANA,
  SAPHanaController: HANA,
  // Its recovery would restart the SAP instance that follows it in the group.
  SAPStartSrv: { unmonitored: true },

  VirtualDomain: {
    data: "other",
    claims: ["virtual machine", "config"],
    measures: { ofNodes: false, prefix: "autoset_", byDefault: true },
  },
  Xen: {
    data: "other",
    claims: ["virtual machine", "xmfile"],
    measures: { ofNodes: false, prefix: "autoset_", byDefault: false },
  },
  NodeUtilization: { measures: { ofNodes: true, prefix: "", byDefault: true } },

  apache: { units: ["apache2", "httpd"] },
  apache2: { configTest: CONFIG_TESTS.apache2 },
  httpd: { configTest: CONFIG_TESTS.httpd },
  haproxy: { configTest: CONFIG_TESTS.haproxy },
  nginx: { units: ["nginx"], syncTest: CONFIG_TESTS.nginx },
  "php-fpm": { syncTest: CONFIG_TESTS.php },
  named: { units: ["named"], syncTest: CONFIG_TESTS.named },
  dovecot: { syncTest: CONFIG_TESTS.dovecot },
  mosquitto: { syncTest: CONFIG_TESTS.mosquitto },
  prometheus: { syncTest: CONFIG_TESTS.prometheus },
  "kea-dhcp4": KEA,
  "kea-dhcp6": KEA,
  "kea-dhcp4-server": KEA,
  "kea-dhcp6-server": KEA,
  freeradius: RADIUS,
  radiusd: RADIUS,
  smb: SAMBA,
  smbd: SAMBA,
  process: { port: { parameter: "port" } },
  postfix: { units: ["postfix"] },
  Squid: { units: ["squid"] },
};

/** The row for an agent's type or full name. It is empty for an unknown one. */
export function knownAgent(name: string): KnownAgent {
  const type = name.replace(/^[^@]*:/, "");
  return Object.hasOwn(KNOWN_AGENTS, type) ? KNOWN_AGENTS[type]! : {};
}

export function knownUnit(unit: string): KnownAgent {
  // PHP's unit has its version in its name, as in php8.4-fpm and php84-php-fpm.
  return knownAgent(unit.replace(/\.service$/, "").replace(/^php[\d.]+(-php)?-fpm$/, "php-fpm"));
}

/** Like {@link knownUnit}, but also for a variant such as `mariadb@shop` or `oracle-xe`. */
export function knownFamily(type: string): KnownAgent {
  return { ...knownAgent(type.split(/[@.-]/)[0]!), ...knownUnit(type.replace(/@.*/, "")) };
}
