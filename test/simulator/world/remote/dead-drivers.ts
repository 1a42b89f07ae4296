/**
 * Stops have failed and block, and then the member that drives a remote node loses its power. That node is well,
 * so only the member may be fenced, nothing may be promoted twice, and all that is not blocked has to run.
 */
import { meta, monitor, primitive } from "../configuration.ts";
import { BYSTANDERS, blockingCib, bringUp, STEPS, spoilPromoted, tidyUp } from "./blocking.ts";
import { MEMBERS, place, REMOTES } from "./configuration.ts";
import { Site } from "./site.ts";

const TUNNEL = "tunnel";
/** Runs on a member, and depends on nothing. */
const PLAIN = "web";
const PRELUDES = [
  ...Object.entries(STEPS).filter(([name]) => name.startsWith("spoil-")),
  ["spoil-promoted", spoilPromoted] as const,
];
const GAPS_MS = [50, 2_000, 15_000, 30_000, 60_000];
const AFTERMATH_MS = 240_000;

/** With `tunnelled`, the connections are ordered after a service on a member. */
function deadDriversCib(nested: boolean, tunnelled: boolean): string {
  const ids = [TUNNEL, PLAIN];
  // As the manual asks: a tunnel that is drawn back to its home stops its followers while one of them is held.
  const sticky = meta(TUNNEL, { "resource-stickiness": "1000" });
  const services = [
    primitive(TUNNEL, monitor(TUNNEL, "10s"), sticky),
    primitive(PLAIN, monitor(PLAIN, "10s")),
  ];
  const bans = ids.flatMap((id) =>
    [...REMOTES, "guest"].map(
      (node) =>
        `<rsc_location id="no-${id}-${node}" rsc="${id}" node="${node}" score="-INFINITY" resource-discovery="never"/>`,
    ),
  );
  const orders = REMOTES.map(
    (id) => `<rsc_order id="after-${id}" first="${TUNNEL}" then="${id}"/>`,
  );
  const constraints = [
    ...ids.map((id) => place(id, MEMBERS[0]!)),
    ...bans,
    ...(tunnelled ? orders : []),
  ];
  return blockingCib(nested)
    .replace("</resources>", `${services.join("")}$&`)
    .replace("</constraints>", `${constraints.join("")}$&`);
}

/** What went wrong stands in `world.violations`. */
export function simulateDeadDrivers(seed: number, rounds: number): Site {
  const site = new Site(seed, deadDriversCib(seed % 2 === 1, seed % 4 >= 2));
  bringUp(site);
  for (let i = 0; i < rounds && site.world.violations.length === 0; i++) {
    playRound(site);
    tidyUp(site);
  }
  return site;
}

function playRound(site: Site): void {
  const { random, world } = site;
  const earlier = site.fenced.length;
  for (let steps = random.between(1, 3); steps > 0; steps--) {
    const [name, step] = random.pick(PRELUDES);
    site.note("-", "FAULT", name);
    step(site);
    site.run(random.pick(GAPS_MS));
  }
  // The connections prefer the first member.
  const victim = random.pick([MEMBERS[0]!, ...world.where(TUNNEL)]);
  site.note("-", "FAULT", `kill-member: ${victim}`);
  site.machine(victim).powerOff();
  site.run(AFTERMATH_MS);
  for (const id of [TUNNEL, PLAIN, ...BYSTANDERS])
    if (world.where(id).length === 0) site.wrong(`${id} stays down`);
  for (const { target } of site.fenced.slice(earlier))
    if (target !== victim) site.wrong(`${target} was fenced`);
}
