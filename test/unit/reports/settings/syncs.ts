/** Whole syncs between machines: the command's own decisions and steps, without a cluster that reloads. */
import { err } from "../../../../internal/foundations/base/mod.ts";
import {
  type AskNode,
  begin,
  copierOf,
  decide,
  type NodeChanges,
  type Transfer,
  takeBack,
  transferOf,
} from "../../../../internal/operations/sync/mod.ts";
import type { Machine } from "./machines.ts";

export interface Wishes {
  force?: boolean;
  /** The answer to a question with these sentences. Without it, nobody is asked, as with --yes. */
  agrees?(facts: string[]): boolean;
  /** The command is killed after so many steps that change something. */
  steps?: number;
  /** This node refuses the new files. */
  failsOn?: string;
  /** That node then no longer answers, and so keeps them. */
  missesPutBack?: boolean;
  /** No node keeps a base, so the times decide, as in 0.7.0. */
  isOld?: boolean;
}

export interface Told {
  isDone: boolean;
  /** Its refusals, its doubts, and the files that are newer elsewhere. */
  said: string[];
}

const SHOP = { name: "shop", programs: ["shop"] };

function askerOf(
  machines: Machine[],
  { steps = Infinity, isOld, missesPutBack }: Wishes = {},
): AskNode {
  let left = steps;
  return async (node, step) => {
    if (!/list|preview/.test(step.step) && left-- <= 0) return err("killed");
    if (missesPutBack && step.step === "put-back") return err("no answer");
    return machines
      .find(({ name }) => name === node)!
      .ask({ ...step, ...(isOld && { note: undefined }) });
  };
}

async function carryOut(transfer: Transfer, machines: Machine[], wishes: Wishes) {
  const ask = askerOf(machines, wishes);
  const copier = copierOf(transfer, ask, "", () => {});
  await begin(transfer, ask);
  const copied: string[] = [];
  for (const node of transfer.writes.keys()) {
    if ((await copier.copy(node)) !== null || node === wishes.failsOn) {
      await copier.putBack(node);
      if (copied.length === 0) await copier.giveUp();
      break;
    }
    copied.push(node);
  }
  const failures = [];
  for (const node of copied) failures.push(await copier.keep(node));
  return copied.length === transfer.writes.size && failures.every((why) => why === null);
}

export async function sync(from: Machine, to: Machine[], wishes: Wishes = {}): Promise<Told> {
  const sender = await from.asSender();
  const found = new Map<string, NodeChanges>();
  for (const other of to) found.set(other.name, await from.changesOn(other));
  const service = { ...SHOP, running: [from.name] };
  const { byNode, refusals, doubts, newer } = decide(found, service, sender, wishes.force ?? false);
  const facts = doubts.map(({ fact }) => fact);
  const transfer = transferOf(sender, byNode, false);
  const isRefused =
    refusals.length > 0 ||
    (newer.length > 0 && transfer.writes.size === 0) ||
    (facts.length > 0 && !wishes.agrees?.(facts));
  const isDone = !isRefused && (await carryOut(transfer, [from, ...to], wishes));
  return { isDone: isDone && newer.length === 0, said: [...refusals, ...facts, ...newer] };
}

export async function back(machines: Machine[], wishes: Wishes = {}): Promise<Told> {
  const names = machines.map(({ name }) => name);
  const { doubts, transfer } = await takeBack("shop", names, askerOf(machines));
  const said = doubts.map(({ fact }) => fact);
  const isRefused = said.length > 0 && !wishes.force;
  return { isDone: !isRefused && (await carryOut(transfer, machines, wishes)), said };
}
