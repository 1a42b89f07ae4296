/** How votes come to differ from those of the common file, until a reload takes them back. */
import {
  copySection,
  readConf,
  setKey,
} from "../../../../internal/foundations/corosync-conf/mod.ts";
import type { Member } from "../../../../internal/ring/member/mod.ts";
import type { SeededRandom } from "../random.ts";
import { confText, type Plan } from "./conf.ts";

type Dice = Pick<SeededRandom, "between" | "pick">;

/** What corosync-quorumtool and corosync-cmapctl do on one node. */
export const VOTE_TOOLS = {
  "-v": ({ quorum }, plan, r) => {
    const [id, votes] = [r.pick(plan.nodes), r.between(0, 3)];
    if (quorum.mayVote(id, votes) === true) quorum.setVotes(id, votes);
  },
  "-e": ({ quorum }, plan, r) => {
    const votes = plan.nodes.length + r.between(0, 3);
    if (quorum.mayExpect(votes)) quorum.setExpectedVotes(votes);
  },
  "quorum.expected_votes": (member, plan) => {
    const tree = copySection(member.config.tree);
    setKey(tree, "quorum.expected_votes", String(plan.nodes.length + 1));
    const settings = readConf(tree, member.config.resolved);
    if (settings.ok) member.apply({ ...member.config, tree, settings: settings.value });
  },
} satisfies Record<string, (member: Member, plan: Plan, r: Dice) => void>;

/** The file of node `id` after an edit by hand. */
export const VOTE_EDITS = {
  quorum_votes: (plan, id, r) =>
    confText(plan).replace(`nodeid: ${id}`, `$&\nquorum_votes: ${r.pick([0, 2, 3])}`),
  expected_votes: (plan) =>
    `${confText(plan)}\nquorum {\nexpected_votes: ${plan.nodes.length + 1}\n}`,
  "one-more-node": (plan) => confText({ ...plan, nodes: [...plan.nodes, 9] }),
} satisfies Record<string, (plan: Plan, id: number, r: Dice) => string>;
