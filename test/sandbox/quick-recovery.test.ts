/** With real daemons: a death is noticed by evidence, long before a timeout would tell of it. */
import { expect, test } from "bun:test";
import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { until, withCluster } from "../harness/sandbox-fixture.ts";

test("a killed process is restarted before its monitor is due, and a dead node is not waited for", async () => {
  await withCluster({ net: 207 }, async (cluster) => {
    const pcs = (words: string, ...more: string[]) =>
      expect(cluster.exec("node1", "pcs", ...words.split(" "), ...more).code).toBe(0);
    const log = (node: string, file: string) =>
      readFileSync(join(cluster.root(node), "var/log", file), "utf8");
    const pidFile = join(cluster.dir, "service.pid");
    const servicePid = async () =>
      Number(
        await Bun.file(pidFile)
          .text()
          .catch(() => "0"),
      );
    const command = `command=sh -c 'echo $$ >${pidFile}; exec sleep 600'`;
    pcs("stonith create fence fence_sandbox", "pcmk_host_list=node1 node2 node3");
    pcs(
      "resource create s ocf:muster:process",
      command,
      "op",
      "monitor",
      "interval=1h",
      "--disabled",
    );
    pcs("constraint location s prefers node2");
    pcs("resource enable s --wait=100");

    const first = await servicePid();
    const fdinfo = `/proc/${cluster.pid("node2", "engine")}/fdinfo`;
    await until("the process is watched", 60_000, async () => {
      const read = (fd: string) =>
        Bun.file(join(fdinfo, fd))
          .text()
          .catch(() => "");
      const texts = await Promise.all(readdirSync(fdinfo).map(read));
      return texts.some((text) => text.includes(`Pid:\t${first}\n`));
    });
    process.kill(first, "SIGKILL");
    await until("it is restarted", 60_000, async () => ![0, first].includes(await servicePid()));
    pcs("status wait 100");

    const second = await servicePid();
    cluster.sandbox("kill", "node2");
    await until("it has moved", 90_000, async () => ![0, second].includes(await servicePid()));
    const engineLog = log("node1", "pacemaker/pacemaker.log");
    expect(engineLog).toMatch(
      /node2 has been silent for \d+ ms and has no power, according to fence/,
    );
    expect(engineLog).toMatch(/Fencing \(reboot\) of node2 .*succeeded/);
    expect(log("node1", "ring.log")).toContain("Node 2 is known to be dead");
  });
}, 400_000);
