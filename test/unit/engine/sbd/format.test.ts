import { expect, test } from "bun:test";
import { decodeHeader, encodeHeader } from "../../../../internal/engine/sbd/format.ts";
import {
  allocate,
  completeTimeouts,
  DEFAULT_TIMEOUTS,
  open,
  readSettings,
  runProgram,
  timeoutsProblem,
  watchdogOwner,
} from "../../../../internal/engine/sbd/mod.ts";
import { Stage } from "./stage.ts";

/** The first sector of a disk that sbd 1.5.2 made. */
const ORIGINAL = Buffer.concat(
  [
    Buffer.from(
      "5342445f5342445f02ff000000000200" +
        "0000000500000002000000010000000a" +
        "01013de27e388841c3ba6ac32301116869",
      "hex",
    ),
  ],
  512,
);
const HEADER = {
  slots: 255,
  sectorSize: 512,
  timeouts: DEFAULT_TIMEOUTS,
  uuid: "013de27e-3888-41c3-ba6a-c32301116869",
};

test("the header is read and written as by the original", () => {
  expect(decodeHeader(ORIGINAL)).toEqual({ ok: true, value: HEADER });
  expect(Buffer.from(encodeHeader(HEADER))).toEqual(ORIGINAL);
});

test.each([
  [0, 0, "has no SBD header"],
  [8, 3, "unknown version 3"],
  [9, 0, "no slots"],
  [14, 16, "its SBD header says 4096"],
  [19, 0, "no watchdog timeout"],
])("a header whose byte %i is %i is refused", (offset, value, reason) => {
  const damaged = Buffer.from(ORIGINAL);
  damaged[offset] = value;
  expect(decodeHeader(damaged)).toEqual({ ok: false, error: expect.stringContaining(reason) });
});

test("nodes that take a slot at the same moment end up with one each", () => {
  const { disks, clock, queue } = new Stage(1);
  const slots: unknown[] = [];
  for (const node of ["a", "b", "c"]) {
    const program = (function* () {
      return yield* allocate(yield* open("write"), node);
    })();
    runProgram(program, { disk: disks[0]!.port(node), clock }, (got) =>
      slots.push(got.ok && got.value),
    );
  }
  queue.runUntil(20_000);
  expect(slots).toEqual([0, 1, 2]);
});

test("msgwait follows the watchdog timeout, and one that is too short is refused", () => {
  const msgwaits = [{}, { watchdog: 60 }, { watchdog: 2 }, { loop: 9 }].map(completeTimeouts);
  expect(msgwaits.map(({ msgwait }) => msgwait)).toEqual([10, 120, 10, 18]);
  expect(msgwaits.map(timeoutsProblem)).toEqual([null, null, null, null]);
  expect(timeoutsProblem({ ...DEFAULT_TIMEOUTS, watchdog: 60 })).toEndWith(
    "Use 120 s, and at least 63 s",
  );
});

test.each([
  "SBD_WATCHDOG_TIMEOUT",
  "SBD_PACEMAKER",
  "SBD_STARTMODE",
  "SBD_DELAY_START",
  "SBD_TIMEOUT_ACTION",
])("a wrong %s is named", (name) => {
  const error = expect.stringContaining(`${name} is 'maybe': use `);
  expect(readSettings({ [name]: "maybe" }, "a")).toEqual({ ok: false, error });
});

test("the watchdog has one owner", () => {
  const status = new Stage(0).start().status!;
  const starting = { ...status, phase: "starting" } as const;
  expect(watchdogOwner({ status, locked: true, configured: true })).toBe("watcher");
  expect(watchdogOwner({ status, locked: false, configured: true })).toBe("watcher");
  expect(watchdogOwner({ status: starting, locked: true, configured: true })).toBe("undecided");
  expect(watchdogOwner({ status: starting, locked: false, configured: true })).toBe("engine");
  expect(watchdogOwner({ status: null, locked: false, configured: false })).toBe("nobody");
});
