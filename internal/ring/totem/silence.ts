/**
 * A silent member is reported long before the ring would give it up, so that somebody can look for
 * evidence that it is dead. Only that evidence shortens the wait. It needs the messages of signs-of-life.ts,
 * so a ring with a Corosync in it reports nothing.
 */
import type { Silence } from "../../foundations/ports/mod.ts";
import type { Context } from "./context.ts";
import { enterGather } from "./gather.ts";
import { restoreOldRing } from "./recovery.ts";
import { union } from "./sets.ts";

/** One silence is reported after these shares of the token timeout: a device may be late to notice. */
const REPORT_SHARES = [0.25, 0.5, 1];

/** When a member was last heard; null if it is not one that the ring waits for. */
export function lastHeard(c: Context, node: number): number | null {
  if (node === c.me || c.failed.includes(node) || !c.procs.includes(node)) return null;
  return c.heard.get(node) ?? null;
}

/** Reports the silences that have reached one of their lengths since the time `before`. */
export function reportSilences(c: Context, before: number): void {
  const { token } = c.settings;
  for (const nodeId of c.musterNodes) {
    const heardAt = lastHeard(c, nodeId);
    if (heardAt === null) continue;
    const reached = (share: number): boolean =>
      before < heardAt + share * token && heardAt + share * token <= c.now;
    if (!REPORT_SHARES.some(reached)) continue;
    const forMs = c.now - heardAt;
    c.out.silent?.({ nodeId, heardAt, forMs });
  }
}

/** The member of a reported silence is known to be dead. A single packet since then refutes that. */
export function giveUpDead(c: Context, { nodeId, heardAt }: Silence): boolean {
  if (lastHeard(c, nodeId) !== heardAt) return false;
  c.out.log("notice", `Node ${nodeId} is known to be dead, forming new configuration`);
  giveUp(c, [nodeId], "a member is dead");
  return true;
}

/** Our next join lists them as failed, and every member takes that over, whatever its version. */
export function giveUp(c: Context, nodes: number[], why: string): void {
  if (c.state === "recovery") restoreOldRing(c);
  c.failed = union(c.failed, nodes);
  enterGather(c, why);
}
