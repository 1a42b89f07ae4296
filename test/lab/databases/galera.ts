/** The database of galera.md, with 200 MB of data and a client that writes numbered rows. See harness/checks.ts for its use. */

import {
  confirmed,
  ensureTrueVerdicts,
  nowS,
  outageText,
  served,
  startClient,
} from "../applications/openstack/client.ts";
import {
  addressOf,
  beginWell,
  cloudRoot,
  each,
  followOn,
  LIMIT_S,
  makeCluster,
  NODES,
  nodesWith,
  noticed,
  putFiles,
  SMALL_MARIADB,
} from "../applications/openstack/machines.ts";
import { ensureNoDataStayBehind } from "../applications/own-application/finding.ts";
import { type Check, type Cluster, ensure, runChecks } from "../harness/checks.ts";
import { install, lab, must, on, until } from "../harness/machines.ts";
import { holderOf } from "../harness/services.ts";

const DATA = `create database shop; use shop; grant all on shop.* to shop identified by 'lab';
  create table orders (name varchar(40) primary key, body text);
  insert into orders select seq, repeat(md5(seq), 60) from seq_1_to_100000`;

const allServe = (): boolean =>
  nodesWith("galera", "Promoted", "node1").length === 3 &&
  on("node1", "crm_resource --wait --timeout 5").ok;

async function setUp({ stack }: Cluster): Promise<void> {
  makeCluster(stack);
  await followOn("galera", {
    sections: /^1\./,
    rules: { apt: { skip: "the root has the packages" } },
    nodes: NODES,
  });
  putFiles("galera");
  install(NODES, "/etc/mysql/mariadb.conf.d/99-lab.cnf", SMALL_MARIADB);
  const promoted = () => until("all are promoted", allServe, LIMIT_S, 2000);
  await followOn("galera", {
    sections: /^2\./,
    rules: { "muster apply": { add: "--yes" }, "pcs status": { before: promoted } },
  });
  must("node1", `mariadb -e "${DATA}"`);
  if (stack !== "reference") ensureNoDataStayBehind();
  startClient(stack, { row: addressOf(33) });
}

async function whole(): Promise<void> {
  await until("all nodes serve", allServe, LIMIT_S, 2000);
  await served(["row"], LIMIT_S);
}

async function signal(node: string, name: string): Promise<void> {
  must(node, `kill -${name} $(cat /run/mysqld/mysqld.pid)`);
  await noticed("galera");
}

const FAULTS: Record<string, (holder: string, cluster: Cluster) => unknown> = {
  killed: (holder) => signal(holder, "KILL"),
  hangs: (holder) => signal(holder, "STOP"),
  /** The node returns without its state, so it copies the whole database while the client writes. */
  async "power-loss"(holder, { fenced }) {
    must(holder, "rm /var/lib/mysql/grastate.dat");
    lab("kill", holder);
    await until(`${holder} is fenced`, () => fenced().length > 0, 120);
    await served(["row"], LIMIT_S);
    lab("boot", holder);
    const says = () => on(holder, "muster status").out.includes(`galera is rejoining on ${holder}`);
    await until("the status says that it is rejoining", says, LIMIT_S, 1000);
  },
  async "power-cut"() {
    await each("kill", NODES);
    await each("boot", NODES);
  },
};

const checks: Check[] = Object.entries(FAULTS).map(([name, cause]) => ({
  name,
  async run(cluster) {
    await beginWell(cluster.stack, whole);
    const fromS = nowS();
    await cause(holderOf("database-address", "node1")!, cluster);
    await whole();
    const names = confirmed("row");
    for (const node of NODES) {
      const select = "mariadb -Ne 'set wsrep_sync_wait = 1; select name from shop.orders'";
      const stored = new Set(must(node, select).split("\n"));
      const lost = names.filter((each) => !stored.has(each)).length;
      ensure(lost === 0, `${node} lacks ${lost} confirmed rows`);
    }
    ensureTrueVerdicts(["row"], fromS);
    return `no ${outageText(["row"], fromS)}; all ${names.length} confirmed rows are on all nodes`;
  },
}));

await runChecks({ nodes: 3, bare: true, root: cloudRoot, prepare: setUp }, checks);
