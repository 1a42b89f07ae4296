/** The live cluster, as planned work reads and changes it. */

import { POLL_MS, type Snapshot } from "../../administration/work/mod.ts";
import { unpackStatus } from "../../engine/scheduler/mod.ts";
import type { Element } from "../../foundations/xml/mod.ts";
import { callEngine } from "../../host/clients/mod.ts";
import type { Absence } from "../../reports/status/mod.ts";
import { liveCib } from "../pcs/mod.ts";
import { now, readCib, readOverview } from "./cluster.ts";
import { readVotes } from "./ring.ts";

const EDIT_ATTEMPTS = 10;

/** Waits up to `idleMs` for the cluster to become idle, and twice as long for an engine that is slow to answer. Null if it does not run here. */
export async function look(idleMs = POLL_MS): Promise<Snapshot | null> {
  for (const endMs = performance.now() + 2 * idleMs; ; await Bun.sleep(POLL_MS)) {
    const seen = await lookOnce(idleMs);
    if (typeof seen !== "string") return seen;
    if (seen !== "silent" || performance.now() >= endMs) return null;
  }
}

async function lookOnce(idleMs: number): Promise<Snapshot | Absence> {
  const idle = await callEngine("waitIdle", { timeoutMs: idleMs }, { timeoutMs: idleMs + 5_000 });
  // The CIB is read last: whoever sees that a node has left must also see the step that explains it.
  const facts = await readOverview();
  const cib = await readCib();
  if (facts.engine !== "running") return facts.engine;
  if (!cib.ok) return cib.error;
  const votes = await readVotes(cib.value);
  const time = now();
  return {
    cib: cib.value,
    working: unpackStatus(cib.value, time),
    facts,
    votes,
    time,
    idle: idle.ok,
  };
}

/** The change is made anew if somebody else has changed the configuration meanwhile. */
export async function edit(change: (cib: Element) => boolean): Promise<boolean> {
  const store = liveCib();
  for (let attempt = 0; attempt < EDIT_ATTEMPTS; attempt++) {
    const before = await store.read();
    if (before.ok) {
      const after = before.value.clone();
      if (!change(after)) return false;
      if ((await store.write(before.value, after, { onlyIfUnchanged: true })).ok) return true;
    }
    await Bun.sleep(POLL_MS / 2);
  }
  return false;
}
