/** Debian's Patroni with synchronous replication and rewinds, and an etcd member on each node. */
import { must, on, until } from "../../harness/machines.ts";
import { addressOf, type Database, streams } from "./client.ts";

export const MACHINES = ["node4", "node5", "node6"];
const CONTROL = "patronictl -c /etc/patroni/17-main.yml";

function startEtcd(node: string): void {
  const address = addressOf(node);
  const settings = [
    `NAME=${node}`,
    `INITIAL_CLUSTER=${MACHINES.map((each) => `${each}=http://${addressOf(each)}:2380`)}`,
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
    `set -e; echo 'etcd3: {hosts: [${MACHINES.map((each) => `"${addressOf(each)}:2379"`).join(", ")}]}' >/etc/patroni/dcs.yml
    sed -i -E 's/^#( +- host +all +)all( +@NETWORK@).*/\\1app\\2 trust\\n\\1all\\2 md5/; s/^( +password:) *$/\\1 lab/' /etc/patroni/config.yml.in
    pg_createconfig_patroni --hostip=${addressOf(node)} --network=10.77.0.0/24 17 main
    systemctl enable --now patroni@17-main`,
  );
}

/** A pair goes on without its standby, as ours does, and the third machine has only etcd. */
export async function setUpPatroni(size: 2 | 3): Promise<Database> {
  const nodes = MACHINES.slice(0, size);
  for (const node of MACHINES) startEtcd(node);
  startPatroni("node4");
  const configure = `${CONTROL} list | grep -q 'Leader.*running' && ${CONTROL} edit-config --force -q -s synchronous_mode=true -s synchronous_mode_strict=${size > 2} -s postgresql.use_pg_rewind=true`;
  await until("Patroni has a primary", () => on("node4", configure).ok, 120, 1000);
  for (const node of nodes.slice(1)) startPatroni(node);
  console.log(must("node4", `patroni --version; ${CONTROL} show-config`));
  return patroniOn(nodes);
}

function patroniOn(nodes: string[]): Database {
  const last = nodes.at(-1)!;
  const members = (): { name: string; role: string; state: string }[] => {
    const { ok, out } = on(last, `curl -sf ${addressOf(last)}:8008/cluster`);
    return ok ? JSON.parse(out).members : [];
  };
  return {
    name: "Patroni",
    nodes,
    addresses: nodes.map(addressOf),
    // In this mode it switches only to its synchronous standby.
    switchOver() {
      const { name } = members().find(({ role }) => role === "sync_standby")!;
      must(last, `${CONTROL} switchover --candidate ${name} --force`);
    },
    isWhole: () =>
      streams(nodes, nodes.length - 1) &&
      members().filter(({ state }) => state === "streaming").length === nodes.length - 1 &&
      members().some(({ role }) => role === "sync_standby"),
  };
}
