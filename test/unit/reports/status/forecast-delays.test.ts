import { expect, test } from "bun:test";
import { whatIf } from "../../../../internal/administration/pcs/mod.ts";
import { paperCluster, service, TIME } from "../../../harness/paper-cluster.ts";

const LATE = '<operations><op id="s" name="start" interval="0" start-delay="90s"/>';

test.each([
  ["start-delay", service("a").replace("<operations>", LATE), ""],
  ["transition-delay", service("a"), "transition-delay=90s"],
])("%s counts towards an outage", async (_, resources, more) => {
  const cib = paperCluster({ resources, properties: `stonith-enabled=false ${more}` });
  const forecast = await whatIf(cib, { kind: "resource-fails", resource: "a" }, TIME);
  if (!forecast.ok) throw new Error(forecast.error);
  expect(forecast.value.outages[0]?.duration).toEqual({ expectedMs: 90_000, longestMs: 130_000 });
});
