/** A split of 20 s heals without a fencing. node3 hosts the guest, where `app` runs. */
import { expect, test } from "bun:test";
import { place } from "../../world/remote/configuration.ts";
import { Site } from "../../world/remote/site.ts";
import { cibOf, pairs, service } from "../clusters.ts";

const LIMIT_MS = 120_000;

function site(properties = {}) {
  const watched = ['name="monitor" interval="5s"'];
  const machine = service("vm", watched, pairs("meta_attributes", "m", { "remote-node": "guest" }));
  const constraints = place("vm", "node3") + place("app", "guest");
  const resources = machine + service("app", watched);
  const cluster = new Site(1, cibOf({ resources, constraints, properties }));
  cluster.run(10_000);
  const split = (parts: number[][], meanwhile: () => void): void => {
    cluster.run(3_000);
    cluster.fencing = "fails";
    cluster.ring.partition(parts);
    cluster.run(5_000);
    meanwhile();
    cluster.run(15_000);
    cluster.ring.heal();
    cluster.run(30_000);
  };
  return { cluster, split, guest: cluster.outposts.find(({ name }) => name === "guest")! };
}

/** The guest's `score` as each member holds it. */
function scores(cluster: Site): (string | null)[] {
  const asked = { name: "score", node: "guest" };
  return cluster.machines.map(
    ({ name }) => cluster.call(name, "attributeQuery", asked).values[0]!.value,
  );
}

test.each(["2", null])(
  "a member that was cut off learns what became of a guest's attribute (%p)",
  (value) => {
    const { cluster, split, guest } = site();
    guest.setAttribute("score", "1");
    split([[2], [1, 3]], () => guest.setAttribute("score", value));
    expect(scores(cluster)).toEqual(Array(3).fill(value));
  },
  LIMIT_MS,
);

test(
  "the members agree on a guest's attribute that changed while its host was cut off",
  () => {
    const { cluster, split, guest } = site({ "no-quorum-policy": "freeze" });
    guest.setAttribute("score", "1");
    split([[3], [1, 2]], () => guest.setAttribute("score", "2"));
    expect([...new Set(scores(cluster))]).toEqual([expect.stringMatching(/[12]/)]);
  },
  LIMIT_MS,
);

test(
  "the services of a guest that its host has restarted meanwhile are started again",
  () => {
    const { cluster, split, guest } = site({ "no-quorum-policy": "freeze" });
    split([[3], [1, 2]], () => guest.killDaemon());
    expect([cluster.world.where("app"), cluster.world.violations]).toEqual([["guest"], []]);
  },
  LIMIT_MS,
);

test(
  "a service that was refreshed and probed meanwhile is monitored again",
  () => {
    const { cluster, split } = site({ "no-quorum-policy": "freeze" });
    cluster.cib("node1", { operation: "create", scope: "resources", input: service("slow") });
    split([[3], [1, 2]], () => {
      // The split heals before this probe ends, so nobody has asked for a monitor yet.
      cluster.world.script("guest/slow/monitor", { takesMs: 18_000 });
      cluster.machine("node3").request("reprobe", { node: "guest" }, () => {});
    });
    cluster.world.kill("guest", "app");
    cluster.run(30_000);
    expect(cluster.world.where("app")).toEqual(["guest"]);
  },
  LIMIT_MS,
);
