/** What matters most to a cluster that fences by watchdog. */
import { APP, FRONT, RESOURCES, SLOW, UNITS } from "../configuration.ts";
import type { SeededRandom } from "../random.ts";
import type { Draw, Drawn, Fault } from "../troubles.ts";

const HOLDER = `holder:${APP}`;
/** Longer than a failover, and than any wait for a watchdog. */
const failoverMs = (r: SeededRandom): number => r.between(60_000, 100_000);

function shuffled(r: SeededRandom, nodes: string[]): string[] {
  const left = [...nodes];
  return nodes.map(() => left.splice(r.between(0, left.length - 1), 1)[0]!);
}

const ailment = (r: SeededRandom): string =>
  r.pick(["pause", "pause-engine", "pause-watcher", "kill-engine"]);

/** Every node is alone for a while. */
function switchAway(r: SeededRandom, afterMs = 0): Drawn {
  return ["isolate all", r.between(15_000, 60_000), afterMs];
}

/** Something is left to the administrator. */
function handsOff(r: SeededRandom, node: string): string {
  return r.pick([
    `maintenance ${node} on`,
    `meta ${APP} maintenance true`,
    `meta ${APP} is-managed false`,
    "option maintenance-mode true",
  ]);
}

const badStop: Draw = (r) => [
  [`agent */${APP}/stop ${r.pick(["takes=55000", "rc=1"])}`, 30_000],
  [`isolate ${HOLDER}`, failoverMs(r)],
];

const cutOffAndHung: Draw = (r) => [
  [`agent */${APP}/stop takes=55000`, 30_000],
  [`isolate ${HOLDER}`, failoverMs(r)],
  [`${ailment(r)} ${HOLDER}`, r.between(200, 25_000), r.between(0, 12_000)],
];

const cutOffInAStart: Draw = (r) => [
  [`agent */${APP}/start takes=${r.between(50, 55_000)}`, 60_000],
  [`during ${APP}/start+${r.between(0, 300)} isolate there`, failoverMs(r)],
  [`kill-resource ${APP}`, null],
];

const leftProcess: Draw = (r) => {
  const [unit, forMs] = [r.pick(UNITS), failoverMs(r)];
  return [
    [`agent */${unit}/stop leaves`, forMs],
    [`isolate holder:${unit}`, forMs],
  ];
};

/** The node's services run on without its cluster, and the other nodes lose their memory or their quorum. */
const stoppedInMaintenance: Draw = (r, nodes) => {
  const node = r.pick(nodes);
  const others = nodes.filter((each) => each !== node).join(" ");
  return [
    [handsOff(r, node), r.pick([60_000, 150_000])],
    [`stop-cluster ${r.pick([node, node, nodes.join(" ")])}`, 140_000, 5_000],
    [`${r.pick(["power-off", "halt", "isolate"])} ${others}`, 20_000, 15_000],
  ];
};

/** A node boots without its watchdog, so that only its ring runs. */
const halfStarted: Draw = (r, nodes) => {
  const node = r.pick(nodes);
  return [[`hold-engine ${node}`, 260_000], [`halt ${node}`, 10_000], switchAway(r, 25_000)];
};

const shutdownOfAll: Draw = (r, nodes) => {
  const apartMs = r.pick([0, 500, 5_000, 50_000]);
  const overMs = apartMs * nodes.length + 90_000;
  return [
    [`agent */${APP}/stop takes=${r.between(50, 40_000)}`, overMs],
    ...shuffled(r, nodes).map(
      (node, at): Drawn => [`halt ${node}`, overMs - at * apartMs, at * apartMs],
    ),
  ];
};

/** Quorum goes from side to side, and each side is left with outdated knowledge of the other. */
const succession: Draw = (r, nodes) => {
  const names = shuffled(r, nodes);
  const half = Math.floor(names.length / 2);
  const sides = [names.slice(0, half), names.slice(-half)];
  const steps: Drawn[] = [];
  let atMs = 0;
  for (let turn = r.between(2, 4); turn > 0; turn--) {
    const forMs = r.between(40_000, 100_000);
    steps.push([`split-off ${sides[turn % 2]!.join(" ")}`, forMs, atMs]);
    atMs += forMs + 1;
    // After a boot, the node in the middle brings its vote to the other side, but no news.
    for (const name of names.slice(half, -half))
      if (r.between(0, 1) === 0) steps.push([`power-off ${name}`, 3_000, atMs - 1]);
  }
  return [[`agent */${APP}/stop takes=${r.between(50, 3_000)}`, atMs], ...steps];
};

/** Each cut replaces the one before it. */
const changingSplits: Draw = (r, nodes) => {
  const steps: Drawn[] = [];
  let atMs = 0;
  for (let splits = r.between(2, 4); splits > 0; splits--) {
    const forMs = r.between(2_000, 35_000);
    const sides = shuffled(r, nodes).toSpliced(r.between(1, nodes.length - 1), 0, "|");
    steps.push([`cut ${sides.join(" ")}`, forMs, atMs]);
    if (r.between(0, 3) === 0)
      steps.push([`${ailment(r)} ${r.pick(nodes)}`, r.between(200, 25_000), atMs]);
    atMs += forMs + 1;
  }
  return [[`agent */${APP}/stop takes=${r.between(50, 40_000)}`, atMs], ...steps];
};

const lostPrimary = (r: SeededRandom): Drawn => [
  `${r.pick(["power-off", "isolate"])} primary:p`,
  r.pick([r.between(8_000, 20_000), r.between(60_000, 150_000)]),
];

/** Attributes change all through a failover, whose notifications take a while. */
const busyFailover: Draw = (r, nodes) => [
  [`agent */p/notify takes=${r.between(50, 3_000)}`, 150_000],
  [
    r.pick([
      "agent-writes p c d1",
      `program-writes ${r.pick(nodes)} every=${r.between(700, 4_000)}`,
    ]),
    150_000,
  ],
  lostPrimary(r),
];

/** A start of minutes is under way when something else happens, or is part of the same failover. */
const longStart: Draw = (r, nodes) => {
  const slowly: Drawn = [`agent */${SLOW}/start takes=${r.between(45_000, 240_000)}`, 60_000];
  if (r.between(0, 1) === 0) {
    const others = nodes.filter(() => r.between(0, 1) === 0);
    const bans = others.map((node): Drawn => [`ban ${SLOW} ${node}`, 3_000]);
    return [
      ...bans,
      [slowly[0], slowly[1], 5_000],
      [`power-off holder:${SLOW} primary:p`, 150_000, 5_000],
    ];
  }
  const [meanwhile, forMs] = r.pick<Drawn>([
    lostPrimary(r),
    [`kill-resource ${r.pick([APP, ...RESOURCES])}`, null],
    [`${r.pick(["standby", "shut-down", "power-off"])} ${r.pick(nodes)}`, 100_000],
  ]);
  return [slowly, [`kill-resource ${SLOW}`, null], [meanwhile, forMs, 7_000]];
};

/** The probe of a service that rests must not matter to a node that has to show that it is empty. */
const restingServiceFails: Draw = (r) => [
  ["meta d1 target-role Stopped", 90_000],
  [`agent */d1/monitor ${r.pick(["rc=1", "takes=3600000"])}`, 45_000, 3_000],
  ["isolate all", 30_000, 5_000],
];

/** The node with an address that does not wait for fencing is lost in some way, and may still answer for it. */
const lostAddress: Draw = (r) => {
  const [node, forMs] = [`holder:${FRONT}`, r.pick([r.between(7_000, 20_000), failoverMs(r)])];
  const how = r.pick(["power-off", "pause", "pause-ring", "pause-engine", "isolate", "unplug"]);
  const alsoRing: Drawn[] = how === "unplug" ? [[`isolate ${node}`, forMs]] : [];
  const proxy: Drawn[] = r.between(0, 5) === 0 ? [["proxy-arp", forMs]] : [];
  return [...proxy, [`${how} ${node}`, forMs], ...alsoRing];
};

/** The hypervisor stops a machine with its clocks, for less time than a fencing takes. */
const suspended: Draw = (r, nodes) => {
  const takesMs = r.between(1_000, 19_000);
  return [
    [
      `suspend ${r.pick([`holder:${FRONT}`, `holder:${FRONT}`, ...nodes])} takes=${takesMs}`,
      takesMs,
    ],
  ];
};

const DRAWS: Record<string, Draw> = {
  "power-cut": (r) => [[`power-off ${HOLDER}`, failoverMs(r)]],
  "cut-off": (r, nodes) => [[`isolate ${r.pick([HOLDER, ...nodes])}`, failoverMs(r)]],
  "cut-off-with-a-bad-stop": badStop,
  "cut-off-and-hung": cutOffAndHung,
  "cut-off-in-a-start": cutOffInAStart,
  "stop-leaves-a-process": leftProcess,
  "switch-restart": (r) => [switchAway(r)],
  "switch-restart-in-maintenance": (r, nodes) => [
    [handsOff(r, r.pick(nodes)), 90_000],
    switchAway(r, 5_000),
  ],
  "stopped-in-maintenance": stoppedInMaintenance,
  "half-started-node": halfStarted,
  "shutdown-of-all": shutdownOfAll,
  "long-one-way-loss": (r, nodes) => [
    [`cut-one-way ${shuffled(r, nodes).slice(0, 2).join(" ")}`, r.between(5_000, 100_000)],
  ],
  "lost-primary": (r) => [lostPrimary(r)],
  "lost-address": lostAddress,
  suspended,
  "busy-failover": busyFailover,
  "long-start": longStart,
  "resting-service-fails": restingServiceFails,
  succession,
  "changing-splits": changingSplits,
};

export const WATCHDOG_FAULTS: readonly Fault[] = Object.entries(DRAWS).map(([name, draw]) => ({
  name,
  draw,
}));
