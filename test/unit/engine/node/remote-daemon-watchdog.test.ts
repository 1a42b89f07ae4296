import { expect, test } from "bun:test";
import {
  DaemonWatchdog,
  LEASE_INTERVAL_MS,
} from "../../../../internal/engine/node/remote/daemon-watchdog.ts";
import { Stage } from "../sbd/stage.ts";

/** A remote daemon that got no lease, as from the survivor of two nodes. */
function withoutLease(earlierReport: Stage["cluster"]): Stage {
  const stage = new Stage(1).start().run(4);
  stage.cluster = earlierReport;
  const daemon = new DaemonWatchdog({ timeoutMs: 5_000, disks: 1, required: false }, (effect) => {
    stage.cluster = { ...effect.report, silentSinceMs: stage.queue.nowMs - effect.ageMs };
  });
  const due = (): void => {
    daemon.due(stage.queue.nowMs, false);
    stage.queue.after(LEASE_INTERVAL_MS, due);
  };
  due();
  return stage.run(20);
}

test("the orderly stop of the last daemon does not keep a node alive without its disks", () => {
  const stage = withoutLease({ state: "left" });
  expect(stage.reset).toBeNull();
  stage.disks[0]!.setPath("node1", { state: "fails" });
  const sent = stage.send("reset");
  expect(stage.run(30).reset?.atMs).toBeLessThan(sent.atMs);
});

test("the watchdog is not disarmed under a daemon that has not stopped in order", () => {
  const stage = withoutLease(null);
  stage.watcher.stop();
  expect(stage.armed).toBe(true);
});
