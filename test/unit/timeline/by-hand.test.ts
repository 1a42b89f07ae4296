import { expect, test } from "bun:test";
import { printXml } from "../../../internal/xml/mod.ts";
import { paperCluster, service } from "../../harness/paper-cluster.ts";
import { absences, BEGIN_MS, operation, records, timeline } from "./records.ts";

test("a service that was moved by hand has outages afterwards too", () => {
  const said = [
    operation(1, "db_start_0", "node2"),
    operation(10, "db_monitor_0", "node1"),
    operation(30, "db_stop_0", "node1"),
    operation(35, "db_start_0", "node1"),
  ];
  const xml = printXml(paperCluster({ resources: service("db") }));
  const inputs = [{ file: "pe-input-1.zst", savedMs: BEGIN_MS + 10_100, xml }];
  expect(absences(timeline({ ...records("node1", said), inputs }))).toEqual(["db 30-35"]);
});
