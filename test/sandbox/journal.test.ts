import { expect, test } from "bun:test";
import { existsSync, mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { until, withCluster } from "../harness/sandbox-fixture.ts";

test("an engine that is killed between an update and its stop leaves nothing behind", async () => {
  const folder = mkdtempSync(join(tmpdir(), "muster-state-"));
  const [former, wanted] = [join(folder, "former"), join(folder, "wanted")];
  await withCluster({ nodes: 1, net: 171 }, async (cluster) => {
    const pcs = (line: string): boolean =>
      cluster.exec("node1", "pcs", ...line.split(" ")).code === 0;
    expect(pcs("property set stonith-enabled=false")).toBe(true);
    expect(pcs(`resource create s ocf:pacemaker:Dummy state=${former}`)).toBe(true);
    await until("it runs", 60_000, () => existsSync(former));
    expect(pcs("resource unmanage s")).toBe(true);
    expect(pcs(`resource update s state=${wanted}`)).toBe(true);
    process.kill(cluster.pid("node1", "engine")!, "SIGKILL");
    await until("the next engine answers", 60_000, () => pcs("resource manage s"));
    await until("it runs anew", 60_000, () => existsSync(wanted));
    expect(existsSync(former)).toBe(false);
  }).finally(() => rmSync(folder, { recursive: true }));
}, 240_000);
