import { expect, test } from "bun:test";
import { setJobBans } from "../../../../internal/foundations/cib/mod.ts";
import { english, inPlainWords } from "../../../../internal/foundations/messages/mod.ts";
import { type Element, printXml } from "../../../../internal/foundations/xml/mod.ts";
import { setPair } from "../../../../internal/reports/forecast/pairs.ts";
import { type NodeRecords, timelineFactsOf } from "../../../../internal/reports/timeline/mod.ts";
import { meta, paperCluster, service } from "../../../harness/paper-cluster.ts";
import { BEGIN_MS, NOW_MS, operation, records, type Said, timeline } from "./records.ts";

const STARTED = operation(1, "db_start_0", "node1");
const CALCULATED: Said = [11, "Calculated transition 1, saving inputs in /x/pe-input-1.zst"];

function decidedOn(cib: Element, said: Said[]): NodeRecords {
  const inputs = [{ file: "pe-input-1.zst", savedMs: BEGIN_MS + 11_000, xml: printXml(cib) }];
  return { ...records("node1", said), inputs };
}

test("what waits behind a blocked stop is not missed in a complete transition", () => {
  const cib = paperCluster({
    resources: `<clone id="k">${meta("promotable=true")}${service("db")}</clone>
      <group id="g">${service("ip")}${service("fs")}${service("web")}</group>`,
    constraints: `<rsc_order id="o" first="k" first-action="promote" then="g" then-action="start"/>
      <rsc_colocation id="c" rsc="g" with-rsc="k" with-rsc-role="Promoted" score="INFINITY"/>`,
    event: (copy) => {
      copy.setAttribute("node1", "master-db", "10");
      copy.settle();
      copy.setAttribute("node1", "standby", "on");
    },
  });
  setPair(cib.byId("fs")!, "meta_attributes", "is-managed", "false");
  const part = decidedOn(cib, [STARTED, CALCULATED, [12, "Transition 1 (Complete=1): Complete"]]);
  expect(timelineFactsOf([part], NOW_MS).decisions[0]?.absent).toEqual([
    "stop web_stop_0 on node1",
  ]);
});

test("a decision that was dropped before it began is no response to an outage", () => {
  const cib = paperCluster({ resources: service("db"), event: (copy) => copy.stopNode("node1") });
  const said = [
    STARTED,
    operation(10, "db_monitor_10000", "node1", "failed: Not running"),
    CALCULATED,
  ];
  const response = (...more: Said[]) =>
    timeline(decidedOn(cib, [...said, ...more])).outages[0]?.response;
  expect(response()).toEqual([]);
  expect(response([12, "Initiating stop operation db_stop_0 on node1"])).toEqual([
    "decided: Move db (node1 -> node2)",
  ]);
});

test.each([
  ["2027-01-01 01:00:00Z", "the change expires at 2027-01-01 01:00:00Z; to undo it, run "],
  ["2027-01-01 00:01:00Z", "the constraint expired at 2027-01-01 00:01:00Z"],
])("a ban until %s is not said to be still in force", (end, remedy) => {
  const ban = `<rsc_location id="cli-ban-db-on-node1" rsc="db"><rule id="r" score="-INFINITY">
    <date_expression id="d" operation="lt" end="${end}"/></rule></rsc_location>`;
  const history = ["", ban].map((constraints, i) => ({
    file: `cib-${i}.raw`,
    savedMs: BEGIN_MS + i * 10_000,
    xml: printXml(paperCluster({ resources: service("db"), constraints }).set("epoch", String(i))),
  }));
  const said: Said[] = [
    STARTED,
    [10, "Configuration 0.1.0 by root on node1"],
    operation(11, "db_stop_0", "node1"),
  ];
  const [outage] = timeline({ ...records("node1", said), history }).outages;
  expect(outage?.remedy[0]).toStartWith(remedy);
});

test("what waits behind a fencing that was given up is not missed", () => {
  const cib = paperCluster({
    resources: `${service("db")}<primitive id="f" class="stonith" type="fence_test"/>`,
    properties: "stonith-enabled=true",
  });
  cib.descendants("node_state")[0]!.set("in_ccm", "false").set("crmd", "offline");
  const absent = (failed: number): string[] | undefined => {
    const part = decidedOn(cib, [
      CALCULATED,
      [11, "Requesting fencing (reboot) of node node1"],
      [12, `Transition 1 (Complete=0, Failed=${failed}, Total=7): Complete`],
    ]);
    return timelineFactsOf([part], NOW_MS).decisions[0]?.absent;
  };
  expect(absent(0)?.join()).toContain("start db_start_0");
  expect(absent(1)).toEqual([]);
});

test.each([
  ["restart", [], "db (node1) is stopped for a restart"],
  ["sync", [], "db (node1) is stopped for a restart"],
  ["move", [], "Stop db (node1) due to node availability"],
  // The restart wants it on node1, so something else has stopped it.
  ["restart", ["node1"], "Stop db (node1) due to node availability"],
])(
  "the page tells why the job %s has stopped a resource that may run on %j",
  (kind, except, told) => {
    const cib = paperCluster({ resources: service("db") });
    setJobBans(cib, { id: "muster-job-a", kind }, [{ resource: "db", except }], NOW_MS);
    if (except.length > 0) setPair(cib.byId("db")!, "meta_attributes", "target-role", "Stopped");
    const { events } = timeline(decidedOn(cib, [STARTED, CALCULATED]));
    const { text, message } = events.find((each) => each.kind === "decision")!;
    expect(text).toBe("decided: Stop db (node1) due to node availability");
    expect(english(inPlainWords(message!))).toBe(`decided: ${told}`);
  },
);
