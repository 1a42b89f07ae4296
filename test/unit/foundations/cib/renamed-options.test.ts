/** The properties that Pacemaker 3.0.2 renamed, and CIBs of its feature set. */
import { expect, test } from "bun:test";
import { bootstrapChanges } from "../../../../internal/engine/controller/bootstrap.ts";
import { ClusterProperties } from "../../../../internal/foundations/cib/mod.ts";
import { Element } from "../../../../internal/foundations/xml/mod.ts";

const properties = (written: Record<string, string>) =>
  new ClusterProperties(new Map(Object.entries(written)));

test.each([
  ["stonith-enabled", "fencing-enabled", "false", "true"],
  ["stonith-action", "fencing-action", "off", "reboot"],
  ["stonith-timeout", "fencing-timeout", "90s", "30s"],
  ["stonith-watchdog-timeout", "fencing-watchdog-timeout", "10s", "20s"],
  ["stonith-max-attempts", "fencing-max-attempts", "3", "5"],
  ["fence-reaction", "fencing-reaction", "panic", "stop"],
  ["stop-orphan-resources", "stop-removed-resources", "false", "true"],
  ["stop-orphan-actions", "cancel-removed-actions", "false", "true"],
] as const)("%s is also called %s, and the new name wins", (older, newer, value, other) => {
  expect(properties({ [newer]: value }).text(older)).toBe(value);
  expect(properties({ [older]: other, [newer]: value }).text(older)).toBe(value);
  expect(properties({ [newer]: other, [older]: value }).text(older)).toBe(other);
});

test("an invalid value under the new name means the default, not the older name's value", () => {
  const both = properties({ "fencing-enabled": "perhaps", "stonith-enabled": "false" });
  expect(both.get("stonith-enabled")).toBe(true);
  expect(both.faults()).toEqual([
    "Using default value for cluster option 'fencing-enabled' because 'perhaps' is invalid",
  ]);
});

test.each([
  ["3.9.0", "3.20.0"],
  ["3.20.5", null],
  ["3.21.0", null],
])("a new DC changes feature set %s to %s", (before, after) => {
  const options = { haveWatchdog: false, dcVersion: "", clusterName: "", configured: [] } as never;
  const cib = new Element("cib", { crm_feature_set: before });
  expect(bootstrapChanges(cib, options, "1", true)[0]!.input!.get("crm_feature_set")).toBe(after);
});
