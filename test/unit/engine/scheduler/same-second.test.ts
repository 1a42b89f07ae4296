import { expect, test } from "bun:test";
import { type Rules, schedule } from "../../../../internal/engine/scheduler/mod.ts";
import { paperCluster, service, TIME } from "../../../harness/paper-cluster.ts";

/** Whether a monitor's failure is noticed, for each order of its entry and of the success in the same second. */
function failureNoticed(rules: Rules): boolean[] {
  return [true, false].map((failureFirst) => {
    const cib = paperCluster({ resources: service("a") });
    const success = cib.byId("a_monitor_10000")!;
    const history = success.parent!;
    history.append(success.clone().set("id", "a_last_failure_0").set("rc-code", "7"));
    if (failureFirst) {
      success.remove();
      history.append(success);
    }
    return schedule(cib, { ...TIME, rules }).working.resourcesById.get("a")!.failed;
  });
}

test("a monitor that succeeds and fails within one second has failed", () => {
  expect(failureNoticed("muster")).toEqual([true, true]);
  expect(failureNoticed("pacemaker")).toContain(false);
});
