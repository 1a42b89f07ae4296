/** Faults of several steps: one alone would seldom meet the moment in which it does harm. */
import { BLOCKING, RESOURCES } from "./configuration.ts";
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

type Draw = Fault["draw"];

function cutOff(node: string, nodes: string[]): string {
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

/** A node is stopped, a stop fails and blocks; the administrator repairs it and cleans up. */
const blockedStop: Draw = (r) => {
  const forMs = r.between(2_000, 10_000);
  return [
    [`agent */${BLOCKING}/stop rc=1`, forMs],
    [`shut-down holder:${BLOCKING}`, forMs + 15_000],
    [`cleanup ${BLOCKING} all`, null, forMs + 1_000],
  ];
};

/** `top`: the group or clone that the resource is in, else itself. */
function nextThing(r: SeededRandom, resource: string, top: string): string {
  return r.pick([
    ...[`cleanup ${resource} there`, "refresh there", `remove ${top}`, "erase"],
    ...[`meta ${top} target-role Stopped`, `meta ${top} is-managed false`],
    ...["standby there", "shut-down there", "stop-cluster all"],
  ]);
}

const troubledMigration: Draw = (r) => {
  const key = `d2/${r.pick(["migrate_to", "migrate_from"])}`;
  const deed =
    r.between(0, 3) === 0 ? r.pick(["power-off there", "power-off dc"]) : nextThing(r, "d2", "d2");
  const forMs = r.between(15_000, 40_000);
  return [
    [`agent */${key} takes=${r.between(50, 8_000)}${r.pick(["", "", " rc=1"])}`, forMs],
    [`during ${key} ${deed}`, forMs],
    ["standby holder:d2", forMs],
  ];
};

/** The ordinary next thing, in the midst of an operation. */
const worstMoment: Draw = (r) => {
  const [resource, top] = r.pick<[string, string]>([
    ["d1", "d1"],
    ["d2", "d2"],
    ["g1", "g"],
    ["c", "c-clone"],
    ["p", "p-clone"],
  ]);
  const action = r.pick([
    "start",
    "stop",
    ...(resource === "p" ? ["promote", "demote"] : ["monitor"]),
  ]);
  const forMs = r.between(15_000, 40_000);
  return [
    [`agent */${resource}/${action} takes=${r.between(50, 8_000)}`, forMs],
    [`during ${resource}/${action} ${nextThing(r, resource, top)}`, forMs],
    r.pick<Drawn>([
      [`kill-resource ${resource}`, null],
      [`meta ${resource} target-role Stopped`, 2_000],
    ]),
  ];
};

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

export const TROUBLES: readonly Fault[] = [
  { name: "short-pause", packets: true, draw: shortPause },
  { name: "long-queue", draw: longQueue },
  { name: "late-address", draw: lateAddress },
  { name: "late-engine", draw: lateEngine },
  { name: "stalled-disk", draw: stalledDisk },
  { name: "unstartable-agent", draw: unstartable },
  { name: "babbling-agent", draw: babbling },
  { name: "role-change-fails", draw: roleFails },
  { name: "blocked-stop", draw: blockedStop },
  { name: "worst-moment", draw: worstMoment },
  { name: "troubled-migration", draw: troubledMigration },
  { name: "fenced-by-hand", draw: fencedByHand },
  { name: "malformed-messages", draw: malformedMessages },
];
