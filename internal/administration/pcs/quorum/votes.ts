import { tieVotes, type VoteCount, votesWithout } from "../../../foundations/base/mod.ts";
import { readTieBreaker } from "../../../foundations/corosync-conf/mod.ts";
import type { Element } from "../../../foundations/xml/mod.ts";
import type { TieRule } from "../../../ring/quorum/mod.ts";
import { readCorosyncConf } from "../corosync/file.ts";
import { type CorosyncNode, nodesOf } from "../corosync/model.ts";
import type { PcsContext } from "../frame/context.ts";

/** The votes of a partition, as corosync-quorumtool tells them. */
export interface Votes extends VoteCount {
  quorate: boolean;
  needed: number;
  expected: number;
  /** The total at which auto_tie_breaker decides, if it is on. */
  tie?: number;
  /** Only if auto_tie_breaker_node is set. */
  tieRule?: TieRule;
  members: { id: string; name: string; votes: number; local: boolean; hasDeviceVote?: boolean }[];
}

/** Whether the output of corosync-quorumtool names that flag. */
export function hasFlag(text: string, flag: "2Node" | "AutoTieBreaker" | "WaitForAll"): boolean {
  return new RegExp(`^Flags:.*${flag}`, "m").test(text);
}

/** The output of `corosync-quorumtool -p -s`, followed by the tie breaker's rule, which that tool does not show. */
export async function quorumText(
  tool: (argv: string[]) => Promise<{ stdout: string }>,
): Promise<string> {
  const { stdout } = await tool(["corosync-quorumtool", "-p", "-s"]);
  if (!hasFlag(stdout, "AutoTieBreaker")) return stdout;
  return `${stdout}\n${(await tool(["corosync-cmapctl", "-b", "quorum.auto_tie_breaker_node"])).stdout}`;
}

/** Reads the output of `corosync-quorumtool -p`; null when it shows no running ring. */
export function parseVotes(text: string): Votes | null {
  const number = (label: string) => Number(new RegExp(`^${label}:\\s*(\\d+)`, "m").exec(text)?.[1]);
  const [total, needed] = [number("Total votes"), number("Quorum")];
  const rows = text.matchAll(/^ *([1-9]\d*) +(\d+) +(\S+) (\S*)( \(local\))?$/gm);
  const members = [...rows].map(([, id = "", votes, letters = "", name = "", local]) => ({
    id,
    name,
    votes: Number(votes),
    local: local !== undefined,
    ...(letters.startsWith("A,V,") && { hasDeviceVote: true }),
  }));
  if (Number.isNaN(total + needed) || members.length === 0) return null;
  const quorate = /^Quorate:\s+Yes/m.test(text);
  const votes: Votes = { quorate, total, needed, expected: number("Expected votes"), members };
  const [, cast, withheld] = /^ *0 +(\d+) +Qdevice(?: \(votes (\d+)\))?$/m.exec(text) ?? [];
  if (cast !== undefined)
    votes.device = { votes: Number(withheld ?? cast), casts: withheld === undefined };
  const rule = /^quorum\.auto_tie_breaker_node .*?= (.*)$/m.exec(text)?.[1];
  if (rule !== undefined) votes.tieRule = readTieBreaker(rule);
  const breaksTies = hasFlag(text, "AutoTieBreaker");
  return breaksTies ? { ...votes, tie: tieVotes(votes.expected) } : votes;
}

/** With the CIB's names: the ring knows a node without a `name` in corosync.conf by its address. */
export function namedVotes(cib: Element, text: string): Votes | null {
  const votes = parseVotes(text);
  const nodes = cib.first("configuration")?.first("nodes");
  for (const member of votes?.members ?? [])
    member.name = nodes?.child("node", member.id)?.get("uname") ?? member.name;
  return votes;
}

/** The votes of this machine's partition. */
export async function localVotes(context: PcsContext): Promise<Votes | null> {
  return parseVotes((await context.env.tool(["corosync-quorumtool", "-p", "-s"])).stdout);
}

/** The nodes of corosync.conf that are not in this partition. */
export async function absentNodes(context: PcsContext, votes: Votes): Promise<CorosyncNode[]> {
  return nodesOf(await readCorosyncConf(context)).filter(
    (node) => !votes.members.some(({ id, name }) => id === node.nodeid || name === node.name),
  );
}

/** Whether the quorum goes when these nodes do. One that is down has no vote to take along. */
export async function takeQuorumAlong(
  context: PcsContext,
  leaving: readonly string[],
): Promise<boolean> {
  const votes = await quorateVotes(context, leaving);
  if (votes === null) return false;
  const gone = votes.members.filter(({ name }) => leaving.includes(name));
  return votesWithout(votes, gone).total < votes.needed;
}

/** This machine may be stopped or cut off; then the nodes themselves know better. */
export async function quorateVotes(
  context: PcsContext,
  names: readonly string[],
): Promise<Votes | null> {
  const here = await localVotes(context);
  if (here?.quorate === true) return here;
  for (const [name, host] of await context.env.nodes.known()) {
    if (!names.includes(name)) continue;
    const answer = await context.env.nodes.call(host, "remote/get_quorum_info");
    const votes = answer.ok ? parseVotes(answer.body) : null;
    if (votes?.quorate === true) return votes;
  }
  return null;
}
