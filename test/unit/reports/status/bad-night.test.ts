/** The first screen names the cause, when a node is not in the cluster. */
import { expect, test } from "bun:test";
import { unpackStatus } from "../../../../internal/engine/scheduler/mod.ts";
import type { ClusterCopy } from "../../../../internal/reports/forecast/mod.ts";
import { type Facts, factsOf, judge, noFacts } from "../../../../internal/reports/status/mod.ts";
import { paperCluster, service, TIME, withRemote } from "../../../harness/paper-cluster.ts";

const stopped = (machine: Facts["machine"]) =>
  judge({ ...noFacts("stopped", "node1"), machine }).findings;

test("a daemon that has failed is quoted", () => {
  expect(stopped({ lastError: "pacemaker: no watchdog" })).toMatchObject([
    {
      kind: "stopped",
      detail: "pacemaker: no watchdog",
      next: expect.stringContaining("this error"),
    },
  ]);
});

test("a blank machine is not told to start a cluster that it does not have", () => {
  expect(stopped({ isBlank: true })).toMatchObject([
    { fix: "", next: expect.stringContaining("'muster node restore node1 --start'") },
  ]);
});

test("a changed address comes first, with the command that follows it", () => {
  expect(stopped({ lacks: ["192.0.2.1"], has: ["192.0.2.9"] })[0]).toMatchObject({
    kind: "address-changed",
    next: expect.stringContaining("muster node address node1=192.0.2.9"),
  });
});

test("a node without quorum does not say that a service is down, since others may run it", () => {
  const event = (copy: ClusterCopy): void => {
    copy.cib.set("have-quorum", "0");
    copy.settle();
  };
  const cib = paperCluster({ resources: service("shop"), event });
  expect(judge(factsOf(unpackStatus(cib, TIME), "node1")).findings[0]!.text).toBe(
    "node1 has no quorum. So this node cannot run shop, nor tell whether another node does",
  );
});

test.each([
  ["1", "started"],
  ["0", "lost"],
] as const)(
  "with have-quorum=%s, a service on a remote node whose host is lost is %s",
  (quorum, state) => {
    const event = (copy: ClusterCopy): void => {
      const facts = factsOf(unpackStatus(copy.cib, TIME), "node3");
      copy.loseNode(facts.resources.find(({ id }) => id === "far")!.instances[0]!.node);
      copy.cib.set("have-quorum", quorum);
    };
    const cib = paperCluster({ ...withRemote(true), event });
    const { resources } = factsOf(unpackStatus(cib, TIME), "node3");
    expect(resources.find(({ id }) => id === "a")!.instances).toEqual([{ node: "far", state }]);
  },
);
