import { expect, test } from "bun:test";
import {
  parseConf,
  readConfUnresolved,
  readDeviceSettings,
} from "../../../../internal/foundations/corosync-conf/mod.ts";
import { SURVIVES, survivableLosses } from "../../../../internal/ring/qdevice/mod.ts";
import { COROSYNC_DEVICE } from "../../../harness/pcs-world.ts";

function settings(from = "", to = "") {
  const tree = parseConf(COROSYNC_DEVICE.replace(from, to));
  if (!tree.ok) throw new Error(tree.error.message);
  const config = readConfUnresolved(tree.value);
  if (!config.ok) throw new Error(config.error.message);
  return readDeviceSettings(tree.value, config.value);
}

test("the defaults follow from the timeouts", () => {
  expect(settings()).toMatchObject({
    value: {
      port: 5403,
      tls: "on",
      tieBreaker: "lowest",
      keepActive: true,
      heartbeatMs: 8_000,
      heuristics: { timeoutMs: 5_000, syncTimeoutMs: 15_000, intervalMs: 30_000 },
    },
  });
});

test("the command line of a heuristic has quotes and backslashes", () => {
  expect(settings("/bin/ls", String.raw`/bin/sh -c "test \"a b\" != \x" c\ d ""`)).toMatchObject({
    value: {
      heuristics: { commands: [{ argv: ["/bin/sh", "-c", 'test "a b" != \\x', "c d", ""] }] },
    },
  });
});

test.each([
  ["host: qnetd", "", "net.host must be set"],
  ["host: qnetd", "host: q\nport: 0", "net.port must be a number from 1 to 65535"],
  ["ffsplit", "fsplit", "net.algorithm must be one of ffsplit, lms, 2nodelms"],
  ["model: net", "model: net\nvotes: 2", "must be 1"],
  ["/bin/ls", '/bin/ls "a', "quotes closed"],
])("%p replaced by %p: %s", (from, to, error) => {
  expect(settings(from, to)).toEqual({ ok: false, error: expect.stringContaining(error) });
});

test.each<[number, number[], keyof typeof SURVIVES]>([
  [2, [1, 1], "either"],
  [2, [1, 0], "arbitrator"],
  [2, [1], "neither"],
  [3, [1, 1, 1, 1], "both"],
  [3, [2, 2], "node"],
])("%d votes are needed, and the device casts %j on the members: %s", (needed, cast, key) => {
  const members = cast.map((deviceVotes) => ({ votes: 1, hasDeviceVote: deviceVotes > 0 }));
  const device = { votes: cast[0]!, casts: true };
  expect(survivableLosses({ needed, members, device, total: cast.length + device.votes })).toBe(
    SURVIVES[key],
  );
});
