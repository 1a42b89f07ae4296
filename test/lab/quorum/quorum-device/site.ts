/** Two nodes and an arbitrator, each of either stack, with an address that a client watches. */
import { ensure } from "../../harness/checks.ts";
import { lab, must, on, peek, until, witness } from "../../harness/machines.ts";
import { allOnline, VIP } from "../../harness/services.ts";

export const PAIR = ["node1", "node2"];
export const ARBITRATOR = "node3";
const DEB = process.env["LAB_DEB"] ?? "";

export const holder = (): string[] =>
  PAIR.filter((node) => peek(node, "net/fib_trie")?.includes(`${VIP}\n`));

export const hasVote = (node: string): boolean =>
  /A,V,NMW \S+ \(local\)/.test(on(node, "corosync-quorumtool -p").out);

export function installOurs(node: string): void {
  lab("put", node, DEB, "/root/muster.deb");
  // The original's pcsd-ruby takes a minute and a half to hear that it is to stop.
  on(node, "systemctl kill -s KILL pcsd-ruby.service pcsd.service");
  must(
    node,
    "DEBIAN_FRONTEND=noninteractive apt-get -qq -y --no-install-recommends install /root/muster.deb",
  );
}

/** `arbitrator` and `nodes` are `local` or `reference`. */
export async function makeSite(nodes: string, arbitrator: string): Promise<void> {
  ensure(lab("add", arbitrator === "local" ? "local" : "remote").ok, "no third machine");
  if (arbitrator === "local" && nodes !== "local") installOurs(ARBITRATOR);
  must(ARBITRATOR, "echo hacluster:lab | chpasswd; systemctl start pcsd");
  // Debian's package has made its certificates already.
  must(
    ARBITRATOR,
    arbitrator === "local"
      ? "pcs qdevice setup model net --enable --start"
      : "pcs qdevice enable net && pcs qdevice start net",
  );
  const auth = `pcs host auth ${ARBITRATOR} -u hacluster -p lab`;
  await until("the arbitrator's pcsd answers", () => on("node1", auth).ok, 90);
  must("node1", "pcs cluster setup pair node1 node2 --enable --start --wait=150");
  must("node1", 'pcs stonith create fence fence_lab pcmk_host_list="node1 node2"');
  must("node1", "pcs resource defaults update resource-stickiness=100");
  must("node1", `pcs resource create vip ocf:heartbeat:IPaddr2 ip=${VIP} cidr_netmask=24`);
  lab("reboots", "off");
}

/** Both nodes are online and have the device's vote, and the address is on `home`. */
export async function settle(home: string): Promise<void> {
  await until("both are online", () => PAIR.every((node) => allOnline(node, 2)), 120, 1000);
  await until("both have the vote", () => PAIR.every(hasVote), 60, 1000);
  must("node1", "timeout 90 crm_resource --wait");
  if (holder().join() !== home) {
    must("node1", `crm_resource -r vip --move -N ${home}`);
    await until("the address has moved", () => holder().join() === home, 60);
    must("node1", "timeout 60 crm_resource --wait && crm_resource -r vip --clear");
  }
  witness(PAIR, [VIP]);
}

export async function useAlgorithm(algorithm: string): Promise<void> {
  if (must("node1", "cat /etc/corosync/corosync.conf").includes(`algorithm: ${algorithm}`)) return;
  await settle("node2");
  const answers = (): boolean => on("node1", "pcs status pcsd").ok;
  await until("pcsd answers on both", answers, 90, 1000);
  must("node1", `pcs quorum device update model algorithm=${algorithm}`);
}
