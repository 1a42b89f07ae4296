import { describe, expect, test } from "bun:test";
import { constants, mkdtempSync, openSync, readFileSync, readSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { readWatchdog } from "../../../internal/engine/fencer/watchdog.ts";
import { fromEpoch } from "../../../internal/foundations/cib/mod.ts";
import { Element } from "../../../internal/foundations/xml/mod.ts";
import { agreeOnTimeout, WatchdogDevice } from "../../../internal/host/daemon/watchdog-device.ts";

const folder = mkdtempSync(join(tmpdir(), "watchdog-"));

describe("a watchdog device", () => {
  test("a FIFO gets a byte for each feeding, and V at the end", () => {
    const path = join(folder, "fifo");
    expect(Bun.spawnSync(["mkfifo", path]).exitCode).toBe(0);
    const reader = openSync(path, constants.O_RDONLY | constants.O_NONBLOCK);
    const device = WatchdogDevice.open(path, 5000);
    device.feed();
    device.feed();
    device.disarm();
    const got = Buffer.alloc(8);
    expect(got.toString("latin1", 0, readSync(reader, got))).toBe("11V");
  });

  test("a FIFO that nobody reads is no error when it is full", () => {
    const path = join(folder, "full");
    Bun.spawnSync(["mkfifo", path]);
    const device = WatchdogDevice.open(path, 5000);
    for (let count = 0; count < 70_000; count += 1) device.feed();
  });

  test("a regular file does not grow", () => {
    const path = join(folder, "file");
    writeFileSync(path, "");
    const device = WatchdogDevice.open(path, 5000);
    device.feed();
    device.feed();
    expect(readFileSync(path, "latin1")).toBe("1");
  });

  test("none there, and a device that is no watchdog: refused", () => {
    expect(() => WatchdogDevice.open(join(folder, "absent"), 5000)).toThrow("ENOENT");
    expect(() => WatchdogDevice.open("/dev/null", 5000)).toThrow("not a watchdog device");
  });
});

describe("a device with a timeout of its own", () => {
  test("one that rounds, and one that takes none, are used with what they answer", () => {
    const rounds = (_: number, seconds: Int32Array) => Boolean(seconds.fill(8));
    const fixed = (request: number, seconds: Int32Array) =>
      request === 0x80045707 && Boolean(seconds.fill(60));
    expect([rounds, fixed].map((ioctl) => agreeOnTimeout("w", 5000, ioctl))).toEqual([
      8000, 60_000,
    ]);
  });

  test("its node stays out when the peers would not wait for that long", () => {
    const pair = new Element("nvpair", { id: "n", name: "stonith-watchdog-timeout", value: "-1" });
    const set = new Element("cluster_property_set", { id: "s" }, [pair]);
    const configuration = new Element("configuration", {}, [new Element("crm_config", {}, [set])]);
    new Element("cib").append(configuration);
    const read = (watchdogTimeoutMs: number) =>
      readWatchdog(
        configuration,
        { now: fromEpoch(0) },
        { watchdogTimeoutMs, watchdogAskedMs: 5000 },
      );
    expect(read(8000)).toMatchObject({ waitMs: 10_000, unfit: null });
    expect(read(60_000)?.unfit).toContain("needs 60000ms");
  });
});
