/**
 * DLM, lvmlockd and GFS2 on two emulated machines, set up as in Clusters from Scratch. Both nodes write under
 * one lock while the faults strike. The lost node must be fenced once, its journal must be replayed
 * only after that, and no acknowledged write may be lost. node2 later runs stock Corosync.
 * Usage: LAB_DEB=PACKAGE.deb KERNEL_DEB=linux-image-VERSION-amd64.deb bun test/lab/ring/libraries/gfs2.ts [STEP …]
 */
import { choose, ensure } from "../../harness/checks.ts";
import {
  emulateMachines,
  LIMIT_S,
  type Machine,
  waitFor,
} from "../../harness/emulated/machines.ts";
import { serveSwitch, WITH_SWITCH } from "../../harness/emulated/power-switch.ts";
import { until, unusable } from "../../harness/machines.ts";

/** The power switch takes this long, so that a recovery that does not wait for it shows. */
const SWITCH_MS = 8_000;

/** Appends the next number to one file, under a lock that goes through dlm_controld and libcpg. */
const WRITER = `import fcntl, os, time
name, console = os.uname().nodename, open("/dev/console", "w", buffering=1)
file = os.open("/srv/web/records", os.O_RDWR | os.O_CREAT)
while True:
    fcntl.lockf(file, fcntl.LOCK_EX)
    size = os.lseek(file, 0, os.SEEK_END)
    record = "%09d %s\\n" % (size // 16, name)
    os.pwrite(file, record.encode(), size)
    os.fsync(file)
    console.write("written " + record)
    fcntl.lockf(file, fcntl.LOCK_UN)
    time.sleep(1)`;

const SLOW = "--no-default-ops op monitor interval=1h";

/**
 * The commands of Clusters from Scratch, with a shared logical volume in place of DRBD, and with timeouts
 * for slow machines. pcs runs in the image, at full speed.
 */
const SETUP = `apt-get -qq -y --no-install-recommends install dlm-controld gfs2-utils lvm2 lvm2-lockd \\
  libknet1t64 libnozzle1t64 libstatgrab10t64 libvotequorum8
# muster's package hides the originals from apt.
(cd $(mktemp -d) && apt-get -qq -o Dir::Etc::PreferencesParts=$PWD download corosync && dpkg-deb -x *.deb /opt/stock)
systemctl -q disable dlm lvmlockd lvmlocks lvm2-monitor
sed -i 's/# use_lvmlockd = 0/use_lvmlockd = 1/' /etc/lvm/lvm.conf
# These machines have no udev.
sed -i -E 's/# (udev_sync|udev_rules) = 1/\\1 = 0/' /etc/lvm/lvm.conf
mkdir -p /srv/web
cat >/opt/writer.py <<'END'\n${WRITER}\nEND
${WITH_SWITCH}
pcs="pcs -f /var/lib/pacemaker/cib/cib.xml"
$pcs resource op defaults update timeout=${LIMIT_S}
$pcs stonith create switch fence_switch pcmk_host_list="node1 node2" op monitor interval=1h
$pcs property set no-quorum-policy=freeze stonith-timeout=${LIMIT_S}
$pcs resource create dlm ocf:pacemaker:controld op monitor interval=60s --no-default-ops
$pcs resource clone dlm clone-max=2 clone-node-max=1
$pcs resource create WebFS Filesystem device=/dev/shared/web directory=/srv/web fstype=gfs2 ${SLOW}
$pcs resource disable WebFS
$pcs constraint colocation add WebFS with dlm-clone
$pcs constraint order dlm-clone then WebFS
$pcs resource clone WebFS meta interleave=true
$pcs resource create lvmlockd ocf:heartbeat:lvmlockd ${SLOW}
$pcs resource create volume ocf:heartbeat:LVM-activate vgname=shared lvname=web activation_mode=shared \\
  vg_access_mode=lvmlockd ${SLOW} --disabled
$pcs resource group add lvm lvmlockd volume
$pcs resource clone lvm meta interleave=true
$pcs constraint order dlm-clone then lvm-clone
$pcs constraint order lvm-clone then WebFS-clone
chown hacluster:haclient /var/lib/pacemaker/cib/cib.xml`;

const MOUNTED = "grep -q '/srv/web gfs2' /proc/mounts";
const START = "systemctl start pacemaker";

async function setUp(machines: Machine[]): Promise<void> {
  const node1 = machines[0]!;
  await Promise.all(machines.map((machine) => machine.must(START)));
  await node1.must(waitFor("test -S /run/lvm/lvmlockd.socket"));
  await node1.must(
    "vgcreate --shared shared /dev/vdb && lvcreate --activate sy -L 500M -n web shared",
  );
  await node1.must("mkfs.gfs2 -O -K -p lock_dlm -j 2 -t test:web /dev/shared/web");
  await node1.must("pcs resource enable volume WebFS");
  await Promise.all(machines.map(startWriter));
}

const acknowledged = (machine: Machine, sinceMs = 0): string[] =>
  machine.console.flatMap(({ atMs, text }) =>
    atMs > sinceMs ? (/written (\d{9} node\d)/.exec(text)?.slice(1) ?? []) : [],
  );

async function allWrite(machines: Machine[]): Promise<void> {
  const sinceMs = performance.now();
  for (const machine of machines)
    await until(
      `${machine.name} writes`,
      () => acknowledged(machine, sinceMs).length >= 3,
      LIMIT_S,
    );
}

async function startWriter(machine: Machine): Promise<void> {
  await machine.must(waitFor(MOUNTED));
  await machine.must("systemd-run -q --collect --unit writer python3 /opt/writer.py");
  await allWrite([machine]);
}

class Cluster {
  readonly machines: Machine[];
  /** Each use of the power switch, with the number of journals that had been replayed by then. */
  readonly fencings: { target: string; replays: number }[] = [];

  /** A machine that is cut off does not reach the power switch either. */
  readonly #cutOff = new Set<Machine>();

  constructor(machines: Machine[]) {
    this.machines = machines;
    serveSwitch(machines, async (asker, victim) => {
      if (this.#cutOff.has(asker)) return false;
      await Bun.sleep(SWITCH_MS);
      this.fencings.push({ target: victim.name, replays: await this.replays(victim) });
      return true;
    });
  }

  get running(): Machine[] {
    return this.machines.filter(({ offMs }) => offMs === null);
  }

  async cut(machine: Machine): Promise<void> {
    this.#cutOff.add(machine);
    await machine.setConnected(false);
  }

  /** How often the other nodes have begun to recover another node's journal. */
  async replays(victim: Machine): Promise<number> {
    let count = 0;
    for (const machine of this.running.filter((other) => other !== victim))
      count += Number((await machine.run("dmesg | grep -c 'Trying to acquire journal'")).out);
    return count;
  }

  async lose(victim: Machine, strike: () => unknown): Promise<string> {
    const [before, replays] = [this.fencings.length, await this.replays(victim)];
    const survivors = this.running.filter((machine) => machine !== victim);
    const struckMs = performance.now();
    await strike();
    await until(`${victim.name} is fenced`, () => this.fencings.length > before, LIMIT_S);
    await until(`${victim.name} is off`, () => victim.offMs !== null, LIMIT_S);
    await allWrite(survivors);
    const seconds = Math.round((performance.now() - struckMs) / 1000);
    await survivors[0]!.must(
      `crm_resource --wait --timeout ${LIMIT_S}s; stonith_admin -H '*' -V; dlm_tool dump | grep fence | tail`,
    );
    for (const machine of survivors) await machine.run("dmesg | grep jid= | tail -8");
    const fenced = this.fencings.slice(before);
    ensure(
      fenced.length === 1 && fenced[0]!.target === victim.name,
      `fenced: ${JSON.stringify(fenced)}`,
    );
    ensure(fenced[0]!.replays === replays, "a journal was recovered before the fencing");
    ensure((await this.replays(victim)) > replays, "no journal was recovered");
    return `fenced once, journal recovered, writes go on after ${seconds} s; ${await this.checkRecords()}`;
  }

  async checkRecords(): Promise<string> {
    const promised = this.machines.flatMap((machine) => acknowledged(machine));
    const records = (await this.running[0]!.must("cat /srv/web/records")).trimEnd().split("\n");
    const misplaced = records.find((record, index) => Number.parseInt(record, 10) !== index);
    ensure(misplaced === undefined, `a damaged record: ${misplaced}`);
    const lost = promised.filter((record) => !records.includes(record));
    ensure(lost.length === 0, `acknowledged and lost: ${lost}`);
    return `all ${promised.length} acknowledged writes are there`;
  }

  /** Boots the nodes that are off. With `stock`, node2 gets stock Corosync and no cluster manager. */
  async complete(stock = false): Promise<void> {
    for (const machine of this.machines.filter(({ offMs }) => offMs !== null)) {
      this.#cutOff.delete(machine);
      await machine.setConnected(true);
      await machine.boot();
      if (stock && machine.name === "node2") await startStock(machine);
      else await machine.must(START);
      await startWriter(machine);
    }
    await allWrite(this.machines);
  }
}

async function startStock(machine: Machine): Promise<void> {
  await machine.must("systemd-run -q -p Type=notify --unit stock /opt/stock/usr/sbin/corosync -f");
  await machine.until("/opt/stock/usr/sbin/corosync-quorumtool -s | grep 'Nodes: *2'");
  await machine.must(
    "mountpoint -q /sys/kernel/config || mount -t configfs configfs /sys/kernel/config",
  );
  await machine.must("systemd-run -q --unit stock-dlm dlm_controld -D -s 0");
  await machine.until("cat /sys/kernel/config/dlm/cluster/comms/*/addr_list");
  await machine.must("systemd-run -q --unit stock-locks lvmlockd -f");
  await machine.until("vgchange --lockstart shared && lvchange --activate sy shared/web");
  await machine.must("mount -t gfs2 /dev/shared/web /srv/web");
}

interface Step {
  name: string;
  run(cluster: Cluster, node1: Machine, node2: Machine): Promise<string>;
}

const STEPS: Step[] = [
  { name: "power-off", run: (cluster, _, node2) => cluster.lose(node2, () => node2.powerOff()) },
  {
    name: "stock-power-off",
    async run(cluster, _, node2) {
      await cluster.complete(true);
      return cluster.lose(node2, () => node2.powerOff());
    },
  },
  {
    name: "stock-cut",
    async run(cluster, _, node2) {
      await cluster.complete(true);
      return cluster.lose(node2, () => cluster.cut(node2));
    },
  },
  {
    name: "cut",
    async run(cluster, node1) {
      await cluster.complete();
      return cluster.lose(node1, () => cluster.cut(node1));
    },
  },
  {
    name: "orderly-stop",
    async run(cluster, node1) {
      await cluster.complete();
      const before = cluster.fencings.length;
      for (const machine of cluster.running) await machine.must("systemctl stop writer");
      await node1.must("pcs resource disable dlm-clone");
      for (const machine of cluster.running) await machine.must(waitFor("! pgrep -x dlm_controld"));
      await node1.must("pcs resource enable dlm-clone");
      for (const machine of cluster.running) await startWriter(machine);
      ensure(cluster.fencings.length === before, "a node was fenced");
      return cluster.checkRecords();
    },
  },
  {
    name: "new-executable-and-engine",
    async run(cluster, _, node2) {
      await cluster.complete();
      const [before, daemons] = [
        cluster.fencings.length,
        "pgrep -f '[c]orosync-ipc|^dlm_controld'",
      ];
      const pids = await node2.must(daemons);
      await node2.must("cp /usr/sbin/muster /usr/sbin/new && mv /usr/sbin/new /usr/sbin/muster");
      // The DC gives an engine five seconds to come back, which an emulated one cannot do.
      await node2.must("pcs property set maintenance-mode=true && systemctl restart pacemaker");
      await node2.until(`pcs property set maintenance-mode=false && crm_resource --wait`);
      await allWrite(cluster.running);
      ensure(
        pids === (await node2.must(daemons)),
        "the library server or dlm_controld has changed",
      );
      ensure(cluster.fencings.length === before, "a node was fenced");
      return cluster.checkRecords();
    },
  },
  {
    name: "server-killed",
    async run(cluster, _, node2) {
      await cluster.complete();
      const server = "$(pgrep -P $(systemctl show -p MainPID --value corosync))";
      return cluster.lose(node2, () => node2.must(`kill -KILL ${server}`));
    },
  },
];

const steps = choose(STEPS, process.argv.slice(2));
const why = unusable();
if (why !== null) console.log(`SKIPPED: ${why}`);
else {
  const modules = ["dlm", "gfs2", "dm-mod"];
  const machines = await emulateMachines(2, { setup: SETUP, modules, quorum: "two_node: 1" });
  const cluster = new Cluster(machines);
  await setUp(machines);
  console.log("ok      GFS2 on a shared logical volume is mounted on both nodes");
  for (const { name, run } of steps) {
    try {
      const seen = await run(cluster, machines[0]!, machines[1]!);
      console.log(`ok      ${name}: ${seen}`);
    } catch (error) {
      console.log(`FAILED  ${name}: ${(error as Error).message}`);
      process.exitCode = 1;
    }
  }
}
process.exit();
