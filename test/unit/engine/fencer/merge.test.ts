import { expect, test } from "bun:test";
import { STATUS_CANCELLED } from "../../../../internal/engine/fencer/mod.ts";
import { Cluster, cib, device, HOSTS } from "./stage.ts";

test("who waits hears that the leader has left, though a node that was cut off gave it up before", () => {
  const cluster = new Cluster(cib(device("power", HOSTS)), ["n1", "n2", "n4"]);
  cluster.fence("n1", { requestId: "first" });
  cluster.fence("n2", { requestId: "second" });
  cluster.send("n4", { type: "members", names: ["n4"] });
  cluster.membership(["n1", "n2"]);
  cluster.membership(["n1", "n2", "n4"]);
  expect(cluster.replies).toEqual([]);
  cluster.membership(["n2", "n4"]);
  expect(cluster.replies).toMatchObject([{ requestId: "second", exitStatus: 1 }]);
});

test("a fencing whose leader has left counts as cancelled, since no device has failed", () => {
  const cluster = new Cluster(cib(device("power", HOSTS)), ["n1", "n2", "n4"]);
  cluster.fence("n1");
  cluster.membership(["n2", "n4"]);
  expect(cluster.fencers.get("n2")!.history(null)).toMatchObject([
    { state: "failed", exitStatus: 1, status: STATUS_CANCELLED },
  ]);
});
