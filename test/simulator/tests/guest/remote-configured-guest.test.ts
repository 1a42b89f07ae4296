/** A guest whose connection is written out, with the meta attribute `container`, is a guest like any other. */
import { expect, test } from "bun:test";
import { isGuest, isLiveGuestConnection } from "../../../../internal/foundations/cib/mod.ts";
import { place } from "../../world/remote/configuration.ts";
import { Site } from "../../world/remote/site.ts";
import { cibOf, connectionTo, pairs, service, settle } from "../clusters.ts";

const BOOT_MS = 20_000;

function site(): Site {
  const operations = ['name="monitor" interval="30s"', 'name="start" interval="0" timeout="60s"'];
  const meta = pairs("meta_attributes", "m", { container: "vm" });
  const resources = service("vm") + service("app") + connectionTo("guest", operations, meta);
  const constraints = place("vm", "node3") + place("app", "guest");
  const cluster = new Site(1, cibOf({ resources, constraints }));
  settle(cluster);
  return cluster;
}

test("it has its start's whole timeout to boot", () => {
  const cluster = site();
  const guest = cluster.guests[0]!.machine;
  let boots = 0;
  cluster.world.listeners.push(({ resource, action, rc }) => {
    if (resource !== "vm" || action !== "start" || rc === null) return;
    boots += 1;
    guest.cut = true;
    cluster.queue.after(BOOT_MS, () => (guest.cut = false));
  });
  guest.killDaemon();
  cluster.run(120_000);
  expect([boots, cluster.world.where("app")]).toEqual([1, ["guest"]]);
}, 600_000);

test("its connection's history outlasts a cleanup", () => {
  expect(isLiveGuestConnection(site().machine("node1").node!.cib, "node3", "guest")).toBe(true);
}, 600_000);

test("without its machine it is a remote node, as for the scheduler", () => {
  const cib = site().machine("node1").node!.cib.clone();
  cib.byId("vm", "primitive")!.remove();
  expect(isGuest(cib, "guest")).toBe(false);
}, 600_000);
