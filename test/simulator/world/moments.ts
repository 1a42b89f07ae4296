/** An administrator does the ordinary next thing at the worst moment. */
import { BLOCKING, RESOURCES } from "./configuration.ts";
import { ADDRESS } from "./parameter-watch.ts";
import type { SeededRandom } from "./random.ts";
import type { Draw, Drawn, Fault } from "./troubles.ts";

/** How far into an operation: at its beginning, in its midst, or as its result is on its way. */
function instant(r: SeededRandom, takesMs: number): number {
  return r.pick([0, r.between(1, takesMs), takesMs + r.between(-3, 3)]);
}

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
    `cleanup ${resource} there`,
    "refresh there",
    `remove ${top}`,
    "erase",
    `meta ${top} target-role Stopped`,
    `meta ${top} is-managed false`,
    "standby there",
    "shut-down there",
    "stop-cluster all",
  ]);
}

const troubledMigration: Draw = (r) => {
  const key = `d2/${r.pick(["migrate_to", "migrate_from"])}`;
  const deed =
    r.between(0, 3) === 0 ? r.pick(["power-off there", "power-off dc"]) : nextThing(r, "d2", "d2");
  const forMs = r.between(15_000, 40_000);
  const takesMs = r.between(50, 8_000);
  return [
    [`agent */${key} takes=${takesMs}${r.pick(["", "", " rc=1"])}`, forMs],
    [`during ${key}+${instant(r, takesMs)} ${deed}`, forMs],
    ["standby holder:d2", forMs],
  ];
};

/** The ordinary next thing, in the midst of an operation. */
const worstMoment: Draw = (r) => {
  const [resource, top] = r.pick<[string, string]>([
    ["d1", "d1"],
    ["d2", "d2"],
    ["u1", "u1"],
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
  const takesMs = r.between(50, 8_000);
  return [
    [`agent */${resource}/${action} takes=${takesMs}`, forMs],
    [`during ${resource}/${action}+${instant(r, takesMs)} ${nextThing(r, resource, top)}`, forMs],
    r.pick<Drawn>([
      [`kill-resource ${resource}`, null],
      [`meta ${resource} target-role Stopped`, 2_000],
    ]),
  ];
};

/** A service whose stop blocks is deleted, before or after that stop has failed. */
const blockedDeleted: Draw = (r) => [
  [`agent */${BLOCKING}/stop rc=1`, 12_000],
  [`remove ${BLOCKING}`, 10_000, 3_000],
  [`standby holder:${BLOCKING}`, 10_000, r.pick([0, 6_000])],
  [`cleanup ${BLOCKING} all`, null, 15_000],
];

/** The cluster is stopped for maintenance while one node is off, which then boots. */
const stopAllButOne: Draw = (r, nodes) => [
  [`power-off ${r.pick(nodes)}`, r.between(20_000, 40_000)],
  ["stop-cluster all", 70_000, r.between(0, 15_000)],
];

const newAddress: Draw = (r) => [
  [
    `parameter ${r.pick(["d1", "d2", "g1", "c"])} ${ADDRESS} 10.0.0.${r.between(1, 254)}`,
    r.between(10, 20_000),
  ],
];

/** An operation takes nearly its timeout, and meanwhile something else happens. */
const besideSlowOperation: Draw = (r, nodes) => {
  const resource = r.pick(["d1", "d2", "u1", "g1", "g2", "c", "p", "p", "p"]);
  const action = r.pick([
    "start",
    "stop",
    ...(resource === "p" ? ["promote", "demote", "notify"] : []),
  ]);
  const [other, node] = [r.pick(RESOURCES), r.pick(nodes)];
  const meanwhile = r.pick([
    `kill-resource ${other}`,
    `kill-resource ${other}`,
    `meta ${other} target-role Stopped`,
    `ban ${r.pick(["d1", "d2", "d3"])} ${node}`,
    `standby ${node}`,
    `shut-down ${node}`,
    `power-off ${node}`,
    `power-off ${node}`,
    `fence ${node}`,
    `cleanup ${other} all`,
  ]);
  const forMs = r.between(25_000, 60_000);
  return [
    [`agent */${resource}/${action} takes=${r.between(8_000, 19_000)}`, forMs],
    [`during ${resource}/${action}+${r.between(1, 3_000)} ${meanwhile}`, forMs],
    [`kill-resource ${resource}`, null],
  ];
};

/** For clusters with `independent-recovery`. */
export const BESIDE_SLOW_OPERATION: Fault = {
  name: "beside-a-slow-operation",
  draw: besideSlowOperation,
};

export const MOMENTS: readonly Fault[] = [
  { name: "blocked-stop", draw: blockedStop },
  { name: "worst-moment", draw: worstMoment },
  { name: "troubled-migration", draw: troubledMigration },
  { name: "blocked-deleted", draw: blockedDeleted },
  { name: "stop-all-but-one", draw: stopAllButOne },
  { name: "new-address", draw: newAddress },
];
