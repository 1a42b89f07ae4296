/** Looks at what this node's services need besides their agents: their definitions and their disks. */

import { rootPrefix, within } from "../../host/os/mod.ts";
import { isErasedBroker, type NodePlan, type NodeReport } from "../../reports/check/mod.ts";
import { installed } from "../packages/mod.ts";

/** The users and rights of the RabbitMQ that the cluster runs on this node, as JSON. */
export async function brokerDefinitions(
  primitives: NodePlan["primitives"],
  node: string,
  timeoutMs: number,
): Promise<string | null> {
  const runsHere = primitives
    .filter(isErasedBroker)
    .some(({ activeOn }) => activeOn.some(({ name }) => name === node));
  if (!runsHere || rootPrefix() !== "") return null;
  return installed(["rabbitmqctl", "--silent", "export_definitions", "-"], timeoutMs);
}

/** By a program, because a mount whose server is gone blocks whoever asks. */
export async function volumeSpaces(
  volumes: NodePlan["volumes"],
  timeoutMs: number,
): Promise<NodeReport["volumes"]> {
  if (volumes.length === 0) return [];
  const argv = [
    "df",
    "--block-size=1",
    "--output=avail,size",
    "--",
    ...volumes.map(({ path }) => path),
  ];
  const rows = (await within(timeoutMs, installed(argv, timeoutMs)))?.trim().split("\n").slice(1);
  if (rows?.length !== volumes.length) return [];
  return volumes.map((volume, at) => {
    const [freeBytes = 0, totalBytes = 0] = rows[at]!.trim()
      .split(/\s+/)
      .map((each) => Number(each) || 0);
    return { ...volume, freeBytes, totalBytes };
  });
}
