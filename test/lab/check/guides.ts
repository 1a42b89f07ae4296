/** The clusters of install.md and two-nodes.md on the lab's machines, and `muster check` on them. */
import type { SingleFailure } from "../../../internal/check/mod.ts";
import type { Finding } from "../../../internal/overview/mod.ts";
import { must, on } from "../machines.ts";
import { rest, VIP } from "../services.ts";

export interface Checked {
  verdict: string;
  findings: Finding[];
  failures: SingleFailure[];
  seconds: number;
}

export function check(program = "muster", options = ""): Checked {
  const begun = performance.now();
  const { out } = on("node1", `${program} check --json ${options}`);
  const line = out.split("\n").find((each) => each.startsWith("{"));
  if (line === undefined) throw new Error(`no result: ${out}`);
  const seconds = Math.round((performance.now() - begun) / 100) / 10;
  return { findings: [], failures: [], ...JSON.parse(line), seconds };
}

export function lineOf({ id, text, detail, next, fix }: Finding): string {
  return [id, text, detail, next, fix].filter((part) => part !== "").join(" | ");
}

async function setUp(name: string, nodes: string[], more: string[]): Promise<void> {
  const members = nodes.map((node) => `${node} addr=${node} addr=10.77.1.1${node.slice(4)}`);
  const lines = [
    `pcs cluster setup ${name} ${members.join(" ")} --enable --start --wait=120`,
    ...nodes.map((node) => `pcs stonith create fence-${node} fence_lab pcmk_host_list=${node}`),
    "pcs resource defaults update resource-stickiness=100",
    `pcs resource create address ocf:heartbeat:IPaddr2 ip=${VIP} cidr_netmask=24`,
    "pcs alert create id=notify path=muster:incidents",
    "pcs alert recipient add notify value=http://127.0.0.1:9/",
    ...more,
  ];
  must("node1", lines.join(" && "));
  await rest("node1");
}

export function installGuide(): Promise<void> {
  const service = [
    "pcs resource create proxy systemd:haproxy",
    "pcs resource group add web address proxy",
  ];
  return setUp("mycluster", ["node1", "node2", "node3"], service);
}

/** node3 is the arbitrator. The guide has only an address, so haproxy answers the client outside the cluster. */
export async function twoNodesGuide(): Promise<void> {
  must("node3", "pcs qdevice setup model net --enable --start");
  await setUp(
    "pair",
    ["node1", "node2"],
    ["pcs quorum device add model net host=node3 algorithm=ffsplit"],
  );
  for (const node of ["node1", "node2"]) must(node, "systemctl enable --now haproxy");
}
