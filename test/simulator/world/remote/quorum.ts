/** One member is left. Whatever has become of the remote nodes, it has to give up its services: the others may run them by now. */
import { nvpair } from "../configuration.ts";
import type { Machine } from "../machine.ts";
import type { SeededRandom } from "../random.ts";
import { PROMOTABLE } from "./configuration.ts";
import type { Layout } from "./layout.ts";
import type { RemoteMachine } from "./machine.ts";
import type { Site } from "./site.ts";

/** Outlasts an operation that is sent to a lost node. */
const PATIENCE_MS = 200_000;
/** Longer than the gap between the two losses. */
const FENCING_MS = 10_000;
/** What runs, and the resource by which constraints name it. The makers of nodes wait for what runs on those. */
const SERVICES = Object.entries({
  a: "a",
  b: "b",
  c: "c",
  first: "group",
  second: "group",
  mount: "mounts",
  state: "states",
  [PROMOTABLE]: "box",
});

interface Loss {
  last: Machine;
  lost: RemoteMachine | null;
  policy: string;
}

export function loseQuorum(site: Site, random: SeededRandom, layout: Layout): void {
  const policy = random.pick(["stop", "demote"]);
  const last = random.pick(site.machines);
  const input = `<cluster_property_set id="options">${nvpair("options", "no-quorum-policy", policy)}</cluster_property_set>`;
  last.request("cib", { operation: "modify", scope: "crm_config", input }, () => {});
  site.run(3_000);

  const lost = random.pick([null, ...site.outposts.filter(({ name }) => name !== "far2")]);
  site.note("-", "FAULT", `only ${last.name} is left (${policy}), without ${lost?.name ?? "-"}`);
  site.membersWell = false;
  site.fencingMs = FENCING_MS;
  const first = random.pick(site.machines.filter((machine) => machine !== last));
  first.powerOff();
  // The second goes with the first, or while a connection is taken over.
  site.run(random.pick([0, random.between(1, 100), 3_000]));
  for (const machine of site.machines) if (machine !== last) machine.powerOff();
  site.fencing = "fails";
  site.run(random.pick([0, 3_000]));
  lost?.killDaemon();
  site.run(PATIENCE_MS);
  checkGivenUp(site, layout, { last, lost, policy });

  // What was left running on a node that is out of reach now must not be started elsewhere.
  for (const outpost of site.outposts) outpost.hurt = true;
  site.remotes[0]!.cut = random.between(0, 1) === 0;
  site.fencing = "works";
  first.powerOn();
  site.run(PATIENCE_MS);
}

function checkGivenUp(site: Site, layout: Layout, { last, lost, policy }: Loss): void {
  const { world } = site;
  const inside = site.guests.filter(
    ({ container, machine }) => machine !== lost && world.where(container).includes(last.name),
  );
  // A follower that may still run on a lost node rightly holds back what it is ordered after.
  const free = SERVICES.filter(([, id]) => !layout.isFollowed(id));
  for (const { name } of [last, ...inside])
    for (const [service] of free) {
      if (world.isPromoted(name, service))
        site.wrong(`${service} is promoted on ${name} without quorum`);
      else if (policy === "stop" && world.where(service).includes(name))
        site.wrong(`${service} runs on ${name} without quorum`);
    }
}
