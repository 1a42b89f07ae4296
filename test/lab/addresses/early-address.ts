#!/usr/bin/env bun
/**
 * early-address.ts local [CHECK …]: `muster example haproxy` on the cluster of `muster init`, with an IPv4 address whose
 * client is behind a router, and an IPv6 address. TRIES sets how often the ring hangs. `upgrade` needs EARLIER_DEB, a package of 0.6.0.
 */
import { type Check, ensure, runChecks } from "../harness/checks.ts";
import { install, lab, must, on, pauseNetwork, until } from "../harness/machines.ts";
import { withPackages } from "../harness/more-packages.ts";
import { removeHardware, resets } from "../harness/watchdogs/hardware.ts";
import {
  initByWatchdog,
  LOSSES,
  type Loss,
  membersOf,
  pause,
  powerOff,
  recover,
  resume,
  type Shape,
} from "../harness/web-service/by-watchdog.ts";
import { Neighbour, net } from "../harness/web-service/neighbour.ts";
import {
  CHECK,
  Client,
  everywhere,
  holder,
  NET,
  NODES,
  nowS,
  rootWithKeepalived,
  VIP,
} from "../harness/web-service/site.ts";

const VIP6 = "fd77::100";
const FAR = `halab-${process.env["LAB_ID"]}-far`;
const EARLY_S = 8.5;
/** With a watchdog that is not proven. */
const FENCING_S = 31;
/** The kernel's search for a duplicate of an IPv6 address that starts without questions. */
const IPV6_S = 2.2;
const EARLIER_DEB = process.env["EARLIER_DEB"];

let nodes = NODES;
let addresses = [VIP, VIP6];

function prepare(): void {
  net(`ip netns delete ${FAR} 2>/dev/null || true; ip netns add ${FAR}
    ip link add far up type veth peer eth0 netns ${FAR}; ip address add ${NET}.9.254/24 dev far
    ip -n ${FAR} address add ${NET}.9.1/24 dev eth0; ip -n ${FAR} link set eth0 up
    ip -n ${FAR} route add default via ${NET}.9.254
    sysctl -q net.ipv4.ip_forward=1; ip address add fd77::fe/64 dev br0 nodad`);
  for (const node of NODES)
    install(
      [node],
      "/etc/systemd/system/lab-net.service.d/ipv6.conf",
      `[Service]\nExecStartPost=ip address add fd77::${node.at(-1)}/64 dev eth0 nodad\n`,
    );
  everywhere(`ip address add fd77::$(hostname | tr -d a-z)/64 dev eth0 nodad
    sed -i 's/bind .*/bind :::80 v4v6/' /etc/haproxy/haproxy.cfg`);
}

async function build(shape: Shape, wanted = [VIP, VIP6]): Promise<void> {
  [nodes, addresses] = [membersOf(shape), wanted];
  await initByWatchdog(shape);
  must("node1", `muster example haproxy ${CHECK} address=${wanted} | muster apply - --yes --wait`);
}

/** Has all addresses on one node. */
function gather(node: string): void {
  const prefer = `<rsc_location id="home" rsc-pattern="^address" node="${node}" score="INFINITY"/>`;
  must(
    node,
    `set -e; crm_resource --cleanup; cibadmin -C -o constraints -X '${prefer}'; crm_resource --wait
    cibadmin -D -X '<rsc_location id="home"/>'; crm_resource --wait`,
  );
}

/** The last start or stop of each resource on each node. */
const operations = (node: string): string =>
  must(node, `cibadmin -Q -o status | grep -o 'operation="st.*transition-magic="[^"]*' | sort`);

interface Scene {
  victim: string;
  /** A node other than the victim. */
  peer: string;
  sinceS: number;
  neighbour: Neighbour;
  /** Until the clients have answers again. */
  served(): Promise<unknown>;
}

interface Limits {
  /** The least and the most that each client waits. */
  outageS: [number, number];
  mayBeTwice?: boolean;
}

/** A time that is too long fails the program, but spoils no cluster. */
function ensureQuick(isQuick: boolean): void {
  if (isQuick) return;
  console.log("FAILED  that took too long");
  process.exitCode = 1;
}

/** Lets a fault hit the node that has the addresses, and judges it until the cluster is whole again. */
async function trial(
  title: string,
  victim: string,
  { outageS: [leastS, mostS], mayBeTwice }: Limits,
  fault: (scene: Scene) => Promise<unknown>,
): Promise<void> {
  gather(victim);
  using neighbour = new Neighbour(addresses);
  using far = new Client(VIP, 80, FAR);
  using near = new Client(addresses.at(-1));
  const served = (): Promise<unknown> => Promise.all([far.served(90), near.served(90)]);
  await Bun.sleep(5_000 + 1_000 * Math.random());
  await served();
  const [sinceS, before] = [nowS(), resets().length];
  const heard = neighbour.packets("answer", 0).map(({ address }) => address);
  ensure(new Set(heard).size === addresses.length, "the neighbour does not hear all addresses");
  await fault({ victim, peer: nodes.find((n) => n !== victim)!, sinceS, neighbour, served });
  await recover(nodes);
  await served();
  const down = [far, near].map((client) => client.secondsDown(sinceS));
  const searchS = neighbour.packets("question", sinceS).some(({ address }) => address === VIP6)
    ? 0
    : IPV6_S;
  const twice = neighbour.twice(sinceS);
  const twiceS = twice.length === 0 ? 0 : twice.at(-1)!.atS - twice[0]!.atS + 0.05;
  const reset = resets().slice(before);
  const questions = neighbour.packets("question", sinceS).length;
  const seen = `${title}, ${victim}: no answer for ${down.map((s) => s.toFixed(2)).join(" and ")} s, on two nodes for ${twiceS.toFixed(2)} s, ${questions} questions, reset: ${reset.join() || "none"}`;
  console.log(`        ${seen}`);
  ensure(Math.min(...down) >= leastS, seen);
  ensureQuick(down[0]! <= mostS && down[1]! <= mostS + (addresses.includes(VIP6) ? searchS : 0));
  ensure(mayBeTwice === true || twiceS === 0, seen);
  ensure(
    reset.every((node) => node === victim),
    seen,
  );
}

function lose(name: Loss, victim: string, outageS: [number, number]): Promise<void> {
  return trial(name, victim, { outageS }, async ({ served }) => {
    LOSSES[name].cause(victim);
    await Bun.sleep(2_000);
    await served();
    // A node that returns sooner still has the addresses (L139), as after the pauses below.
    const hasNone = (): boolean =>
      !addresses.some((each) => on(victim, "ip -o address").out.includes(` ${each}/`));
    if (name === "cut") await until(`${victim} has given the addresses up`, hasNone, 15, 250);
    LOSSES[name].repair(victim);
  });
}

async function eachLoss(mostS: number): Promise<void> {
  for (const [at, name] of (Object.keys(LOSSES) as Loss[]).entries())
    await lose(name, nodes[at % nodes.length]!, [1, mostS]);
}

/** Without a time, it ends as soon as the address has moved. That is before the node's watchdog is due, so it rejoins. */
async function pausedFor(seconds: number | null, node: string): Promise<void> {
  pause(node);
  if (seconds === null) await until("the address has moved", () => holder() !== node, 20, 50);
  else await Bun.sleep(seconds * 1_000);
  resume(node);
}

function withoutOperation(title: string, mostS: number, fault: () => unknown): Promise<void> {
  return trial(title, "node2", { outageS: [1, mostS] }, async ({ peer, neighbour, sinceS }) => {
    const before = operations(peer);
    await fault();
    await Bun.sleep(12_000);
    ensure(before !== "" && operations(peer) === before, `${title} has caused an operation`);
    ensure(neighbour.packets("question", sinceS).length === 0, `${title} has caused questions`);
  });
}

/** The addresses move once, and each new node has the last word on its address. */
function longPause(seconds: number | null, node: string): Promise<void> {
  // A client that learns the old node's hardware address from its answer may miss a few requests.
  const limits: Limits = { outageS: [1, EARLY_S + 1.5], mayBeTwice: true };
  return trial(
    `pause of ${seconds ?? "about 8"} s`,
    node,
    limits,
    async ({ neighbour, sinceS }) => {
      await pausedFor(seconds, node);
      await Bun.sleep(8_000);
      await recover(nodes);
      for (const address of addresses) {
        const of = (kind: "answer" | "announcement") =>
          neighbour.packets(kind, sinceS).filter((packet) => packet.address === address);
        const later = of("answer").filter((packet) => packet.node !== node);
        const gapS = Math.max(...later.map(({ atS }, at) => atS - (later[at - 1]?.atS ?? atS)));
        const heir = holder(address);
        ensure(
          later.length > 0 && later.every((packet) => packet.node === heir) && gapS < 0.5,
          `${address} has not moved exactly once: it is on ${heir}, with a gap of ${gapS} s`,
        );
        const [last, oldS] = [
          of("announcement").at(-1),
          of("answer").findLast((p) => p.node === node),
        ];
        ensure(
          last?.node === heir && last.atS > (oldS?.atS ?? 0),
          `${address} was not announced after its old copy had gone`,
        );
      }
    },
  );
}

/** On three nodes, unless the check has built a cluster. */
function onThree(name: string, run: () => Promise<unknown>): Check {
  return {
    name,
    async run() {
      if (!on("node1", "test -e /etc/corosync/corosync.conf").ok) await build("three");
      await run();
    },
  };
}

/** The nodes try each other's addresses, for which the kernel asks the network too. That looks like the cluster's own questions. */
function withoutTries(run: () => Promise<unknown>): () => Promise<void> {
  return async () => {
    setOnAddresses("reach-port=none");
    // The kernel confirms a neighbour five seconds after its last use.
    await Bun.sleep(15_000);
    try {
      await run();
    } finally {
      setOnAddresses("reach-port=");
    }
  };
}

function setOnAddresses(setting: string): void {
  must(
    "node2",
    `for id in $(crm_resource --list-raw | grep address); do pcs resource meta $id ${setting}; done`,
  );
}

function shift(node: string, offset: string | null): void {
  const setting = `[Service]\nEnvironment=LD_PRELOAD=/usr/$LIB/faketime/libfaketimeMT.so.1 FAKETIME=${offset} FAKETIME_DONT_FAKE_MONOTONIC=1\n`;
  for (const unit of ["corosync", "pacemaker"])
    install([node], `/etc/systemd/system/${unit}.service.d/clock.conf`, offset ? setting : "");
  must(node, "systemctl daemon-reload; pcs cluster stop && pcs cluster start --wait=60");
}

async function upgrade(): Promise<void> {
  lab("put", "node1", EARLIER_DEB!, "/lab/earlier.deb");
  lab("put", "node1", process.env["LAB_DEB"]!, "/lab/later.deb");
  everywhere("dpkg -i /lab/earlier.deb && systemctl restart pcsd");
  await build("three");
  install(nodes, "/etc/muster/rolling/upgrade", "#!/bin/sh\nexec dpkg -i /lab/later.deb\n");
  const roll = (names: string): Promise<void> =>
    trial("upgrade", names.split(" ")[0]!, { outageS: [0, 6] }, async ({ peer }) =>
      must(
        names === "node2" ? peer : "node2",
        `muster rolling restart ${names} --run upgrade --yes`,
      ),
    );
  await roll("node2");
  await lose("power loss", "node1", [20, FENCING_S + 3]);
  // The manual advises against the new rule at this time, but it must do no harm.
  setOnAddresses("requires=quorum");
  for (const victim of ["node1", "node2"]) await lose("power loss", victim, [1, EARLY_S]);
  setOnAddresses("requires=");
  await roll("node1 node3");
  const { out } = on("node1", "muster check --timeout 120");
  const [, example] = /(muster example .*) \| muster diff -/.exec(out) ?? [];
  ensure(
    example !== undefined && out.includes("requires=quorum"),
    `the check does not offer the new rule:\n${out}`,
  );
  must("node1", `${example} | muster apply - --yes --wait`);
  await lose("power loss", "node1", [1, EARLY_S]);
}

const CHECKS: Check[] = [
  onThree("three", () => eachLoss(EARLY_S)),
  onThree(
    "planned",
    withoutTries(() =>
      trial("standby", "node1", { outageS: [0, 0.7] }, async ({ neighbour, sinceS }) => {
        must("node1", "pcs node standby --wait=60 && pcs node unstandby");
        ensure(neighbour.packets("question", sinceS).length === 0, "a planned move has asked");
      }),
    ),
  ),
  onThree(
    "hiccups",
    withoutTries(async () => {
      for (const seconds of [4, 6])
        await withoutOperation(`a pause of ${seconds} s`, seconds + 1.5, () =>
          pausedFor(seconds, "node2"),
        );
      await withoutOperation("a switch that is away for 4 s", 5.5, () => pauseNetwork(nodes, 4));
    }),
  ),
  onThree("pauses", async () => {
    await longPause(null, "node1");
    await longPause(10, "node2");
    await longPause(25, "node3");
    await longPause(FENCING_S + 9, "node1");
  }),
  onThree("resumes-unseen", () =>
    trial(
      "unseen return",
      "node1",
      { outageS: [1, EARLY_S + 4], mayBeTwice: true },
      async ({ served }) => {
        pause("node1");
        await Bun.sleep((FENCING_S + 5) * 1_000);
        // Only its kernel runs again, and is the last to answer the router.
        lab("heal", "node1");
        net(`ip neighbour replace ${VIP} dev br0 lladdr 02:77:00:00:00:01 nud reachable`);
        await Bun.sleep(500);
        powerOff("node1");
        resume("node1");
        await Bun.sleep(2_000);
        await served();
      },
    ),
  ),
  onThree("clock", async () => {
    shift("node2", "+1h");
    await recover(nodes);
    gather("node2");
    const changes = must("node2", "cibadmin -Q | grep -Po 'last-rc-change=.\\K\\d+'");
    ensure(Math.max(...changes.split("\n").map(Number)) > nowS() + 3_000, "no clock is ahead");
    await longPause(null, "node2");
    await longPause(null, "node1");
    shift("node2", null);
    await recover(nodes);
  }),
  onThree("proxy-arp", () =>
    trial("proxy ARP", "node1", { outageS: [1, FENCING_S + 3] }, async (scene) => {
      scene.neighbour.proxy(VIP);
      powerOff("node1");
      await Bun.sleep(20_000);
      ensure(holder() === "" && holder(VIP6) !== "", "only the IPv4 address has to wait");
      await scene.served();
    }),
  ),
  onThree("quorum-lost", () =>
    trial("quorum lost", "node1", { outageS: [1, 120] }, async ({ neighbour, sinceS }) => {
      neighbour.proxy(VIP);
      powerOff("node1");
      const asker = (): string | undefined =>
        neighbour.packets("question", sinceS).find(({ address }) => address === VIP)?.node;
      await until("a node asks", () => asker() !== undefined, 20);
      powerOff(asker() === "node2" ? "node3" : "node2");
      await Bun.sleep(35_000);
      const answers = neighbour.packets("answer", sinceS + 2);
      ensure(!answers.some(({ address }) => address === VIP), "it was started without quorum");
    }),
  ),
  onThree("hung-ring", async () => {
    using neighbour = new Neighbour(addresses);
    using client = new Client(VIP, 80, FAR);
    const outages = [];
    while (outages.length < Number(process.env["TRIES"] ?? 20)) {
      await client.served(90);
      const [victim, sinceS, before] = [holder(), nowS(), resets().length];
      for (const node of nodes) lab("loss", node, "1");
      must(victim, "systemctl kill -s STOP corosync");
      await until("the watchdog fires", () => resets().length > before, 60);
      await Bun.sleep(1_000);
      await client.served(90);
      outages.push(client.longestOutage(sinceS).toFixed(1));
      await recover(nodes);
      ensure(neighbour.packets("question", sinceS).length > 3, "nobody had to ask again");
      ensure(neighbour.twice(0).length === 0, `two nodes have answered in try ${outages.length}`);
      ensure(resets().slice(before).join() === victim, `reset: ${resets().slice(before)}`);
    }
    for (const node of nodes) lab("loss", node, "0");
    console.log(
      `        ${neighbour.packets("question", 0).length} questions; no answer for ${outages.join(" ")} s`,
    );
  }),
];

/** Each of these begins with blank machines. */
const OF_THEIR_OWN: Record<string, () => Promise<void>> = {
  async pair() {
    everywhere("rm /usr/lib/ocf/resource.d/heartbeat/IPaddr2");
    await build("pair");
    await eachLoss(EARLY_S);
    console.log("        without a gateway:");
    everywhere(`ip route delete default; ip route add ${NET}.9.0/24 via ${NET}.0.254`);
    await lose("power loss", "node1", [1, EARLY_S]);
  },
  async stateless() {
    await build("stateless");
    await eachLoss(4);
    const words = "unit=keepalived data=nfs device=nas:/a directory=/srv/a";
    const { ok, out } = on("node1", `muster example service ${words} | muster apply - --yes`);
    ensure(!ok && out.includes("stateless"), out);
  },
  async "ten-addresses"() {
    await build(
      "pair",
      Array.from({ length: 10 }, (_, at) => `${NET}.0.10${at}`),
    );
    must("node1", "pcs property set load-threshold=1%");
    const throttled = "grep -q 'above load-threshold' /var/log/pacemaker/pacemaker.log";
    await until("node2 is throttled", () => on("node2", throttled).ok, 60, 2_000);
    await trial("one job slot", "node1", { outageS: [1, 10] }, async ({ neighbour, sinceS }) => {
      powerOff("node1");
      await Bun.sleep(15_000);
      const answers = neighbour.packets("answer", sinceS).filter(({ node }) => node === "node2");
      const firstS = addresses.map((a) => answers.find((p) => p.address === a)?.atS ?? Infinity);
      const lastS = Math.max(...firstS) - sinceS;
      console.log(`        the last address answered after ${lastS.toFixed(2)} s`);
      ensureQuick(lastS <= 10);
    });
  },
  ...(EARLIER_DEB !== undefined && { upgrade }),
};

if (EARLIER_DEB === undefined && process.argv.length < 4)
  console.log("SKIPPED upgrade: EARLIER_DEB names no package");
withPackages("libfaketime");
await runChecks({ nodes: 3, bare: true, root: rootWithKeepalived, prepare }, [
  ...Object.entries(OF_THEIR_OWN).map(([name, run]) => ({ name, run, spoils: true })),
  ...CHECKS,
]);
removeHardware();
lab("net", "ip", "netns", "delete", FAR);
process.exit();
