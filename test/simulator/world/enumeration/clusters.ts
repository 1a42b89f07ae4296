/** The clusters of the enumeration. Their services are what `muster example` prints, applied as `muster apply` does. */
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { type Element, parseXml, printXml } from "../../../../internal/foundations/xml/mod.ts";
import { setPair } from "../../../../internal/reports/forecast/mod.ts";
import { MemoryCluster } from "../../../harness/config-file.ts";
import type { ClusterOptions } from "../cluster.ts";
import { fenceDevices, monitor, primitive } from "../configuration.ts";
import { INIT_WATCHDOG_MS, withInitSettings } from "../watchdogs/init.ts";

const MAIN = join(import.meta.dir, "../../../../cmd/main.ts");
const WATCHDOGS = { init: "proven", watchdogMs: INIT_WATCHDOG_MS } as const;

export const CLUSTERS = {
  three: { nodes: 3, ...WATCHDOGS },
  pair: { nodes: 2, qdevice: "ffsplit", ...WATCHDOGS },
  remote: { nodes: 3, ...WATCHDOGS },
  "pair-remote": { nodes: 2, qdevice: "ffsplit", ...WATCHDOGS },
  "pair-devices": { nodes: 2, qdevice: "ffsplit" },
} as const satisfies Record<string, Partial<ClusterOptions>>;

export type ClusterName = keyof typeof CLUSTERS;

/** The words for `muster example`. The first service has data, and the second runs on all nodes. */
const EXAMPLES = [
  "service unit=shop data=disk device=/dev/sdb directory=/srv/shop address=192.0.2.11",
  "service unit=web data=none check=http://localhost/ address=192.0.2.10",
  "postgresql address=192.0.2.54",
];
export const UNITS = ["shop", "web"];

/** It has a watchdog too. The shop prefers it, the database keeps off it, and its connection begins on node1. */
export const REMOTE = "far1";

export function hasRemote(cluster: ClusterName): boolean {
  return cluster.endsWith("remote");
}

function addRemote(cib: Element): void {
  const connection = primitive(REMOTE, monitor(REMOTE, "10s"), "", "remote");
  const database = cib.descendants("primitive").find((each) => each.get("type") === "postgresql")!;
  const off = (id: string): string =>
    `<rsc_location id="off-${id}" rsc="${id}" node="${REMOTE}" score="-INFINITY" resource-discovery="never"/>`;
  const constraints = [
    `<rsc_location id="shop-home" rsc="shop" node="${REMOTE}" score="INFINITY"/>`,
    `<rsc_location id="host" rsc="${REMOTE}" node="node1" score="INFINITY"/>`,
    off(database.parent!.id),
  ];
  const configuration = cib.first("configuration")!;
  const add = (section: string, xml: string): void => {
    const parsed = parseXml(xml);
    if (!parsed.ok) throw new Error(parsed.error.message);
    configuration.first(section)!.append(parsed.value);
  };
  add("resources", connection);
  // Its agent waits for as many nodes before it creates the record.
  const members = String(configuration.first("nodes")!.elements().length);
  setPair(database.parent!, "meta_attributes", "clone-max", members);
  for (const xml of constraints) add("constraints", xml);
}

export function namesOf(cluster: ClusterName): string[] {
  return Array.from({ length: CLUSTERS[cluster].nodes }, (_, at) => `node${at + 1}`);
}

const built = new Map<ClusterName, Promise<string>>();

/** The CIB that every node has on its disk. */
export function cibOf(cluster: ClusterName): Promise<string> {
  return built.getOrInsertComputed(cluster, build);
}

async function build(name: ClusterName): Promise<string> {
  const names = namesOf(name);
  const nodes = names.map((node, at) => `<node id="${at + 1}" uname="${node}"/>`);
  const hasWatchdogs = "init" in CLUSTERS[name];
  const cluster = new MemoryCluster(
    `<cib admin_epoch="0" epoch="1" num_updates="0" validate-with="pacemaker-4.0" crm_feature_set="3.20.0">
      <configuration><crm_config/><nodes>${nodes.join("")}</nodes>
      <resources>${hasWatchdogs ? "" : fenceDevices(names, "fence_sandbox")}</resources>
      <constraints/></configuration><status/></cib>`,
  );
  const folder = mkdtempSync(join(tmpdir(), "muster-examples-"));
  try {
    const file = join(folder, "cib.xml");
    writeFileSync(file, printXml(cluster.cib));
    for (const words of EXAMPLES) {
      const printed = Bun.spawnSync([process.execPath, MAIN, "example", ...words.split(" ")], {
        env: { ...process.env, CIB_file: file },
      });
      if (!printed.success) throw new Error(`muster example ${words}: ${printed.stderr}`);
      await cluster.apply(printed.stdout.toString(), { force: true });
    }
  } finally {
    rmSync(folder, { recursive: true });
  }
  const cib = cluster.cib.clone();
  if (hasRemote(name)) addRemote(cib);
  return withInitSettings(cib, hasWatchdogs ? WATCHDOGS.init : null);
}
