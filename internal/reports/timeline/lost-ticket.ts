/** The log says that a node is fenced for a ticket. For which, and why, only the DC's inputs tell. */

import { messageOf } from "../../foundations/events/mod.ts";
import { type Message, say } from "../../foundations/messages/mod.ts";
import { changeMessage } from "./changes.ts";
import type { Facts } from "./facts.ts";
import { byTime, is } from "./line.ts";
import type { Loss } from "./losses.ts";

/** The decision to fence a node is carried out within this time. */
const FENCING_MS = 600_000;

/** The loss's message with the ticket in it; null if it was not fenced for one that is known. */
export function ticketMessage({ node, atMs, message }: Loss, facts: Facts): Message | null {
  if ((message.values["motive"] as Message | undefined)?.code !== "for-reason") return null;
  const earlierMs =
    facts.losses.findLast((each) => each.node === node && each.atMs < atMs)?.atMs ?? 0;
  const decision = facts.decisions.findLast(
    (each) => each.atMs <= atMs && each.lostTickets.has(node),
  );
  if (decision === undefined || decision.atMs < Math.max(earlierMs, atMs - FENCING_MS)) return null;
  const ticket = decision.lostTickets.get(node)!;
  const bindings = facts.changes.flatMap((change) => {
    const edits = change.edits.filter(({ setting }) => {
      const words = setting?.value.split(" ") ?? [];
      return words.includes(`ticket=${ticket}`) && words.includes("loss-policy=fence");
    });
    return edits.length === 0
      ? []
      : { atMs: change.atMs, message: changeMessage({ ...change, edits }, 1) };
  });
  const events = facts.lines.flatMap((line) =>
    is(line, "ticket-changed") ? { atMs: line.atMs, message: messageOf(line.event) } : [],
  );
  const turns = [...facts.news, ...events].filter(
    (each) => each.message.values["ticket"] === ticket,
  );
  const last = [...bindings, ...turns].sort(byTime).findLast((each) => each.atMs <= decision.atMs);
  const named = { ...message, values: { node, motive: say("for-ticket", { ticket }) } };
  return last === undefined
    ? named
    : say("list", { items: [named, say("last-related", { event: last.message })] });
}
