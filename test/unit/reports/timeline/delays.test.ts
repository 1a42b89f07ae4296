/** An outage says what held the recovery up. */
import { expect, test } from "bun:test";
import type { Outage } from "../../../../internal/reports/timeline/types.ts";
import { BEGIN_MS, operation, records, type Said, timeline } from "./records.ts";

interface Version {
  properties?: string;
  node?: string;
  device?: string;
  constraints?: string;
}

const DC = "pacemaker-controld.9";
const LOST: Said = [25, "Lost b: node is gone"];
const RECOVERED: Said[] = [
  [41, `reboot of b by a for ${DC} succeeded`],
  operation(42, "db_start_0", "a"),
];
const pair = (name: string, value: string): string =>
  `<nvpair id="${name}" name="${name}" value="${value}"/>`;

/** A version is made every 20 seconds. */
function outageOf(versions: Version[], ...said: Said[]): Outage {
  const history = versions.map(
    ({ properties = "", node = "", device = "", constraints = "" }, i) => ({
      file: `cib-${i}.raw`,
      savedMs: BEGIN_MS + i * 20_000,
      xml: `<cib epoch="${i}" update-user="ann" update-origin="a"><configuration>
      <crm_config><cluster_property_set id="p">${properties}</cluster_property_set></crm_config>
      <nodes><node id="2" uname="b"><instance_attributes id="n">${node}</instance_attributes></node></nodes>
      <resources><primitive id="db"/><primitive id="fs"/>
      <primitive id="f" class="stonith"><meta_attributes id="m">${device}</meta_attributes></primitive></resources>
      <constraints>${constraints}</constraints></configuration></cib>`,
    }),
  );
  const { outages } = timeline({
    ...records("a", [operation(1, "db_start_0", "b"), ...said]),
    history,
  });
  return outages.find(({ absences }) => absences.some(({ service }) => service === "db"))!;
}

test.each<[string, string, Version]>([
  ["the cluster", "turned maintenance mode off", { properties: pair("maintenance-mode", "true") }],
  ["b", "took b out of maintenance", { node: pair("maintenance", "on") }],
])("the maintenance of %s is named, and who ended it", (what, ending, held) => {
  expect(outageOf([{}, held, {}], LOST, ...RECOVERED).response).toEqual([
    `${what} was in maintenance`,
    `ann on a ${ending}`,
    "fencing (reboot) of b succeeded",
  ]);
  expect(outageOf([held, {}, {}], LOST, ...RECOVERED).response).toHaveLength(1);
});

test("a fencing without a device names the disabled one, and who enabled it", () => {
  const versions = [{}, { device: pair("target-role", "Stopped") }, {}];
  const failed: Said[] = [
    [26, "No fence device can reboot b"],
    [26, `reboot of b for ${DC} failed`],
  ];
  expect(outageOf(versions, LOST, ...failed, ...RECOVERED).response).toEqual([
    "fencing (reboot) of b failed: no fence device can do it (disabled: f)",
    "ann on a enabled f",
    "fencing (reboot) of b succeeded",
  ]);
  expect(outageOf(versions, LOST, ...RECOVERED).response).toHaveLength(1);
});

test("the failed stop of what a service needs is named, and that of another is not", () => {
  const tied = { constraints: '<rsc_colocation id="c" rsc="db" with-rsc="fs"/>' };
  const said = [
    operation(2, "fs_start_0", "b"),
    operation(5, "db_stop_0", "b"),
    operation(6, "fs_stop_0", "b", "began"),
    operation(8, "fs_stop_0", "b", "failed: Timed out"),
    operation(14, "fs_monitor_0", "b"),
    operation(15, "db_start_0", "b"),
  ];
  const { response, remedy } = outageOf([tied, {}], ...said);
  expect(response).toEqual(["the stop of fs on b failed: Timed out"]);
  expect(remedy.join()).toContain("repair what made fs fail");
  expect(outageOf([{}, tied], ...said).response).toEqual([]);
});
