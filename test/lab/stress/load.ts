/**
 * Much work at once on three nodes: all ends where it should, without fencing or a fail count.
 * Usage: [LAB_DEB=PACKAGE.deb] bun run test/lab/stress/load.ts STACK [CHECK …]
 *        bun run test/lab/stress/load.ts --table      the last times of both stacks, and their ratio
 * SLOW (40) and MANY (2000) are the numbers of resources, BUSY (2) that of processes that only burn
 * time beside the nodes, LIMIT (3600) the seconds after which a wait is given up.
 */
import { type Check, type Cluster, ensure, runChecks } from "../harness/checks.ts";
import { install, lab, must, on, peek } from "../harness/machines.ts";
import { kept, printTable, resultOf } from "../harness/results.ts";
import { rest } from "../harness/services.ts";

const setting = (name: string, usual: number): number => Number(process.env[name] ?? usual);
const [SLOW, MANY] = [setting("SLOW", 40), setting("MANY", 2000)];
const [BUSY, LIMIT_S] = [setting("BUSY", 2), setting("LIMIT", 3600)];
const TOPIC = `load-${SLOW}-${MANY}-${BUSY}`;

/** Notes its starts and stops, so that watching costs the cluster nothing. */
const AGENT = `#!/bin/sh
state=/run/load.$OCF_RESOURCE_INSTANCE
case $1 in
  start) : >"$state"; echo "start $OCF_RESOURCE_INSTANCE" >>/run/load;;
  stop) [ -e "$state" ] || exit 0
    case $OCF_RESOURCE_INSTANCE in slow*) sleep 10;; esac
    rm "$state"; echo "stop $OCF_RESOURCE_INSTANCE" >>/run/load;;
  monitor) [ -e "$state" ] || exit 7;;
  meta-data) echo '<resource-agent name="load"><version>1.0</version><parameters/><actions>
    <action name="start" timeout="20s"/><action name="stop" timeout="20s"/>
    <action name="monitor" timeout="20s"/></actions></resource-agent>';;
  *) exit 3;;
esac
`;

function runningOn(node: string): string[] {
  const running = new Set<string>();
  for (const [, action, id] of (peek(node, "root/run/load") ?? "").matchAll(/(\w+) (\w+)\n/g)) {
    if (action === "start") running.add(id!);
    else running.delete(id!);
  }
  return [...running];
}

function create(prefix: string, count: number): void {
  const primitives = Array.from(
    { length: count },
    (_, i) => `<primitive id="${prefix}${i}" class="ocf" provider="lab" type="load"/>`,
  );
  install(["node1"], "/root/load.xml", `<resources>${primitives.join("\n")}</resources>`);
  must("node1", "cibadmin --modify --allow-create --scope resources --xml-file /root/load.xml");
}

async function untilAllRun(cluster: Cluster, where: string[], count: number): Promise<void> {
  const deadline = performance.now() + LIMIT_S * 1000;
  for (;;) {
    const running = new Set(where.flatMap(runningOn)).size;
    ensure(cluster.fenced().length === 0, `${cluster.fenced()} while ${running} of ${count} ran`);
    if (running === count) return;
    ensure(performance.now() < deadline, `${running} of ${count} run after ${LIMIT_S} s`);
    await Bun.sleep(250);
  }
}

async function ensureSound(cluster: Cluster, count: number): Promise<void> {
  await rest("node1", LIMIT_S);
  const running = cluster.nodes.flatMap(runningOn);
  ensure(
    running.length === count && new Set(running).size === count,
    `${running.length} run at rest`,
  );
  const failures = must("node1", "cibadmin -Q -o status").split('name="fail-count-').length - 1;
  ensure(failures === 0, `${failures} fail counts`);
  ensure(cluster.fenced().length === 0, `${cluster.fenced()}`);
}

/** The time from `act` until `count` resources run on the nodes `where`, on busy cores. */
async function measure(
  cluster: Cluster,
  where: string[],
  count: number,
  act: () => unknown,
): Promise<string> {
  const burn = ["sh", "-c", "while kill -0 $PPID 2>/dev/null; do :; done"];
  const burners = Array.from({ length: BUSY }, () => Bun.spawn(burn));
  try {
    const begun = performance.now();
    act();
    await untilAllRun(cluster, where, count);
    const seconds = (performance.now() - begun) / 1000;
    await ensureSound(cluster, count);
    return `${seconds.toFixed(1)} s until all ${count} run`;
  } finally {
    for (const burner of burners) burner.kill();
  }
}

/** Stops of 10 s, of their allowed 20, all on node2. */
function slowStops(name: string, command: string): Check {
  const run = async (cluster: Cluster): Promise<string> => {
    must("node1", "pcs constraint location regexp%^slow prefers node2=1000");
    create("slow", SLOW);
    await untilAllRun(cluster, ["node2"], SLOW);
    await rest("node1", LIMIT_S);
    return measure(cluster, ["node1", "node3"], SLOW, () => must("node2", command));
  };
  return { name, spoils: true, run };
}

async function powerCut(cluster: Cluster): Promise<string> {
  const { nodes } = cluster;
  const stored = `grep -q '"many${MANY - 1}"' /var/lib/pacemaker/cib/cib.xml`;
  if (!on("node1", stored).ok) create("many", MANY);
  for (const node of nodes) must(node, `until ${stored}; do sleep 1; done`);
  for (const node of nodes) lab("kill", node);
  return measure(cluster, nodes, MANY, () => {
    for (const node of nodes) lab("boot", node);
  });
}

const CHECKS: Check[] = [
  slowStops("standby", "pcs node standby node2"),
  slowStops("shutdown", "systemctl stop --no-block pacemaker"),
  {
    name: "at-once",
    run: (cluster) => measure(cluster, cluster.nodes, MANY, () => create("many", MANY)),
  },
  { name: "power-cut", run: powerCut },
];

function prepare({ nodes }: Cluster): void {
  install(nodes, "/usr/lib/ocf/resource.d/lab/load", AGENT);
  must("node1", "pcs resource defaults update resource-stickiness=1");
  // The nodes boot one after the other: the original's slow pcsd would make the last one late.
  for (const node of nodes) on(node, "systemctl disable pcsd; systemctl disable pcsd-ruby");
}

function row({ name }: Check): string[] {
  const [theirs, ours] = [resultOf(TOPIC, "reference", name), resultOf(TOPIC, "local", name)];
  const ratio = Number.parseFloat(ours) / Number.parseFloat(theirs);
  return [name, theirs, ours, Number.isNaN(ratio) ? "" : ratio.toFixed(2)];
}

if (process.argv[2] === "--table")
  printTable(["load", "reference", "local", "ratio"], CHECKS.map(row));
else
  await runChecks(
    { nodes: 3, prepare },
    CHECKS.map((check) => kept(TOPIC, check)),
  );
