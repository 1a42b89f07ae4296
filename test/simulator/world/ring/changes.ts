/** What administrators change in corosync.conf, and how a file goes wrong on its way to a node. */

import type { SeededRandom } from "../random.ts";
import { confText, DEVICE_SLOWDOWN, type Plan } from "./conf.ts";

type Dice = Pick<SeededRandom, "between" | "pick">;

const NODES = [1, 2, 3, 4, 5, 6];
const LINKS = [0, 1, 2];
const CRYPTO = [
  { crypto_cipher: "none", crypto_hash: "none" },
  { crypto_cipher: "none", crypto_hash: "sha1" },
  { crypto_cipher: "aes256", crypto_hash: "sha1" },
];

function more(r: Dice, some: readonly number[], all: readonly number[]): readonly number[] {
  const free = all.filter((one) => !some.includes(one));
  return free.length === 0 ? some : [...some, r.pick(free)].sort();
}

function fewer(r: Dice, some: readonly number[], least: number): readonly number[] {
  return some.length > least ? some.toSpliced(r.between(0, some.length - 1), 1) : some;
}

/** As pcs does it: two_node comes and goes with the number of nodes. */
export function withNodes(plan: Plan, nodes: readonly number[]): Plan {
  return { ...plan, nodes, twoNode: nodes.length === 2 };
}

function withTotem(plan: Plan, totem: Plan["totem"]): Plan {
  return { ...plan, totem: { ...plan.totem, ...totem } };
}

export const CHANGES = {
  "link-added": (plan, r) => ({ ...plan, links: more(r, plan.links, LINKS) }),
  "link-removed": (plan, r) => ({ ...plan, links: fewer(r, plan.links, 1) }),
  "link-exchanged": (plan, r) => {
    const gone = r.pick(plan.links);
    return { ...plan, links: more(r, plan.links, LINKS).filter((link) => link !== gone) };
  },
  "node-added": (plan, r) => withNodes(plan, more(r, plan.nodes, NODES)),
  "node-removed": (plan, r) => withNodes(plan, fewer(r, plan.nodes, 2)),
  token: (plan, r) =>
    withTotem(plan, { token: r.between(1_000, 2_000) * (plan.qdevice ? DEVICE_SLOWDOWN : 1) }),
  key: (plan, r) => withTotem(plan, { ...r.pick(CRYPTO), key: r.between(1, 1e6) }),
} satisfies Record<string, (plan: Plan, r: Dice) => Plan>;

/** What one node finds instead of the new file. */
export const MISHAPS = {
  old: (before) => confText(before),
  "cut-short": (_, next) => confText(next).slice(0, -1),
  "bad-value": (_, next) => confText(withTotem(next, { token: "soon" })),
  "address-edited": (before) => confText(before).replaceAll(" 10.0.", " 10.9."),
  "port-edited": (before) =>
    `${confText(before)}\ntotem {\ninterface {\nlinknumber: ${before.links[0]}\nmcastport: 6000\n}\n}`,
  "other-key": (_, next) => confText(withTotem(next, { crypto_hash: "sha1", key: "other" })),
} satisfies Record<string, (before: Plan, next: Plan) => string>;
