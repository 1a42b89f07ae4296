/** What systemd and logrotate do with our daemons and their logs. */
import { type Check, type Cluster, ensure } from "../../harness/checks.ts";
import { must, on, until } from "../../harness/machines.ts";

/** Longer than it takes to lose a node and fence it, or to restart a daemon. */
const SETTLE_MS = 15_000;

const engineOf = (node: string): string => must(node, "systemctl show -P MainPID pacemaker").trim();

async function standstill({ fenced }: Cluster): Promise<void> {
  const [stuck, well] = [engineOf("node1"), engineOf("node2")];
  must("node1", "systemctl kill --kill-whom=main -s STOP pacemaker");
  await until("a new engine runs", () => ![stuck, "0"].includes(engineOf("node1")), 180);
  await Bun.sleep(SETTLE_MS);
  ensure(engineOf("node2") === well, "a healthy engine was restarted");
  ensure(fenced().length === 0, `fenced: ${fenced()}`);
}

/** An administrator confirms by mistake that a living node is off. Its daemons end, and are not restarted. */
async function confirmLiving(): Promise<void> {
  must("node1", "stonith_admin --confirm node2");
  const isAlone = (): boolean => /Total votes: +1/.test(on("node1", "corosync-quorumtool -s").out);
  await until("node2 has no vote", isAlone, 30);
  await Bun.sleep(SETTLE_MS);
  ensure(isAlone(), "node2 votes again");
  ensure(!on("node2", "systemctl is-active corosync pacemaker").ok, "a daemon runs on node2");
}

/** The package's own rules rotate the logs. An incident file still tells of the outage before that. */
async function rotatedLogs({ nodes }: Cluster): Promise<void> {
  must("node1", "pcs resource create shop ocf:lab:plain op monitor interval=2s --wait=90");
  for (const node of nodes) must(node, "rm -f /run/plain-shop");
  await until("it fails", () => must("node1", "crm_mon -1").includes("Failed Resource"), 60);
  must("node1", "crm_resource --wait");
  for (const node of nodes)
    must(
      node,
      "logrotate -f /etc/logrotate.d/corosync /etc/logrotate.d/pacemaker && ls /var/log/pacemaker/*.gz",
    );
  const told = must(
    "node1",
    "muster incident save /root/saved && MUSTER_ROOT=/nonexistent muster incident replay /root/saved",
  );
  ensure(told.includes("Cause: the monitor of shop"), told);
}

export const daemonChecks: Check[] = [
  { name: "rotated-logs", run: rotatedLogs },
  { name: "standstill", run: standstill },
  { name: "confirm-living-node", run: confirmLiving, spoils: true },
];
