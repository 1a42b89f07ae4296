import { expect, test } from "bun:test";
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";

const COLLECT = join(import.meta.dir, "../../../cmd/look/metrics/collect.ts");

test("a split brain is told although drbdsetup fails", () => {
  const root = mkdtempSync(join(tmpdir(), "metrics-"));
  using tidy = new DisposableStack();
  tidy.defer(() => rmSync(root, { recursive: true }));
  const marks = join(root, "var/run/drbd/splitbrain");
  mkdirSync(marks, { recursive: true });
  writeFileSync(join(marks, "drbd-split-brain-detected-data-0"), "");
  writeFileSync(join(root, "drbdsetup"), "#!/bin/sh\nexit 1\n", { mode: 0o755 });
  const script = `console.log(await (await import("${COLLECT}")).collectMetrics())`;
  const env = { PATH: root, MUSTER_ROOT: root };
  const text = Bun.spawnSync([process.execPath, "-e", script], { env }).stdout.toString();
  expect(text).toContain('ha_cluster_drbd_split_brain{resource="data",volume="0"} 1');
  expect(text).toContain('ha_cluster_scrape_success{collector="drbd"} 0');
}, 60_000);
