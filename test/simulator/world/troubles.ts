/** Faults of several steps: one alone would seldom meet the moment in which it does harm. */
import { RESOURCES, UNITS } from "./configuration.ts";
import type { SeededRandom } from "./random.ts";
import { tokenMs } from "./totem-ring.ts";

/** A step in the language of scripts, how long it lasts, and how long after the first it comes. */
export type Drawn = [words: string, forMs: number | null, afterMs?: number];

export interface Fault {
  name: string;
  draw(random: SeededRandom, nodes: string[]): Drawn[];
  /** Needs a ring whose packets are simulated. */
  packets?: boolean;
}

export type Draw = Fault["draw"];

export function cutOff(node: string, nodes: string[]): string {
  return `cut ${node} | ${nodes.filter((other) => other !== node).join(" ")}`;
}

const shortPause: Draw = (r, nodes) => {
  const node = r.pick(nodes);
  const how = r.pick([`pause ${node}`, cutOff(node, nodes), `cut ${nodes.join(" | ")}`]);
  return [[how, Math.floor((tokenMs(nodes.length) * r.between(30, 95)) / 100)]];
};

/** More than a node can do within an operation's timeout and the cluster's patience. */
const longQueue: Draw = (r, nodes) => {
  const node = r.pick(nodes);
  return [
    [
      `agent */w*/${r.pick(["start", "stop", "stop", "monitor"])} takes=${r.between(15_000, 19_000)}`,
      125_000,
    ],
    [`services 24 ${node}`, 130_000],
    [`${r.pick(["standby", "shut-down"])} ${node}`, 110_000, 5_000],
  ];
};

/** A node, or all after a power cut, boot before their network is there. */
const lateAddress: Draw = (r, nodes) => {
  const node = r.pick([...nodes, "all", "all"]);
  return [
    [`power-off ${node}`, 3_000],
    [node === "all" ? `cut ${nodes.join(" | ")}` : cutOff(node, nodes), r.between(4_000, 60_000)],
  ];
};

/** After a power cut half of the nodes wait; the others bring quorum, and their engines later. */
const lateEngine: Draw = (r, nodes) => {
  const half = Math.floor(nodes.length / 2);
  const late = nodes.slice(half).join(" ");
  const offMs = r.between(3_000, 40_000);
  return [
    [`hold-engine ${late}`, offMs + r.between(200, 30_000)],
    [`power-off ${late}`, offMs],
    [`power-off ${nodes.slice(0, half).join(" ")}`, 2_000],
  ];
};

const stalledDisk: Draw = (r, nodes) => [
  [`disk ${r.pick([...nodes, "all"])} stalled`, r.between(10_000, 40_000)],
  ["set-property", null, 100],
];

/** No process can be made for any operation of a resource, until that is mended and cleaned up. */
const unstartable: Draw = (r, nodes) => {
  const [node, resource] = [r.pick([...nodes, "*"]), r.pick(RESOURCES)];
  const errno = r.pick(["E2BIG", "E2BIG", "ENOMEM"]);
  const forMs = r.between(5_000, 30_000);
  return [
    ...["monitor", "start", "stop"].map(
      (action): Drawn => [`agent ${node}/${resource}/${action} ${errno}`, forMs],
    ),
    [`cleanup ${resource} all`, null, forMs + 1_000],
  ];
};

const babbling: Draw = (r) => {
  const resource = r.pick(RESOURCES);
  return [
    [`agent */${resource}/${r.pick(["start", "monitor"])} rc=1 babbles`, r.between(5_000, 20_000)],
    [`kill-resource ${resource}`, null],
  ];
};

const roleFails: Draw = (r) => [
  [`agent */p/${r.pick(["promote", "demote"])} rc=1`, r.between(3_000, 6_000)],
  ["meta p-clone target-role Unpromoted", 2_000],
];

/** A node is fenced; long after, when clocks were set back, a recent fencing of it would do. */
const fencedByHand: Draw = (r, nodes) => {
  const node = r.pick(nodes);
  return [
    ...nodes.map((each): Drawn => [`clock ${each} step=${r.between(0, 300_000)}`, 30_000]),
    [`fence ${node}`, null],
    [`fence ${node} tolerance=5`, null, 45_000],
  ];
};

const malformedMessages: Draw = (r, nodes) => [
  ["malformed-messages all", r.between(5_000, 20_000)],
  [
    r.pick([`kill-resource ${r.pick(RESOURCES)}`, `power-off ${r.pick(nodes)}`, "refresh dc"]),
    3_000,
  ],
];

const restartFails: Draw = (r) => {
  const resource = r.pick(RESOURCES);
  return [
    [
      `agent */${resource}/${r.pick(["start", "stop"])} ${r.pick(["rc=1", "takes=3600000"])}`,
      25_000,
    ],
    [`meta ${resource} target-role Stopped`, 2_000],
  ];
};

const troubledSystemd: Draw = (r) => {
  const unit = r.pick(UNITS);
  const where = r.pick([`holder:${unit}`, "all"]);
  const work = r.pick([`kill-resource ${unit}`, `standby holder:${unit}`, "refresh all"]);
  return [
    [
      `systemd ${where} ${r.pick(["away", "refuses", "shuffles"])}`,
      r.between(500, 25_000),
      r.between(0, 200),
    ],
    [work, 5_000, 100],
  ];
};

const engineDiesDuringJob: Draw = (r) => {
  const unit = r.pick(UNITS);
  const key = `${unit}/${r.pick(["start", "stop"])}`;
  return [
    [`agent */${key} takes=${r.between(6_000, 18_000)}`, 25_000],
    [`during ${key} kill-engine there`, 1_000],
    [`kill-resource ${unit}`, null],
  ];
};

const babblingDevice: Draw = (r, nodes) => [
  [`fencing ${r.pick(["works", "fails"])} babbles`, r.between(8_000, 15_000)],
  [`power-off ${r.pick(nodes)}`, 20_000],
];

const slowScheduler: Draw = () => [
  ["scheduler dc takes=60000", 1_000],
  ["set-property", null],
];

/** An engine comes back while another stands still, so that the members are slow to agree. */
const changeDuringJoin: Draw = (r, nodes) => [
  [`pause-engine ${r.pick(nodes)}`, r.between(1_000, 3_000)],
  [`kill-engine ${r.pick(nodes)}`, 200],
  ["set-property", null, r.between(190, 900)],
];

/** A node misses a change; then all boot, each with what its disk holds. */
const outdatedDisk: Draw = (r, nodes) => [
  [`stop-cluster ${r.pick(nodes)}`, 20_000],
  ["set-property", null, 12_000],
  ["power-off all", 3_000, 15_000],
];

export const TROUBLES: readonly Fault[] = [
  { name: "short-pause", packets: true, draw: shortPause },
  { name: "long-queue", draw: longQueue },
  { name: "late-address", draw: lateAddress },
  { name: "late-engine", draw: lateEngine },
  { name: "stalled-disk", draw: stalledDisk },
  { name: "unstartable-agent", draw: unstartable },
  { name: "babbling-agent", draw: babbling },
  { name: "role-change-fails", draw: roleFails },
  { name: "restart-fails", draw: restartFails },
  { name: "troubled-systemd", draw: troubledSystemd },
  { name: "engine-dies-during-job", draw: engineDiesDuringJob },
  { name: "babbling-device", draw: babblingDevice },
  { name: "slow-scheduler", draw: slowScheduler },
  { name: "change-during-join", draw: changeDuringJoin },
  { name: "outdated-disk", draw: outdatedDisk },
  { name: "fenced-by-hand", draw: fencedByHand },
  { name: "malformed-messages", draw: malformedMessages },
];
