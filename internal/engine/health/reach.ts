/**
 * Whether clients can reach an address. A node's own checks cannot see a wrong route or a closed firewall, so the
 * holder offers the address in a node attribute, and other nodes try it and answer in theirs. Nothing acts on the result.
 */
import type { Report } from "./report.ts";

/** What an attempt can show, from the least to the most. A refusal comes from the holder's kernel, and shows the route. */
const ANSWERS = ["silent", "refused", "accepted"] as const;
export type Answer = (typeof ANSWERS)[number];

/** An address is lost when it has given no answer for this long. */
export const REACH_TIMEOUT_MS = 6_000;

/**
 * The holder's offer, or another node's answer to it. `stay` names one stay of the address on one node, so that
 * no earlier answer counts after a move. `best` is the best answer that the address has ever given.
 */
export type ReachNote = { stay: string; best: Answer } & (
  | { answer: Answer | "cannot-ask" }
  | { ip: string; port: number | null }
);

/**
 * reached: the service has answered, or the route if no port is known. refused: only the route has ever worked.
 * never: the service has never answered, and the route does not now, which a firewall may intend. lost: the service has
 * answered, and two nodes miss that now. doubted: one node does, and may itself be the broken one. pending: no node has answered yet. untried: none can ask.
 */
export const REACH_STATES = [
  "reached",
  "refused",
  "never",
  "lost",
  "doubted",
  "pending",
  "untried",
] as const;

export interface Reach {
  state: (typeof REACH_STATES)[number];
  /** The holder. */
  node: string;
  ip: string;
  port: number | null;
  /** The nodes that have tried it, and the best answer that any of them has had. */
  from: string[];
  answer?: Answer | undefined;
}

export function bestOf(answers: readonly Answer[]): Answer {
  return ANSWERS.findLast((each) => answers.includes(each)) ?? "silent";
}

/** Null while the attempts have not decided. */
export function answerOf({ state, miss }: Report): Answer | "cannot-ask" | null {
  if (state === "failing") return miss?.code === "refused" ? "refused" : "silent";
  return state === "passing" ? "accepted" : state === "unknown" ? "cannot-ask" : null;
}

/** As in `stay=node1-1700000000000 best=accepted answer=silent`. */
export function printNote(note: ReachNote): string {
  const pairs = Object.entries(note).filter(([, value]) => value !== null);
  return pairs.map((pair) => pair.join("=")).join(" ");
}

export function parseNote(text: string): ReachNote | null {
  const pairs = new Map(text.split(" ").map((word) => word.split("=", 2) as [string, string]));
  const answerIn = (key: string): Answer | undefined =>
    ANSWERS.find((each) => each === pairs.get(key));
  const [stay, ip, best = "silent"] = [pairs.get("stay"), pairs.get("ip"), answerIn("best")];
  if (stay === undefined) return null;
  return ip === undefined
    ? { stay, best, answer: answerIn("answer") ?? "cannot-ask" }
    : { stay, best, ip, port: Number(pairs.get("port")) || null };
}

/** `values` has each node's attribute for one address. Null while no node offers it. */
export function reachOf(values: Iterable<[node: string, value: string | null]>): Reach | null {
  const notes = [...values].flatMap(([node, value]) => {
    const note = parseNote(value ?? "");
    return note === null ? [] : { node, ...note };
  });
  // The offer of a lost node stays until that node is fenced, but nobody answers it any more.
  const [stay = []] = [...Map.groupBy(notes, (each) => each.stay).values()]
    .filter((all) => all.some((each) => "ip" in each))
    .sort((a, b) => b.length - a.length);
  const offer = stay.find((each) => "ip" in each);
  if (offer === undefined) return null;
  const tried = stay.flatMap((each) =>
    "answer" in each && each.answer !== "cannot-ask" ? { ...each, answer: each.answer } : [],
  );
  const { node, ip, port } = offer;
  const known = { node, ip, port, from: tried.map((each) => each.node).sort() };
  if (tried.length === 0) return { ...known, state: stay.length > 1 ? "untried" : "pending" };
  const answer = bestOf(tried.map((each) => each.answer));
  const best = bestOf([answer, ...stay.map((each) => each.best)]);
  // Any firewall may begin to drop a port that the service does not use, so only the loss of its own port is a fault.
  if (port !== null && best === "accepted" && answer !== best)
    return { ...known, answer, state: tried.length > 1 ? "lost" : "doubted" };
  const state = ({ accepted: "reached", refused: "refused", silent: "never" } as const)[answer];
  return { ...known, answer, state };
}

/** It answered once, and does not now. */
export function isUnreached(reach: { state: string } | null | undefined): boolean {
  return reach?.state === "lost" || reach?.state === "doubted";
}
