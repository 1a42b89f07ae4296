import { expect, test } from "bun:test";
import { Element, printXml } from "../../../../internal/foundations/xml/mod.ts";
import { paperCluster, service } from "../../../harness/paper-cluster.ts";
import { BEGIN_MS, operation, records, type Said, timeline } from "./records.ts";

const DC = "pacemaker-controld.9";
const SAID: Said[] = [
  operation(1, "db_start_0", "node1"),
  [11, "Cluster node node1 will be fenced: deadman ticket was lost"],
  [11, `${DC} wants to reboot node1, operation x`],
  [13, `reboot of node1 by node2 for ${DC} succeeded`],
];

function bind(cib: Element): void {
  const bound = { id: "c", rsc: "db", ticket: "T", "loss-policy": "fence" };
  cib.descendants("constraints")[0]!.append(new Element("rsc_ticket", bound));
  cib.set("epoch", "2").set("update-user", "ann").set("update-origin", "node2");
}

function grant(cib: Element, granted: string): void {
  cib
    .first("status")!
    .ensure("tickets")
    .ensure("ticket_state")
    .set("id", "T")
    .set("granted", granted);
}

test.each<[string, (cib: Element) => void, (cib: Element) => void]>([
  ["ann on node2 added constraint c ", () => {}, bind],
  [
    "ticket T went from granted to revoked",
    (cib) => {
      bind(cib);
      grant(cib, "true");
    },
    (cib) => grant(cib, "false"),
  ],
])("a fencing for a ticket names it, and that %s", (why, ...steps) => {
  const cib = paperCluster({
    resources: `${service("db")}<primitive id="f" class="stonith" type="fence_test"/>`,
    properties: "stonith-enabled=true",
  });
  const inputs = steps.map((step, i) => {
    step(cib);
    return { file: `pe-input-${i}.zst`, savedMs: BEGIN_MS + 5_000 * (i + 1), xml: printXml(cib) };
  });
  const [outage] = timeline({ ...records("node2", SAID), inputs }).outages;
  expect(outage?.cause).toStartWith(
    `node1 was fenced: deadman ticket T was lost; the last related event was: ${why}`,
  );
  expect(outage?.remedy.join()).not.toContain("journalctl");
});
