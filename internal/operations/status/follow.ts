import { readOverview } from "../../command-support/cluster/mod.ts";
import { watchEngine } from "../../host/clients/mod.ts";
import type { Overview } from "../../reports/status/mod.ts";
import { keepChecked } from "./checked.ts";
import { followRecent } from "./recent.ts";

/** Nothing tells of links that fail, or of an engine that hangs. */
const POLL_MS = 2_000;
/** A rule with a date can turn while the CIB stays as it is. */
const REREAD_MS = 60_000;
const RECONNECT_MS = 1_000;
/** After a look we rest some times as long as it took, so that a large cluster's engine has time for its work. */
const REST = { factor: 3, leastMs: 200, mostMs: 5_000 };

/** The cluster now, after each change, and every few seconds; without end. */
export async function* overviews(): AsyncGenerator<Overview> {
  let changed = Promise.withResolvers<void>();
  void watch(() => changed.resolve());
  let overview: Overview | undefined;
  let readMs = -Infinity;
  const withRecent = followRecent();
  for (;;) {
    changed = Promise.withResolvers<void>();
    const begun = performance.now();
    const outdated = begun - readMs > REREAD_MS && overview?.engine === "running";
    if (outdated) readMs = begun;
    overview = await readOverview(outdated ? undefined : overview);
    const restMs = REST.factor * (performance.now() - begun);
    void keepChecked(overview);
    yield await withRecent(overview);
    await Bun.sleep(Math.min(Math.max(restMs, REST.leastMs), REST.mostMs));
    await Promise.race([changed.promise, Bun.sleep(POLL_MS)]);
  }
}

async function watch(onChange: () => void): Promise<never> {
  for (;;) {
    if (await watchEngine({ cib: true, fencing: true, cluster: true }, onChange)) onChange();
    await Bun.sleep(RECONNECT_MS);
  }
}
