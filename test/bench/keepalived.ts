/**
 * Debian's keepalived with a curl script, and both web examples, under the same eight faults. FAULTS and STACKS choose
 * some of them by name.
 */
import { install, lab, must, on, until } from "../lab/machines.ts";
import {
  CHECK,
  Client,
  everywhere,
  example,
  holder,
  init,
  keepalivedConf,
  NODES,
  nowS,
  rootWithKeepalived,
} from "../lab/web-service/site.ts";
import { median } from "./median.ts";

/** By default, a single copy that hangs is stopped after a minute, and systemd waits 90 s for its end. */
const PATIENCE_S = 175;

interface Fault {
  /** The highest ratio that is aimed at. */
  aim: number;
  cause(node: string, isOurs: boolean): unknown;
  repair?(node: string, isOurs: boolean): unknown;
}

const FAULTS: Record<string, Fault> = {
  hung: {
    aim: 1,
    cause: (node) => on(node, "systemctl kill -s STOP haproxy"),
    repair: (node) => on(node, "systemctl kill -s CONT haproxy"),
  },
  "answers-503": {
    aim: 1,
    cause: (node) => on(node, "curl -sm 5 http://127.0.0.1/break"),
    repair: (node) => on(node, "curl -sm 5 http://127.0.0.1/mend"),
  },
  cut: { aim: 1, cause: (node) => lab("cut", node, "0"), repair: (node) => lab("heal", node, "0") },
  unplugged: {
    aim: 0.5,
    cause: (node) => lab("unplug", node, "0"),
    repair: (node) => lab("plug", node, "0"),
  },
  killed: { aim: 1, cause: (node) => on(node, "systemctl kill -s KILL haproxy") },
  moved: {
    aim: 1,
    cause: (node, isOurs) =>
      on(node, isOurs ? "pcs node standby --wait=60" : "systemctl stop keepalived"),
    repair: (node, isOurs) =>
      on(node, isOurs ? "pcs node unstandby" : "systemctl start keepalived"),
  },
  "powered-off": {
    aim: 1,
    cause: (node) => lab("kill", node),
    repair: (node) => lab("boot", node),
  },
  frozen: {
    aim: 1.2,
    cause: (node) => lab("freeze", node),
    repair: (node) => [lab("kill", node), lab("boot", node)],
  },
};

/** After a request for /break, a haproxy answers 503 until /mend or its restart. */
const BREAKABLE = `sed -i '/bind/a\\
  http-request set-var(proc.sick) bool(1) if { path /break }\\
  http-request set-var(proc.sick) bool(0) if { path /mend }\\
  http-request return status 503 if { var(proc.sick) -m bool }' /etc/haproxy/haproxy.cfg`;

const STACKS: Record<string, { title: string; begin(): void; only?: string[] }> = {
  haproxy: { title: "haproxy on all nodes", begin: () => example(`haproxy ${CHECK}`) },
  service: { title: "haproxy on one node", begin: () => example(`service unit=haproxy ${CHECK}`) },
  quick: {
    title: "haproxy on one node with a quick restart",
    begin() {
      install(
        NODES,
        "/etc/systemd/system/haproxy.service.d/quick.conf",
        "[Service]\nTimeoutStopSec=1\n",
      );
      example(`service unit=haproxy ${CHECK}`);
      must("node1", "pcs resource meta haproxy health-check-restart=3s");
    },
    only: ["hung", "answers-503"],
  },
  fast: {
    title: "haproxy with failover=fast",
    begin() {
      example(`haproxy ${CHECK} failover=fast`);
      must("node1", "pcs cluster config update totem token=1000 token_coefficient=0");
    },
    only: ["frozen"],
  },
};

function chosen<T>(all: Record<string, T>, variable: string): [string, T][] {
  return Object.entries(all).filter(
    ([name]) => process.env[variable]?.split(" ").includes(name) ?? true,
  );
}

/** The median of the client's outages; Infinity if the service stays down even once. */
async function outage(
  client: Client,
  [name, fault]: [string, Fault],
  isOurs: boolean,
): Promise<number> {
  const outages: number[] = [];
  while (outages.length < Number(process.env["RUNS"] ?? 3)) {
    if (isOurs) {
      await until(
        "all nodes are online",
        () => on("node1", "crm_mon -1").out.includes(`Online: [ ${NODES.join(" ")} ]`),
        120,
        1_000,
      );
      on("node1", "pcs resource cleanup; timeout 60 crm_resource --wait");
    }
    // The fault must not always fall at the same point between two checks.
    await Bun.sleep(3_000 + 2_000 * Math.random());
    await client.served(120);
    const [node, sinceS] = [holder(), nowS()];
    fault.cause(node, isOurs);
    await Bun.sleep(2_000);
    outages.push(
      await client.served(PATIENCE_S).then(
        () => client.longestOutage(sinceS),
        () => Infinity,
      ),
    );
    fault.repair?.(node, isOurs);
    if (outages.includes(Infinity)) break;
  }
  console.error(
    `${isOurs ? "muster" : "keepalived"}, ${name}: ${outages.map((each) => each.toFixed(2)).join(" ")}`,
  );
  return outages.includes(Infinity) ? Infinity : median(outages);
}

export async function besideKeepalived(): Promise<
  { title: string; aim: number; ours: number; theirs: number }[]
> {
  const faults = chosen(FAULTS, "FAULTS");
  try {
    lab("up", rootWithKeepalived(), "3");
    lab("reboots", "off");
    everywhere(BREAKABLE);
    using client = new Client();
    for (const [at, node] of NODES.entries())
      must(
        node,
        `echo '${keepalivedConf(110 - 10 * at)}' > /etc/keepalived/keepalived.conf; systemctl enable --now haproxy keepalived`,
      );
    const theirs = new Map<string, number>();
    for (const fault of faults) theirs.set(fault[0], await outage(client, fault, false));
    everywhere("systemctl disable --now keepalived haproxy");
    init();
    const rows = [];
    for (const [, { title, begin, only }] of chosen(STACKS, "STACKS")) {
      begin();
      for (const fault of faults.filter(([name]) => only?.includes(name) ?? true)) {
        const [name, { aim }] = fault;
        rows.push({
          title: `${title}, ${name}, beside keepalived`,
          aim,
          ours: await outage(client, fault, true),
          theirs: theirs.get(name)!,
        });
      }
    }
    return rows;
  } finally {
    lab("down");
  }
}
