/** Each service as its guide sets it up, behind an address of its own called NAME-ip. */
import { ensure } from "../../harness/checks.ts";
import { install, LAB, must, on, peek } from "../../harness/machines.ts";
import { holderOf } from "../../harness/services.ts";
import { shareDisk } from "../../harness/shared-disk.ts";

export interface Service {
  name: string;
  address: string;
  /** What an administrator restarts or disables. */
  resource: string;
  /** What they move, as crm_resource is told. */
  movable: string;
  /** A command that prints the number of its main process. */
  pid: string;
  /** Arguments of pcs, a command each. */
  configuration: string[];
  prepare?: (nodes: string[]) => unknown;
  /** Does what its manual leaves to the administrator; true when all copies are in step. */
  tend?: (nodes: string[]) => boolean;
  /** Keeps it from going back when a move is cleared. */
  forgetPreferredNode?: (nodes: string[]) => void;
}

const PACKAGES =
  "resource-agents fence-agents-common haproxy iproute2 iptables curl python3 postgresql redis-server " +
  "mariadb-server rabbitmq-server e2fsprogs python3-psycopg2 python3-pymysql python3-pika python3-redis";
const ORIGINALS = "pacemaker pacemaker-cli-utils pacemaker-resource-agents corosync pcs";

/** Built at the first run, which takes minutes. */
export function rootOf(stack: string): string {
  const name = `services-${stack}`;
  const packages = stack === "reference" ? `${PACKAGES} ${ORIGINALS}` : PACKAGES;
  const command = [LAB, "rootfs", name, packages];
  ensure(Bun.spawnSync(command, { stderr: "inherit" }).success, `${name} could not be built`);
  return name;
}

const PATIENT = "op start timeout=180s op stop timeout=180s";

function promotable(
  name: string,
  agent: string,
): Pick<Service, "resource" | "movable" | "configuration"> {
  const clone = `${name}-clone`;
  const monitors =
    "op monitor interval=5s role=Promoted timeout=60s op monitor interval=10s role=Unpromoted timeout=60s";
  return {
    resource: clone,
    movable: `${clone} --promoted`,
    configuration: [
      `resource create ${name} ${agent} ${monitors} promotable notify=true`,
      `constraint colocation add ${name}-ip with Promoted ${clone}`,
      `constraint order promote ${clone} then start ${name}-ip symmetrical=false`,
      `constraint order demote ${clone} then stop ${name}-ip symmetrical=false kind=Optional`,
    ],
  };
}

/** `fill` makes the service's first data in /srv/NAME. */
function onSharedDisk(
  name: string,
  agent: string,
  fill: string,
): Omit<Service, "name" | "address" | "pid"> {
  const group = `${name}-group`;
  return {
    resource: name,
    movable: group,
    configuration: [
      `resource create ${name}-disk ocf:heartbeat:Filesystem device=/dev/${name} directory=/srv/${name} fstype=ext4 force_unmount=safe`,
      `resource create ${name} ${agent} op monitor interval=5s timeout=60s ${PATIENT}`,
      `resource group add ${group} ${name}-disk ${name} ${name}-ip`,
    ],
    async prepare(nodes) {
      await shareDisk(nodes, `/dev/${name}`);
      must("node1", `mount /dev/${name} /srv/${name} && ${fill} && umount /srv/${name}`);
    },
  };
}

const PG_ADDRESS = "10.77.0.100";
const PG_DATA = "/var/lib/postgresql/17/main";
const PG_LOCK = "/var/lib/pgsql/tmp/PGSQL.lock";

function copyDatabase(from: string): string {
  return `rm -rf ${PG_DATA} && runuser -u postgres -- pg_basebackup -h ${from} -D ${PG_DATA} -c fast --no-sync`;
}

/** The agent locks a former primary out until somebody vouches for its data. */
function tendPostgres(nodes: string[]): boolean {
  const primary = holderOf("postgres-ip", "node1");
  for (const node of nodes) {
    if (node === primary || peek(node, `root${PG_LOCK}`) === null) continue;
    const refused = on(node, "crm_failcount -Gq -r postgres").out.includes("INFINITY");
    const unlock = `rm ${PG_LOCK} && crm_resource --cleanup -r postgres -N ${node}`;
    if (refused && primary !== null) on(node, `${copyDatabase(primary)} && ${unlock}`);
  }
  const states = on("node1", "attrd_updater -QA -n postgres-status").out;
  return (
    states.includes("HS:sync") &&
    states.match(/PRI|HS:(a?sync|potential)/g)?.length === nodes.length
  );
}

export const SERVICES: Service[] = [
  {
    name: "postgres",
    address: PG_ADDRESS,
    pid: `head -1 ${PG_DATA}/postmaster.pid`,
    ...promotable(
      "postgres",
      "ocf:heartbeat:pgsql pgctl=/usr/lib/postgresql/17/bin/pg_ctl psql=/usr/lib/postgresql/17/bin/psql " +
        `pgdata=${PG_DATA} config=/etc/postgresql/17/main/postgresql.conf socketdir=/var/run/postgresql ` +
        `rep_mode=sync node_list="node1 node2 node3" master_ip=${PG_ADDRESS} restart_on_promote=true xlog_check_count=1`,
    ),
    prepare(nodes) {
      must("node1", "systemctl start postgresql@17-main");
      for (const node of nodes.slice(1)) must(node, copyDatabase("node1"));
      must("node1", "systemctl stop postgresql@17-main");
    },
    tend: tendPostgres,
  },
  {
    name: "redis",
    address: "10.77.0.101",
    pid: "cat /run/redis/redis-server.pid",
    ...promotable(
      "redis",
      "ocf:heartbeat:redis config=/etc/redis/redis.conf wait_last_known_master=true",
    ),
    tend: (nodes) =>
      nodes.filter((node) => on(node, "redis-cli info replication").out.includes("link_status:up"))
        .length ===
      nodes.length - 1,
    // At a start, the agent gives the last primary 1000 and the others 1. It never revises these scores.
    forgetPreferredNode: (nodes) => {
      for (const node of nodes) must(node, "crm_attribute --promotion=redis --update 1");
    },
  },
  {
    name: "mariadb",
    address: "10.77.0.102",
    pid: "cat /run/mysqld/mysqld.pid",
    ...onSharedDisk(
      "mariadb",
      "ocf:heartbeat:mysql binary=/usr/sbin/mariadbd config=/etc/mysql/my.cnf datadir=/srv/mariadb/data " +
        "pid=/run/mysqld/mysqld.pid socket=/run/mysqld/mysqld.sock log=/var/log/mysqld.log",
      "cp -a /var/lib/mysql /srv/mariadb/data",
    ),
  },
  {
    name: "rabbitmq",
    address: "10.77.0.103",
    pid: "systemctl show -P MainPID rabbitmq-server",
    ...onSharedDisk(
      "rabbitmq",
      "systemd:rabbitmq-server",
      "install -d -o rabbitmq /srv/rabbitmq/data",
    ),
  },
  {
    name: "haproxy",
    address: "10.77.0.104",
    pid: "systemctl show -P MainPID haproxy",
    resource: "haproxy-clone",
    movable: "haproxy-ip",
    configuration: [
      "resource create haproxy systemd:haproxy op monitor interval=5s clone",
      "constraint order start haproxy-clone then haproxy-ip kind=Optional",
      "constraint colocation add haproxy-ip with haproxy-clone",
    ],
  },
];

/** In place of the MariaDB on a shared disk. */
export const REPLICATED_MARIADB: Service = {
  name: "mariadb",
  address: "10.77.0.102",
  pid: "cat /run/mysqld/mysqld.pid",
  ...promotable(
    "mariadb",
    "ocf:heartbeat:mysql binary=/usr/sbin/mariadbd config=/etc/mysql/my.cnf pid=/run/mysqld/mysqld.pid " +
      "socket=/run/mysqld/mysqld.sock replication_user=repl replication_passwd=lab",
  ),
  prepare(nodes) {
    const users = [
      "set sql_log_bin=0;",
      ...["'%'", "localhost"].map(
        (host) => `grant all on *.* to repl@${host} identified by 'lab';`,
      ),
      "create user if not exists root@'%';",
      "grant create, insert, select on mysql.* to root@'%';",
    ];
    install(nodes, "/etc/mysql/users.sql", `${users.join("\n")}\n`);
    for (const node of nodes)
      must(
        node,
        `cd /etc/mysql/mariadb.conf.d; sed -i /skip-grant/d 99-lab.cnf
        printf '%s\\n' server_id=${node.slice(4)} log_bin=binlog init_file=/etc/mysql/users.sql >>99-lab.cnf`,
      );
  },
  tend: (nodes) =>
    nodes.filter((node) =>
      /Slave_IO_Running: Yes\s+Slave_SQL_Running: Yes/.test(
        on(node, "mariadb -e 'show slave status\\G'").out,
      ),
    ).length ===
    nodes.length - 1,
};

export async function installServices(services: Service[], nodes: string[]): Promise<void> {
  const pcs = (line: string): string => must("node1", `pcs -f /root/new.xml ${line}`);
  must("node1", "cibadmin -Q >/root/new.xml");
  pcs("resource defaults update resource-stickiness=100");
  // The nodes share one machine, and each would take the load of all for its own.
  pcs("property set load-threshold=0% --force");
  for (const { name, address, configuration, prepare } of services) {
    await prepare?.(nodes);
    pcs(
      `resource create ${name}-ip ocf:heartbeat:IPaddr2 ip=${address} cidr_netmask=24 op monitor interval=30s timeout=60s`,
    );
    for (const line of configuration) pcs(line);
  }
  must("node1", "pcs cluster cib-push /root/new.xml --config");
}
