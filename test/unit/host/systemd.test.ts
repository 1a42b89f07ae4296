import { afterEach, beforeEach, expect, test } from "bun:test";
import {
  existsSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  renameSync,
  rmSync,
  writeFileSync,
} from "node:fs";
import type { UnitHost } from "../../../internal/host/agents/agent-runner.ts";
import { systemdUnits } from "../../../internal/host/systemd/systemd.ts";
import { EarlyDeaths } from "../../../internal/host/systemd/systemd-starts.ts";
import { UnitJobs } from "../../../internal/host/systemd/unit-jobs.ts";
import { FakeSystemd, type Trouble } from "../../harness/fake-systemd.ts";
import { scratch } from "../../harness/scratch.ts";

const NO_REPLY = "org.freedesktop.DBus.Error.NoReply";
const DISK_FULL: Trouble[] = Array(9).fill("org.freedesktop.systemd1.DiskFull");

const at = scratch();
let systemd: FakeSystemd;
let units: UnitHost;
let logged: string[];

function open(): UnitHost {
  const paths = { bus: at("bus"), direct: at("direct"), units: at("units"), parked: at("parked") };
  return systemdUnits({ write: (level) => logged.push(level) }, paths);
}

beforeEach(() => {
  mkdirSync(at("units"));
  systemd = new FakeSystemd(at("bus"));
  logged = [];
  units = open();
});
afterEach(async () => {
  await units.close();
  systemd.stop();
});

/** The OCF code, or how it ended without one. */
function run(
  operation: "start" | "stop" | "status" | "inspect",
  timeoutMs = 60_000,
  unit = "a.service",
): Promise<number | string> {
  const job = { type: "run-unit", run: "", unit, operation, timeoutMs } as const;
  return new Promise((resolve) =>
    units.run(job, ({ outcome, code }) => resolve(outcome === "exited" ? code : outcome)),
  );
}

const hasDropIn = (): boolean => existsSync(at("units/a.service.d/zz-pacemaker.conf"));

test.each(["AUTH", "Hello", "Subscribe", "LoadUnit", "Get", "Reload", "StartUnit", "StopUnit"])(
  "systemd goes away at %s",
  async (member) => {
    systemd.troubles[member] = ["hang-up", NO_REPLY];
    expect([
      await run("start"),
      await run("status"),
      await run("stop"),
      await run("status"),
    ]).toEqual([0, 0, 0, 7]);
    expect(systemd.troubles[member]).toEqual([]);
  },
);

test("an inspection finds what the stop of a unit, or of one of its parts, has left", async () => {
  expect([await run("start"), await run("inspect"), await run("stop")]).toEqual([0, 0, 0]);
  expect(await run("inspect")).toBe(7);
  systemd.parts = { "a.service ConsistsOf": ["part.service"] };
  for (const unit of ["a.service", "part.service"]) {
    systemd.populated = [unit];
    expect([await run("status"), await run("inspect")]).toEqual([7, "failed"]);
  }
});

test("without a bus systemd is asked directly", async () => {
  renameSync(at("bus"), at("direct"));
  expect(await run("start")).toBe(0);
  expect(systemd.calls).not.toContain("Hello");
});

test("a start that timed out is not sent later; without systemd nothing is waited for", async () => {
  renameSync(at("bus"), at("away"));
  expect(await run("start", 50)).toBe("timeout");
  rmSync(at("units"), { recursive: true });
  expect(await run("status")).toBe("failed");
  renameSync(at("away"), at("bus"));
  expect(await run("stop")).toBe(0);
  expect(systemd.calls).not.toContain("StartUnit");
});

test("systemd's own refusal is a failure", async () => {
  systemd.troubles["StartUnit"] = ["org.freedesktop.systemd1.UnitMasked"];
  expect(await run("start")).toBe("failed");
});

test("a unit is not called missing when one that it requires is", async () => {
  systemd.troubles["StartUnit"] = ["org.freedesktop.systemd1.NoSuchUnit"];
  const job = { type: "run-unit", run: "", unit: "a.service", operation: "start" } as const;
  const outcome = await new Promise((resolve) => units.run({ ...job, timeoutMs: 60_000 }, resolve));
  expect(outcome).toMatchObject({ errno: "ENOENT", error: expect.stringContaining("NoSuchUnit") });
});

test.each([
  ["inactive", 0],
  ["active", 1],
])("the stop of a unit that systemd cannot load, and that is %s", async (state, code) => {
  systemd.state = state;
  systemd.troubles["StopUnit"] = ["org.freedesktop.systemd1.NoSuchUnit"];
  expect(await run("stop")).toBe(code);
});

test("a refused reload is a warning, and holds up no stop of the node", async () => {
  systemd.troubles["Reload"] = [...DISK_FULL];
  expect([await run("start"), logged]).toEqual([0, ["warning"]]);
  systemd.ownState = "deactivating";
  expect([await run("stop"), systemd.state]).toEqual([0, "inactive"]);
});

test("so is a drop-in that cannot be written", async () => {
  writeFileSync(at("units/a.service.d"), "");
  expect([await run("start"), logged]).toEqual([0, ["warning"]]);
});

test.each([
  ["refreshing", 0],
  ["reloading", 0],
  ["failed", 7],
  ["maintenance", 7],
])("a unit that is %s", async (state, code) => {
  systemd.state = state;
  expect(await run("status")).toBe(code);
});

test("the drop-in is gone when the stop returns", async () => {
  await run("start");
  expect(hasDropIn()).toBe(true);
  await run("stop");
  expect([hasDropIn(), systemd.calls.at(-1)]).toEqual([false, "Reload"]);
});

test.each(["active", "failed"])(
  "it goes with the engine; the next finds the unit %s",
  async (state) => {
    await run("start");
    await units.close();
    expect(hasDropIn()).toBe(false);
    systemd.state = state;
    units = open();
    await run("status");
    expect(hasDropIn()).toBe(state === "active");
  },
);

test("a unit whose start waits for another is not taken for stopped", async () => {
  systemd.startWaits = 2;
  expect(await run("status")).toBe(0);
});

test("a unit that dies right after each start fails the second", async () => {
  systemd.dies = true;
  expect([await run("start"), await run("status"), await run("stop")]).toEqual([0, 7, 0]);
  expect(await run("start")).toBe(1);
  systemd.dies = false;
  expect([await run("stop"), await run("start")]).toEqual([0, 0]);
}, 60_000);

test("only an early death makes a unit suspect", () => {
  let nowMs = 0;
  const deaths = new EarlyDeaths(() => nowMs);
  const units = ["early", "late", "stopped"];
  for (const unit of units) deaths.started(unit);
  deaths.stopped("stopped");
  deaths.changed("early");
  nowMs = 10_000;
  deaths.changed("late");
  for (const unit of units) deaths.foundDown(unit);
  expect(units.filter((unit) => deaths.has(unit))).toEqual(["early"]);
});

test("a unit that is ordered after the cluster is stopped when the machine shuts down", async () => {
  await run("start");
  systemd.ownState = "deactivating";
  systemd.troubles["Reload"] = [...DISK_FULL];
  systemd.troubles["StopUnit"] = ["org.freedesktop.systemd1.TransactionOrderIsCyclic"];
  expect([await run("stop"), systemd.state]).toEqual([0, "inactive"]);
});

const isOrdered = (): boolean =>
  readFileSync(at("units/a.service.d/zz-pacemaker.conf"), "utf8").includes("Before=");

function orderAfterCluster(unit: string): void {
  systemd.before = {
    "pacemaker-resources.target": ["shutdown.target", "pacemaker.service"],
    "pacemaker.service": ["multi-user.target"],
    "multi-user.target": ["graphical.target", unit],
    [unit]: ["pacemaker-resources.target"],
  };
}

test.each([
  ["a.service", false],
  ["other.service", true],
])("the drop-in closes no cycle when %s comes after the cluster", async (unit, ordered) => {
  orderAfterCluster(unit);
  expect([await run("start"), isOrdered()]).toEqual([0, ordered]);
  await units.close();
  units = open();
  expect([await run("status"), isOrdered()]).toEqual([0, ordered]);
});

test("a unit that a shutdown stops ahead of the cluster has not failed", async () => {
  orderAfterCluster("a.service");
  await run("start");
  systemd.state = "inactive";
  expect(await run("status")).toBe(7);
  systemd.shutsDown = true;
  systemd.troubles["Reload"] = [...DISK_FULL];
  expect([await run("status"), await run("stop"), await run("status")]).toEqual([0, 0, 7]);
});

test("a stop does not wait for a shutdown to reach the cluster", async () => {
  await run("start");
  systemd.shutsDown = true;
  systemd.troubles["Reload"] = [...DISK_FULL];
  expect([await run("stop"), systemd.state]).toEqual([0, "inactive"]);
});

test("nor for a unit that the shutdown stops first, and the cluster later", async () => {
  await run("start");
  systemd.shutsDown = true;
  expect([await run("stop", 8000), systemd.state]).toEqual([0, "inactive"]);
}, 30_000);

test.each([
  ["ConsistsOf", "deactivating"],
  ["BoundBy", "active"],
])("a stop is not over while a part (%s) is %s", async (relation, state) => {
  await run("start");
  systemd.parts = {
    "a.service ConsistsOf": ["all.target"],
    [`all.target ${relation}`]: ["a@main.service", "a.service"],
  };
  systemd.stopping = { "a@main.service": state };
  expect(await run("stop", 700)).toBe("timeout");
  const stop = run("stop");
  await Bun.sleep(300);
  systemd.stopping = {};
  expect(await stop).toBe(0);
});

test.each([
  ["active", 0],
  ["deactivating", "timeout"],
])("the cluster stops, and a part is %s", async (state, end) => {
  await run("start");
  systemd.ownState = "deactivating";
  systemd.troubles["Reload"] = [...DISK_FULL];
  systemd.parts = { "a.service ConsistsOf": ["a@main.service"] };
  systemd.stopping = { "a@main.service": state };
  expect(await run("stop", 3000)).toBe(end);
});

test("a stop takes along the socket that the service brings up, and no other", async () => {
  await run("start");
  systemd.parts = {
    "a.service TriggeredBy": ["a.socket", "foreign.socket"],
    "a.service Requires": ["a.socket", "sysinit.target"],
  };
  expect(await run("stop")).toBe(0);
  expect(systemd.stopped).toEqual(["a.socket", "a.service"]);
});

test("the stop of a timer waits for its job, and stops one that takes too long", async () => {
  systemd.parts = { "a.timer Triggers": ["job.service"] };
  systemd.populated = ["job.service"];
  const patient = run("stop", 600_000, "a.timer");
  while (systemd.calls.filter((member) => member === "GetUnitProcesses").length < 3)
    await Bun.sleep(50);
  expect(systemd.stopped).toEqual(["a.timer"]);
  systemd.populated = [];
  expect(await patient).toBe(0);
  systemd.populated = ["job.service"];
  expect(await run("inspect", 60_000, "a.timer")).toBe("failed");
  systemd.stopped.length = 0;
  expect([await run("stop", 4_000, "a.timer"), systemd.stopped]).toEqual([
    0,
    ["a.timer", "job.service"],
  ]);
});

test("a socket's server is stopped without a wait, unless it is a resource itself", async () => {
  await run("start");
  systemd.parts = { "a.socket Triggers": ["a.service", "b.service"] };
  systemd.populated = ["a.service", "b.service"];
  expect([await run("stop", 600_000, "a.socket"), systemd.stopped]).toEqual([
    0,
    ["a.socket", "b.service"],
  ]);
});

test("a timer does not make up for the runs of other nodes, and its job is reported while it runs here", async () => {
  const news: unknown[] = [];
  units.watch((each) => news.push(each.type === "unit-job" && each.job));
  systemd.parts = { "a.timer Triggers": ["job.service"] };
  await run("start", 60_000, "a.timer");
  expect(readFileSync(at("units/a.timer.d/zz-pacemaker.conf"), "utf8")).toContain(
    "[Timer]\nPersistent=no",
  );
  for (const operation of ["status", "stop"] as const) await run(operation, 60_000, "a.timer");
  expect(news).toEqual([{ unit: "job.service", isRunning: true, hasFailed: false }, null]);
});

test("a job counts as failed until a later run has succeeded", () => {
  const failed: unknown[] = [];
  const jobs = new UnitJobs((news) => failed.push(news.type === "unit-job" && news.job?.hasFailed));
  jobs.seen("a.timer", "job.service", "inactive");
  for (const state of ["activating", "failed", "activating", "inactive"])
    for (const unit of ["job.service", "other.service"])
      jobs.changed({ unit, state, hasJob: false });
  expect(failed).toEqual([false, false, true, true, false]);
});

test("the drop-in of Pacemaker or of an earlier release gives way to one that sorts last", async () => {
  await units.close();
  mkdirSync(at("units/a.service.d"));
  writeFileSync(at("units/a.service.d/50-pacemaker.conf"), "[Service]\nRestart=no\n");
  systemd.state = "active";
  units = open();
  expect(await run("status")).toBe(0);
  const [name, ...others] = readdirSync(at("units/a.service.d"));
  expect([name! > "override.conf", others]).toEqual([true, []]);
});

test("many operations at once do not overrun the bus", async () => {
  const ends = await Promise.all(Array.from({ length: 96 }, () => run("stop", 20_000)));
  expect(new Set(ends)).toEqual(new Set([0]));
  expect(systemd.calls.filter((member) => member === "Hello")).toHaveLength(1);
}, 30_000);

test("nor do the many parts of one unit", async () => {
  const workers = Array.from({ length: 100 }, (_, n) => `worker@${n}.service`);
  systemd.parts = { "a.service ConsistsOf": workers };
  expect(await run("stop", 20_000)).toBe(0);
  expect(systemd.calls.filter((member) => member === "Hello")).toHaveLength(1);
}, 30_000);

const INVALID_ARGS = "org.freedesktop.DBus.Error.InvalidArgs";

/** ENOENT means "not installed"; after any other failure the cluster orders a stop. */
function probeErrno(): Promise<string | undefined> {
  const job = { type: "run-unit", run: "", unit: "a@.service", operation: "status" } as const;
  return new Promise((resolve) =>
    units.run({ ...job, timeoutMs: 60_000 }, ({ errno }) => resolve(errno)),
  );
}

test("a name that no unit can have is not installed, and its stop succeeds", async () => {
  systemd.troubles["LoadUnit"] = Array(9).fill(INVALID_ARGS);
  expect([await probeErrno(), await run("stop")]).toEqual(["ENOENT", 0]);
});

test("a stop that is refused for its arguments has failed", async () => {
  systemd.state = "active";
  systemd.troubles["StopUnit"] = [INVALID_ARGS];
  expect(await run("stop")).toBe("failed");
});

test("on a machine without systemd no unit is installed", async () => {
  for (const name of ["bus", "units"]) rmSync(at(name), { recursive: true });
  expect(await probeErrno()).toBe("ENOENT");
});
