/** One member is left. Whatever has become of the remote nodes, it has to give up its services: the others may run them by now. */
import { nvpair } from "../configuration.ts";
import type { SeededRandom } from "../random.ts";
import { PROMOTABLE } from "./configuration.ts";
import type { Layout } from "./layout.ts";
import type { Site } from "./site.ts";

/** Outlasts an operation that is sent to a lost node. */
const PATIENCE_MS = 200_000;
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

export function loseQuorum(site: Site, random: SeededRandom, layout: Layout): void {
  const { world } = site;
  const policy = random.pick(["stop", "demote"]);
  const last = random.pick(site.machines);
  const input = `<cluster_property_set id="options">${nvpair("options", "no-quorum-policy", policy)}</cluster_property_set>`;
  last.request("cib", { operation: "modify", scope: "crm_config", input }, () => {});
  site.run(3_000);

  const lost = random.pick([null, ...site.outposts.filter(({ name }) => name !== "far2")]);
  site.note("-", "FAULT", `only ${last.name} is left (${policy}), without ${lost?.name ?? "-"}`);
  for (const machine of site.machines) if (machine !== last) machine.powerOff();
  site.run(random.pick([0, 3_000]));
  lost?.killDaemon();
  site.run(PATIENCE_MS);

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
