/** Cluster options whose effect is on the machine. */
import { type Check, type Cluster, ensure } from "../../harness/checks.ts";
import { must, on, peek, until } from "../../harness/machines.ts";
import { rest } from "../../harness/services.ts";

async function seriesMax({ nodes }: Cluster): Promise<void> {
  const inputs = "/var/lib/pacemaker/pengine/pe-input-*";
  must("node1", "crm_attribute -n pe-input-series-max -v 2");
  await rest("node1");
  for (const node of nodes) must(node, `rm -f ${inputs}`);
  must("node1", "for i in 1 2 3 4 5 6; do crm_attribute -n batch-limit -v 9$i; sleep 2; done");
  const files = nodes.flatMap((node) => on(node, `ls ${inputs}`).out.match(/pe-input-\d+/g) ?? []);
  // The original may go on from its old number once.
  ensure(files.length === 2 || files.length === 3, files.join());
}

async function panic({ stack }: Cluster): Promise<string | undefined> {
  if (stack === "reference") return "not tried, it would write to the host's sysrq-trigger";
  must("node2", "touch /run/same-boot");
  must("node1", "pcs property set fence-reaction=panic; stonith_admin --confirm node2");
  await until("node2 is reset", () => peek("node2", "root/run/same-boot") === null, 30);
  return undefined;
}

export const optionChecks: Check[] = [
  { name: "series-max", run: seriesMax },
  { name: "panic", run: panic, spoils: true },
];
