/** Debian's Patroni with the settings of its package, and an etcd member on each node. */
import { must, on, until } from "../machines.ts";
import { Client, type Database } from "./client.ts";

const NODES = ["node4", "node5", "node6"];
const CONTROL = "patronictl -c /etc/patroni/17-main.yml";

const addressOf = (node: string): string => `10.77.0.1${node.slice(4)}`;

function startEtcd(node: string): void {
  const address = addressOf(node);
  const settings = [
    `NAME=${node}`,
    `INITIAL_CLUSTER=${NODES.map((each) => `${each}=http://${addressOf(each)}:2380`)}`,
    ...["LISTEN_PEER", "INITIAL_ADVERTISE_PEER"].map((use) => `${use}_URLS=http://${address}:2380`),
    ...["LISTEN_CLIENT", "ADVERTISE_CLIENT"].map((use) => `${use}_URLS=http://${address}:2379`),
  ];
  must(
    node,
    `printf 'ETCD_%s\\n' ${settings.join(" ")} >/etc/default/etcd; systemctl start --no-block etcd`,
  );
}

/** The template only has to name etcd, let the client in, and give it the guide's password. */
function startPatroni(node: string): void {
  must(
    node,
    `set -e; pg_dropcluster --stop 17 main
    echo 'etcd3: {hosts: [${NODES.map((each) => `"${addressOf(each)}:2379"`).join(", ")}]}' >/etc/patroni/dcs.yml
    sed -i -E 's/^#( +- host +all +all +@NETWORK@)/\\1/; s/rep-pass/SECRET/' /etc/patroni/config.yml.in
    pg_createconfig_patroni --hostip=${addressOf(node)} --network=10.77.0.0/24 17 main
    systemctl start patroni@17-main`,
  );
}

const client = new Client(NODES.map(addressOf));

export const PATRONI: Database = {
  name: "Patroni",
  nodes: NODES,
  client,
  async setUp() {
    for (const node of NODES) startEtcd(node);
    startPatroni("node4");
    const allow = "runuser -u postgres -- psql -c 'alter user replicator superuser'";
    await until("Patroni has a primary", () => on("node4", allow).ok, 120, 1000);
    for (const node of NODES.slice(1)) startPatroni(node);
    console.log(
      must(
        "node4",
        `patroni --version; etcd --version | head -1; ${CONTROL} show-config | head -6`,
      ),
    );
  },
  switchTo: (node) => void must("node6", `${CONTROL} switchover --candidate ${node} --force`),
  replicates: (standbys) =>
    client.streams(standbys) &&
    on("node6", `curl -s ${addressOf("node6")}:8008/cluster`).out.match(/"streaming"/g)?.length ===
      standbys,
};
