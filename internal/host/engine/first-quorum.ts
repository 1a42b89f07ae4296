import { askRing } from "../clients/ring-control.ts";
import { clock } from "../os/clock.ts";

const POLL_MS = 50;
const LONGEST_WAIT_MS = 15_000;

/**
 * A ring that has just started is alone until the others notice it, which takes less than a token
 * timeout. An engine that began meanwhile would report its node as online and all others as lost,
 * and `crm cluster join` takes that for a wrong address. So this resolves once the ring has quorum,
 * or has had that long to find it.
 */
export async function awaitFirstQuorum(ringSocket: string): Promise<void> {
  const status = await askRing(ringSocket, "status", {}, LONGEST_WAIT_MS);
  if (!status.ok) return;
  const waitMs = Math.min((status.value.detectionMs ?? 0) / 2, LONGEST_WAIT_MS);
  const endMs = clock.monotonicMs() + waitMs;
  while (clock.monotonicMs() < endMs) {
    const quorum = await askRing(ringSocket, "quorum", {}, waitMs);
    if (!quorum.ok || quorum.value.quorate) return;
    await Bun.sleep(POLL_MS);
  }
}
