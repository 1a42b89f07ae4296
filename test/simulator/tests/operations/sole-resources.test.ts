import { expect, test } from "bun:test";
import { soleResources } from "../../../../internal/engine/controller/mod.ts";
import { meta, paperCluster } from "../../../harness/paper-cluster.ts";
import { running, service } from "../clusters.ts";

test("of a clone, only the promoted role belongs to one node", () => {
  const cib = paperCluster({
    resources: `<clone id="k">${meta("promotable=true")}${service("db")}</clone>`,
    event: (copy) => {
      copy.setAttribute("node2", "master-db", "10");
      copy.settle();
    },
  });
  expect(soleResources(cib, "node1")).toEqual([]);
  expect(soleResources(cib, "node2")).toEqual(["db (promoted)"]);
});

test("each survivor logs what a lost node ran, and who asked for its fencing", () => {
  const cluster = running({ resources: service("s") });
  cluster.machine("node2").powerOff();
  cluster.run(15_000);
  const texts = cluster.log.map((line) => line.replace(/^.*?(info|notice):? +/, ""));
  expect(texts.filter((text) => text === "Services that ran only on node2: s")).toHaveLength(2);
  expect(texts.filter((text) => text.includes("requests fencing (reboot) of node2"))).toHaveLength(
    2,
  );
});
