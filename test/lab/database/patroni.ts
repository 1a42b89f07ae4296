/** Debian's Patroni with synchronous replication and rewinds, and an etcd member on each node. */
import { must, on, until } from "../machines.ts";
import { addressOf, type Database, streams } from "./client.ts";

const NODES = ["node4", "node5", "node6"];
const CONTROL = "patronictl -c /etc/patroni/17-main.yml";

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
    `printf 'ETCD_%s\\n' ${settings.join(" ")} >/etc/default/etcd; systemctl enable --now --no-block etcd`,
  );
}

/** The template has to name etcd, let the client in, and have a password with which pg_rewind can connect. */
function startPatroni(node: string): void {
  must(
    node,
    `set -e; echo 'etcd3: {hosts: [${NODES.map((each) => `"${addressOf(each)}:2379"`).join(", ")}]}' >/etc/patroni/dcs.yml
    sed -i -E 's/^#( +- host +all +)all( +@NETWORK@).*/\\1app\\2 trust\\n\\1all\\2 md5/; s/^( +password:) *$/\\1 lab/' /etc/patroni/config.yml.in
    pg_createconfig_patroni --hostip=${addressOf(node)} --network=10.77.0.0/24 17 main
    systemctl enable --now patroni@17-main`,
  );
}

export async function setUpPatroni(): Promise<void> {
  for (const node of NODES) startEtcd(node);
  startPatroni("node4");
  const configure = `${CONTROL} list | grep -q 'Leader.*running' && ${CONTROL} edit-config --force -q -s synchronous_mode=true -s synchronous_mode_strict=true -s postgresql.use_pg_rewind=true`;
  await until("Patroni has a primary", () => on("node4", configure).ok, 120, 1000);
  for (const node of NODES.slice(1)) startPatroni(node);
  console.log(must("node4", `patroni --version; ${CONTROL} show-config`));
}

function members(): { name: string; role: string; state: string }[] {
  const { ok, out } = on("node6", `curl -sf ${addressOf("node6")}:8008/cluster`);
  return ok ? JSON.parse(out).members : [];
}

export const PATRONI: Database = {
  name: "Patroni",
  nodes: NODES,
  addresses: NODES.map(addressOf),
  // In this mode it switches only to its synchronous standby.
  switchOver() {
    const { name } = members().find(({ role }) => role === "sync_standby")!;
    must("node6", `${CONTROL} switchover --candidate ${name} --force`);
  },
  isWhole: () =>
    streams(NODES, 2) &&
    members().filter(({ state }) => state === "streaming").length === 2 &&
    members().some(({ role }) => role === "sync_standby"),
};
