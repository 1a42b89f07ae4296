/**
 * An administrator's bad day: operations fail and block, while nodes go into maintenance and standby, and roles and
 * connections are moved. No machine is ill, so nobody may be fenced, and what is well has to run on.
 */
import { BYSTANDERS, blockingCib, bringUp, QUIET_MS, STEPS, tidyUp } from "./blocking.ts";
import { Site } from "./site.ts";

const NESTED_EVERY = 3;
const GAPS_MS = [50, 2_000, 15_000, 30_000];
const AFTERMATH_MS = 90_000;

/** What went wrong stands in `world.violations`. */
export function simulateBlockedStops(seed: number, rounds: number): Site {
  const site = new Site(seed, blockingCib(seed % NESTED_EVERY === 0));
  const { random, world } = site;
  let lastChangeMs = 0;
  world.listeners.push(({ resource, action, atMs }) => {
    if (action === "stop" && BYSTANDERS.includes(resource)) site.wrong(`${resource} was stopped`);
    if (action !== "monitor" && action !== "meta-data") lastChangeMs = atMs;
  });
  bringUp(site);
  for (let i = 0; i < rounds && world.violations.length === 0; i++) {
    for (let steps = random.between(4, 10); steps > 0; steps--) {
      const [name, step] = random.pick(Object.entries(STEPS));
      site.note("-", "FAULT", name);
      step(site);
      site.run(random.pick(GAPS_MS));
    }
    site.run(AFTERMATH_MS);
    const restedMs = lastChangeMs;
    site.run(QUIET_MS);
    if (lastChangeMs !== restedMs) site.wrong("the cluster does not rest");
    tidyUp(site);
  }
  for (const { target } of site.fenced) site.wrong(`${target} was fenced`);
  return site;
}
