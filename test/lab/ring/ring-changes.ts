/** A ring that is changed, or started before its network: `bun test/lab/ring/ring-changes.ts STACK [CHECK …]`. */
import { type Cluster, ensure, runChecks } from "../harness/checks.ts";
import { install, lab, must, on, until } from "../harness/machines.ts";

const CONF = "/etc/corosync/corosync.conf";
const LIMIT_S = 180;
/** Longer than token and consensus together, and than systemd's start limit ever took. */
const SETTLE_MS = 12_000;

const addressOf = (node: string): string => `10.77.0.1${node.slice(-1)}`;
const oneLine = (text: string): string => text.trim().replaceAll("\n", " | ");

function quorum(node: string, field: string): string {
  return (
    new RegExp(`^${field}: +(\\S+)`, "m").exec(on(node, "corosync-quorumtool -s").out)?.[1] ?? ""
  );
}

function ringOf(nodes: string[]): Promise<number> {
  const whole = (): boolean =>
    nodes.every((node) => quorum(node, "Nodes") === String(nodes.length));
  return until(`a ring of ${nodes}`, whole, LIMIT_S);
}

function online(names: string[]): Promise<number> {
  const line = `Online: [ ${names.join(" ")} ]`;
  return until(line, () => on("node1", "crm_mon -1").out.includes(line), LIMIT_S);
}

/** A new cluster without keys or fencing; `entry` is what the file says of a node besides its id. */
function configure(
  cluster: Cluster,
  count: number,
  entry: (node: string) => string,
  transport = "knet",
): string[] {
  for (const node of cluster.nodes) {
    must(
      node,
      "systemctl kill -s KILL pacemaker; systemctl disable --now pacemaker corosync; rm -f /var/lib/pacemaker/cib/* /var/lib/corosync/ringid_* /run/muster/engine.running",
    );
  }
  const nodes = cluster.nodes.slice(0, count);
  const list = nodes.map((node, i) => `node {\n${entry(node)}\nnodeid: ${i + 1}\n}\n`).join("");
  const totem = `totem {\nversion: 2\ncluster_name: test\ntransport: ${transport}\n}\n`;
  install(
    nodes,
    CONF,
    `${totem}nodelist {\n${list}}\nquorum {\nprovider: corosync_votequorum\n}\n`,
  );
  return nodes;
}

const named = (node: string): string => `name: ${node}\nring0_addr: ${addressOf(node)}`;
const twoLinks = (node: string): string => `${named(node)}\nring1_addr: ${node}-link1`;

async function start(nodes: string[], unit: string): Promise<string[]> {
  for (const node of nodes) must(node, `systemctl start ${unit}`);
  await ringOf(nodes);
  return nodes;
}

/** Runs a change that must not even make a new ring. */
async function unnoticed(nodes: string[], change: () => Promise<string>): Promise<string> {
  const ring = quorum("node1", "Ring ID");
  const seen = await change();
  await Bun.sleep(SETTLE_MS);
  for (const node of nodes)
    ensure(quorum(node, "Ring ID") === ring, `a new ring on ${node}; ${seen}`);
  return seen;
}

async function links(cluster: Cluster): Promise<string> {
  const nodes = await start(configure(cluster, 3, twoLinks), "corosync");
  const add = `add ${nodes.map((n) => `${n}=${addressOf(n)}`).join(" ")} options linknumber=0 --force`;
  const shown = (node: string): string => must(node, "corosync-cfgtool -s");
  return unnoticed(nodes, async () => {
    for (const change of ["remove 0", add, "remove 1"]) {
      await until("links up", () => nodes.every((n) => !shown(n).includes("disconn")), LIMIT_S);
      must("node1", `pcs cluster link ${change}`);
    }
    ensure(
      shown("node2")
        .match(/LINK ID \d/g)
        ?.join() === "LINK ID 0",
      shown("node2"),
    );
    return "link 0 removed and added, link 1 removed";
  });
}

async function edited(cluster: Cluster, script: string): Promise<string> {
  const nodes = await start(configure(cluster, 3, named), "corosync");
  const seen = await unnoticed(nodes, async () => {
    for (const node of nodes) must(node, `sed -i.before '${script}' ${CONF}`);
    return oneLine(on("node1", "corosync-cfgtool -R 2>&1; echo exit $?").out);
  });
  for (const node of nodes) must(node, `sed '1a token: 7000' ${CONF}.before >${CONF}`);
  must("node2", "corosync-cfgtool -R");
  const token = (): string => on("node1", "corosync-cmapctl -g runtime.config.totem.token").out;
  await until("a later reload works", () => token().includes("7650"), 30);
  return seen;
}

async function nodeRemoved(cluster: Cluster): Promise<string> {
  await online(await start(configure(cluster, 4, named), "pacemaker"));
  must("node1", "pcs property set stonith-enabled=false && pcs cluster node remove node4");
  must("node3", "systemctl stop corosync");
  await ringOf(["node1", "node2"]);
  const seen = ["Expected votes", "Quorum", "Quorate"].map((f) => quorum("node2", f)).join(" ");
  ensure(seen === "3 2 Yes", `expected, needed, quorate: ${seen}`);
  return "two of three are quorate";
}

/** Each way to change the votes is taken back by one reload, so that two nodes have quorum. */
async function votesTakenBack(cluster: Cluster): Promise<string> {
  const nodes = await start(configure(cluster, 3, named), "corosync");
  const figures = (node: string): string =>
    ["Expected votes", "Highest expected", "Total votes", "Quorum"]
      .map((field) => quorum(node, field))
      .join("/");
  const everywhere = (wanted: string, after: string): Promise<number> =>
    until(`${wanted} after ${after}`, () => nodes.every((n) => figures(n) === wanted), 15);
  const edit = (script: string): string => `sed -i '${script}' ${CONF}; corosync-cfgtool -R`;
  const ways = [
    ["corosync-quorumtool -v 2", "4/4/4/3"],
    ["corosync-quorumtool -v 3 -n 2; corosync-quorumtool -v 0 -n 3", "5/5/4/3"],
    ["corosync-quorumtool -v 3; sleep 1; corosync-quorumtool -v 1", "5/5/3/3"],
    ["corosync-quorumtool -e 5", "5/5/3/3"],
    ["corosync-cmapctl -s quorum.expected_votes u32 4", "4/4/3/3"],
    [edit("/nodeid: 1/a quorum_votes: 2"), "4/4/4/3"],
    [edit("/provider/a expected_votes: 4"), "4/4/3/3"],
    [edit("/nodelist/a node {\\nring0_addr: 10.77.0.14\\nnodeid: 4\\n}"), "4/4/3/3"],
  ] as const;
  must("node1", `cp ${CONF} /root/common.conf`);
  for (const [command, changed] of ways) {
    for (const asker of ["node1", "node2"]) {
      must("node1", command);
      await everywhere(changed, command);
      must("node1", `cp /root/common.conf ${CONF}`);
      must(asker, "corosync-cfgtool -R");
      await everywhere("3/3/3/2", `${command}, reloaded from ${asker}`);
    }
  }
  must("node3", "systemctl stop corosync");
  await ringOf(["node1", "node2"]);
  for (const node of ["node1", "node2"])
    ensure(quorum(node, "Quorate") === "Yes", `${node}: ${figures(node)}`);
  return `${ways.length} ways, reloaded from two nodes each`;
}

async function nameMoved(cluster: Cluster): Promise<string> {
  const entry = (node: string): string => `name: ${node}\nring0_addr: ${node}-udpu`;
  const nodes = configure(cluster, 3, entry, "udpu");
  const hosts = nodes.map((node) => `echo ${addressOf(node)} ${node}-udpu >>/etc/hosts`).join(";");
  for (const node of nodes) must(node, `sed -i /nodeid/d ${CONF}; ${hosts}`);
  await start(nodes, "corosync");
  return unnoticed(nodes, async () => {
    for (const node of nodes)
      must(node, "sed -i 's/.*node2-udpu/10.77.1.12 node2-udpu/' /etc/hosts");
    const reload = on("node1", "corosync-cfgtool -R 2>&1");
    ensure(!reload.ok, reload.out);
    return oneLine(reload.out);
  });
}

async function failedStart(cluster: Cluster): Promise<string> {
  const nodes = configure(cluster, 2, (node) => `name: ${node}\nring0_addr: ${node}-later`);
  const hosts = nodes.map((node) => `echo ${addressOf(node)} ${node}-later >>/etc/hosts`).join(";");
  must("node1", `${hosts}; pcs cluster start`);
  const first = on("node2", "pcs cluster start 2>&1");
  ensure(!first.ok, "started without its name");
  must("node2", "pcs cluster stop");
  const states = on("node2", "sleep 4; systemctl is-active corosync pacemaker").out;
  ensure(!states.includes("activating"), `tried after a stop: ${states}`);
  on("node2", "pcs cluster start");
  must("node2", hosts);
  await online(nodes);
  return oneLine(first.out);
}

async function removedInMaintenance(cluster: Cluster): Promise<string> {
  await online(await start(configure(cluster, 3, named), "pacemaker"));
  must("node1", "pcs property set stonith-enabled=false");
  must("node1", "pcs resource create d ocf:pacemaker:Dummy clone --wait");
  must("node1", "pcs property set maintenance-mode=true");
  const said = must("node1", "pcs cluster node remove node3 2>&1");
  ensure(said.includes("node3: The cluster does not manage 'd'"), said);
  return oneLine(said);
}

/** Node 2 is started while it lacks something, and joins without a hand once that is there. */
async function late(
  nodes: string[],
  names: string[],
  take: () => unknown,
  give: () => unknown,
): Promise<string> {
  must("node1", "systemctl start pacemaker");
  take();
  on("node2", "systemctl start --no-block pacemaker");
  await Bun.sleep(SETTLE_MS);
  const meanwhile = oneLine(on("node2", "systemctl is-active corosync pacemaker").out);
  give();
  ensure(!meanwhile.startsWith("failed"), `given up: ${meanwhile}`);
  const seconds = (await ringOf(nodes)) + (await online(names));
  return `meanwhile ${meanwhile}; online after ${seconds.toFixed(1)} s`;
}

function lateAddress(cluster: Cluster, transport: string): Promise<string> {
  const nodes = configure(cluster, 2, named, transport);
  const ip = (verb: string) => () =>
    must("node2", `ip addr ${verb} ${addressOf("node2")}/24 dev eth0`);
  return late(nodes, nodes, ip("del"), ip("replace"));
}

function noCarrier(cluster: Cluster): Promise<string> {
  const nodes = configure(cluster, 2, (node) => named(node).replace("node", "site"));
  return late(
    nodes,
    ["site1", "site2"],
    () => lab("unplug", "node2"),
    () => lab("plug", "node2"),
  );
}

/** The original gives up here. */
function lateName(cluster: Cluster): Promise<string> {
  const nodes = configure(cluster, 2, (node) => `name: ${node}\nring0_addr: ${node}-ring`);
  const hosts = nodes.map((node) => `echo ${addressOf(node)} ${node}-ring >>/etc/hosts`).join(";");
  must("node1", hosts);
  return late(
    nodes,
    nodes,
    () => {},
    () => must("node2", hosts),
  );
}

async function nameless(cluster: Cluster): Promise<string> {
  const nodes = configure(cluster, 3, (node) => `ring0_addr: ${addressOf(node)}`);
  await online(await start(nodes.slice(0, 2), "pacemaker"));
  await online(await start(nodes, "pacemaker"));
  must("node1", "corosync-cfgtool -R && pcs node standby node3");
  await online(["node1", "node2"]);
  ensure(must("node3", "crm_node -n").trim() === "node3", "crm_node -n");
  ensure(
    !must("node1", "cibadmin -Q; crm_node -l").includes("10.77."),
    "an address is a node's name",
  );
  const destroy = on("node1", "pcs cluster destroy --all --yes");
  ensure(!destroy.ok, "destroy --all claims success");
  return oneLine(destroy.out);
}

/** From node 2 to node 1: a join with ring number 2^63, or 12,000 packets of noise behind a header. */
const FORGER = `
import random, socket, struct, sys, time
s, to = socket.socket(socket.AF_INET, socket.SOCK_DGRAM), ("${addressOf("node1")}", 5405)
head = lambda kind, node: struct.pack("<HBBBII", 0xC070, 3, kind, 0, node, 0)
if sys.argv[1] == "number": s.sendto(head(3, 2) + struct.pack("<3IQ2I", 2, 2, 0, 1 << 63, 1, 2), to)
else:
    random.seed(1)
    for n in range(12000):
        body = random.choices([0, 0, 0, 0, 1, 2, 3, 255], k=random.randrange(1400))
        s.sendto(head(n % 6, random.randrange(5)) + bytes(body), to)
        time.sleep(0.0003)
`;

async function forged(cluster: Cluster, what: string): Promise<string> {
  const nodes = await start(configure(cluster, 3, named, "udpu"), "corosync");
  install(["node2"], "/root/forger.py", FORGER);
  const before = quorum("node1", "Ring ID");
  must("node2", `python3 /root/forger.py ${what}`);
  ensure(on("node1", "systemctl is-active corosync").ok, "the ring of node1 has died");
  const after = quorum("node1", "Ring ID");
  must("node3", "systemctl restart corosync");
  await ringOf(nodes);
  return `ring ${before}, then ${after}, after a restart of node3 ${quorum("node1", "Ring ID")}`;
}

async function putOut(cluster: Cluster): Promise<void> {
  const nodes = await start(configure(cluster, 3, named), "corosync");
  must("node3", "systemctl start pacemaker");
  must("node1", "corosync-cfgtool -k 3");
  await Bun.sleep(SETTLE_MS);
  ensure(!on("node3", "systemctl is-active corosync").ok, "its ring is back");
  await ringOf(nodes.slice(0, 2));
}

async function syslog(cluster: Cluster): Promise<string> {
  const nodes = configure(cluster, 1, named);
  must("node1", `printf 'logging {\\nto_stderr: no\\nsyslog_facility: local4\\n}\\n' >>${CONF}`);
  await start(nodes, "corosync");
  const line = (): string =>
    on("node1", "journalctl -o cat -t corosync --facility local4 | grep -m1 'new membership'").out;
  await until("a line in the journal", () => line() !== "", 30);
  return oneLine(line());
}

await runChecks({ nodes: 4, bare: true }, [
  { name: "links", run: links },
  { name: "address-edited", run: (c) => edited(c, "s/10.77.0.13/10.77.1.13/") },
  {
    name: "port-edited",
    run: (c) => edited(c, "1a interface {\\nlinknumber: 0\\nmcastport: 6000\\n}"),
  },
  { name: "node-removed", run: nodeRemoved },
  { name: "votes-taken-back", run: votesTakenBack },
  { name: "name-moved", run: nameMoved },
  { name: "failed-start", run: failedStart },
  { name: "removed-in-maintenance", run: removedInMaintenance, spoils: true },
  { name: "late-address", run: (c) => lateAddress(c, "knet") },
  { name: "late-address-udp", run: (c) => lateAddress(c, "udp") },
  { name: "no-carrier", run: noCarrier },
  { name: "late-name", run: lateName },
  { name: "nameless", run: nameless },
  { name: "ring-number", run: (c) => forged(c, "number") },
  { name: "malformed", run: (c) => forged(c, "noise") },
  { name: "syslog", run: syslog },
  { name: "put-out", run: putOut },
]);
