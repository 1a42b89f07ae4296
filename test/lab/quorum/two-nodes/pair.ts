/** The cluster of two: a fence device a node without delay, a group and a promotable clone. */
import { type Check, type Cluster, ensure } from "../../harness/checks.ts";
import { install, lab, must, on, until } from "../../harness/machines.ts";
import { allOnline, rest, VIP } from "../../harness/services.ts";
import { holders, isOn, PAIR, promoted, watch } from "./witness.ts";

export interface Situation {
  name: string;
  title: string;
  /** How many fencings are right. */
  fencings: number;
  /** The group must not be away at all. */
  undisturbed?: boolean;
  spoils?: boolean;
  run: (cluster: Cluster) => Promise<string>;
}

export const sleep = (seconds: number): Promise<void> => Bun.sleep(seconds * 1000);
export const inSeconds = (seconds: number): string => `${seconds.toFixed(1)} s`;

/** Seconds until the group and the promoted instance are there once. */
export const serves = (limitS = 120): Promise<number> =>
  until("the services run", () => holders().length === 1 && promoted().length === 1, limitS);

const joined = (): Promise<number> =>
  until("both are online", () => PAIR.every((node) => allOnline(node, 2)), 120);

export function makePair(): void {
  const members = PAIR.map((node) => `${node} addr=${node} addr=${node}-link1`).join(" ");
  must("node1", `pcs cluster setup two ${members} --enable --start --wait=150`);
  // Fenced nodes are booted by the situations, and without the original's slow pcsd.
  lab("reboots", "off");
  for (const node of PAIR) on(node, "systemctl disable pcsd; systemctl disable pcsd-ruby");
}

function nvset(tag: string, id: string, values: Record<string, string>): string {
  const pairs = Object.entries(values).map(
    ([name, value]) => `<nvpair id="${id}-${name}" name="${name}" value="${value}"/>`,
  );
  return `<${tag} id="${id}">${pairs.join("")}</${tag}>`;
}

function primitive(id: string, agent: string, parameters: Record<string, string>): string {
  const monitor = `<op id="${id}-monitor" name="monitor" interval="30s"/>`;
  const set = nvset("instance_attributes", `${id}-is`, parameters);
  return `<primitive id="${id}" ${agent}>${set}<operations>${monitor}</operations></primitive>`;
}

function configuration(): string {
  const ocf = (provider: string, type: string): string =>
    `class="ocf" provider="${provider}" type="${type}"`;
  const fence = 'class="stonith" type="fence_lab"';
  const daemon = (id: string): string =>
    primitive(id, ocf("heartbeat", "anything"), {
      binfile: "/bin/sleep",
      cmdline_options: "100000",
      pidfile: `/run/${id}.pid`,
    });
  return `<configuration>
    <crm_config>${nvset("cluster_property_set", "cib-bootstrap-options", { "cluster-name": "two" })}</crm_config>
    <nodes><node id="1" uname="node1"/><node id="2" uname="node2"/></nodes>
    <resources>
      ${primitive("fence1", fence, { pcmk_host_list: "node1" })}
      ${primitive("fence2", fence, { pcmk_host_list: "node2" })}
      <group id="service">
        ${nvset("meta_attributes", "service-meta", { "resource-stickiness": "100" })}
        ${primitive("vip", ocf("heartbeat", "IPaddr2"), { ip: VIP, cidr_netmask: "24" })}
        ${daemon("app")}${daemon("web")}
      </group>
      <clone id="db-clone">
        ${nvset("meta_attributes", "db-meta", { promotable: "true" })}
        ${primitive("db", ocf("pacemaker", "Stateful"), { state: "/run/db.state" })}
      </clone>
    </resources>
    <constraints/>
  </configuration>`;
}

/** Mends what was broken: both nodes online and at rest. */
async function mend(): Promise<void> {
  for (const node of PAIR) if (!isOn(node)) lab("boot", node);
  for (const node of PAIR) must(node, "systemctl start pacemaker");
  await joined();
  await rest("node1");
}

async function moveGroup(node: string): Promise<void> {
  if (holders().join() === node) return;
  must(node, `crm_resource -r service --move -N ${node}`);
  await until("moved by hand", () => holders().join() === node, 60);
  await rest(node);
  must(node, "crm_resource -r service --clear");
  await rest(node);
}

async function arrange(): Promise<void> {
  await mend();
  install(["node1"], "/root/two.xml", configuration());
  must("node1", "cibadmin --replace --scope configuration --xml-file /root/two.xml");
  await serves();
  // The original elects anew after a replacement.
  await sleep(2);
  await joined();
  await rest("node1");
  await moveGroup("node1");
}

/** Arranges the situation, plays it before the witness and judges what all have in common. */
export function asCheck(situation: Situation): Check {
  const run = async (cluster: Cluster): Promise<string> => {
    await arrange();
    const end = await watch();
    const outcome = await situation.run(cluster).catch((error: Error) => error);
    const { away, twice, twoPromoted } = end();
    const fenced = cluster.fenced().map((line) => line.split(" ")[1]);
    const told = [
      outcome instanceof Error ? outcome.message : outcome,
      `fenced: ${fenced.length > 2 ? `${fenced.length} times` : fenced.join(", ") || "nobody"}`,
      `away ${inSeconds(away)}`,
      ...(twice > 0 ? [`group twice ${inSeconds(twice)}`] : []),
      ...(twoPromoted > 0 ? [`two promoted ${inSeconds(twoPromoted)}`] : []),
    ].join("; ");
    ensure(typeof outcome === "string" && fenced.length === situation.fencings, told);
    ensure(twice + twoPromoted === 0, told);
    ensure(situation.undisturbed !== true || away === 0, told);
    return told;
  };
  return { name: situation.name, spoils: situation.spoils === true, run };
}
