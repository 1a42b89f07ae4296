import { expect, test } from "bun:test";
import { machineText } from "../../../../cmd/corosync/quorum-text.ts";
import { namedVotes } from "../../../../internal/administration/pcs/mod.ts";
import { votesOf } from "../../../../internal/command-support/cluster/ring.ts";
import type { QuorumAnswer } from "../../../../internal/host/clients/mod.ts";
import { replicated } from "../../../harness/replicated.ts";

const named = (name: string) => ({ name, address: name, addresses: [name] });
const PAIR: QuorumAnswer = {
  nodeId: 1,
  provider: "corosync_votequorum",
  names: { 1: named("192.0.2.1"), 2: named("192.0.2.2") },
  quorate: true,
  members: [1, 2],
  ring: { rep: 1, seq: 5 },
  expectedVotes: 4,
  highestExpected: 4,
  totalVotes: 3,
  neededVotes: 3,
  flags: ["Quorate"],
  nodes: [
    { nodeId: 1, votes: 2, device: "A,V,NMW" },
    { nodeId: 2, votes: 1, device: "A,NV,NMW" },
  ],
  device: null,
};
const RULE = { key: "quorum.auto_tie_breaker_node", type: "str", value: "2 1" } as const;

test.each<Partial<QuorumAnswer>>([
  {},
  { device: { votes: 1, casts: true, connected: true } },
  { device: { votes: 1, casts: false, connected: false } },
  { flags: ["AutoTieBreaker"] },
])("planned work counts the same votes as pcs reads from corosync-quorumtool: %j", (more) => {
  const [answer, cib] = [{ ...PAIR, ...more }, replicated()];
  const text = machineText(
    answer,
    { hex: false, addresses: false, all: false, order: "i" },
    "status",
  );
  const rule = more.flags ? `${RULE.key} (str) = ${RULE.value}` : "";
  const { quorate: _, expected, members, ...counts } = namedVotes(cib, text + rule)!;
  expect(expected).toBe(4);
  expect(members.map(({ name }) => name)).toEqual(["node1", "node2"]);
  expect(votesOf(answer, more.flags ? [RULE] : [], cib)).toEqual({
    ...counts,
    members: members.map(({ name, votes, hasDeviceVote = false }) => ({
      name,
      votes,
      hasDeviceVote,
    })),
  });
});
