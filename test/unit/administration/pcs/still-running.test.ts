import { expect, test } from "bun:test";
import { Paths } from "../../../../internal/host/os/mod.ts";
import { Machines } from "../../../harness/pcs-with-pcsd.ts";

test.each([
  ["hangs", "stonith confirm node2 --yes", false],
  ["hangs", "stonith confirm NODE2 --yes", false],
  ["hangs", "quorum unblock --yes", false],
  ["hangs", "stonith confirm node2 --yes --force", true],
  ["refuses our token", "stonith confirm node2 --yes", false],
  ["is off", "stonith confirm node2 --yes", true],
  ["has booted", "stonith confirm node2 --yes", true],
])("a node that %s is confirmed by '%s': %p", async (state, line, confirmed) => {
  const machines = new Machines();
  if (state !== "has booted") machines.at("node2").disk.writeAtomic(Paths.engineMarker, "");
  if (state === "is off") machines.down.add("node2");
  if (state === "refuses our token") machines.at("node2").world.tokens.remove("all");
  const { code, changes } = await machines.pcs("node1", line);
  expect([code, changes]).toEqual(confirmed ? [0, ["stonith_admin -C node2"]] : [1, []]);
});
