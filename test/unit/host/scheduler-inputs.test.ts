import { expect, test } from "bun:test";
import { ClusterProperties } from "../../../internal/foundations/cib/mod.ts";
import { SchedulerInputs } from "../../../internal/host/engine/scheduler-inputs.ts";

test.each([
  ["pe-input-series-max", "2", "input", [0, 1, 0]],
  ["pe-input-series-max", "0", "input", []],
  ["pe-error-series-max", "-1", "error", [0, 1, 2]],
] as const)("%s=%s numbers the inputs", (name, value, kind, numbers) => {
  const written: number[] = [];
  const inputs = new SchedulerInputs("/nonexistent", async ({ number }) => {
    written.push(number);
  });
  const kept = new ClusterProperties(new Map([[name, value]])).get(name);
  for (let run = 0; run < 3; run++) inputs.save(kind, "<cib/>", 0, kept);
  expect(written).toEqual([...numbers]);
});
