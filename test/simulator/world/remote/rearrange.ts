/** An administrator changes a random layout, several things at once, and something fails. The cluster has to carry it all out. */
import { schedule } from "../../../../internal/engine/scheduler/mod.ts";
import type { Element } from "../../../../internal/foundations/xml/mod.ts";
import { meta } from "../configuration.ts";
import { SeededRandom } from "../random.ts";
import { MEMBERS, parameter, place } from "./configuration.ts";
import { FAULTS, hurts, interrupt, OF_MEMBER } from "./faults.ts";
import { CLONED, drawLayout, type Layout, MOVABLE, OUTPOSTS, PRIMITIVES } from "./layout.ts";
import { loseQuorum } from "./quorum.ts";
import { Site } from "./site.ts";

const REST_MS = 400_000;
/** Longer than any fault lasts. */
const AFTERMATH_MS = 60_000;
const BOOT_MS = 10_000;
/** Those that name no service of the fixed configuration. */
const MISHAPS = FAULTS.filter(([name]) =>
  [
    "kill-engine",
    "kill-member",
    "stop-member",
    "kill-service",
    "kill-daemon",
    "power-off",
    "refresh-all",
  ].includes(name),
);

/** Elements of the configuration, by section. `on` is false when the change is taken back. */
type Change = (on: boolean) => { nodes?: string; resources?: string; constraints?: string };
type Draw = (random: SeededRandom, layout: Layout) => Change;

const standby: Draw = (random) => {
  const name = random.pick([...MEMBERS, ...OUTPOSTS]);
  const identity = OUTPOSTS.includes(name)
    ? `id="${name}" type="remote"`
    : `id="${MEMBERS.indexOf(name) + 1}"`;
  return (on) => ({
    nodes: `<node ${identity} uname="${name}">${parameter(`node-${name}`, "standby", String(on))}</node>`,
  });
};

const move: Draw = (random, layout) => {
  const id = random.pick(["vm", ...MOVABLE]);
  const node = random.pick(layout.nodesOf(id));
  return () => ({ constraints: place(id, node) });
};

const reconfigure: Draw = (random) => {
  const id = random.pick(["fence", ...PRIMITIVES]);
  const set = parameter(`set-${id}`, "devices", String(random.uint32()));
  return () => ({ resources: `<primitive id="${id}">${set}</primitive>` });
};

const disable: Draw = (random) => {
  const id = random.pick(["far1", ...PRIMITIVES]);
  return (on) => ({
    resources: `<primitive id="${id}">${meta(id, { "target-role": on ? "Stopped" : "Started" })}</primitive>`,
  });
};

const DRAWS = [standby, standby, move, move, move, reconfigure, reconfigure, disable];

/** What went wrong stands in `world.violations`. */
export function simulateLayout(seed: number, rounds: number): Site {
  const random = new SeededRandom(seed);
  const layout = drawLayout(random);
  const site = new Site(seed, layout.cib);
  for (const id of CLONED) site.world.clones.add(id);
  for (const { name } of site.guests) site.devices.others.set(name, () => {});
  comesToRest(site);
  for (let i = 0; i < rounds && site.world.violations.length === 0; i++) {
    const changes = Array.from({ length: random.between(0, 3) }, () =>
      random.pick(DRAWS)(random, layout),
    );
    // One that constraints have kept from ever being connected is fenced when it is disabled.
    site.remotes[0]!.hurt = !site.log.some((line) => line.endsWith("to remote node far1"));
    if (random.between(0, 3) === 0) interrupt(site);
    if (random.between(0, 3) === 0) refresh(site, random.pick(PRIMITIVES));
    push(site, changes, true);
    if (changes.length === 0 || random.between(0, 2) === 0)
      mishap(site, random, changes.length > 0);
    if (!comesToRest(site)) break;
    repair(site);
    push(site, changes, false);
    comesToRest(site);
  }
  if (site.world.violations.length === 0) loseQuorum(site, random, layout);
  return site;
}

/** At one moment, so that a decision meets several changes. */
function push(site: Site, changes: Change[], on: boolean): void {
  for (const [scope, inside] of changes.flatMap((change) => Object.entries(change(on)))) {
    site.note("-", "CHANGE", inside);
    const input = `<${scope}>${inside}</${scope}>`;
    site.machine("node1").request("cib", { operation: "modify", scope, input }, () => {});
  }
}

function refresh(site: Site, resource: string): void {
  site.note("-", "CHANGE", `refresh ${resource}`);
  for (const node of MEMBERS)
    site.machine("node1").request("historyDelete", { node, resource }, () => {});
}

function mishap(site: Site, random: SeededRandom, changing: boolean): void {
  site.run(random.pick([5, 70, 200, 3_000]));
  const [name, fault] = random.pick(MISHAPS);
  const member = random.pick(site.machines);
  const outpost = random.pick(site.outposts.filter((each) => each.name !== "far2"));
  site.note("-", "FAULT", `${name}: ${member.name}, ${outpost.name} (${outpost.dialect})`);
  site.membersWell = !(name in OF_MEMBER);
  outpost.hurt ||= hurts([name]);
  // A change may be stopping the connection, so that no other member may make it.
  site.remotes[0]!.hurt ||= changing && !site.membersWell;
  const twice = random.between(0, 1) === 0;
  if (twice) site.world.script("*/vm/start", { takesMs: BOOT_MS });
  fault(site, { member, outpost });
  if (twice) loseGuest(site, random);
  site.run(AFTERMATH_MS);
}

/** A guest or replica is lost while the cluster recovers from something else. */
function loseGuest(site: Site, random: SeededRandom): void {
  site.run(random.between(0, BOOT_MS));
  const { machine } = random.pick(site.guests);
  site.note("-", "FAULT", `kill-daemon: ${machine.name} (${machine.dialect})`);
  machine.hurt = true;
  machine.killDaemon();
}

function repair(site: Site): void {
  for (const machine of [...site.machines, ...site.remotes]) machine.powerOn();
  for (const machine of site.machines) machine.startAgain();
  site.runUntil(() => site.settled(), REST_MS, 1_000);
  site.call("node1", "attributeClearFailures", {});
}

function comesToRest(site: Site): boolean {
  site.run(3_000);
  const hasWork = (): boolean => {
    const { cib } = site.machines.find(({ engine }) => engine !== null)!.node!;
    const { graph } = schedule(cib, { nowMs: site.lastDecision.clockMs, rules: "muster" });
    return graph.descendants("action_set").some(changesSomething);
  };
  if (!site.runUntil(() => site.settled() && !hasWork(), REST_MS, 3_000))
    site.wrong(site.settled() ? "the cluster stands still" : "the cluster does not rest");
  return site.world.violations.length === 0;
}

/** A monitor may be planned for a guest that cannot start. It never runs, and holds up nothing. */
function changesSomething(set: Element): boolean {
  const operation = set.first("rsc_op")?.get("operation");
  return set.first("crm_event") !== null || (operation != null && operation !== "monitor");
}
