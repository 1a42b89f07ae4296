/** crm_simulate decides by the rules of the cluster that its input comes from. */
import { afterAll, expect, test } from "bun:test";
import { mkdtempSync, readFileSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { main } from "../../../../cmd/crm/crm_simulate.ts";
import { type Element, printXml } from "../../../../internal/foundations/xml/mod.ts";
import { writeInput } from "../../../../internal/host/engine/mod.ts";
import {
  meta,
  pairs,
  paperCluster,
  promotableService,
  service,
  TIME,
} from "../../../harness/paper-cluster.ts";

const folder = mkdtempSync(join(tmpdir(), "simulate-rules-"));
afterAll(() => rmSync(folder, { recursive: true }));

/** The graph that crm_simulate makes of a CIB, saved as the DC saves it. */
async function graphOf(cib: Element, ...words: string[]): Promise<string> {
  for (const name of ["epoch", "num_updates", "admin_epoch"]) cib.set(name, "1");
  writeInput({ folder, kind: "input", number: 0, next: 1, text: printXml(cib), nowMs: TIME.nowMs });
  const [input, graph] = [join(folder, "pe-input-0.zst"), join(folder, "graph.xml")];
  expect(await main(["--output-as=none", "-x", input, "-G", graph, ...words])).toBe(0);
  return readFileSync(graph, "utf8");
}

/** Only muster's rules restart `fs`, which needs a promoted disk that is restarted for its base. */
function failedBase(version: string): Element {
  return paperCluster({
    properties: `stonith-enabled=false dc-version=${version}`,
    node: () => pairs("instance_attributes", "master-disk=5"),
    resources: `<clone id="bases">${service("base")}</clone>${service("fs")}
      <clone id="disks">${meta("promotable=true interleave=true")}${promotableService("disk")}</clone>`,
    constraints: `<rsc_order id="o1" first="bases" then="disks"/>
      <rsc_colocation id="c" rsc="fs" with-rsc="disks" with-rsc-role="Promoted" score="INFINITY"/>
      <rsc_order id="o2" first="disks" first-action="promote" then="fs" then-action="start"/>`,
    event: (copy) => {
      for (const base of copy.settle().resourcesById.get("bases")!.children)
        copy.failResource(base);
    },
  });
}

test.each([
  ["3.0.0-muster", [], true],
  ["3.0.0-muster", ["--rules=pacemaker"], false],
  ["3.0.0-d8340737c4", [], false],
  ["3.0.0-d8340737c4", ["--rules", "muster"], true],
])("dc-version %s with options %j", async (version, words, restarts) => {
  expect((await graphOf(failedBase(version), ...words)).includes("fs_stop_0")).toBe(restarts);
});

test("a saved input is decided for the moment at which it was saved", async () => {
  const constraints = `<rsc_location id="l" rsc="a"><rule id="r" score="-INFINITY">
    <date_expression id="d" operation="in_range" start="2027-01-15 07:59:00Z" end="2027-01-15 08:01:00Z"/>
    </rule></rsc_location>`;
  const cib = paperCluster({ resources: service("a"), constraints });
  expect(await graphOf(cib)).not.toContain("a_start_0");
});

test.each([
  ["new", true],
  ["****", false],
])("a private parameter that is now %s", async (value, restarts) => {
  const resources = service("a", pairs("instance_attributes", "password=old"));
  const cib = paperCluster({
    resources,
    properties: "stonith-enabled=false dc-version=3.0.0-muster",
  });
  for (const op of cib.descendants("lrm_rsc_op"))
    if (op.get("interval") === "0")
      op.set("op-secure-params", " password ").set(
        "op-secure-digest",
        "f2317cad3d54cec5d7d7aa7d0bf35cf8",
      );
  cib.byId("a", "primitive")!.descendants("nvpair")[0]!.set("value", value);
  expect((await graphOf(cib)).includes("a_stop_0")).toBe(restarts);
});
