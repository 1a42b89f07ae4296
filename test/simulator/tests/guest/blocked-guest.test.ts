import { expect, test } from "bun:test";
import { remoteCib } from "../../world/remote/configuration.ts";
import { Site } from "../../world/remote/site.ts";
import { settle } from "../clusters.ts";

test("a guest whose machine is blocked takes no remote node, replica or fence device with it", () => {
  const cib = remoteCib(["node1", "node2", "node3"], "0");
  const site = new Site(2, cib.replace('id="vm-mon"', 'id="vm-mon" on-fail="block"'));
  site.run(8_000);
  const stopped: string[] = [];
  site.world.listeners.push(({ action, resource }) => action === "stop" && stopped.push(resource));
  site.world.kill(site.world.where("vm")[0]!, "vm");
  site.run(11_000);
  settle(site);
  expect([stopped, site.world.violations]).toEqual([[], []]);
  expect(site.log.join()).not.toContain("fence_stop_0");
}, 600_000);
