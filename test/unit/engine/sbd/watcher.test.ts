import { describe, expect, test } from "bun:test";
import { DEFAULT_TIMEOUTS } from "../../../../internal/engine/sbd/mod.ts";
import { SharedDisk } from "../../../simulator/world/shared-disks.ts";
import { Stage } from "./stage.ts";

const running = (disks: number, variables = {}) => new Stage(disks).start(variables).run(4);
const lose = (stage: Stage, count: number, state: "fails" | "hangs" = "fails", node = "node1") => {
  for (const disk of stage.disks.slice(0, count)) disk.setPath(node, { state });
};

describe("who survives", () => {
  test.each<[number, number, Stage["cluster"], boolean]>([
    [1, 0, { state: "unwell" }, true],
    [1, 0, { silentSinceMs: 0 }, true],
    [1, 0, { state: "fenced" }, false],
    [1, 0, { state: "unwell", required: true }, false],
    [1, 1, {}, true],
    [1, 1, { state: "left", silentSinceMs: 0 }, true],
    [1, 1, { replacesDisks: false }, false],
    [1, 1, { state: "unwell" }, false],
    [1, 1, { silentSinceMs: 0 }, false],
    [1, 1, null, false],
    [2, 1, null, true],
    [2, 2, null, false],
    [3, 1, null, true],
    [3, 2, null, false],
    [3, 3, {}, true],
    [0, 0, null, true],
    [0, 0, {}, true],
    [0, 0, { state: "unwell" }, false],
    [0, 0, { silentSinceMs: 0 }, false],
  ])("%i disks, %i lost, cluster %j: %p", (disks, lost, cluster, survives) => {
    for (const how of ["fails", "hangs"] as const) {
      const stage = running(disks);
      expect(stage.armed).toBe(true);
      stage.cluster = cluster;
      lose(stage, lost, how);
      expect(stage.run(60).reset === null).toBe(survives);
    }
  });

  test("with SBD_PACEMAKER=no, quorum does not make up for the disks", () => {
    const stage = running(1, { SBD_PACEMAKER: "no", SBD_TIMEOUT_ACTION: "noflush,off" });
    stage.cluster = {};
    lose(stage, 1);
    expect(stage.run(20).reset?.action).toBe("off");
  });

  test("without disks, the reset comes one timeout after the engine's last report", () => {
    const stage = running(0);
    stage.cluster = { silentSinceMs: 4_000 };
    expect(stage.run(20).reset?.atMs).toBe(9_000);
  });

  test("a disk that hangs never delays the feeding", () => {
    const stage = running(3);
    lose(stage, 1, "hangs");
    expect(stage.run(60).status?.longestGapMs).toBe(250);
    expect(stage.status?.disks.map(({ state }) => state)).toEqual(["lost", "ok", "ok"]);
  });

  test("a short outage of the only disk costs nothing", () => {
    const stage = running(1);
    lose(stage, 1);
    stage.run(6).disks[0]!.setPath("node1");
    expect(stage.run(30).reset).toBeNull();
    expect(stage.log).toContain("SBD disk /dev/d0 is healthy again");
  });

  test("a slow disk is reported, and keeps the node alive", () => {
    const stage = running(1);
    stage.disks[0]!.setPath("node1", { latencyMs: 1_600 });
    expect(stage.run(60).reset).toBeNull();
    expect(stage.log).toContain("SBD disk /dev/d0 is slow: 3200 ms");
  });
});

describe("messages", () => {
  test.each(["reset", "off", "crashdump"] as const)("%s is obeyed within a loop", (message) => {
    const stage = running(3);
    const sent = stage.send(message);
    expect(stage.run(1.1).reset?.action).toBe(message);
    expect(stage.log.at(-1)).toContain(`poison pill: message '${message}' from node2`);
    stage.run(10);
    expect(sent).toMatchObject({ delivered: true, atMs: 14_006 });
  });

  test("a node that cannot read its pill is down before the sender says so", () => {
    const tight = { ...DEFAULT_TIMEOUTS, watchdog: 20, msgwait: 10 };
    for (const timeouts of [DEFAULT_TIMEOUTS, tight, { ...tight, loop: 7 }]) {
      for (const latencyMs of [2, 900, 2_500, 6_000, 30_000]) {
        for (let afterMs = 0; afterMs < 8_000; afterMs += 370) {
          const stage = new Stage(1, timeouts).start().run(4);
          stage.disks[0]!.setPath("node1", { latencyMs });
          lose(stage.run(afterMs / 1000), 1, "hangs");
          const sent = stage.send("reset");
          expect(stage.run(60).reset!.atMs).toBeLessThan(sent.atMs - 500);
        }
      }
    }
  });

  test("the sender also waits for a node that learns late of its lost quorum", () => {
    const stage = running(1);
    const sent = stage.send("reset", "node1", 36_000);
    stage.run(60);
    expect(sent.atMs).toBe(46_006);
  });

  test.each([
    [1, 1, false],
    [2, 1, false],
    [3, 1, true],
    [3, 2, false],
  ])("of %i disks the sender has lost %i: delivered %p", (disks, lost, delivered) => {
    for (const how of ["fails", "hangs"] as const) {
      const stage = running(disks);
      lose(stage, lost, how, "node2");
      const sent = stage.send("reset");
      stage.run(20);
      expect([sent.delivered, sent.failures.length]).toEqual([delivered, lost]);
    }
  });

  test("a node without a slot cannot be fenced, and names ignore case", () => {
    const stage = running(1);
    const [unknown, known] = [stage.send("reset", "node9"), stage.send("test", "NODE1")];
    stage.run(3);
    expect(unknown.failures[0]).toStartWith("/dev/d0 has no slot for node9");
    expect([unknown.delivered, known.delivered, stage.reset]).toEqual([false, true, null]);
    expect(stage.log).toContain("Received a test message from node2 on /dev/d0");
  });

  test("exit ends the watcher and disarms, and does not end the next one", () => {
    const stage = running(1);
    stage.send("exit");
    expect(stage.run(2)).toMatchObject({ armed: false, status: null, ended: { failure: null } });
    expect(stage.start().run(4)).toMatchObject({ armed: true, ended: null });
  });
});

describe("the start", () => {
  const fenced = () => {
    const stage = running(3);
    stage.send("reset");
    return stage.run(11);
  };

  test("wipes the pill of the last fencing", () => {
    expect(fenced().boot().run(30)).toMatchObject({ ready: true, reset: null });
  });

  test.each([1, 2, 3])(
    "on %i disks comes only after the pill's sender has reported success",
    (disks) => {
      const stage = new Stage(disks, { ...DEFAULT_TIMEOUTS, watchdog: 90, msgwait: 180 })
        .start()
        .run(4);
      const sent = stage.send("reset");
      expect(stage.run(2).boot().run(177.9)).toMatchObject({ ready: false, ended: null });
      expect([stage.run(4).ready, sent.delivered]).toEqual([true, true]);
    },
  );

  test("is refused after a fencing if SBD_STARTMODE is clean, until the pill is cleared", () => {
    const stage = fenced().boot({ SBD_STARTMODE: "clean" }).run(5);
    expect(stage.ended?.failure).toContain("run 'sbd message node1 clear'");
    expect(stage.armed).toBe(false);
    stage.send("clear");
    expect(stage.run(1).boot({ SBD_STARTMODE: "clean" }).run(5).ready).toBe(true);
  });

  test("an old pill on a disk that comes late resets nobody, and that disk counts only later", () => {
    const stage = fenced();
    lose(stage, 1);
    stage.boot().run(30).disks[0]!.setPath("node1");
    expect(stage.run(5).status?.disks[0]?.state).toBe("lost");
    expect(stage.run(10).status?.disks[0]?.state).toBe("ok");
    expect(stage.reset).toBeNull();
  });

  test.each([
    [1, "yes", 12],
    [0, "yes", 10],
    [0, "30", 30],
  ])("with %i disks and SBD_DELAY_START=%s takes %i s", (disks, delay, seconds) => {
    const stage = new Stage(disks).start({ SBD_DELAY_START: delay });
    expect(stage.run(seconds - 0.5).armed).toBe(false);
    expect(stage.run(1).ready).toBe(true);
  });

  test("on a foreign disk fails, arms nothing and writes nothing", () => {
    const stage = new Stage(1, null);
    stage.disks[0]!.bytes.fill(7);
    const sent = stage.start().send("reset");
    expect(stage.run(121).ended?.failure).toContain("/dev/d0 has no SBD header. Check the path");
    expect([stage.armed, sent.delivered]).toEqual([false, false]);
    expect(stage.disks[0]!.bytes.every((byte) => byte === 7)).toBe(true);
  });

  test.each([
    [1, 7, false, true],
    [1, 8, false, false],
    [1, 60, false, false],
    [1, 60, true, true],
    [0, 60, false, true],
  ])("with %i disks, a device that takes %i s and -T %p: %p", (disks, seconds, keeps, starts) => {
    const stage = new Stage(disks);
    stage.deviceTimeoutMs = 1000 * seconds;
    stage.options = { keepDeviceTimeout: keeps };
    const { ready, armed, reset } = stage.start().run(8);
    expect([ready, armed, reset]).toEqual([starts, starts, null]);
    if (!starts) expect(stage.ended?.failure).toContain(`watchdog-timeout=${seconds}`);
  });

  test("does not count a disk with other timeouts", () => {
    const stage = new Stage(3);
    stage.disks[2] = new SharedDisk(stage.queue, { ...DEFAULT_TIMEOUTS, msgwait: 11 });
    expect(stage.start().run(8).status?.disks[2]?.problem).toStartWith("has different timeouts");
  });
});

describe("a watcher that follows one that crashed", () => {
  test("obeys a pill that the last one did not see", () => {
    const stage = running(1);
    lose(stage, 1);
    stage.send("reset");
    stage.run(0.5).disks[0]!.setPath("node1");
    expect(stage.start().run(0.1).reset?.action).toBe("reset");
  });

  test("wins the node no time", () => {
    const stage = running(1);
    lose(stage, 1);
    expect(stage.run(6).start().run(10).reset!.atMs).toBeLessThanOrEqual(13_000);
  });

  test("goes on feeding without SBD_DELAY_START", () => {
    const stage = running(1).start({ SBD_DELAY_START: "60" });
    expect(stage.run(30)).toMatchObject({ ready: true, reset: null });
  });
});

describe("SIGTERM", () => {
  test("waits for the cluster to stop, and then disarms", () => {
    const stage = running(1);
    stage.cluster = {};
    stage.watcher.stop();
    expect(stage.run(20)).toMatchObject({ armed: true, ended: null, reset: null });
    stage.cluster = { state: "left" };
    expect(stage.run(1)).toMatchObject({ armed: false, status: null, ended: { failure: null } });
  });

  test("leaves the watchdog armed after an engine that died", () => {
    const stage = running(1);
    stage.cluster = { silentSinceMs: 0 };
    stage.watcher.stop();
    expect(stage).toMatchObject({ armed: true, status: { phase: "watching" }, ended: {} });
  });
});
