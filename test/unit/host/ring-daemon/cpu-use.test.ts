import { expect, test } from "bun:test";
import {
  type CpuSample,
  CpuUse,
  type CpuVerdict,
  slownessOf,
} from "../../../../internal/host/ring-daemon/cpu-use.ts";

/** The verdict after these seconds. */
function after(...seconds: Partial<CpuSample>[]): CpuVerdict {
  return afterStartOf(150, seconds);
}

function afterStartOf(startMs: number, seconds: Partial<CpuSample>[]): CpuVerdict {
  const total: CpuSample = {
    nowMs: 0,
    cpuMs: 0,
    frames: 0,
    orderingMs: 0,
    datagrams: 0,
    clientMs: 0,
  };
  const use = new CpuUse({ ...total }, slownessOf(startMs));
  const verdicts = seconds.map((second) => {
    for (const [key, value] of Object.entries({ nowMs: 1000, ...second })) {
      total[key as keyof CpuSample] += value;
    }
    return use.judge({ ...total });
  });
  return verdicts.at(-1)!;
}

const times = (n: number, second: Partial<CpuSample>): Partial<CpuSample>[] =>
  Array(n).fill(second);

test("spinning first costs the priority, then a restart, also on a shared core", () => {
  expect(after(...times(3, { cpuMs: 1000 }))).toBe("flooded");
  expect(after(...times(6, { cpuMs: 2000, datagrams: 30 }))).toBe("runaway");
  expect(after(...times(6, { cpuMs: 400, datagrams: 30 }))).toBe("runaway");
});

test("on a slow machine neither the token nor the compiler gets the ring restarted, but spinning does", () => {
  expect(afterStartOf(4000, times(120, { cpuMs: 400, datagrams: 30 }))).toBe("flooded");
  expect(afterStartOf(4000, times(30, { cpuMs: 1000 }))).toBe("flooded");
  expect(afterStartOf(4000, times(60, { cpuMs: 1000 }))).toBe("runaway");
});

test("bursts are none", () => {
  expect(after(...times(2, { cpuMs: 1000 }), {}, ...times(2, { cpuMs: 1000 }))).toBe("undecided");
});

test("a ring at full work keeps its priority", () => {
  expect(after(...times(60, { cpuMs: 1200, frames: 100, orderingMs: 600 }))).toBe("calm");
  expect(after(...times(60, { cpuMs: 1300, frames: 4000, datagrams: 9000 }))).toBe("calm");
});

test("neither packets nor requests get the ring restarted", () => {
  expect(after(...times(60, { cpuMs: 1000, datagrams: 50_000 }))).toBe("flooded");
  expect(after(...times(60, { cpuMs: 1200, clientMs: 700 }))).toBe("flooded");
});

test("calm is declared after half a minute", () => {
  expect(after(...times(5, { cpuMs: 1000 }), ...times(29, { cpuMs: 5 }))).toBe("undecided");
  expect(after(...times(5, { cpuMs: 1000 }), ...times(30, { cpuMs: 5 }))).toBe("calm");
});
