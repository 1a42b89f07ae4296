/** What `muster availability` reports on the cluster of `muster init`, beside what three clients saw. See harness/checks.ts for its use. */
import { join } from "node:path";
import type { Availability, Timeline } from "../../../internal/reports/status/mod.ts";
import { ensure, runChecks } from "../harness/checks.ts";
import { install, lab, labAsync, must, on, until } from "../harness/machines.ts";
import { addHardware, removeHardware, setSwitch, WATCHDOG } from "../harness/watchdogs/hardware.ts";
import { Client, everywhere, holder, NET, NODES, nowS } from "../harness/web-service/site.ts";

const SERVICES = [
  { name: "haproxy", address: `${NET}.0.100`, port: 80 },
  { name: "shop", address: `${NET}.0.101`, port: 8081 },
  { name: "wiki", address: `${NET}.0.102`, port: 8082 },
];
const RECEIVER = `#!/usr/bin/python3
import http.server
class Keeper(http.server.BaseHTTPRequestHandler):
    def do_POST(self):
        body = self.rfile.read(int(self.headers["Content-Length"]))
        with open("/lab/alerts", "ab") as kept:
            kept.write(body.replace(b"\\n", b" ") + b"\\n")
        self.send_response(204)
        self.end_headers()
http.server.HTTPServer(("127.0.0.1", 8099), Keeper).serve_forever()
`;
const { PICTURES } = process.env;
const TOLERANCE = { share: 0.1, leastS: 5 };

const nodeOf = (name: string): string =>
  holder(SERVICES.find((each) => each.name === name)!.address);

async function prepare(): Promise<void> {
  lab("reboots", "off");
  await addHardware(NODES);
  setSwitch("boots", false);
  const nodes = NODES.map((node, at) => `${node}=${NET}.0.1${at + 1},${NET}.1.1${at + 1}`);
  must(
    "node1",
    `echo lab | muster init ${nodes.join(" ")} --yes --watchdog ${WATCHDOG}; pcs property set load-threshold=0%`,
  );
  for (const { name, port } of SERVICES.slice(1))
    install(
      NODES,
      `/etc/systemd/system/${name}.service`,
      `[Service]\nExecStart=/usr/bin/python3 -m http.server -d /usr/share/base-files ${port}\nStandardError=null\n`,
    );
  everywhere("systemctl daemon-reload; systemctl disable --now haproxy");
  const [front, ...singles] = SERVICES;
  const words = `unit=haproxy data=none address=${front!.address} check=http://localhost/`;
  must("node1", `cd /tmp; muster example service ${words} >it.yaml && muster apply it.yaml --yes`);
  for (const { name, address, port } of singles)
    must(
      "node1",
      `pcs resource create ${name} systemd:${name} op monitor interval=10s meta health-check=http://localhost:${port}/ --group ${name}-group
      pcs resource create ${name}-address IPaddr2 ip=${address} cidr_netmask=24 --group ${name}-group`,
    );
}

async function type(line: string, node = "node2"): Promise<void> {
  const ran = await labAsync("exec", node, `${line} --yes 2>&1`);
  ensure(ran.ok, `${line}\n${ran.out}`);
}

/** Boots what is off, and waits for all nodes. */
async function allBack(): Promise<void> {
  const isWhole = (): boolean => {
    for (const node of NODES) if (!on(node, "true").ok) lab("boot", node);
    if (!on("node1", "crm_node -q").ok) return false;
    const { nodes = [] } = JSON.parse(on("node1", "muster status --json 2>/dev/null").out || "{}");
    return nodes.filter(({ state }: { state: string }) => state === "online").length === 3;
  };
  await until("all nodes are online", isWhole, 240, 3_000);
  on("node1", "crm_resource --wait -T 120s");
}

function stepsWith(served: () => Promise<unknown>): Record<string, () => Promise<unknown>> {
  const lose = async (name: string, how: string, back?: string): Promise<void> => {
    const node = nodeOf(name);
    lab(how, node);
    await Bun.sleep(12_000);
    await served();
    if (back) lab(back, node);
    await allBack();
  };
  const crash = async (name: string): Promise<void> => {
    must(nodeOf(name), `systemctl kill -s KILL ${name}`);
    await Bun.sleep(3_000);
  };
  const pause = async (name: string): Promise<void> => {
    await type(`muster stop ${name}`);
    await Bun.sleep(8_000);
    await type(`muster start ${name}`);
  };
  const standby = async (name: string): Promise<void> => {
    const node = nodeOf(name);
    await type(`muster standby ${node}`);
    await type(`muster unstandby ${node}`);
  };
  return {
    "move shop": () => type("muster move shop"),
    "crash of wiki": () => crash("wiki"),
    "power loss under shop": () => lose("shop", "kill"),
    "restart wiki": () => type("muster restart wiki"),
    "move haproxy": () => type("muster move haproxy"),
    "crash of haproxy": () => crash("haproxy"),
    "stop and start shop": () => pause("shop"),
    "standby under wiki": () => standby("wiki"),
    "cut under haproxy": () => lose("haproxy", "cut", "heal"),
    "crash of shop": () => crash("shop"),
    "power cut of all nodes": async () => {
      for (const node of NODES) lab("kill", node);
      await Bun.sleep(20_000);
      await allBack();
    },
    "move wiki": () => type("muster move wiki"),
    "lost address of shop": async () => {
      must(nodeOf("shop"), `ip address del ${SERVICES[1]!.address}/24 dev eth0`);
      await Bun.sleep(3_000);
    },
    "orderly shutdown under wiki": () => lose("wiki", "stop"),
    "stop and start haproxy": () => pause("haproxy"),
    "power loss under wiki": () => lose("wiki", "kill"),
    "restart shop": () => type("muster restart shop"),
    "standby under haproxy": () => standby("haproxy"),
    "second crash of wiki": () => crash("wiki"),
    "power loss under haproxy": () => lose("haproxy", "kill"),
  };
}

const iso = (atS: number): string => `${new Date(atS * 1000).toISOString().slice(0, 19)}Z`;

async function figures(): Promise<string> {
  using opened = new DisposableStack();
  const clients = SERVICES.map(({ address, port }) => opened.use(new Client(address, port)));
  const served = () => Promise.all(clients.map((each) => each.served(240, 3)));
  await served();
  const fromS = Math.ceil(nowS());
  for (const [name, step] of Object.entries(stepsWith(served))) {
    const sinceS = nowS();
    await step();
    await served();
    console.error(
      `${iso(sinceS)} ${name}: ${clients.map((each) => each.secondsDown(sinceS).toFixed(1))}`,
    );
  }
  const toS = Math.floor(nowS());
  const seen = clients.map((each) => each.secondsDown(fromS));
  const command = `muster availability --from ${iso(fromS)} --to ${iso(toS)}`;
  const reportOn = (node: string): Availability =>
    JSON.parse(must(node, `${command} --json 2>/dev/null`));
  const silent = (): Availability["unanswered"] =>
    NODES.flatMap((node) => reportOn(node).unanswered);
  console.error(silent());
  await until("all nodes answer", () => silent().length === 0, 180, 3_000);
  const reports = NODES.map((node) => reportOn(node).services);
  console.error(must("node1", `${command}; muster incident timeline --brief`));
  const lines = SERVICES.map(({ name }, at) => {
    const { plannedMs, unplannedMs, unknownMs } = reports[0]!.find((each) => each.name === name)!;
    const [downS, unknownS, seenS] = [
      (plannedMs + unplannedMs) / 1000,
      unknownMs / 1000,
      seen[at]!,
    ];
    const slackS = Math.max(TOLERANCE.leastS, TOLERANCE.share * seenS);
    return {
      isTrue: downS <= seenS + slackS && downS + unknownS >= seenS - slackS,
      text: `${name}: the client missed ${seenS.toFixed(1)} s; reported ${downS.toFixed(1)} s down and ${unknownS.toFixed(1)} s unknown`,
    };
  });
  const text = lines.map((each) => each.text).join("; ");
  ensure(
    lines.every(({ isTrue }) => isTrue),
    text,
  );
  ensure(
    reports.every((each) => Bun.deepEquals(each, reports[0])),
    `the nodes differ: ${JSON.stringify(reports)}`,
  );
  const stories = NODES.map((node) => {
    const { outages }: Timeline = JSON.parse(must(node, "muster incident timeline --json"));
    return outages.map(({ cause, absences }) => ({ cause, absences }));
  });
  ensure(
    stories.every((each) => Bun.deepEquals(each, stories[0])),
    `the stories differ: ${JSON.stringify(stories)}`,
  );
  return `${text}; the same on all nodes`;
}

/** The cable of the clients' network is also a link of the ring. */
async function cable(): Promise<string> {
  install(NODES, "/usr/local/bin/receiver", RECEIVER);
  everywhere("systemd-run /usr/local/bin/receiver");
  must(
    "node1",
    "pcs alert create id=notify path=muster:incidents; pcs alert recipient add notify value=http://localhost:8099/",
  );
  await Bun.sleep(20_000);
  const messages = (): string[] =>
    must("node1", "touch /lab/alerts; cat /lab/alerts").split("\n").filter(Boolean);
  const busy = nodeOf("haproxy");
  for (const node of [NODES.find((each) => each !== busy)!, busy]) {
    const before = messages().length;
    lab("unplug", node, "0");
    await Bun.sleep(70_000);
    const told = messages().length - before;
    lab("plug", node, "0");
    await until("the end is told", () => messages().length > before + told, 700, 3_000);
    await Bun.sleep(30_000);
    const all = messages()
      .slice(before)
      .map((each) => JSON.parse(each).subject);
    ensure(
      told === 1 && all.length === 2,
      `${told} messages for the cable of ${node}, and in all: ${all.join("; ")}`,
    );
  }
  return "one message for the fault and one for its end, on an idle node and on the one with the address";
}

/** For the README: a calm cluster with one past outage. */
async function pictures(folder: string): Promise<void> {
  const node = nodeOf("haproxy");
  lab("kill", node);
  await Bun.sleep(35_000);
  await allBack();
  must(
    "node1",
    "for kind in no-alert watchdog-unproven; do muster check --acknowledge $kind; done; muster check || true",
  );
  await Bun.sleep(120_000);
  const program = join(import.meta.dir, "../../page/machine-pictures.ts");
  const { ok, out } = await labAsync("net", process.execPath, program, `${NET}.0.11`, folder);
  ensure(ok, out);
}

await runChecks({ nodes: 3, bare: true, prepare }, [
  { name: "figures", run: figures },
  { name: "cable", run: cable },
  ...(PICTURES === undefined ? [] : [{ name: "pictures", run: () => pictures(PICTURES) }]),
]);
removeHardware();
