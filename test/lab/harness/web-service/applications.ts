/** Five real applications, each behind an address of its own. The proxies run on all nodes. */
import { install, lab, must } from "../machines.ts";
import { everywhere, init, NET, NODES } from "./site.ts";

const ROOT = "with-applications";
const CHECKS = "/etc/muster/health-checks";

export interface Application {
  unit: string;
  address: string;
  check: string;
  isCloned?: boolean;
  /** Shell lines for a client: the first stores the number `$n`, and the second prints all that are stored. */
  data?: { write: string; read: string };
}

const at = (host: number): string => `${NET}.0.${host}`;
export const SQL = `mariadb -h ${at(104)} -u shop -N shop -e`;
export const REDIS = `redis-cli -e -h ${at(103)}`;

export const APPLICATIONS = {
  haproxy: { unit: "haproxy", address: at(100), check: "http://localhost/", isCloned: true },
  nginx: { unit: "nginx", address: at(101), check: "http://localhost:81/", isCloned: true },
  gunicorn: {
    unit: "uploads",
    address: at(102),
    check: "http://localhost:8000/",
    data: {
      write: `curl -fs -X PUT -d x http://${at(102)}:8000/$n`,
      read: `curl -fs http://${at(102)}:8000/stored`,
    },
  },
  redis: {
    unit: "redis-server",
    address: at(103),
    check: `${CHECKS}/redis`,
    data: { write: `${REDIS} sadd orders $n`, read: `${REDIS} smembers orders` },
  },
  mariadb: {
    unit: "mariadb",
    address: at(104),
    check: `${CHECKS}/mariadb`,
    data: {
      write: `${SQL} "insert into orders values ($n)"`,
      read: `${SQL} "select n from orders"`,
    },
  },
} satisfies Record<string, Application>;

/** It keeps what it is given in memory, so that a restart shows. /sleep/N takes N seconds. */
const UPLOADS = `import time
stored = []
def app(request, start):
    path = request["PATH_INFO"]
    if request["REQUEST_METHOD"] == "PUT": stored.append(path[1:])
    if path.startswith("/sleep/"): time.sleep(float(path[7:]))
    start("200 OK", [])
    return ["\\n".join(stored).encode() if path == "/stored" else b"ok"]
`;

const FILES = {
  "/etc/haproxy/haproxy.cfg": `global
  maxconn 40
defaults
  mode http
  timeout connect 2s
  timeout client 50s
  timeout server 50s
listen web
  bind :80
  http-request return status 200 content-type text/plain string ok if { path /other }
  server back 127.0.0.1:9000
`,
  "/etc/nginx/nginx.conf": `pid /run/nginx.pid;
events { worker_connections 40; }
http { access_log off; server { listen 81; location / { proxy_pass http://127.0.0.1:9001; } location /other { return 200 ok; } } }
`,
  "/srv/uploads.py": UPLOADS,
  "/etc/systemd/system/uploads.service":
    "[Service]\nExecStart=/usr/bin/gunicorn --chdir /srv -b 0.0.0.0:8000 uploads:app\n",
  "/etc/systemd/system/back-end@.service":
    "[Service]\nExecStart=/usr/bin/gunicorn --chdir /srv -b 127.0.0.1:%i --threads 50 uploads:app\n",
  "/etc/mysql/mariadb.conf.d/90-shop.cnf":
    "[mysqld]\nbind-address=0.0.0.0\nmax_connections=20\nskip-name-resolve\n[client]\nskip-ssl\n",
  [`${CHECKS}/redis`]: "#!/bin/sh\nredis-cli ping | grep -q PONG\n",
  // It writes, so it waits for a backup's lock as a client does.
  [`${CHECKS}/mariadb`]:
    '#!/bin/sh\nexec mariadb -h 127.0.0.1 -u shop shop -e "replace into orders values (0)"\n',
};

export function rootWithApplications(): string {
  const packages =
    "resource-agents haproxy nginx gunicorn redis-server mariadb-server curl python3";
  const built = lab("rootfs", ROOT, ...packages.split(" "));
  if (!built.ok) throw new Error(built.out);
  return ROOT;
}

/** With the settings of `muster example`, but for the checks. */
export function setUpApplications(): void {
  everywhere("systemctl disable --now haproxy nginx redis-server mariadb");
  for (const [path, text] of Object.entries(FILES)) install(NODES, path, text);
  // The delay for each key stands for a large data set.
  everywhere(
    `chmod 755 ${CHECKS}/*; printf '%s\\n' 'bind *' 'protected-mode no' 'rdb-key-save-delay 40000' >> /etc/redis/redis.conf
    systemctl daemon-reload; systemctl start back-end@9000 back-end@9001`,
  );
  init();
  const limits = "move-after-failures=3 failure-timeout=10min";
  for (const [id, { unit, address, isCloned }] of Object.entries<Application>(APPLICATIONS)) {
    const place = isCloned ? "" : `--group ${id}-group`;
    must(
      "node1",
      `set -e; pcs resource create ${id}-address IPaddr2 ip=${address} meta follow-network=true ${limits} ${place}
      pcs resource create ${id} systemd:${unit} op monitor interval=10s timeout=100s meta ${limits} ${place || "clone"}
      ${isCloned ? `pcs constraint colocation add ${id}-address with ${id}-clone` : ""}`,
    );
  }
  must("node1", "timeout 150 crm_resource --wait");
  const host = must("node1", "crm_resource --locate --quiet -r mariadb").trim();
  must(
    host,
    `mariadb -e "create database shop; create table shop.orders (n int primary key); create user shop; grant all on shop.* to shop; grant reload on *.* to shop"`,
  );
  must("node1", `seq 500 | sed 's/.*/set key& value/' | ${REDIS}`);
}
