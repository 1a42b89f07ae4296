/** Why a quorum is missing, only the ring can tell. */

import type { WorkingSet } from "../../../engine/scheduler/mod.ts";
import type { MissingQuorum } from "../../../reports/forecast/mod.ts";
import { hasFlag, namedVotes, quorumText } from "./votes.ts";

type Tool = (argv: string[]) => Promise<{ stdout: string }>;

/** Null with quorum, and where the ring does not answer. */
export async function missingQuorum(
  working: WorkingSet,
  tool: Tool,
): Promise<MissingQuorum | null> {
  if (working.haveQuorum) return null;
  const status = await quorumText(tool);
  const votes = namedVotes(working.cib, status);
  if (votes === null || votes.quorate) return null;
  const keys = async (prefix: string) => (await tool(["corosync-cmapctl", "-b", prefix])).stdout;
  const byId = listedVotes(await keys("nodelist.node"));
  for (const member of votes.members) if (byId.has(member.id)) byId.set(member.id, member.votes);
  const named = working.nodes.filter(({ id, isRemote }) => !isRemote && byId.has(id));
  const expected = Number(/^Expected votes:\s*(\d+)/m.exec(status)?.[1] ?? votes.total);
  const ofAll = byId.values().reduce((sum, each) => sum + each, 0);
  // The votes of a device are expected too, also while it is silent.
  const isTooMany = ofAll > 0 && ofAll < expected && (await keys("quorum.device")).trim() === "";
  return {
    votes: {
      ...votes,
      expected,
      waitsForAll: hasFlag(status, "WaitForAll"),
      listed: new Map(named.map(({ id, name }) => [name, byId.get(id)!])),
    },
    ...(isTooMany && { fewer: { expected: ofAll, twoNode: hasFlag(status, "2Node") } }),
  };
}

/** By node id, from the ring's keys under `nodelist.node`. */
function listedVotes(keys: string): Map<string, number> {
  const byIndex = (key: string): Map<string, string> => {
    const lines = keys.matchAll(new RegExp(`^nodelist\\.node\\.(\\d+)\\.${key} .*= (\\d+)`, "gm"));
    return new Map(lines.map(([, index = "", value = ""]) => [index, value]));
  };
  const votes = byIndex("quorum_votes");
  return new Map([...byIndex("nodeid")].map(([index, id]) => [id, Number(votes.get(index) ?? 1)]));
}
