import { expect, test } from "bun:test";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import {
  CLUSTER_OPTIONS,
  ClusterProperties,
  findClusterOption,
  propertiesOf,
} from "../../../../internal/foundations/cib/mod.ts";
import { parseXml } from "../../../../internal/foundations/xml/mod.ts";

const read = (path: string): string =>
  readFileSync(join(import.meta.dir, "../../../..", path), "utf8");
/** The options that have an effect, by the test that shows it. */
const TESTED = {
  "simulator/tests/operations/options.test.ts": `dc-version cluster-infrastructure dc-deadtime cluster-recheck-interval
    fence-reaction shutdown-escalation join-integration-timeout
    transition-delay shutdown-lock shutdown-lock-limit have-watchdog
    stonith-max-attempts startup-fencing`,
  "unit/engine/fencer/configuration.test.ts": `cluster-name`,
  "simulator/tests/fencing/no-quorum-fence.test.ts": `no-quorum-policy`,
  "unit/foundations/cib/acl.test.ts": `enable-acl`,
  "unit/engine/scheduler/options.test.ts": `symmetric-cluster maintenance-mode start-failure-is-fatal
    enable-startup-probes stonith-enabled stonith-action stonith-timeout
    concurrent-fencing cluster-delay batch-limit migration-limit
    stop-all-resources stop-orphan-resources stop-orphan-actions
    node-health-strategy node-health-base node-health-green
    node-health-yellow node-health-red`,
  "unit/engine/fencer/watchdog.test.ts": `stonith-watchdog-timeout`,
  "simulator/tests/fencing/watchdog-lease.test.ts": `watchdog-lease`,
  "simulator/tests/operations/independent-recovery.test.ts": `independent-recovery`,
  "simulator/tests/membership/stateless.test.ts": `stateless`,
  "simulator/tests/fencing/even-split.test.ts": `priority-fencing-delay`,
  "simulator/tests/membership/members.test.ts": `node-pending-timeout`,
  "simulator/tests/operations/job-limits.test.ts": `load-threshold node-action-limit`,
  "unit/host/scheduler-inputs.test.ts": `pe-error-series-max pe-input-series-max`,
  "scenarios/scheduler/nodes-tie-in-a-copied-table/cluster.xml": `placement-strategy`,
};

test.each(CLUSTER_OPTIONS.map(({ name }) => name))("%s has a test, or no effect", (name) => {
  const file = Object.entries(TESTED).find(([, names]) => names.split(/\s+/).includes(name))?.[0];
  expect(file === undefined).toBe(findClusterOption(name)!.noEffect !== undefined);
  if (file !== undefined) expect(read(`test/${file}`)).toContain(name);
  expect(new ClusterProperties().get(name)).not.toBeNull();
});

test("a wrong value is the default and is told; an old name or word still counts", () => {
  const written = { "dc-deadtime": "soon", stonith_enabled: "No", "stonith-action": "poweroff" };
  const properties = new ClusterProperties(new Map(Object.entries(written)));
  expect(properties.get("dc-deadtime")).toBe(20_000);
  expect(properties.get("stonith-enabled")).toBe(false);
  expect(properties.get("stonith-action")).toBe("off");
  expect(properties.faults()).toEqual([expect.stringContaining("'dc-deadtime' because 'soon'")]);
});

test("a set with a rule counts during its local hours", () => {
  const parsed = parseXml(`<cib><configuration><crm_config><cluster_property_set id="s">
    <rule id="r"><date_expression id="d" operation="date_spec"><date_spec id="h" hours="8"/>
    </date_expression></rule><nvpair id="p" name="transition-delay" value="PT5S"/>
    </cluster_property_set></crm_config></configuration></cib>`);
  if (!parsed.ok) throw new Error(parsed.error.message);
  const delayAt = (offset: number): number =>
    propertiesOf({ cib: parsed.value, nowMs: 0, timeZone: () => ({ offset, name: "" }) }).get(
      "transition-delay",
    );
  expect([0, 8 * 3600].map(delayAt)).toEqual([0, 5_000]);
});

test.each([
  ["stonith-max-attempts", "0"],
  ["cluster-ipc-limit", "-1"],
])("%s=%s is invalid", (name, value) => {
  expect(new ClusterProperties(new Map([[name, value]])).faults()).toHaveLength(1);
});
