/** Any change makes the scheduler run, also one that has no part in what it then decides. */
import { expect, test } from "bun:test";
import { type Element, printXml } from "../../../../internal/foundations/xml/mod.ts";
import { setPair } from "../../../../internal/reports/forecast/pairs.ts";
import { paperCluster, service } from "../../../harness/paper-cluster.ts";
import { BEGIN_MS, operation, records, type Said, timeline } from "./records.ts";

const resources = service("db") + service("other");
/** Holds from the 30th second on. */
const NIGHT = `<rsc_location id="night" rsc="db"><rule id="r" score="-INFINITY">
  <date_expression id="d" operation="gt" start="2027-01-01 00:00:20Z"/></rule></rsc_location>`;

/** `db` runs at the 5th second and is stopped at the 41st; `edit` is made at second `editS`. */
function causeOf(constraints: string, editS: number, edit: (cib: Element) => void): string {
  const cib = paperCluster({ resources });
  const section = `<constraints>${constraints}</constraints>`;
  const xml = printXml(cib.set("epoch", "1")).replace(/<constraints\s*\/>/, section);
  edit(cib.set("epoch", "2"));
  const edited = printXml(cib).replace(/<constraints\s*\/>/, section);
  const saved: [number, string][] = [
    [5, xml],
    [editS, edited],
    [40, edited],
  ];
  const inputs = [...new Map(saved)].map(([s, xml], i) => ({
    file: `pe-input-${i}.zst`,
    savedMs: BEGIN_MS + s * 1000,
    xml,
  }));
  const said: Said[] = [
    operation(1, "db_start_0", "node1"),
    [editS - 0.1, "Configuration 0.2.0 by root on node1"],
    operation(41, "db_stop_0", "node1"),
  ];
  return timeline({ ...records("node1", said), inputs }).outages[0]!.cause;
}

const unrelated = (cib: Element) => setPair(cib.byId("other")!, "meta_attributes", "note", "x");

test.each([20, 40])("a rule's time is not blamed on a change at second %d", (editS) => {
  expect(causeOf(NIGHT, editS, unrelated)).toContain("a time-based rule took effect");
});

test("what the state asked for is not blamed on the change that set it off", () => {
  const cause = causeOf("", 40, (cib) => {
    unrelated(cib);
    cib.byId("db_last_0")!.set("op-digest", "0");
  });
  expect(cause).toStartWith("the cluster would have stopped the service anyway");
});

test("a change that stops it is the cause", () => {
  const disable = (cib: Element) =>
    setPair(cib.byId("db", "primitive")!, "meta_attributes", "target-role", "Stopped");
  expect(causeOf("", 40, disable)).toStartWith("root on node1 ");
});
