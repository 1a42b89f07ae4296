/**
 * A pair of nodes that fence through one and three shared disks: who survives each fault, and for
 * how long the address is down. The stack `reference` runs Debian's sbd; with MUSTER_DEB=PACKAGE.deb
 * it also uses muster's disks, and muster takes it over.
 * Usage: bun test/lab/fencing/sbd.ts STACK [CHECK …]
 */

import { appendFileSync } from "node:fs";
import { type Check, type Cluster, ensure, runChecks } from "../harness/checks.ts";
import { lab, must, on, Probe, seenTwice, until, witness } from "../harness/machines.ts";
import { withPackages } from "../harness/more-packages.ts";
import { VIP } from "../harness/services.ts";
import { addHardware, DISKS, resets, setDisks, WATCHDOG } from "../harness/watchdogs/hardware.ts";
import {
  ORIGINAL_IN_A_CONTAINER,
  ORIGINAL_OPTIONS,
  PCSD_LATER,
} from "../harness/watchdogs/original.ts";

const NODES = ["node1", "node2"];
const LIMIT_S = 150;
/** Longer than a node without disks lives: 4 s until they count as lost, and the watchdog's 5 s. */
const OBSERVE_MS = 14_000;

let disksInUse = 0;

/** pcs needs pcsd on a node that has been reset meanwhile. */
function stopAll(): void {
  for (const node of NODES) must(node, "systemctl start pcsd");
  must("node1", "pcs cluster stop --all");
}

async function prepare({ stack }: Cluster): Promise<void> {
  await addHardware(NODES);
  disksInUse = 0;
  if (stack === "reference") for (const node of NODES) must(node, PCSD_LATER);
  must("node1", `pcs cluster setup test ${NODES.join(" ")}`);
}

async function useDisks({ stack }: Cluster, count: number): Promise<void> {
  if (count === disksInUse) return;
  const disks = DISKS.slice(0, count);
  const devices = disks.map((disk) => `device=${disk}`).join(" ");
  if (disksInUse > 0) stopAll();
  must("node1", `pcs stonith sbd device setup ${devices} --yes`);
  must("node1", `pcs stonith sbd enable ${devices} watchdog=${WATCHDOG} --no-watchdog-validation`);
  if (stack === "reference") {
    for (const node of NODES) must(node, ORIGINAL_IN_A_CONTAINER);
    // On these slow disks, the original would not find a free slot within its watchdog timeout.
    for (const node of NODES) must("node1", `sbd -d ${disks.join(" -d ")} allocate ${node}`);
  }
  must("node1", "pcs cluster start --all --wait=120");
  if (disksInUse > 0) must("node1", `pcs stonith update fence devices=${disks.join(",")}`);
  else {
    // In a split, node1 survives.
    const delay = 'pcmk_delay_base="node1:6s;node2:0"';
    must("node1", `pcs stonith create fence fence_sbd devices=${disks.join(",")} ${delay}`);
    must("node1", `pcs resource create vip ocf:heartbeat:IPaddr2 ip=${VIP} cidr_netmask=24`);
    must("node1", "pcs constraint location vip prefers node2=100");
  }
  disksInUse = count;
}

const holds = (node: string): boolean => on(node, `ip -o addr | grep -q ' ${VIP}/'`).ok;

async function whole(): Promise<void> {
  const online = "crm_mon -1 | grep -q 'Online: . node1 node2' && timeout 20 crm_resource --wait";
  await until("both nodes are back", () => holds("node2") && on("node1", online).ok, LIMIT_S, 1000);
  witness(NODES, [VIP]);
}

/** node2 has the address when the fault strikes. `reset` names the node that has to go. */
function fault(name: string, disks: number, reset: "node2" | null, strike: () => unknown): Check {
  const run = async (cluster: Cluster): Promise<string> => {
    await useDisks(cluster, disks);
    await whole();
    const before = resets().length;
    const probe = await Probe.start(VIP);
    try {
      await strike();
      if (reset === null) await Bun.sleep(OBSERVE_MS);
      else await until("node1 has the address", () => holds("node1"), LIMIT_S, 500);
    } catch (error) {
      probe.stop();
      throw error;
    }
    // The probe counts an outage only once it has an answer again.
    await Bun.sleep(2_000);
    const outage = await probe.end();
    const gone = resets().slice(before).join();
    ensure(gone === (reset ?? ""), `reset: ${gone || "nobody"}`);
    ensure(seenTwice(NODES).length === 0, "the address was on both nodes");
    const seen = on("node1", "pcs stonith sbd status").out.match(/^ +Disk .*/gm) ?? [];
    for (const node of NODES) setDisks(node, DISKS.length, "");
    lab("heal", "node2");
    if (reset !== null) lab("boot", reset);
    must("node1", "pcs stonith cleanup");
    on("node2", "systemctl start pacemaker");
    return [`reset ${gone || "nobody"}, outage ${outage.toFixed(1)} s`, ...seen].join("\n");
  };
  return { name: `${disks}-${name}`, run };
}

const fence = (): unknown => must("node1", "pcs stonith fence node2");
const cut = (): unknown => lab("cut", "node2");

/** node2 loses so many disks, and then comes the other fault. */
const afterLoss = (disks: number, how: "fails" | "hangs", strike: () => unknown) => (): unknown => {
  setDisks("node2", disks, how);
  return strike();
};

async function stopEach(): Promise<void> {
  for (const node of NODES) {
    must(node, "pcs cluster stop");
    await Bun.sleep(node === "node1" ? OBSERVE_MS : 0);
    if (node === "node1") must(node, "pcs cluster start --wait=90");
  }
}

/** The pair goes from disks to watchdogs alone, and then to no SBD at all. */
async function withoutDisks(cluster: Cluster): Promise<string> {
  await useDisks(cluster, disksInUse || 1);
  await whole();
  must("node1", "pcs stonith delete fence");
  stopAll();
  must("node1", `pcs stonith sbd enable watchdog=${WATCHDOG} --no-watchdog-validation`);
  must(
    "node1",
    "pcs cluster start --all --wait=120 && pcs property set stonith-watchdog-timeout=10",
  );
  const seen = await fault("cut", disksInUse, "node2", cut).run(cluster);
  await whole();
  must(
    "node1",
    "pcs stonith sbd disable && pcs cluster stop --all && pcs cluster start --all --wait=120",
  );
  ensure(
    must("node1", "pcs property config have-watchdog").includes("false"),
    "a watchdog is armed",
  );
  return `a cut: ${seen}`;
}

const OUR_SBD = "/opt/ours/usr/sbin/sbd";
const ORIGINAL_SBD = "/opt/original-sbd";
const DEB = process.env["MUSTER_DEB"];

/** A check on the original stack, with muster's programs unpacked beside it on node1. */
function besideOriginal(name: string, run: (cluster: Cluster) => Promise<string>): Check {
  return {
    name,
    run: (cluster) => {
      if (DEB === undefined) return "SKIPPED: MUSTER_DEB names no package";
      for (const node of NODES) lab("put", node, DEB, "/root/muster.deb");
      must("node1", `dpkg-deb -x /root/muster.deb /opt/ours && cp /usr/sbin/sbd ${ORIGINAL_SBD}`);
      return run(cluster);
    },
  };
}

function readAlike(): void {
  for (const command of ["dump", "list"]) {
    const [original, ours] = [ORIGINAL_SBD, OUR_SBD].map((sbd) =>
      must("node1", `${sbd} -d ${DISKS[0]} ${command}`),
    );
    ensure(original === ours, `${command} differs:\n${original}\n${ours}`);
  }
}

const pillFrom = (sbd: string) => (): unknown =>
  must("node1", `${sbd} -d ${DISKS.slice(0, disksInUse).join(" -d ")} message node2 reset`);

/** The original's watchers run on a disk that muster has made, and obey muster's messages. */
async function ourDisk(cluster: Cluster): Promise<string> {
  await useDisks(cluster, 1);
  await whole();
  readAlike();
  stopAll();
  must("node1", `${OUR_SBD} create`);
  for (const node of NODES) must("node1", `${OUR_SBD} allocate ${node}`);
  must("node1", "pcs cluster start --all --wait=120");
  readAlike();
  ensure(must("node1", `${OUR_SBD} ping node2`) === "", "the original does not answer our ping");
  return `muster's pill: ${await fault("pill", 1, "node2", pillFrom(OUR_SBD)).run(cluster)}`;
}

/** muster replaces the originals under a service that runs on, and goes on with their disks. */
async function takeOver(cluster: Cluster): Promise<string> {
  await useDisks(cluster, 3);
  await whole();
  readAlike();
  const before = resets().length;
  const check = must("node1", "/opt/ours/usr/sbin/muster check --take-over");
  const probe = await Probe.start(VIP);
  try {
    must("node1", "pcs property set maintenance-mode=true");
    stopAll();
    for (const node of NODES) {
      // The original's pcsd-ruby takes a minute and a half to stop.
      on(node, "systemctl enable pcsd; systemctl kill -s KILL pcsd-ruby.service pcsd.service");
      must(
        node,
        `rm -r /etc/systemd/system/sbd.service.d; sed -i 's/${ORIGINAL_OPTIONS}//' /etc/default/sbd`,
      );
      must(
        node,
        "DEBIAN_FRONTEND=noninteractive apt-get -qq -y --no-install-recommends install /root/muster.deb",
      );
      must(node, "apt-get -qq -y purge '~c' && test -x /usr/sbin/fence_sbd");
    }
    must("node1", "pcs cluster start --all --wait=120 && pcs property set maintenance-mode=false");
    await whole();
  } finally {
    probe.stop();
  }
  const outage = await probe.end();
  for (const node of NODES) must(node, "sbd status");
  ensure(resets().length === before, "the take-over reset a node");
  const ours = { ...cluster, stack: "local" };
  return [
    `outage ${outage.toFixed(1)} s`,
    check.trim(),
    `then a fencing: ${await fault("pill", 3, "node2", fence).run(ours)}`,
    `the original's pill: ${await fault("pill", 3, "node2", pillFrom(ORIGINAL_SBD)).run(ours)}`,
  ].join("\n");
}

/** After the faults with one disk, the records tell both kinds of reset. */
async function incident(): Promise<string> {
  await whole();
  must("node2", "systemctl start pcsd");
  const report = must(
    "node1",
    "muster incident save /root/all && muster incident replay --brief /root/all",
  );
  for (const cause of ["for a poison pill from node1", "1 of 1 SBD disks lost"])
    ensure(report.includes(cause), `'${cause}' is not told:\n${report}`);
  return (report.match(/Cause: .*SBD.*/g) ?? []).join("\n");
}

/** A node without its disk needs its peer, so pcs does not stop that. */
async function stopRefused(cluster: Cluster): Promise<string> {
  const isKnown = (): boolean => on("node1", "muster top --once").out.includes("lost an SBD disk");
  const strike = async (): Promise<void> => {
    setDisks("node2", 1, "fails");
    await until("node1 knows of the lost disk", isKnown, LIMIT_S, 1000);
    const { ok, out } = on("node1", "pcs cluster stop");
    ensure(!ok && out.includes("node2 would be reset"), `the stop was not refused: ${out}`);
  };
  const seen = `${await fault("stop", 1, null, strike).run(cluster)}`;
  await until("node1 knows that the disk is back", () => !isKnown(), 30, 1000);
  return seen;
}

/** The fence device as a CIB from SUSE has it, in the place of fence_sbd. */
async function susePlugin(cluster: Cluster): Promise<string> {
  await useDisks(cluster, disksInUse || 1);
  const device = '<primitive id="stonith-sbd" class="stonith" type="external/sbd"/>';
  must("node1", `cibadmin -C -o resources -X '${device}' && pcs stonith disable fence`);
  const seen = `${await fault("pill", disksInUse, "node2", fence).run(cluster)}`;
  must("node1", "pcs stonith enable fence && pcs stonith delete stonith-sbd");
  return seen;
}

withPackages("fence-agents-sbd");
if (process.env["LAB_SETUP"] !== undefined) appendFileSync(process.env["LAB_SETUP"], PCSD_LATER);
const only = (stack: string, ...checks: Check[]): Check[] =>
  (process.argv[2] ?? "local") === stack ? checks : [];
await runChecks({ nodes: NODES.length, bare: true, prepare }, [
  fault("pill", 1, "node2", fence),
  fault("disk-lost", 1, null, () => setDisks("node2", 1, "fails")),
  fault("disk-slow", 1, null, () => setDisks("node2", 1, 0.9)),
  fault("cut", 1, "node2", cut),
  fault("disk-lost-and-cut", 1, "node2", afterLoss(1, "hangs", cut)),
  ...only("local", { name: "incident", run: incident }, { name: "stop-refused", run: stopRefused }),
  fault("orderly-stops", 1, null, stopEach),
  fault("watcher-crashes", 1, null, () => must("node2", "kill -KILL $(cat /run/sbd.pid)")),
  ...only("reference", besideOriginal("our-disk", ourDisk)),
  fault("pill", 3, "node2", fence),
  fault("one-lost", 3, null, () => setDisks("node2", 1, "fails")),
  fault("one-hangs-and-pill", 3, "node2", () => {
    for (const node of NODES) setDisks(node, 1, "hangs");
    return fence();
  }),
  fault("two-lost", 3, null, () => setDisks("node2", 2, "fails")),
  fault("two-lost-and-cut", 3, "node2", afterLoss(2, "fails", cut)),
  fault("all-lost-and-pill", 3, "node2", afterLoss(3, "fails", fence)),
  ...only(
    "local",
    { name: "external-sbd", run: susePlugin },
    { name: "without-disks", run: withoutDisks },
  ),
  ...only("reference", { ...besideOriginal("take-over", takeOver), spoils: true }),
]);
// The hardware ends with this process.
process.exit();
