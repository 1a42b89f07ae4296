/** Paper clusters of three nodes that run the examples' services. */
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { exampleFor } from "../../internal/administration/config-file/mod.ts";
import type { Element } from "../../internal/foundations/xml/mod.ts";
import { startedCluster } from "../../internal/reports/check/mod.ts";
import { EMPTY_CIB, MemoryCluster } from "./config-file.ts";
import { TIME } from "./paper-cluster.ts";

const SITE = { nodes: ["node1", "node2", "node3"], agents: ["stonith:fence_virsh"] };
const BASE = `properties: {independent-recovery: true}
resource-defaults: {resource-stickiness: 100}
resources: {fence: {agent: "stonith:fence_sandbox", parameters: {pcmk_host_list: "node1,node2,node3"}}}`;

/** The file that `muster example service` prints for these words. */
export function serviceFile(line: string): string {
  const words = new Map(line.split(" ").map((word) => word.split("=") as [string, string]));
  const file = exampleFor("service", words, SITE);
  if (!file.ok) throw new Error(file.error);
  return file.value.text;
}

export function shippedFile(name: string): string {
  return readFileSync(join(import.meta.dir, `../../packaging/docs/examples/${name}.yaml`), "utf8");
}

/** With the settings of `muster init`, and at rest. */
export async function runningCluster(...files: string[]): Promise<Element> {
  const memory = new MemoryCluster(EMPTY_CIB.replace("</nodes>", '<node id="3" uname="node3"/>$&'));
  for (const file of [BASE, ...files]) await memory.apply(file, { force: true });
  return startedCluster(memory.cib, TIME);
}
