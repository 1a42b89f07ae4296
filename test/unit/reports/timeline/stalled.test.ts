import { expect, test } from "bun:test";
import { Element, printXml } from "../../../../internal/foundations/xml/mod.ts";
import { setPair } from "../../../../internal/reports/forecast/pairs.ts";
import { paperCluster, service } from "../../../harness/paper-cluster.ts";
import { BEGIN_MS, operation, records, type Said, timeline } from "./records.ts";

test.each([
  ["Complete=0, Failed=0, Total=13", "disabled db"],
  ["Complete=0, Failed=1, Total=13", "added constraint ban"],
])("a move ends with %s, then a stop is decided: the cause is who %s", (counts, cause) => {
  const cib = paperCluster({ resources: service("db") });
  const ban = new Element("rsc_location", {
    id: "ban",
    rsc: "db",
    node: "node1",
    score: "-INFINITY",
  });
  const inputs = [
    () => {},
    () => cib.descendants("constraints")[0]!.append(ban),
    () => setPair(cib.byId("db")!, "meta_attributes", "target-role", "Stopped"),
  ].map((step, i) => {
    step();
    cib
      .set("epoch", String(i + 1))
      .set("update-user", "ann")
      .set("update-origin", "node1");
    return { file: `pe-input-${i}.zst`, savedMs: BEGIN_MS + 5_000 * (i + 1), xml: printXml(cib) };
  });
  const said: Said[] = [
    operation(1, "db_start_0", "node1"),
    [10, "Calculated transition 1, saving inputs in /x/pe-input-1.zst"],
    [11, `Transition 1 (${counts}): Complete`],
    operation(16, "db_stop_0", "node1"),
  ];
  expect(timeline({ ...records("node1", said), inputs }).outages[0]?.cause).toContain(cause);
});
