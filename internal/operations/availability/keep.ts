/** Adds this node's events and the other nodes' records to the files. The engine starts this from time to time. */

import { readOverview } from "../../command-support/cluster/mod.ts";
import { DOUBT_MS, observe } from "../../reports/availability/mod.ts";
import { otherMembers } from "../incident/mod.ts";
import { askOthers } from "./exchange.ts";
import { addToMonths, readPosition, writePosition } from "./files.ts";
import { thoroughWitness } from "./own.ts";

const PEER_MS = 20_000;

/** The last minutes are left for later, since a node that is cut off does not know that at once. */
export async function keepRecord(): Promise<boolean> {
  const overview = await readOverview();
  const present = overview.engine === "running" && overview.quorate ? overview : null;
  const witness = { ...(await thoroughWitness()), present };
  const { lanes, position } = observe(witness, readPosition(), witness.facts.nowMs - DOUBT_MS);
  // In this order, a crash in between only makes the next run add the same again.
  addToMonths(lanes, Date.now());
  writePosition(position);
  const others = await askOthers(
    { fromMs: 0, toMs: Date.now() },
    { withLatest: false },
    await otherMembers(PEER_MS),
  );
  addToMonths(others.lanes, Date.now());
  return true;
}
