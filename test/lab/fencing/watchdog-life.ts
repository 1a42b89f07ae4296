/**
 * The later life of a cluster that `muster init` has built. See harness/checks.ts for its use. The check `upgrade`
 * needs EARLIER_DEB, a package of muster 0.4.0.
 */
import { type Cluster, ensure, runChecks } from "../harness/checks.ts";
import {
  install,
  lab,
  must,
  on,
  Probe,
  peek,
  seenTwice,
  until,
  witness,
} from "../harness/machines.ts";
import { VIP } from "../harness/services.ts";
import { addHardware, resets, setSwitch, WATCHDOG } from "../harness/watchdogs/hardware.ts";

const LIMIT_S = 180;
const EARLIER_DEB = process.env["EARLIER_DEB"];

const holds = (node: string): boolean =>
  peek(node, "net/fib_trie")?.includes(`-- ${VIP}\n`) === true;

function shown(line: string, node = "node1"): string {
  const printed = must(node, `${line} 2>&1`);
  console.log(`${node}# ${line}\n${printed}`);
  return printed;
}

async function build(nodes: string[], words: string): Promise<void> {
  await addHardware(nodes);
  setSwitch("boots", true);
  for (const node of nodes) must(node, "systemctl enable pcsd");
  must(
    "node1",
    `set -e; echo lab | muster init ${words} --watchdog ${WATCHDOG}; pcs property set load-threshold=0%
    pcs resource create vip ocf:heartbeat:IPaddr2 ip=${VIP} cidr_netmask=24; crm_resource --wait`,
  );
}

function online(nodes: string[]): Promise<number> {
  const line = `crm_mon -1 | grep -q 'Online: . ${nodes.join(" ")} ]' && timeout 60 crm_resource --wait`;
  return until(`${nodes} are online`, () => on("node1", line).ok, LIMIT_S, 2_000);
}

async function undisturbed(work: () => unknown): Promise<void> {
  const stops = (): string =>
    must("node1", "grep -c 'vip_sto' /var/log/pacemaker/pacemaker.log || true");
  const before = stops();
  const probe = await Probe.start(VIP);
  try {
    await work();
  } finally {
    console.log(`longest time without an answer: ${await probe.end()} s`);
  }
  ensure(stops() === before, "the service was stopped");
}

/** Cuts off the node, with the address on it, until another has taken over. True if it was reset. */
async function cutOff(nodes: string[], victim: string): Promise<boolean> {
  if (!holds(victim)) must(victim, `pcs resource move vip ${victim}`);
  const before = resets().length;
  witness(nodes, [VIP]);
  lab("cut", victim);
  await until(
    "the address has moved",
    () => nodes.some((node) => node !== victim && holds(node)),
    LIMIT_S,
  );
  lab("heal", victim);
  await online(nodes);
  ensure(seenTwice(nodes).length === 0, "the address was on two nodes");
  ensure(
    resets()
      .slice(before)
      .every((node) => node === victim),
    "another node was reset",
  );
  return resets().length > before;
}

async function growAndShrink({ nodes }: Cluster): Promise<void> {
  await build(nodes, "node1 node2 --arbitrator node4");
  must("node3", 'sed -i "s/.* node3$/127.0.1.1 node3/" /etc/hosts');
  const moved = VIP.replace(/\d+$/, "33");
  await undisturbed(async () => {
    shown("echo lab | muster node add node3 --prove-watchdog --yes");
    await online(nodes.slice(0, 3));
    must("node1", "pcs node attribute node3 rack=7");
    must("node3", `ip address add ${moved}/24 dev eth0`);
    shown(`muster node address node3=${moved} --yes`);
    await online(nodes.slice(0, 3));
    must(
      "node3",
      `corosync-cfgtool -s | grep -F ${moved} && pcs node attribute node3 | grep rack=7`,
    );
    shown("muster drill --fence node2 --prove-watchdog --yes");
    must("node1", "pcs quorum device remove");
    shown("echo lab | muster node add node4 --yes");
    await online(nodes);
    shown("muster node remove node4 --yes");
    ensure(
      !on("node1", "muster node remove node3 --yes").ok,
      "a pair was left without an arbitrator",
    );
    shown("echo lab | muster node remove node3 --arbitrator node4 --yes");
    await online(nodes.slice(0, 2));
  });
  ensure(resets().join() === "node3,node2", `reset: ${resets()}`);
  ensure(!(await cutOff(nodes.slice(0, 2), "node1")), "node1 was reset");
}

/** The clock of a frozen container runs on, like that of a guest whose hypervisor corrects it. */
async function pause(nodes: string[]): Promise<string> {
  const victim = nodes.find(holds)!;
  // Its boot would outlast the lab.
  setSwitch("boots", false);
  setSwitch(`${victim}.paused`, true);
  lab("freeze", victim);
  await until(
    "the address has moved",
    () => nodes.some((node) => node !== victim && holds(node)),
    LIMIT_S,
  );
  const before = resets().length;
  const resumedMs = performance.now();
  setSwitch(`${victim}.paused`, false);
  lab("thaw", victim);
  await until("the paused node is reset", () => resets().length > before, LIMIT_S, 10);
  return `a paused node was reset ${Math.round(performance.now() - resumedMs)} ms after it resumed`;
}

async function upgrade(cluster: Cluster): Promise<string> {
  const nodes = cluster.nodes.slice(0, 3);
  lab("put", "node1", EARLIER_DEB!, "/lab/earlier.deb");
  lab("put", "node1", process.env["LAB_DEB"]!, "/lab/later.deb");
  for (const node of nodes) must(node, "dpkg -i /lab/earlier.deb && systemctl restart pcsd");
  await build(nodes, nodes.join(" "));
  install(nodes, "/etc/muster/rolling/upgrade", "#!/bin/sh\nexec dpkg -i /lab/later.deb\n");
  shown("muster rolling restart node2 --run upgrade --yes");
  must("node2", "pcs property set watchdog-lease=true");
  ensure(await cutOff(nodes, "node2"), "the new rules took effect beside older nodes");
  must("node2", "pcs property set watchdog-lease=");
  shown("muster rolling restart node1 node3 --run upgrade --yes", "node2");
  const offer = "pcs property set watchdog-lease=true";
  ensure(
    shown("(muster check --timeout 60 || true)").includes(offer),
    "the check does not offer the new rules",
  );
  await undisturbed(() => must("node1", `${offer} && sleep 3 && crm_resource --wait`));
  ensure(
    !(await cutOff(nodes, nodes.find(holds)!)),
    "a node that had stopped its service was reset",
  );
  shown("(muster status || true)", "node2");
  return pause(nodes);
}

if (EARLIER_DEB === undefined && process.argv.length < 4)
  console.log("SKIPPED upgrade: EARLIER_DEB names no package");
await runChecks({ nodes: 4, bare: true }, [
  { name: "grow-and-shrink", run: growAndShrink, spoils: true },
  ...(EARLIER_DEB === undefined ? [] : [{ name: "upgrade", run: upgrade, spoils: true }]),
]);
// The simulated watchdogs end only with this process.
process.exit();
