#!/usr/bin/env bun
/**
 * health.ts local [CHECK …]: both web examples on the cluster of `muster init`, each with a client. A client may be
 * without answers for only a few seconds longer than the fault itself lasts, and nobody may be fenced.
 */
import type { Overview } from "../../../internal/reports/status/mod.ts";
import { median } from "../../bench/median.ts";
import { type Check, ensure, runChecks } from "../harness/checks.ts";
import { install, lab, must, on, until } from "../harness/machines.ts";
import { net } from "../harness/web-service/neighbour.ts";
import {
  CHECK,
  Client,
  everywhere,
  example,
  holder,
  init,
  NET,
  NODES,
  nowS,
  rootWithKeepalived,
  VIP,
} from "../harness/web-service/site.ts";

const SHOP = `${NET}.0.101`;
const SLACK_S = 4;

const proxyTo = (port: number): string => `defaults
  mode http
  timeout connect 2s
  timeout client 5s
  timeout server 5s
listen web
  bind :::${port} v4v6
  server back 127.0.0.1:9000
`;

/** The unit `shop` is the service of one node. It and haproxy pass requests on to the unit `back-end`. */
function prepare(): void {
  everywhere(
    "sed s/:80/:9000/ /etc/haproxy/haproxy.cfg > /etc/back-end.cfg; echo 0 > /etc/warm-up",
  );
  install(NODES, "/etc/haproxy/haproxy.cfg", proxyTo(80));
  install(NODES, "/etc/shop.cfg", proxyTo(8080));
  const unit = (name: string, lines: string): void =>
    install(NODES, `/etc/systemd/system/${name}.service`, `[Service]\n${lines}\n`);
  unit("back-end", "ExecStart=/usr/sbin/haproxy -db -f /etc/back-end.cfg");
  // With this signal, a stop does not end the service. ExecStop does, unless the service hangs.
  unit(
    "shop",
    `ExecStart=/bin/sh -c "sleep $(cat /etc/warm-up); exec haproxy -W -db -f /etc/shop.cfg"
ExecReload=/bin/kill -USR2 $MAINPID\nExecStop=-/bin/sh -c "rm /run/hangs || kill $MAINPID"\nKillSignal=SIGURG`,
  );
  everywhere("systemctl daemon-reload; systemctl start back-end");
  init();
  example(`haproxy ${CHECK}`);
  must(
    "node1",
    `muster example service unit=shop address=${SHOP} check=http://localhost:8080/ > /root/shop.yaml && muster apply /root/shop.yaml --yes --wait=120`,
  );
}

function ensureFinding(id: string, code: number): void {
  const { out } = on("node1", "muster status --json; echo exit $?");
  ensure(
    out.includes(`"${id}"`) && out.endsWith(`exit ${code}\n`),
    `expected ${id}:\n${on("node1", "muster status").out}`,
  );
}

/** `fault` returns for how many seconds a client would have had no answer without any check. */
function withClients(name: string, fault: () => Promise<number>): Check {
  return {
    name,
    async run({ fenced }) {
      must("node1", "pcs resource cleanup; timeout 60 crm_resource --wait");
      using web = new Client();
      using shop = new Client(SHOP, 8080);
      for (const client of [web, shop]) await client.served(120, 6);
      const sinceS = nowS();
      const anywayS = await fault();
      for (const client of [web, shop]) await client.served(30, 6);
      const down = [web, shop].map((client) => client.secondsDown(sinceS));
      const seen = `down for ${down.map((each) => each.toFixed(1)).join(" and ")} s; unavoidable ${anywayS.toFixed(1)} s`;
      ensure(Math.max(...down) <= anywayS + SLACK_S, seen);
      ensure(fenced().length === 0, `fenced: ${fenced()}`);
      return seen;
    },
  };
}

async function lasting(
  seconds: number,
  begin: () => void,
  end: () => void,
  finding: string,
): Promise<number> {
  const [sinceS, before] = [nowS(), holder()];
  begin();
  await Bun.sleep(seconds * 1_000);
  ensureFinding(finding, 2);
  end();
  ensure(holder() === before, `${VIP} has moved, although no node was better`);
  return nowS() - sinceS;
}

/** An address in a network that the ring does not use, on top of the second link. */
function ofNetwork(name: string, address: string, setUp: () => void): Check {
  return {
    name,
    async run({ fenced }) {
      setUp();
      must("node1", `pcs resource create other IPaddr2 ip=${address} meta follow-network=true`);
      using client = new Client(address);
      const outages = [];
      for (const [fault, repair] of [
        ["cut", "heal"],
        ["unplug", "plug"],
      ] as const) {
        await client.served(60, 8);
        const [node, sinceS] = [holder(address), nowS()];
        lab(fault, node, "1");
        await Bun.sleep(1_000);
        await client.served(20);
        outages.push(`${fault} ${client.longestOutage(sinceS).toFixed(1)} s`);
        lab(repair, node, "1");
      }
      must("node1", "pcs resource delete other");
      ensure(fenced().length === 0, `fenced: ${fenced()}`);
      return outages.join(", ");
    },
  };
}

const UDP_ECHO = `import socket, sys
server = socket.socket(type=socket.SOCK_DGRAM)
server.bind((sys.argv[1], 7))
while True: server.sendto(socket.gethostname().encode(), server.recvfrom(9)[1])`;

/** A web service and one that has only UDP. Each node's firewall drops what the other nodes send to their addresses. */
async function admitOnlyClients(): Promise<string> {
  const [tcp, udp] = [`${NET}.0.103`, `${NET}.0.104`];
  install(NODES, "/etc/echo.py", UDP_ECHO);
  const unit = (name: string, command: string): void =>
    install(NODES, `/etc/systemd/system/${name}.service`, `[Service]\nExecStart=${command}\n`);
  unit("echo-udp", `python3 /etc/echo.py ${udp}`);
  unit("walled", "haproxy -db -f /etc/walled.cfg");
  install(NODES, "/etc/walled.cfg", proxyTo(8081));
  everywhere(`systemctl daemon-reload
    nft 'add table wall; add chain wall in { type filter hook input priority 0; }'
    nft add rule wall in ip saddr ${NET}.0.11-${NET}.0.13 ip daddr ${tcp}-${udp} iifname != lo drop`);
  for (const words of [
    `walled address=${tcp} check=http://localhost:8081/`,
    `echo-udp address=${udp} address-first=yes`,
  ])
    must(
      "node1",
      `muster example service unit=${words} data=none >/root/s.yaml && muster apply /root/s.yaml --yes --wait=120`,
    );
  await Bun.sleep(15_000);
  const ensureOneNotice = (): void => {
    const { findings } = JSON.parse(must("node1", "muster status --json")) as Overview;
    const found = findings.filter(({ id }) => id.startsWith("address-"));
    const seen = found.map(
      ({ id, severity, resources }) => `${id} ${severity} ${resources.length}`,
    );
    ensure(seen.join() === "address-unproven notice 2", `findings: ${seen}`);
  };
  ensureOneNotice();
  using client = new Client(tcp, 8081);
  await client.served(30);
  const moves = (
    [
      ["walled", tcp],
      ["echo-udp", udp],
    ] as const
  ).map(([service, address]) => {
    const [target, sinceS] = [NODES.find((node) => node !== holder(address)), nowS()];
    must("node1", `muster move ${service} ${target} --yes`);
    ensure(holder(address) === target, `${service} is not on ${target}`);
    return `${service} moves in ${(nowS() - sinceS).toFixed(1)} s`;
  });
  await client.served(10);
  net(`python3 -c 'import socket; client = socket.socket(type=socket.SOCK_DGRAM); client.settimeout(3)
client.sendto(b"?", ("${udp}", 7)); assert client.recv(99) == b"${holder(udp)}"'`);
  await Bun.sleep(15_000);
  ensureOneNotice();
  return `one notice, and exit code 0; ${moves.join(", ")}`;
}

/** Reads each process's own clock, in ns. A sum over /proc/PID/task would lose the time of threads that have ended. */
const PROCESSOR_TIME =
  "import sys, time; print(sum(time.clock_gettime_ns(~int(pid) << 3 | 2) for pid in sys.argv[1:]))";

/** In percent of a core, for these daemons of a node. */
async function idleCost(
  node = "node1",
  units = "pacemaker",
  settleS = 30,
  forS = 40,
): Promise<number> {
  const nanoseconds = (): number =>
    Number(must(node, `python3 -c '${PROCESSOR_TIME}' $(systemctl show -P MainPID ${units})`));
  await Bun.sleep(settleS * 1_000);
  const [before, sinceS] = [nanoseconds(), nowS()];
  await Bun.sleep(forS * 1_000);
  return (nanoseconds() - before) / 1e7 / (nowS() - sinceS);
}

await runChecks({ nodes: 3, bare: true, root: rootWithKeepalived, prepare }, [
  withClients("ignores-its-stop", async () => {
    must("node1", "pcs resource update shop op stop timeout=20s");
    must(holder(SHOP), "touch /run/hangs; systemctl kill -s STOP shop");
    await Bun.sleep(20_000);
    const { out } = on("node1", "muster status");
    ensure(/shop has not answered for \d+ s; it will be restarted in \d+ s/.test(out), out);
    await until(
      "the timeline tells of the kill",
      () => /shop on \S+ was killed/.test(on("node1", "muster incident timeline").out),
      90,
      5_000,
    );
    // Half a check's interval, 65 s without an answer, and the stop until its last five seconds.
    return 80.5;
  }),
  withClients("wrong-url", async () => {
    const ask = (path: string): string =>
      must(
        "node1",
        `pcs resource meta haproxy health-check=http://localhost${path}/ && pcs resource meta shop health-check=http://localhost${path || ":8080"}/`,
      );
    await lasting(
      30,
      () => ask(":81"),
      () => ask(""),
      "health-check-fails:shop",
    );
    return 0;
  }),
  withClients("reloads", async () => {
    for (let round = 0; round < 15; round++) {
      everywhere("systemctl try-reload-or-restart haproxy shop");
      await Bun.sleep(2_000);
    }
    ensure(
      must("node1", "pcs resource failcount show").includes("No failcounts"),
      "a reload counted as a failure",
    );
    return 0;
  }),
  withClients("switch-restart", () => {
    const ports = (state: string): void =>
      net(`for n in 1 2 3; do ip link set n\${n}e0 ${state}; done`);
    return lasting(
      30,
      () => ports("down"),
      () => ports("up"),
      "network-lost:address",
    );
  }),
  ofNetwork("ipv6", "fd77::100", () => {
    net("ip address add fd77::fe/64 dev br1 nodad");
    everywhere(
      "ip address add fd77::$(hostname | tr -d a-z)/64 dev eth1 nodad; ip -6 route add default via fd77::fe",
    );
  }),
  ofNetwork("stacked-interface", `${NET}.2.100`, () => {
    net(`ip address add ${NET}.2.254/24 dev br1`);
    everywhere(
      `sysctl -q net.ipv4.conf.all.arp_ignore=1; ip link add upper link eth1 up type macvlan && ip address add ${NET}.2.$(hostname | tr -d a-z)/24 dev upper`,
    );
  }),
  withClients("slow-start", async () => {
    everywhere("echo 60 > /etc/warm-up");
    must("node1", "pcs resource restart shop");
    await Bun.sleep(20_000);
    ensureFinding("health-check-pending:shop", 1);
    await Bun.sleep(35_000);
    everywhere("echo 0 > /etc/warm-up");
    return 60;
  }),
  withClients("dead-back-end", () =>
    lasting(
      300,
      () => everywhere("systemctl stop back-end"),
      () => everywhere("systemctl start back-end"),
      "health-check-fails:haproxy",
    ),
  ),
  withClients("busy-cores", async () => {
    everywhere(
      "for core in $(seq $(nproc)); do systemd-run -q timeout 600 sh -c 'while :; do :; done'; done",
    );
    await Bun.sleep(600_000);
    return 0;
  }),
  {
    name: "power-cut",
    spoils: true,
    async run() {
      must("node1", "pcs resource update shop op start timeout=20s meta health-check-restart=3s");
      // After the boot, only the file can tell that this check has ever passed.
      everywhere("sync");
      for (const node of NODES) lab("kill", node);
      for (const node of NODES) lab("boot", node);
      await until(
        "shop is restarted, as its back end has not come up",
        () => on("node1", "pcs resource failcount show shop").out.includes(": 1"),
        120,
        2_000,
      );
    },
  },
  {
    name: "follow-check",
    spoils: true,
    async run() {
      const [address, program] = [`${NET}.0.102`, "/etc/muster/health-checks/leader"];
      install(NODES, program, "#!/bin/sh\ntest -e /run/leader\n");
      everywhere(`chmod 755 ${program}`);
      must(
        "node1",
        `pcs resource create leader IPaddr2 ip=${address} meta follow-check=${program}`,
      );
      for (const node of ["node3", "node1", "node2", "node1"]) {
        everywhere("rm -f /run/leader");
        must(node, "touch /run/leader");
        await until(`the address is on ${node}`, () => holder(address) === node, 20, 500);
      }
      everywhere("rm -f /run/leader");
      await Bun.sleep(20_000);
      ensure(holder(address) === "node1", "the address has moved, although no node passes");
      ensureFinding("health-check-fails:leader", 2);
    },
  },
  { name: "only-clients", spoils: true, run: admitOnlyClients },
  {
    name: "address-cost",
    spoils: true,
    async run() {
      const tryPort = (port: string): string =>
        must("node1", `pcs resource defaults update reach-port=${port}; crm_resource --wait`);
      tryPort("none");
      must(
        "node1",
        `for n in $(seq 120 139); do pcs resource create far$n IPaddr2 ip=${NET}.0.$n --group far; done
        pcs resource meta address-web reach-port=80; pcs resource meta address reach-port=8080`,
      );
      const idle = NODES.find((node) => node !== holder(`${NET}.0.120`));
      // An idle node's use varies by half between two minutes, so the settings take turns.
      const [without, tried]: [number[], number[]] = [[], []];
      for (let round = 0; round < 5; round++)
        for (const costs of [without, tried]) {
          tryPort(costs === tried ? "9000" : "none");
          costs.push(await idleCost(idle, "pacemaker corosync pcsd", 10, 30));
        }
      const reached = must("node1", "cibadmin -Q | grep -c 'far1[23].*answer=accepted'");
      ensure(Number(reached) === 40, `${reached} of the 40 attempts get through`);
      const listed = (costs: number[]): string => costs.map((each) => each.toFixed(2)).join(", ");
      const ratio = median(tried) / median(without);
      return `${listed(without)} % of a core without, and ${listed(tried)} % with twenty addresses to try; ratio of the medians ${ratio.toFixed(2)}`;
    },
  },
  {
    name: "cost",
    spoils: true,
    async run() {
      const ids = Array.from({ length: 20 }, (_, at) => `idle${at}`).join(" ");
      must(
        "node1",
        `for id in ${ids}; do pcs resource create $id ocf:pacemaker:Dummy op monitor interval=1h --group idle; done; pcs constraint location idle prefers node1`,
      );
      const without = await idleCost();
      must(
        "node1",
        `for id in ${ids}; do pcs resource meta $id health-check=http://localhost:9000/$id; done`,
      );
      const withChecks = await idleCost();
      const passing = must("node1", "cibadmin -Q | grep -c 'check-service-idle.*passing'");
      ensure(Number(passing) === 20, `${passing} of the 20 checks pass`);
      return `${without.toFixed(2)} % of a core without twenty checks, ${withChecks.toFixed(2)} % with them`;
    },
  },
]);
