/** The nodes tell each other what they have seen. A month that both have alike is not sent. */
import { hash } from "node:crypto";
import { z } from "zod";
import { callersReadAccess } from "../../command-support/cluster/mod.ts";
import { askNode } from "../../command-support/peers/mod.ts";
import { type Lanes, MONTHS_KEPT, printLanes } from "../../reports/availability/mod.ts";
import { type Availability, Problem, type RecordRequest } from "../../reports/status/mod.ts";
import { lanesIn, type Period, readMonths } from "./files.ts";
import { latestLanes, latestSinceLastEvent, thoroughWitness } from "./own.ts";

const Answer = z.array(z.string()).max(2 * MONTHS_KEPT);

function digestOf(text: string): string {
  return hash("sha256", text);
}

export async function requireWholeView(): Promise<void> {
  if ((await callersReadAccess()) !== "partial") return;
  const cause = "The record of availability can show parts of the CIB that the ACLs hide from you";
  throw new Problem(403, "access", cause, "Ask for an ACL role that may read all of the CIB.");
}

/** The answer to another node. */
export async function ownRecord({
  known,
  withLatest,
  mayEndEarly,
  ...period
}: RecordRequest): Promise<string[]> {
  await requireWholeView();
  const tell = mayEndEarly
    ? latestSinceLastEvent
    : async (): Promise<string> => printLanes(latestLanes(await thoroughWitness()));
  const latest = withLatest ? [await tell()] : [];
  const months = [...readMonths(period).values()];
  return [...months.filter((text) => !known.includes(digestOf(text))), ...latest];
}

/** What the other nodes have beyond this node's files. With `withLatest`, also what is not in their files yet. */
export async function askOthers(
  period: Period,
  wanted: Pick<RecordRequest, "withLatest" | "mayEndEarly">,
  nodes: [node: string, timeoutMs: number][],
): Promise<{ lanes: Lanes; unanswered: Availability["unanswered"] }> {
  const known = [...readMonths(period).values()].map(digestOf);
  const unanswered: Availability["unanswered"] = [];
  const ask = async ([node, limitMs]: [string, number]): Promise<string[]> => {
    const answer = await askNode(node, "ownRecord", { ...period, known, ...wanted }, limitMs);
    const texts = answer.ok ? Answer.safeParse(answer.value).data : undefined;
    if (texts === undefined)
      unanswered.push({
        node,
        why: answer.ok ? "its answer has an unexpected format" : answer.error.reason,
      });
    return texts ?? [];
  };
  const answers = await Promise.all(nodes.map(ask));
  unanswered.sort((a, b) => a.node.localeCompare(b.node));
  return { lanes: lanesIn(answers.flat()), unanswered };
}
