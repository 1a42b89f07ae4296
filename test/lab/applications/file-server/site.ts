/** Two emulated nodes that are ready for file-server.md, and a third machine as arbitrator and client. */
import { emulateMachines, LOG, type Machine, withPcsd } from "../../harness/emulated/machines.ts";
import { serveSwitch, WITH_SWITCH } from "../../harness/emulated/power-switch.ts";

export interface Site {
  nodes: [Machine, Machine];
  client: Machine;
  /** The nodes that the power switch has turned off, in order. */
  fenced: string[];
}

/**
 * Record N stands at offset N, so a lost write leaves a hole. Without O_DIRECT, the client could
 * fill that hole again from its cache.
 */
const WRITER = `import os, time
console = open("/dev/console", "w", buffering=1)
try:
    file = os.open("/mnt/records", os.O_WRONLY | os.O_CREAT | os.O_DIRECT | os.O_SYNC, 0o644)
    for number in range(10**7):
        os.pwrite(file, b"%07d\\n" % number, 8 * number)
        os.fsync(file)
        console.write("written %07d\\n" % number)
        time.sleep(0.5)
except OSError as error:
    console.write("write failed: %s\\n" % error)`;

const QUORUM = `device {
model: net\nvotes: 1\ntimeout: 60000\nsync_timeout: 120000
net {\nhost: node3\nalgorithm: ffsplit\ntls: off\n}
}`;

/** DRBD's timeouts are those for slow machines. Without `usage-count no`, it would contact its maker. */
const setupWith = (
  installation: string,
): string => `${installation} -qq -y --no-install-recommends kmod e2fsprogs
echo 'global { usage-count no; } common { net { ping-timeout 100; ping-int 20; timeout 150; connect-int 16; } }' >/etc/drbd.d/global_common.conf
printf '[nfsd]\\ngrace-time=20\\nlease-time=20\\n' >>/etc/nfs.conf
systemctl -q disable nfs-server nfs-blkmap
echo 'COROSYNC_QNETD_OPTIONS="-s off"' >/etc/default/corosync-qnetd
printf '[Unit]\\nConditionHost=!node3\\n' | install -D -m 644 /dev/stdin /etc/systemd/system/pcsd.service.d/nodes.conf
cat >/opt/writer.py <<'END'\n${WRITER}\nEND
${WITH_SWITCH}
${withPcsd("node1", "node2")}
pcs="pcs -f /var/lib/pacemaker/cib/cib.xml"
$pcs stonith create switch fence_switch pcmk_host_list="node1 node2" op monitor interval=1h timeout=120 start timeout=120
$pcs property set stonith-timeout=120 load-threshold=0%
$pcs resource defaults update resource-stickiness=100
chown hacluster:haclient /var/lib/pacemaker/cib/cib.xml`;

/** `installation` is the guide's command for the packages, which only the image can fetch. */
export async function makeSite(installation: string): Promise<Site> {
  const [node1, node2, client] = (await emulateMachines(3, {
    setup: setupWith(installation),
    modules: ["drbd", "nfsd", "nfsv4"],
    quorum: QUORUM,
    members: 2,
    ownDisks: true,
  })) as [Machine, Machine, Machine];
  const site: Site = { nodes: [node1, node2], client, fenced: [] };
  serveSwitch(site.nodes, (_, victim) => site.fenced.push(victim.name) > 0);
  return site;
}

export async function startCluster({ nodes, client }: Site): Promise<void> {
  await client.must("systemctl start corosync-qnetd");
  const units = "corosync corosync-qdevice pacemaker";
  await Promise.all(nodes.map((node) => node.must(`systemctl enable --now ${units}`)));
}

export interface Step {
  name: string;
  run: (site: Site) => Promise<void>;
}

/** `before` precedes each step. A failure ends the run. With KEEP=1 the machines then stay up until the standard input ends. */
export async function runSteps(site: Site, steps: Step[], before: Step["run"]): Promise<void> {
  for (const { name, run } of steps) {
    try {
      await before(site);
      await run(site);
      console.log(`ok      ${name}`);
    } catch (error) {
      console.log(`FAILED  ${name}: ${(error as Error).message}\n        log: ${LOG}`);
      process.exitCode = 1;
      if (process.env["KEEP"] !== undefined) await Bun.stdin.text();
      return;
    }
  }
}
