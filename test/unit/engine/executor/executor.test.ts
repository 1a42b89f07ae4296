import { describe, expect, test } from "bun:test";
import {
  Executor,
  type ExecutorEffect,
  type OperationRequest,
  type OperationResult,
  OpStatus,
  type RunOutcome,
} from "../../../../internal/engine/executor/mod.ts";

const METADATA = `<?xml version="1.0"?>
<!DOCTYPE resource-agent SYSTEM "ra-api-1.dtd">
<resource-agent name="Thing"><version>1.1</version><parameters>
<parameter name="state" unique-group="state"/><parameter name="passwd" reloadable="1"/>
</parameters><actions><action name="reload-agent" timeout="20s"/></actions></resource-agent>`;

const options = {
  nodeName: "n1",
  ocfRoot: "/usr/lib/ocf",
  runFolder: "/run",
  operationLimit: 2,
  env: { PCMK_debug: "0" },
};

let calls = 0;
function request(part: Partial<OperationRequest>): OperationRequest {
  calls += 1;
  return {
    callId: calls,
    resource: "r1",
    agent: { class: "ocf", provider: "test", type: "Thing" },
    action: "start",
    intervalMs: 0,
    timeoutMs: 20_000,
    startDelayMs: 0,
    parameters: {},
    userData: `${calls}:1:0:uuid`,
    ...part,
  };
}

const exit = (code: number, stderr = ""): RunOutcome => ({
  outcome: "exited",
  code,
  stdout: "",
  stderr,
  runMs: 5,
});

/** Drives an executor by hand: keeps what it asked for until the test answers. */
class Bench {
  executor: Executor;
  runs: Extract<ExecutorEffect, { type: "run" | "unit" | "device" }>[] = [];
  kills: string[] = [];
  /** Null: its run is kept like any other. */
  metadata: string | null = METADATA;
  timers = new Map<string, number>();
  results: OperationResult[] = [];
  now = 1_000_000;

  constructor(limit = 2) {
    this.executor = new Executor({ ...options, operationLimit: limit });
  }

  send(event: Parameters<Executor["step"]>[0]): void {
    for (const effect of this.executor.step(event, { monotonicMs: this.now, wallMs: this.now })) {
      if (effect.type === "run" && effect.action === "meta-data" && this.metadata !== null) {
        const outcome = { ...exit(0), stdout: this.metadata };
        this.send({ type: "run-done", run: effect.run, outcome });
      } else if (effect.type === "run" || effect.type === "unit" || effect.type === "device") {
        this.runs.push(effect);
      } else if (effect.type === "kill") this.kills.push(effect.run);
      else if (effect.type === "set-timer") this.timers.set(effect.id, effect.delayMs);
      else if (effect.type === "clear-timer") this.timers.delete(effect.id);
      else if (effect.type === "result") this.results.push(effect.result);
    }
  }

  execute(part: Partial<OperationRequest>): void {
    this.send({ type: "execute", request: request(part) });
  }

  /** Ends the oldest run. */
  finish(outcome: RunOutcome = exit(0)): void {
    const effect = this.runs.shift()!;
    this.now += 10;
    this.send({ type: "run-done", run: effect.run, outcome });
  }

  fire(): void {
    const [[id, delayMs] = ["", 0]] = this.timers;
    this.timers.delete(id);
    this.now += delayMs;
    this.send({ type: "timer", id });
  }
}

describe("one resource", () => {
  test("operations run one after the other, with the OCF environment", () => {
    const bench = new Bench();
    bench.execute({ parameters: { ip: "1.2.3.4", "CRM_meta_on-node": "n1" } });
    bench.execute({ action: "monitor" });
    expect(bench.runs).toHaveLength(1);
    const [run] = bench.runs;
    expect(run).toMatchObject({ type: "run", action: "start", timeoutMs: 20_000 });
    expect(run?.type === "run" && run.env).toMatchObject({
      OCF_ROOT: "/usr/lib/ocf",
      OCF_RESKEY_ip: "1.2.3.4",
      OCF_RESKEY_CRM_meta_on_node: "n1",
      OCF_RESOURCE_INSTANCE: "r1",
      OCF_RESOURCE_TYPE: "Thing",
      OCF_RESOURCE_PROVIDER: "test",
      PCMK_debug: "0",
    });
    bench.finish();
    expect(bench.results[0]).toMatchObject({ status: OpStatus.DONE, rc: 0, execTimeMs: 5 });
    expect(bench.runs[0]).toMatchObject({ action: "monitor" });
    bench.finish(exit(7, "noise\nocf-exit-reason:first\nocf-exit-reason:it is gone\n"));
    expect(bench.results[1]).toMatchObject({ rc: 7, exitReason: "it is gone", queueTimeMs: 10 });
    expect(bench.executor.busy()).toEqual([]);
  });

  test("a recurring monitor speaks only of changes", () => {
    const bench = new Bench();
    bench.execute({ action: "monitor", intervalMs: 10_000 });
    for (const rc of [0, 0, 0, 7, 7, 0]) {
      bench.finish(exit(rc));
      expect([...bench.timers.values()]).toEqual([10_000]);
      bench.fire();
    }
    expect(bench.results.map((result) => result.rc)).toEqual([0, 7, 0]);
  });

  test("a start ends the monitors, also one that is running, and waits for it", () => {
    const bench = new Bench();
    bench.execute({ action: "monitor", intervalMs: 10_000 });
    const [monitor] = bench.runs;
    bench.execute({ action: "stop" });
    expect(bench.kills).toEqual([monitor!.run]);
    expect(bench.runs).toHaveLength(1);
    bench.finish({ ...exit(0), outcome: "signalled", code: 9 });
    expect(bench.results[0]).toMatchObject({ status: OpStatus.CANCELLED });
    expect(bench.runs[0]).toMatchObject({ action: "stop" });
    bench.finish();
    expect(bench.timers.size).toBe(0);
    expect(bench.results).toHaveLength(2);
  });

  test("a recurring operation asked for again runs at once under the new request", () => {
    const bench = new Bench();
    bench.execute({ action: "monitor", intervalMs: 10_000 });
    bench.finish();
    bench.execute({ action: "monitor", intervalMs: 10_000, userData: "new" });
    expect(bench.timers.size).toBe(0);
    bench.execute({ action: "monitor", intervalMs: 10_000, userData: "newer" });
    bench.finish();
    expect(bench.results).toHaveLength(1);
    bench.finish();
    expect(bench.results.map((r) => r.request.userData).at(-1)).toBe("newer");
    expect(bench.results).toHaveLength(2);
  });

  test("the same request again does not wait for its interval-origin: that delay is spent", () => {
    const bench = new Bench();
    const parameters = { CRM_meta_interval_origin: "2020-01-01" };
    const timed = request({ action: "monitor", intervalMs: 5000, startDelayMs: 700, parameters });
    bench.send({ type: "execute", request: timed });
    bench.fire();
    bench.finish();
    bench.send({ type: "execute", request: timed });
    expect(bench.runs).toHaveLength(1);
  });

  test("start delay, and cancelling within it", () => {
    const bench = new Bench();
    bench.execute({ action: "monitor", intervalMs: 5000, startDelayMs: 700 });
    expect([...bench.timers.values()]).toEqual([700]);
    bench.send({ type: "cancel", resource: "r1", action: "monitor", intervalMs: 5000 });
    expect(bench.timers.size).toBe(0);
    expect(bench.results[0]).toMatchObject({ status: OpStatus.CANCELLED });
    bench.execute({ action: "start", startDelayMs: 300 });
    bench.fire();
    expect(bench.runs).toHaveLength(1);
  });

  test("a forgotten resource's operations end without a word", () => {
    const bench = new Bench();
    bench.execute({ action: "monitor", intervalMs: 5000 });
    bench.execute({ action: "notify" });
    bench.send({ type: "forget", resource: "r1" });
    expect(bench.kills).toHaveLength(1);
    bench.finish({ ...exit(0), outcome: "signalled", code: 9 });
    expect(bench.results).toEqual([]);
    expect(bench.runs).toEqual([]);
    expect(bench.executor.busy()).toEqual([]);
  });
});

describe("the node", () => {
  test("a lowered limit does not put monitors behind one that hangs", () => {
    const bench = new Bench(2);
    bench.send({ type: "limit", operations: 1 });
    for (const resource of ["a", "b"])
      bench.execute({ resource, action: "monitor", intervalMs: 9 });
    expect(bench.runs).toHaveLength(2);
  });

  test("monitors that cannot be killed do not leave other services unwatched", () => {
    const bench = new Bench(2);
    const monitor = (resource: string): void =>
      bench.execute({ resource, action: "monitor", intervalMs: 10_000 });
    monitor("web");
    bench.finish();
    for (const resource of ["disk1", "disk2"]) monitor(resource);
    const stuck = bench.runs.splice(0);
    const since = bench.now;
    while (bench.timers.size > 0 && bench.now < since + 60_000) bench.fire();
    expect(bench.runs).toMatchObject([{ env: { OCF_RESOURCE_INSTANCE: "web" } }]);
    expect(bench.now - since).toBeGreaterThan(20_000);
    // Their places are not given away a second time.
    for (const { run } of stuck) bench.send({ type: "run-done", run, outcome: exit(0) });
    for (const resource of ["a", "b"]) monitor(resource);
    expect(bench.runs).toHaveLength(2);
  });

  test("monitors that hang do not keep a stop waiting", () => {
    const bench = new Bench(2);
    for (let i = 0; i < 4; i++) {
      bench.execute({ resource: `m${i}`, action: "monitor", intervalMs: 10_000 });
    }
    expect(bench.runs).toHaveLength(2);
    bench.execute({ resource: "other", action: "stop" });
    expect(bench.runs.map((run) => run.type === "run" && run.action)).toContain("stop");
    for (let i = 0; i < 3; i++) bench.execute({ resource: `s${i}` });
    expect(bench.runs).toHaveLength(4);
    bench.send({ type: "limit", operations: 10 });
    expect(bench.runs).toHaveLength(8);
  });
});

describe("classes", () => {
  const lsb = { class: "lsb", provider: null, type: "thing" };
  const status = (code: number, action = "monitor"): number => {
    const bench = new Bench();
    bench.execute({ agent: lsb, action });
    expect(bench.runs[0]).toMatchObject({ action: action === "monitor" ? "status" : action });
    bench.finish(exit(code));
    return bench.results[0]!.rc;
  };

  test("LSB exit codes", () => {
    expect([0, 1, 2, 3, 4, 150, 151].map((code) => status(code))).toEqual([0, 7, 7, 7, 1, 5, 4]);
    expect([0, 1, 5, 7, 8].map((code) => status(code, "stop"))).toEqual([0, 1, 5, 7, 1]);
  });

  test("a service without an init script is a unit", () => {
    const bench = new Bench();
    bench.execute({
      agent: { class: "service", provider: null, type: "nginx" },
      action: "monitor",
    });
    bench.finish({ ...exit(0), outcome: "failed", errno: "ENOENT" });
    expect(bench.runs[0]).toMatchObject({
      type: "unit",
      unit: "nginx.service",
      operation: "status",
    });
    bench.finish(exit(7));
    expect(bench.results[0]).toMatchObject({ rc: 7, status: OpStatus.DONE });
  });

  test.each([
    ["app@.service", "app@pacemaker.service"],
    ["app@.socket", "app@pacemaker.socket"],
    ["app@one", "app@one.service"],
    ["app@", "app@.service"],
  ])("systemd:%s is the unit %s", (type, unit) => {
    const bench = new Bench();
    bench.execute({ agent: { class: "systemd", provider: null, type } });
    expect(bench.runs).toMatchObject([{ unit }]);
  });

  test("early monitors that find nothing become rarer, until an interval passes in peace", () => {
    const bench = new Bench();
    bench.execute({ action: "monitor", intervalMs: 10_000 });
    bench.finish();
    const changed = () =>
      bench.send({ type: "monitor-early", resource: "r1", hasFailedBefore: false });
    const nextPauseS = () => {
      bench.finish();
      changed();
      const [delayMs] = bench.timers.values();
      bench.fire();
      return Math.round(delayMs! / 1000);
    };
    changed();
    expect(Array.from({ length: 6 }, nextPauseS)).toEqual([1, 2, 4, 8, 10, 10]);
    bench.finish();
    bench.fire();
    bench.finish();
    changed();
    expect(nextPauseS()).toBe(1);
  });

  test("a change of the service runs its most frequent monitor, at most once a second", () => {
    const bench = new Bench();
    for (const intervalMs of [600_000, 60_000]) {
      bench.execute({ action: "monitor", intervalMs });
      bench.finish();
    }
    const changed = () =>
      bench.send({ type: "monitor-early", resource: "r1", hasFailedBefore: false });
    changed();
    expect(bench.runs).toMatchObject([{ service: { resource: "r1", kind: "monitors" } }]);
    // This run may have looked before the next change.
    changed();
    bench.finish();
    changed();
    expect(bench.runs).toEqual([]);
    expect([...bench.timers.values()]).toEqual([600_000, 990]);
    bench.timers.delete([...bench.timers.keys()][0]!);
    bench.fire();
    bench.finish(exit(7));
    expect(bench.results.at(-1)).toMatchObject({ rc: 7, request: { intervalMs: 60_000 } });
    expect([...bench.timers.values()]).toEqual([60_000]);
  });

  test("a change of the service runs no monitor that was not due to run anyway", () => {
    const bench = new Bench();
    bench.execute({});
    bench.finish();
    bench.send({ type: "monitor-early", resource: "r1", hasFailedBefore: false });
    bench.execute({ action: "monitor", intervalMs: 60_000, startDelayMs: 30_000 });
    bench.send({ type: "monitor-early", resource: "r1", hasFailedBefore: false });
    expect(bench.runs).toEqual([]);
  });

  test("fence devices: start registers, a probe needs no agent", () => {
    const bench = new Bench();
    const agent = { class: "stonith", provider: null, type: "fence_x" };
    const parameters = { ip: "1.1.1.1", CRM_meta_timeout: "20000", crm_feature_set: "3.20.0" };
    bench.execute({ agent, action: "monitor", parameters });
    expect(bench.results[0]).toMatchObject({ rc: 7 });
    bench.execute({ agent, action: "start", parameters });
    expect(bench.runs[0]).toMatchObject({
      type: "device",
      operation: "register",
      device: "r1",
      parameters: { ip: "1.1.1.1" },
    });
    bench.finish();
    bench.execute({ agent, action: "monitor", parameters });
    expect(bench.results.at(-1)).toMatchObject({ rc: 0 });
  });
});

test("what cannot run, is killed or times out is told as the original tells it", () => {
  const verdict = (outcome: Partial<RunOutcome>) => {
    const bench = new Bench();
    bench.execute({ timeoutMs: 90_000 });
    bench.finish({ ...exit(0), ...outcome });
    const { rc, status, exitReason } = bench.results[0]!;
    return [rc, status, exitReason];
  };
  expect(
    verdict({ outcome: "failed", errno: "ENOENT", error: "No such file or directory" }),
  ).toEqual([5, OpStatus.NOT_INSTALLED, "No such file or directory"]);
  expect(verdict({ outcome: "failed", errno: "EACCES", error: "Permission denied" })).toEqual([
    4,
    OpStatus.ERROR,
    "Permission denied",
  ]);
  expect(verdict({ outcome: "timeout" })).toEqual([
    1,
    OpStatus.TIMEOUT,
    "Resource agent did not complete within 1m30s",
  ]);
  expect(verdict({ outcome: "signalled", code: 9 })).toEqual([
    1,
    OpStatus.ERROR,
    "Resource agent interrupted by Killed signal",
  ]);
  const codes = [9, 10, 137, 189, 190, 191, 192];
  expect(codes.map((code) => verdict({ code })[0])).toEqual([9, 1, 1, 1, 190, 191, 1]);
  const reason = (text: string) => verdict(exit(1, `ocf-exit-reason:${text}\n`))[2];
  expect(reason("\x1b[1;31mdisk\x1b[0m\0is\x07full\uffff")).toBe("disk is full");
  expect(reason(`${"x".repeat(127)}😀`)).toBe("x".repeat(127));
  expect(verdict({ code: 255 })).toEqual([1, OpStatus.DONE, ""]);
});

test("meta-data is read again at each start; when that fails, the last counts", () => {
  const bench = new Bench();
  for (const metadata of [METADATA, METADATA.replace("reload-agent", "start"), "rubbish"]) {
    bench.metadata = metadata;
    bench.execute({});
    bench.finish();
  }
  expect(bench.results.map(({ metadata }) => metadata?.reloads)).toEqual([true, false, false]);
});

test("a stop is not told before a start that waits for slow meta-data", () => {
  const bench = new Bench();
  bench.metadata = null;
  bench.execute({});
  const slow = bench.runs.shift()!;
  bench.execute({ action: "stop" });
  bench.execute({ resource: "r2", action: "stop" });
  for (let i = 0; i < 3; i++) bench.finish();
  bench.send({ type: "run-done", run: slow.run, outcome: { ...exit(0), stdout: METADATA } });
  const told = bench.results.map(({ request }) => `${request.resource} ${request.action}`);
  expect(told).toEqual(["r2 stop", "r1 start", "r1 stop"]);
});

test("a parameter with a hyphen has its own name, and one that a shell can read", () => {
  const bench = new Bench();
  bench.execute({ parameters: { "a-b": "1", c_d: "2", "c-d": "3" } });
  const env = {
    "OCF_RESKEY_a-b": "1",
    OCF_RESKEY_a_b: "1",
    OCF_RESKEY_c_d: "2",
    "OCF_RESKEY_c-d": "3",
  };
  expect(bench.runs[0]).toMatchObject({ env });
});

test("a stop under way is not killed when its resource is forgotten", () => {
  const bench = new Bench();
  bench.execute({ action: "stop" });
  bench.send({ type: "forget", resource: "r1" });
  bench.finish();
  expect([bench.kills, bench.results.length]).toEqual([[], 1]);
});

test.each([
  ["1.0", "reload"],
  ["1.1", "reload-agent"],
])("an agent of OCF %s takes new parameters by %s", (version, action) => {
  const bench = new Bench();
  bench.metadata = METADATA.replace("1.1", version).replace("reload-agent", action);
  bench.execute({});
  bench.finish();
  bench.execute({ action: "reload-agent" });
  expect(bench.runs).toMatchObject([{ action }]);
});

test("a busy agent file is marked for the scheduler", () => {
  const bench = new Bench();
  bench.execute({ action: "stop" });
  bench.finish({ ...exit(0), outcome: "failed", errno: "ETXTBSY" });
  expect(bench.results[0]).toMatchObject({ rc: 1, status: OpStatus.ERROR, errno: "ETXTBSY" });
});
