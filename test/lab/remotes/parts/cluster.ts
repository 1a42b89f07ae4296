/** Three members, two remote nodes and twenty services on those. */

import { type Cluster, ensure } from "../../harness/checks.ts";
import { install, lab, must, on, peek, until } from "../../harness/machines.ts";
import { rest } from "../../harness/services.ts";
import { AGENT, AGENT_PATH, activeTwice, startsSince } from "./service.ts";
import { packStockTools } from "./stock-tools.ts";

/** What a member needs for our package and for `resource-agents`. */
export const MEMBER_PACKAGES =
  "resource-agents fence-agents-common iproute2 iptables curl netcat-openbsd python3 libgnutls30t64";
export const REMOTES = ["node4", "node5"];
const EACH = 10;

/** Once a second: each look costs processes, and outages are timed by the services themselves. */
export function eventually(what: string, test: () => boolean, limitS: number): Promise<number> {
  return until(what, test, limitS, 1_000);
}

export function servicesOf(node: string): string[] {
  return Array.from({ length: EACH }, (_, i) => `${node}-s${i}`);
}

/** `remote` is the root with Pacemaker's daemon; `local` gets the package. */
export function addMachine(root: string, deb: string | undefined): string {
  const node = lab("add", root).out.trim();
  if (root === "remote") {
    packStockTools("tools.tar");
    must(node, "tar -C / -xf /lab/tools.tar");
  } else if (!on(node, "test -e /usr/sbin/pacemaker-remoted").ok) {
    ensure(deb !== undefined, "LAB_DEB names no package");
    lab("put", node, deb, "/tmp/muster.deb");
    must(node, "dpkg -i /tmp/muster.deb");
  }
  must(node, "echo hacluster:lab | chpasswd; systemctl start pcsd");
  return node;
}

export async function authenticate(node: string): Promise<void> {
  await eventually(
    "pcsd answers",
    () => on("node1", `pcs host auth ${node} -u hacluster -p lab`).ok,
    120,
  );
}

export async function addRemotes({ nodes }: Cluster, roots: string[], deb?: string): Promise<void> {
  const all = [...nodes, ...roots.map((root) => addMachine(root, deb))];
  install(all, AGENT_PATH, AGENT);
  must("node1", `crm_resource -r fence -p pcmk_host_list -v "${all.join(" ")}"`);
  must("node1", "pcs resource op defaults update timeout=60s");
  for (const node of REMOTES) {
    await authenticate(node);
    const options = "op monitor interval=10s timeout=15s meta resource-stickiness=1";
    must("node1", `pcs cluster node add-remote ${node} ${options}`);
  }
  // Pacemaker's takes long to start, and would at each boot.
  for (const node of all) must(node, "systemctl disable --now pcsd");
  const places = REMOTES.map(
    (node) => `<rsc_location id="on-${node}" rsc-pattern="^${node}-" node="${node}" score="100"/>`,
  );
  const services = REMOTES.flatMap(servicesOf).map(
    (id) =>
      `<primitive id="${id}" class="ocf" provider="lab" type="sole"><operations>` +
      `<op id="${id}-m" name="monitor" interval="10s"/></operations></primitive>`,
  );
  for (const [scope, list] of Object.entries({ constraints: places, resources: services }))
    must("node1", `cibadmin -C -o ${scope} -X '<${scope}>${list.join("")}</${scope}>'`);
  await atHome();
}

export async function atHome(): Promise<void> {
  const runsAll = (node: string): boolean =>
    servicesOf(node).every((name) => peek(node, `root/run/sole.${name}`) !== null);
  await eventually("the services run on their remote nodes", () => REMOTES.every(runsAll), 240);
  await rest("node1");
}

export function victimsOf(cluster: Cluster): string[] {
  return [...new Set(cluster.fenced().map((line) => line.split(" ")[1]!))];
}

/** Holds what happened since then against who was to be fenced and how many services to move. */
export function verdict(
  cluster: Cluster,
  sinceMs: number,
  fenced: string[],
  moved: number,
): string {
  const victims = victimsOf(cluster);
  const starts = startsSince(sinceMs);
  const outageS = Math.max(0, ...starts.values()).toFixed(1);
  const seen = `fenced ${victims.join(" ") || "none"}, ${starts.size} moved, outage ${outageS} s`;
  ensure(activeTwice().length === 0, `active twice: ${activeTwice().join(", ")}`);
  ensure(victims.join() === fenced.join() && starts.size === moved, seen);
  return seen;
}
