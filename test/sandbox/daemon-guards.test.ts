/** What only real processes show: a second engine, a ring that stands still under a watchdog, a crash loop. */
import { expect, test } from "bun:test";
import { mkdirSync, statSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { musterBinary, until, withCluster } from "../harness/sandbox-fixture.ts";

const NET = 153;

test.each(["engine", "remoted"])(
  "muster %s beside a running engine ends, and leaves its agents and its socket alone",
  (command) =>
    withCluster({ nodes: 1, net: NET }, async (cluster) => {
      const agent = Bun.spawn(["sleep", "600"], { detached: true });
      try {
        const root = cluster.root("node1");
        const stat = await Bun.file(`/proc/${agent.pid}/stat`).text();
        await Bun.write(join(root, "run/muster/agents", `${agent.pid}`), stat.split(" ")[21]!);
        const env = { MUSTER_ROOT: root };
        const second = Bun.spawnSync([musterBinary, command], {
          env,
          timeout: 30_000,
          killSignal: 9,
        });
        expect(`${second.stderr}`).toContain("active Pacemaker instance found");
        expect(second.exitCode).toBe(100);
        await Bun.sleep(100);
        expect(agent.signalCode).toBeNull();
        expect(cluster.exec("node1", "cibadmin", "-Q").code).toBe(0);
      } finally {
        agent.kill();
      }
    }),
  180_000,
);

test(
  "the watchdog is not fed while the ring stands still",
  () =>
    withCluster({ nodes: 1, net: NET }, async (cluster) => {
      const root = cluster.root("node1");
      const device = join(root, "watchdog");
      writeFileSync(device, "");
      mkdirSync(join(root, "etc/default"), { recursive: true });
      writeFileSync(join(root, "etc/default/sbd"), "SBD_WATCHDOG_DEV=/watchdog\n");
      cluster.sandbox("kill", "node1", "engine");
      await until("it is fed", 60_000, () => statSync(device).size > 0);
      const unfedMs = (): number => Date.now() - statSync(device).mtimeMs;
      const ring = cluster.pid("node1", "ring")!;
      process.kill(ring, "SIGSTOP");
      try {
        await until("it starves", 20_000, () => unfedMs() > 5_000);
      } finally {
        process.kill(ring, "SIGCONT");
      }
      await until("it is fed again", 30_000, () => unfedMs() < 1_000);
    }),
  180_000,
);

test(
  "an engine stays away after five crashes in a row, and then comes back",
  () =>
    withCluster({ nodes: 1, net: NET }, async (cluster) => {
      const answers = (): boolean => cluster.exec("node1", "cibadmin", "-Q").code === 0;
      for (let crashes = 0; crashes < 5; crashes++) {
        await until("it is back", 20_000, answers);
        cluster.sandbox("kill", "node1", "engine");
      }
      const killedMs = performance.now();
      await until("it is back at last", 90_000, answers);
      expect(performance.now() - killedMs).toBeGreaterThan(25_000);
    }),
  240_000,
);
