/**
 * Debian's keepalived with a curl script, and the web examples on several clusters of `muster init`, under the same faults.
 * FAULTS and STACKS choose some of them by name.
 */
import { install, lab, must, on } from "../lab/harness/machines.ts";
import { makeMachines } from "../lab/harness/services.ts";
import { removeHardware } from "../lab/harness/watchdogs/hardware.ts";
import {
  initByWatchdog,
  LOSSES,
  membersOf,
  recover,
  type Shape,
} from "../lab/harness/web-service/by-watchdog.ts";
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
} from "../lab/harness/web-service/site.ts";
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
  "powered-off": { aim: 1, ...LOSSES["power loss"] },
  paused: { aim: 1, ...LOSSES.freeze },
  // Its processes stand still, but its kernel answers for the address.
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

interface Stack {
  title: string;
  begin(): void;
  only?: string[];
  /** Without it, the cluster has a fence device and two networks. */
  shape?: Shape;
  /** In place of the faults' aims, for the loss of a node. */
  aimS?: number;
}

const byWatchdog = (shape: Shape, title: string, ...more: string[]): Stack => ({
  title: `haproxy on ${title}`,
  begin: () => example(`haproxy ${CHECK}`),
  only: ["cut", "powered-off", "paused", ...more],
  shape,
});

const STACKS: Record<string, Stack> = {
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
  stateless: byWatchdog("stateless", "three stateless nodes"),
  three: { ...byWatchdog("three", "three nodes with unproven watchdogs", "moved"), aimS: 8.5 },
  pair: { ...byWatchdog("pair", "a pair with an arbitrator"), aimS: 8.5 },
};

export function isChosen(variable: "FAULTS" | "STACKS", name: string): boolean {
  return process.env[variable]?.split(" ").includes(name) ?? true;
}

/** The median of the client's outages; Infinity if the service stays down even once. `members` is null for keepalived. */
async function outage([name, fault]: [string, Fault], members: string[] | null): Promise<number> {
  using client = new Client();
  const isOurs = members !== null;
  const outages: number[] = [];
  while (outages.length < Number(process.env["RUNS"] ?? 3)) {
    if (isOurs) {
      await recover(members);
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

/** Of the stacks with these names. */
export async function besideKeepalived(
  names: string[],
): Promise<{ title: string; aim: number; ours: number; theirs: number }[]> {
  const faults = Object.entries(FAULTS).filter(([name]) => isChosen("FAULTS", name));
  const stacks = names.filter((name) => isChosen("STACKS", name)).map((name) => STACKS[name]!);
  const faultsOf = ({ only }: Stack): typeof faults =>
    faults.filter(([name]) => only?.includes(name) ?? true);
  try {
    const theirs = new Map<string, number>();
    await makeMachines(rootWithKeepalived(), 3);
    everywhere(BREAKABLE);
    for (const [at, node] of NODES.entries())
      must(
        node,
        `echo '${keepalivedConf(110 - 10 * at)}' > /etc/keepalived/keepalived.conf; systemctl enable --now haproxy keepalived`,
      );
    for (const fault of new Set(stacks.flatMap(faultsOf)))
      theirs.set(fault[0], await outage(fault, null));
    const rows = [];
    for (const [shape, alike] of Map.groupBy(stacks, (stack) => stack.shape)) {
      await makeMachines(rootWithKeepalived(), 3);
      lab("reboots", "off");
      everywhere(BREAKABLE);
      await (shape ? initByWatchdog(shape) : init());
      const members = shape ? membersOf(shape) : NODES;
      for (const stack of alike) {
        await recover(members);
        stack.begin();
        for (const fault of faultsOf(stack)) {
          const [name, { aim }] = fault;
          const aimS = name === "moved" ? undefined : stack.aimS;
          rows.push({
            title: `${stack.title}, ${name}, beside keepalived`,
            aim: aimS === undefined ? aim : aimS / theirs.get(name)!,
            ours: await outage(fault, members),
            theirs: theirs.get(name)!,
          });
        }
      }
    }
    return rows;
  } finally {
    removeHardware();
    lab("down");
  }
}
