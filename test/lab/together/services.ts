/** The table of services. All run on each cluster at once, and each has a busy client. */
import { peek } from "../harness/machines.ts";
import { shareDisk } from "../harness/shared-disk.ts";
import type { Cluster } from "./clusters.ts";
import { type Edit, LOCAL_FILE } from "./events/settings.ts";
import type { Answer } from "./judge/story.ts";
import type { World } from "./world.ts";

export interface Service {
  /** In the names of events, as in `move:site`, and the function in services/clients.py. */
  name: string;
  /** What muster calls it. */
  id: string;
  /** What follows `muster example`, without the address and the nodes. */
  example: string;
  /** The last number of its floating address. */
  host?: number;
  /** The port that its client uses. */
  port?: number;
  /** It has no data, and may run twice. */
  isStateless?: true;
  /** The only clusters that run it, to spare the processors. No release up to 0.7.0 has its example. */
  clusters?: string[];
  /** Its agent does not show whether a replica is in sync. */
  hidesSync?: true;
  /** By L111, the node on which it serves may be reset without quorum, and the check does not know that. */
  stopsSlowly?: true;
  /** The time between two answers of a healthy service. */
  everyS: number;
  /** What the guide asks for before `muster apply`, apart from that in services/root.sh. */
  prepare?: (world: World, nodes: string[]) => Promise<unknown>;
  /** Edits its file to keep it off the other nodes, if its guide does that without `nodes=`. */
  restrict?: (file: string, nodes: string[], others: string[]) => string;
  /** A shell line that sends the signal to its processes on a node. */
  signal?: (name: string) => string;
  /** A shell line that a numbered known limit asks for on a node whose disk was full. */
  afterFullDisk?: string;
  /** A shell line that prints the numbers of the writes that the serving node has. */
  stored?: string;
  /** Whether the node can write to its data now. It starts no process, since it is asked five times a second. */
  canWrite?: (node: string) => boolean;
  /** A second writer, as far as the answers show one. */
  secondWriter?: (answers: Answer[]) => string | undefined;
  /** For each kind of edit, a file of its settings and a line to add. */
  settings?: Record<Edit, [file: string, line: string]>;
}

/** Debian's packages in the machines' root. */
export const PACKAGES =
  "resource-agents fence-agents-common fence-agents-sbd adduser haproxy nginx php-fpm php-mysql mariadb-server postgresql redis-server python3 curl kmod e2fsprogs libfaketime";

const HAPROXY = "/etc/haproxy/haproxy.cfg";
const MARIADB = "/etc/mysql/mariadb.conf.d/90-cluster.cnf";
const SITE_DISK = "/dev/site";

export const SERVICES: Service[] = [
  {
    name: "web",
    id: "haproxy",
    example: "haproxy check=http://localhost/",
    host: 100,
    port: 80,
    isStateless: true,
    everyS: 0.2,
    signal: (name) => `systemctl kill --signal=${name} haproxy`,
    settings: {
      good: [HAPROXY, "  maxconn 900"],
      typo: [HAPROXY, "  maxcon 900"],
      local: [HAPROXY, `  acl blocked src -f ${LOCAL_FILE}`],
    },
  },
  {
    name: "site",
    id: "mariadb",
    example: `service unit=mariadb,php8.4-fpm,nginx data=disk device=${SITE_DISK} directory=/var/lib/mysql,/srv/shop check=none,none,http://localhost:8080/add.php?n=0`,
    host: 101,
    port: 8080,
    everyS: 0.2,
    prepare: fillSiteDisk,
    signal: (name) => `systemctl kill --signal=${name} mariadb`,
    stored: "curl -fsm 30 http://localhost:8080/all.php",
    canWrite: (node) => peek(node, "mounts")?.includes(`${SITE_DISK} `) === true,
    settings: {
      good: [MARIADB, "max_connections = 200"],
      typo: [MARIADB, "max_conections = 200"],
      local: ["/etc/nginx/sites-enabled/shop", `include ${LOCAL_FILE};`],
    },
  },
  {
    name: "database",
    id: "postgres",
    example: "postgresql",
    host: 102,
    port: 5432,
    everyS: 0.2,
    ...databaseIn({
      data: "/var/lib/postgresql/17/main",
      psql: "/usr/lib/postgresql/17/bin/psql",
      start: "pg_ctlcluster 17 main start",
      stop: "pg_ctlcluster 17 main stop",
    }),
    restrict: banDatabase,
    secondWriter: writeOnOlderTimeline,
  },
  {
    name: "cache",
    id: "redis",
    example: "redis",
    host: 103,
    port: 6379,
    clusters: ["three", "pair"],
    hidesSync: true,
    stopsSlowly: true,
    everyS: 0.2,
    signal: (name) => `kill -${name} $(cat /run/redis/redis-server.pid)`,
    // L162
    afterFullDisk:
      "REDISCLI_AUTH=lab redis-cli bgrewriteaof || echo y | redis-check-aof --fix /var/lib/redis/appendonlydir/appendonly.aof.manifest",
    stored: "REDISCLI_AUTH=lab redis-cli -e smembers written",
  },
  {
    name: "timer",
    id: "billing",
    example: "service unit=billing.timer data=none",
    everyS: 2,
    secondWriter: runsByTurns,
  },
];

export function runsOn({ isStateless, clusters }: Service, cluster: Cluster): boolean {
  if (clusters) return clusters.includes(cluster.name) && !process.argv.includes("--release");
  return isStateless === true || !cluster.isStateless;
}

async function fillSiteDisk(world: World, [first]: string[]): Promise<void> {
  await shareDisk(world.machines, SITE_DISK);
  await world.must(
    first!,
    `systemctl start mariadb
    mariadb -e "create database shop; create table shop.orders (n int primary key); grant all on shop.* to shop@localhost identified by 'shop'"
    systemctl stop mariadb; install -d -o www-data /srv/shop/uploads
    mount ${SITE_DISK} /mnt; cp -a --parents /var/lib/mysql /srv/shop /mnt; umount /mnt`,
  );
}

/** What depends on a distribution's layout. `start` and `stop` are shell lines for the first server, outside the cluster. */
export function databaseIn(
  layout: Record<"data" | "psql" | "start" | "stop", string>,
): Pick<Service, "prepare" | "signal" | "stored"> {
  const query = `cd /; setpriv --reuid postgres ${layout.psql} -XqAtc`;
  const tables =
    "create user app; create table written (n int, filler text default repeat($$x$$, 500)); grant all on written to app";
  return {
    prepare: (world, [first]) =>
      world.must(first!, [layout.start, `${query} '${tables}'`, layout.stop].join("\n")),
    signal: (name) =>
      `main=$(head -n 1 ${layout.data}/postmaster.pid); kill -${name} $main $(pgrep -P $main)`,
    stored: `${query} 'select n from written'`,
  };
}

function banDatabase(file: string, nodes: string[], others: string[]): string {
  const bans = others.map((node) => `{resource: postgres-clone, node: ${node}, score: -INFINITY}`);
  return file
    .replace("notify: true", `$&, clone-max: ${nodes.length}`)
    .replace(/^constraints:\n/m, `$&  location: [${bans.join(", ")}]\n`);
}

/** Each promotion begins a timeline. No primary may take a write once its successor has acknowledged one. */
function writeOnOlderTimeline(answers: Answer[]): string | undefined {
  const firsts = [...Map.groupBy(answers, ({ writer }) => writer).values()].map(([one]) => one!);
  const late = answers.find(({ writer, sentS }) =>
    firsts.some((first) => Number(first.writer) > Number(writer) && first.atS < sentS),
  );
  return late && `write ${late.number} was acknowledged by the former primary`;
}

/** A move away and back takes longer than one period of the timer. */
function runsByTurns(answers: Answer[]): string | undefined {
  const at = answers.findIndex((first, i) => {
    const [second, third] = [answers[i + 1], answers[i + 2]];
    const isBack = third?.writer === first.writer && third.atS - first.atS < 3;
    return isBack && second!.writer !== first.writer;
  });
  return at < 0 ? undefined : `${answers[at]!.writer} and ${answers[at + 1]!.writer} both ran it`;
}
