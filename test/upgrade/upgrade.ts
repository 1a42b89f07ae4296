/**
 * A cluster of an earlier release is upgraded node by node under a client, and taken back again.
 * Needs what test/lab needs. It begins with the last release; run it for each with RELEASE.
 * Usage: [RELEASE=0.1.0 | LAB_DEB=RELEASED.deb] [NEW_DEB=PACKAGE.deb] bun run test/upgrade/upgrade.ts local [CHECK …]
 */

import { type Cluster, ensure, runChecks } from "../lab/harness/checks.ts";
import { lab, must, on, Probe, until, unusable } from "../lab/harness/machines.ts";
import { withPackages } from "../lab/harness/more-packages.ts";
import { allOnline, holderOf, rest, VIP } from "../lab/harness/services.ts";
import { newPackage, releasedPackage, unpacked } from "./packages.ts";
import { ensureAllOpens, ensureGroundsHold, store } from "./stored.ts";

type Age = "old" | "new";

/** Questions that may be on their way when the client ends. */
const IN_FLIGHT = 2;

if (unusable() === null) {
  const released = process.env["LAB_DEB"] ?? (await releasedPackage(process.env["RELEASE"]));
  process.env["LAB_DEB"] = await unpacked(released);
  process.env["NEW_DEB"] ??= await newPackage();
  withPackages("needrestart");
}

async function prepare({ nodes }: Cluster): Promise<void> {
  for (const node of nodes) {
    lab("put", node, process.env["LAB_DEB"]!, "/root/old.deb");
    lab("put", node, process.env["NEW_DEB"]!, "/root/new.deb");
    // Any node may have been the DC, whose scheduler inputs the new tools read.
    must(node, "dpkg -x /root/new.deb /root/new");
  }
  must("node1", "dpkg -x /root/old.deb /root/old");
  await store(nodes);
}

const pids = (node: string, units: string): string =>
  must(node, `systemctl show -p MainPID ${units}`);

function install(node: string, age: Age): void {
  must(node, `dpkg -i --force-confold --force-unsafe-io /root/${age}.deb`);
}

function needrestart(): string {
  const [cluster, pcsd] = [pids("node1", "corosync pacemaker"), pids("node1", "pcsd")];
  install("node1", "new");
  const said = must("node1", "needrestart -l -r a");
  ensure(pids("node1", "corosync pacemaker") === cluster, `ring or engine was restarted\n${said}`);
  ensure(/deferred.*pacemaker/s.test(said), `needrestart did not notice the engine\n${said}`);
  ensure(pids("node1", "pcsd") !== pcsd, "pcsd is still the old one");
  return "ring and engine run on, pcsd is new";
}

const TOOL_LINES = [
  "pcs status --full",
  "pcs config",
  "pcs pcsd status",
  "pcs resource explain vip",
  "pcs resource disable vip --dry-run",
  "pcs resource cleanup",
  "pcs property set batch-limit=30",
  "pcs property set batch-limit=",
  "crm_node -l",
  "crmadmin -D",
  "attrd_updater -n tried -U 1",
  "stonith_admin --history '*'",
  "corosync-quorumtool",
  "corosync-cfgtool -s",
  "corosync-cmapctl -m stats",
];

/** The tools of one version against the daemons that run on node1. */
function toolsAnswer(age: Age): string {
  for (const line of TOOL_LINES) must("node1", `PATH=/root/${age}/usr/sbin:$PATH ${line}`);
  return `${TOOL_LINES.length} commands`;
}

/** The address's node comes last, so that it moves once. */
async function nodeByNode({ nodes, fenced }: Cluster, age: Age): Promise<string> {
  const holder = holderOf("vip", "node1")!;
  const quiet = await watched(
    nodes.filter((each) => each !== holder),
    nodes,
    age,
  );
  ensure(quiet.missed <= IN_FLIGHT, `the client missed ${quiet.missed} answers without a move`);
  const { longest } = await watched([holder], nodes, age);
  ensure(holderOf("vip", holder) !== holder, "the address moved back");
  ensure(fenced().length === 0, `${fenced()}`);
  ensureAllOpens(nodes);
  return `all files open, nothing else restarted, the client missed one move of ${longest} s`;
}

async function watched(
  some: string[],
  nodes: string[],
  age: Age,
): Promise<{ longest: number; missed: number }> {
  const probe = await Probe.start(`${VIP}:80`);
  try {
    for (const node of some) await changeNode(node, nodes, age);
    return { longest: await probe.end(), missed: probe.missed };
  } finally {
    probe.stop();
  }
}

async function changeNode(node: string, nodes: string[], age: Age): Promise<void> {
  const others = nodes.filter((each) => each !== node);
  const services = (): string =>
    others
      .map((each) => pids(each, "haproxy") + must(each, "find /run -name 'Dummy-db*' -printf %T@"))
      .join();
  const [before, holder] = [services(), holderOf("vip", node)];
  install(node, age);
  must(node, "pcs cluster stop && pcs cluster start --wait=90");
  await until("all are online", () => nodes.every((one) => allOnline(one, nodes.length)), 90);
  await until("it serves again", () => on(node, "systemctl is-active haproxy").ok, 90);
  await rest(node);
  ensure(services() === before, `the change of ${node} restarted a service elsewhere`);
  ensure(
    holder === node || holderOf("vip", node) === holder,
    `the change of ${node} moved the address`,
  );
}

async function thereAndBack(cluster: Cluster): Promise<string> {
  const there = await nodeByNode(cluster, "new");
  const tools = toolsAnswer("old");
  return `${there}; old tools: ${tools}; back: ${await nodeByNode(cluster, "old")}`;
}

function baselines({ nodes }: Cluster): Promise<void> {
  return ensureGroundsHold(nodes, () => {
    for (const node of nodes) install(node, "new");
  });
}

await runChecks({ nodes: 3, prepare }, [
  { name: "needrestart", run: needrestart },
  { name: "new-tools", run: () => toolsAnswer("new") },
  { name: "node-by-node", run: thereAndBack },
  { name: "baselines", run: baselines, spoils: true },
]);
