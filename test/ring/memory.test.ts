/** The ring's memory is never swapped out, and a burst of messages must not keep it large. */
import { expect, test } from "bun:test";
import { readFileSync } from "node:fs";
import { canBeSwapped } from "../../internal/host/ring-daemon/memory.ts";
import { until } from "../lab/harness/machines.ts";
import { Rings } from "./rings.ts";

const MESSAGES = 40;
/** Compiled code stays. With a locked heap, the ring would keep about 25 MB. */
const KEPT_MB = 12;

test.each([
  ["0", "0::/ring", "max\n", false],
  ["1024", "0::/ring", "0\n", false],
  ["1024", "0::/ring", "max\n", true],
  ["1024", "0::/", "0\n", true],
  ["1024", "4:memory:/ring", "0\n", true],
])(
  "with %s kB of swap, in %s with the limit %j, it can be swapped: %p",
  (swap, group, limit, can) => {
    const files: Record<string, string> = {
      "/proc/meminfo": `SwapCached:  0 kB\nSwapTotal:  ${swap} kB\n`,
      "/proc/self/cgroup": `${group}\n`,
      "/sys/fs/cgroup/ring/memory.swap.max": limit,
    };
    expect(canBeSwapped((path) => files[path] ?? "")).toBe(can);
  },
);

const canShrink = process.getuid?.() === 0 && !canBeSwapped();
if (!canShrink)
  console.log("SKIPPED: a locked ring that shrinks needs root, and a machine without swap");

test.skipIf(!canShrink)(
  "after a burst of large messages, the ring is small again, and its code is still locked",
  async () => {
    const rings = new Rings({ net: 102, count: 2, transport: "knet" });
    const megabytes = (field: string): number => {
      const status = readFileSync(`/proc/${rings.processes.get(1)!.pid}/status`, "utf8");
      return Number.parseInt(status.split(`${field}:`)[1]!, 10) / 1024;
    };
    try {
      const sender = (await rings.form())[0]!;
      const before = megabytes("RssAnon");
      let heard = 0;
      sender.onMessage = () => void heard++;
      for (let sent = 1; sent <= MESSAGES; sent++) {
        sender.port.multicast(new Uint8Array(200_000));
        await sender.until(() => heard === sent);
      }
      await Bun.sleep(3_000);
      await until("the ring is small", () => megabytes("RssAnon") < before + KEPT_MB, 20);
      await until("its code is locked", () => megabytes("VmLck") > before, 20);
      expect(rings.log(1)).not.toContain("Could not lock");
    } finally {
      await rings.stopAll();
    }
  },
  120_000,
);
