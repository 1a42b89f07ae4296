/** The table of clusters. Each is built by the manual's commands, and then gets all services that it can run. */
import { join } from "node:path";
import { STATE } from "../harness/machines.ts";
import { DISKS, WATCHDOG } from "../harness/watchdogs/hardware.ts";
import type { Service } from "./services.ts";
import type { World } from "./world.ts";

export interface Cluster {
  name: string;
  members: string[];
  remotes?: string[];
  arbitrator?: string;
  /** A machine that is off until an event adds it. */
  spare?: string;
  /** A machine with haproxy that has the services' addresses, and asks the nodes which of them serves. */
  balancer?: string;
  /** The ring uses only the second network, and the clients and the names only the first. */
  hasOwnRing?: true;
  /** Its machines imitate Red Hat's layouts, and firewalld runs. */
  isRedHat?: true;
  /** Its only events, if the others would show nothing new. */
  only?: string[];
  /** The options of `muster init`. */
  init: string;
  /** The others switch off a node that they have lost, even if it has stopped its services. */
  switchesOff?: true;
  /** It is not meant for services that have data or must run only once. */
  isStateless?: true;
  /** The floating addresses, if they are not in the nodes' own network. `suffix` follows them in `muster example`. */
  addresses?: { network: string; suffix: string };
  /** What the surroundings do twice a second. */
  surround?: (world: World) => Promise<unknown>;
  /** The nodes of a service, by its name. By default, it may run on all. */
  nodesOf?: Record<string, string[]>;
  /** What follows `muster init`. */
  extend?: (world: World) => Promise<unknown>;
  /** What the surroundings need before a sequence begins. No sequence is judged by its effect. */
  tidy?: (world: World) => Promise<unknown>;
}

const TWO = ["node1", "node2"];
const THREE = [...TWO, "node3"];
const BY_WATCHDOG = `--watchdog ${WATCHDOG}`;
const PROVIDER = "/usr/local/sbin/route-address";
/** Releases up to 0.7.0 cannot tell a provider. */
const WITH_PROVIDER = `$(muster example --help | grep -q provider= && echo provider=${PROVIDER})`;

export const CLUSTERS: Cluster[] = [
  { name: "three", members: THREE, spare: "node4", init: BY_WATCHDOG },
  { name: "pair", members: TWO, arbitrator: "node3", init: `--arbitrator node3 ${BY_WATCHDOG}` },
  {
    name: "devices",
    members: TWO,
    init: TWO.map((node) => `--fence 'fence_lab pcmk_host_list=${node}'`).join(" "),
    switchesOff: true,
  },
  {
    name: "remotes",
    members: THREE,
    remotes: ["node4", "node5"],
    init: BY_WATCHDOG,
    nodesOf: { site: ["node4", "node5"], database: THREE },
    extend: addRemotes,
  },
  {
    name: "pair-with-remote",
    members: TWO,
    arbitrator: "node3",
    remotes: ["node4"],
    init: `--arbitrator node3 ${BY_WATCHDOG}`,
    nodesOf: { site: ["node4", "node1"], database: TWO },
    extend: addRemotes,
    only: ["power-loss", "cut"],
  },
  {
    name: "routed",
    members: THREE,
    init: BY_WATCHDOG,
    addresses: { network: "198.51.100", suffix: `/32@eth0 ${WITH_PROVIDER}` },
    extend: addProvider,
    surround: routeAsTold,
    tidy: routeByHand,
  },
  { name: "balanced", members: THREE, balancer: "node4", init: BY_WATCHDOG, extend: addBalancer },
  { name: "disks", members: THREE, init: `--disk ${DISKS[0]} ${BY_WATCHDOG}`, switchesOff: true },
  {
    name: "guests",
    members: THREE,
    init: `--fence 'fence_lab pcmk_host_list=${THREE}' --with-watchdog ${BY_WATCHDOG}`,
    switchesOff: true,
  },
  { name: "red-hat", members: THREE, init: BY_WATCHDOG, isRedHat: true },
  { name: "patient", members: THREE, init: `--pause 30 ${BY_WATCHDOG}`, only: ["named-pause"] },
  {
    name: "own-ring",
    members: THREE,
    init: BY_WATCHDOG,
    hasOwnRing: true,
    only: ["node-lost-refused-without-cable"],
  },
  { name: "stateless", members: TWO, init: "--stateless", isStateless: true },
];

/** The machines that run services. */
export const nodesOf = ({ members, remotes = [] }: Cluster): string[] => [...members, ...remotes];

/** By remote-nodes.md. A release without `--remote` gets the steps of its own manual. */
async function addRemotes(world: World): Promise<void> {
  const isNew = (await world.type("node1", "muster node add --help")).out.includes("--remote");
  await world.must("node1", "grep -v ^SBD_OPTS /etc/default/sbd >/lab/sbd");
  for (const node of world.cluster.remotes!) {
    if (isNew) {
      await world.must("node1", `echo lab | muster node add ${node} --remote --yes`);
      continue;
    }
    await world.must(node, "cp /lab/sbd /etc/default/sbd; systemctl -q enable sbd_remote");
    await world.must(
      "node1",
      `pcs host auth ${node} -u hacluster -p lab
      pcs cluster node add-remote ${node} op monitor interval=10s timeout=30s; crm_resource --wait`,
    );
  }
}

/** A provider sends an address to the machine that its own table names, whatever the machines announce. */
function route(world: World, address: string, node: string): Promise<void> {
  return world.lab("net", "ip", "route", "replace", address, "via", `10.77.0.1${node.at(-1)}`);
}

/** The program of clouds.md leaves its order in a file. /lab/provider can name a trouble, and when it ends. */
const PROVIDER_PROGRAM = `#!/bin/sh
node=$2
[ -e /lab/provider ] && read -r trouble end </lab/provider
left=$((\${end:-0} - $(date +%s)))
[ $left -gt 0 ] && case $trouble in
  slow) sleep $left ;;
  fails) echo 503 Service Unavailable >&2; exit 1 ;;
  lies) [ $node = node1 ] && node=node2 || node=node1 ;;
esac
echo $node >/lab/order.$2.$$ && mv /lab/order.$2.$$ /lab/route.$1
`;

async function addProvider(world: World): Promise<void> {
  // Its router also carries the nodes' own packets, and tells them no shorter way.
  const settings = ["ip_forward=1", "conf.all.send_redirects=0", "conf.br0.send_redirects=0"];
  await world.lab("net", "sysctl", ...settings.map((each) => `net.ipv4.${each}`));
  await Bun.write(join(STATE, "fence/route-address"), PROVIDER_PROGRAM);
  for (const node of world.machines)
    await world.must(node, `install -m 755 /lab/route-address ${PROVIDER}`);
}

export const balancerPortOf = ({ host = 0 }: Service): number => 62000 + host;

/** By clouds.md: it checks the port of each node, and sends the clients to the service's own. */
async function addBalancer(world: World): Promise<void> {
  const { balancer, members } = world.cluster;
  const served = world.services.filter(({ port }) => port !== undefined);
  const sections = served.flatMap((service) => [
    `listen ${service.name}`,
    `  bind ${world.addressOf(service)}:${service.port}`,
    ...members.map(
      (node) => `  server ${node} ${node}:${service.port} check port ${balancerPortOf(service)}`,
    ),
  ]);
  const defaults = [
    "defaults",
    ...["connect 1s", "client 30s", "server 30s"].map((each) => `  timeout ${each}`),
    "  option httpchk",
    "  default-server inter 500ms rise 1 fall 2 on-marked-down shutdown-sessions",
  ];
  await Bun.write(join(STATE, "fence/balancer.cfg"), [...defaults, ...sections, ""].join("\n"));
  const addresses = served.map((each) => `ip address add ${world.addressOf(each)}/24 dev eth0;`);
  await world.must(
    balancer!,
    `${addresses.join(" ")} cp /lab/balancer.cfg /etc/haproxy/haproxy.cfg; systemctl start haproxy`,
  );
}

async function routeAsTold(world: World): Promise<void> {
  for (const address of world.services.flatMap((each) => world.addressOf(each) ?? [])) {
    const order = Bun.file(join(STATE, "fence", `route.${address}`));
    if (!(await order.exists())) continue;
    const node = (await order.text()).trim();
    await order.delete();
    await route(world, address, node);
  }
}

async function routeByHand(world: World): Promise<void> {
  for (const service of world.services) {
    const [address, [node]] = [world.addressOf(service), world.holders(service)];
    if (address !== undefined && node !== undefined) await route(world, address, node);
  }
}
