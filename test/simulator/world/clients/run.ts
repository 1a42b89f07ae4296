/** Faults that leave every node alive, one at a time, judged by what a client gets. */
import { SeededRandom } from "../random.ts";
import type { RunOptions, RunResult } from "../run.ts";
import { type Layout, Site } from "./site.ts";
import { GATEWAY } from "./view.ts";

/** Longer than failures and avoided nodes last. Nobody cleans up. */
const REST_MS = 660_000;

interface Round extends Required<Pick<Layout, "isCloned" | "hasGateway" | "warmUpMs">> {
  site: Site;
  random: SeededRandom;
}

function expectAtMost({ site }: Round, what: string, value: number, most: number): void {
  if (value > most) site.cluster.wrong(`${what}: ${value}, where ${most} is the most`);
}

/** `restartsMs`: what the waits and starts of a service that is no clone may add. */
function ofOneNode(round: Round, faults: Set<string>, noticeMs: number, restartsMs: number): void {
  faults.add(round.site.holder);
  const { downMs } = round.site.watch(400_000);
  expectAtMost(
    round,
    "milliseconds without an answer",
    downMs,
    noticeMs + (round.isCloned ? 0 : restartsMs),
  );
}

/** The nodes meet the cause, and its end, within `skewMs` of each other. */
function ofAll(round: Round, faults: Set<string>, machines: string[], skewMs: number): void {
  const { site, random } = round;
  const soon = (act: () => void): unknown =>
    site.cluster.queue.after(random.between(0, skewMs), act);
  for (const each of machines) soon(() => faults.add(each));
  const during = site.watch(random.between(360_000, 1_800_000));
  if (site.overview.verdict !== "critical")
    site.cluster.wrong("the client has no answer, and the verdict is not critical");
  for (const each of machines) soon(() => faults.delete(each));
  const after = site.watch(10_000);
  expectAtMost(
    round,
    "milliseconds without an answer after the cause had ended",
    after.downMs,
    skewMs,
  );
  expectAtMost(round, "starts that could not help", during.starts + after.starts, 0);
  expectAtMost(round, "moves that could not help", during.moves + after.moves, 0);
  if (site.overview.assessment.services !== "ok")
    site.cluster.wrong("the cause has ended, and the service is not called well");
}

/** The service works, so nothing may stop it. */
function harmless(round: Round): void {
  const { starts, moves } = round.site.watch(round.random.between(20_000, 600_000));
  expectAtMost(round, "restarts of a service that works", starts, 0);
  expectAtMost(round, "moves away from a service that works", moves, Number(round.isCloned));
}

const FAULTS: Record<string, (round: Round) => void> = {
  hung: (round) => ofOneNode(round, round.site.view.hung, 4_500, 65_000 + round.warmUpMs),
  broken(round) {
    const { site, isCloned } = round;
    // A single copy that answers is left alone.
    if (isCloned) ofOneNode(round, site.view.broken, 4_500, 0);
    else ofAll(round, site.view.broken, [site.holder], 1);
  },
  busy(round) {
    const { site, random } = round;
    site.view.busyMs.set(site.holder, random.between(3_000, 55_000));
    harmless(round);
  },
  overloaded(round) {
    // A single copy whose queue never moves cannot be told from one that hangs.
    round.site.view.isOverloaded = round.isCloned;
    harmless(round);
  },
  unplugged: (round) => ofOneNode(round, round.site.view.unplugged, 3_000, round.warmUpMs),
  cut(round) {
    const { site, hasGateway, warmUpMs } = round;
    // Two nodes without a gateway cannot tell which of them is cut off.
    if (hasGateway || site.nodes.length > 2) ofOneNode(round, site.view.cut, 4_500, warmUpMs);
    else ofAll(round, site.view.cut, [site.holder], 1);
  },
  "dead-back-end": (round) => ofAll(round, round.site.view.broken, round.site.nodes, 1_500),
  "switch-restart": (round) => ofAll(round, round.site.view.unplugged, round.site.nodes, 200),
  "dead-gateway": (round) => round.hasGateway && ofAll(round, round.site.view.cut, [GATEWAY], 1),
  "engine-crash"({ site, random }) {
    const machine = random.pick(site.cluster.machines);
    machine.killEngine();
    machine.respawn();
  },
};

export function simulateClients({
  seed,
  faults = 8,
  kinds = Object.keys(FAULTS),
}: RunOptions): RunResult {
  const random = new SeededRandom(seed * 7919 + 5);
  const layout = {
    seed,
    nodes: random.pick([2, 3, 3, 5]),
    isCloned: random.pick([true, false]),
    hasGateway: random.pick([true, true, false]),
    warmUpMs: random.pick([0, 0, 4_000, 60_000]),
  };
  const site = new Site(layout);
  const { cluster } = site;
  const round = { ...layout, site, random };
  cluster.note("-", "setup", JSON.stringify(layout));
  let struck = 0;
  for (; struck < faults && cluster.world.violations.length === 0; struck++) {
    const name = random.pick(kinds);
    cluster.note("-", "round", name);
    FAULTS[name]!(round);
    site.view.repair();
    expectAtMost(
      round,
      "milliseconds without an answer at rest",
      site.watch(REST_MS + random.between(0, 1_000)).downMs,
      0,
    );
    expectAtMost(round, "fencings", cluster.fenced.length, 0);
    if (site.overview.verdict !== "ok")
      cluster.wrong(`left at rest: ${site.overview.findings.map(({ id }) => id)}`);
  }
  const { log, elapsedMs: simulatedMs, queue, knownLimits, world } = cluster;
  return {
    seed,
    nodes: layout.nodes,
    faults: struck,
    violations: world.violations,
    knownLimits,
    excuses: cluster.excuses,
    log,
    simulatedMs,
    events: queue.events,
    settledMs: 0,
  };
}
