import { isHeldByWaitForAll } from "../../internal/pcs/mod.ts";
import type { WorkingSet } from "../../internal/scheduler/mod.ts";
import { runTool } from "./tools.ts";

/** Why a quorum is missing, only the ring can tell. */
export async function waitsForAll({ haveQuorum }: WorkingSet): Promise<boolean> {
  if (haveQuorum) return false;
  return isHeldByWaitForAll((await runTool(["corosync-quorumtool", "-p", "-s"], "", null)).stdout);
}
