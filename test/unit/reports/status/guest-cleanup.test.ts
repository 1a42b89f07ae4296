import { expect, test } from "bun:test";
import { isLiveGuestConnection } from "../../../../internal/foundations/cib/mod.ts";
import { ClusterCopy } from "../../../../internal/reports/forecast/mod.ts";
import { paperCluster, service, TIME, withRemote } from "../../../harness/paper-cluster.ts";

function failedGuest(): ClusterCopy {
  const cib = paperCluster({
    resources: `<bundle id="box"><podman image="i"/><network control-port="3121"/>${service("db")}</bundle>
      <primitive id="f" class="stonith" type="fence_test"/>`,
    constraints: '<rsc_location id="m" rsc="box" node="node2" score="100"/>',
    properties: "stonith-enabled=true",
    event: (copy) => copy.failResource(copy.settle().resourcesById.get("box-0")!),
  });
  return new ClusterCopy(cib, TIME);
}

test.each([["box-0"], [undefined]])(
  "forgetting %p on a recovered replica's host restarts nothing",
  (id) => {
    const recovered = failedGuest();
    expect(recovered.settle().failedOps).toHaveLength(1);
    const copy = new ClusterCopy(recovered.cib, TIME);
    copy.forgetHistory("node2", id);
    expect(copy.settle().failedOps).toHaveLength(0);
    expect(copy.journal.outages()).toEqual([]);
  },
);

test("a connection that is still failed, held elsewhere or of a remote node is probed anew", () => {
  const copy = failedGuest();
  expect(isLiveGuestConnection(copy.cib, "node2", "box-0")).toBe(false);
  copy.settle();
  expect(isLiveGuestConnection(copy.cib, "node1", "box-0")).toBe(false);
  const cib = paperCluster(withRemote());
  expect([1, 2, 3].some((n) => isLiveGuestConnection(cib, `node${n}`, "far"))).toBe(false);
});
