/**
 * A remote node's next driver may have to stop a deleted service without its parameters. If the agent
 * refuses that, the original fences the node. But it is well, so muster blocks the service.
 */
import { Ocf } from "../../../foundations/base/mod.ts";
import { digestOf } from "../digests/digests.ts";
import type { WorkingSet } from "../model/working-set.ts";
import type { HistoryOp } from "./history-op.ts";
import { resourceParameters } from "./meta.ts";

/** Also when the service is configured again, with the parameters that this stop lacked. */
export function isRefusedBareStop(ws: WorkingSet, op: HistoryOp): boolean {
  const { resource, node, task, rc, xml } = op;
  if (!ws.corrects.refusedStopBlocks || !node.isRemote || task !== "stop") return false;
  if (rc !== Ocf.invalidParam && rc !== Ocf.notConfigured) return false;
  if (xml.get("op-digest") !== digestOf(new Map())) return false;
  return resource.orphan || resourceParameters(ws, resource, node).size > 0;
}
