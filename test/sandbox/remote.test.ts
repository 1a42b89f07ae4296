import { expect, test } from "bun:test";
import { mkdirSync, rmSync, writeFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { Stage } from "../dry-run/stage.ts";
import type { Cluster, Outcome } from "../harness/cluster.ts";
import { musterBinary, until, withCluster } from "../harness/sandbox-fixture.ts";

const NET = 88;
const ADDRESS = `127.${NET}.0.90`;
const NAME = "far";
const CONNECTED = /far\s+\(ocf:pacemaker:remote\):\s+Started/;

/** A remote node beside the sandbox: a daemon with a folder of its own. */
class RemoteNode {
  readonly root: string;
  readonly #env: Record<string, string>;
  #daemon: Bun.Subprocess | null = null;

  constructor(cluster: Cluster, key: string) {
    this.root = cluster.root(NAME);
    this.#env = {
      ...(process.env as Record<string, string>),
      MUSTER_ROOT: this.root,
      PCMK_remote_address: ADDRESS,
      PATH: `${join(dirname(musterBinary), "bin")}:${process.env["PATH"]}`,
    };
    for (const folder of ["etc/pacemaker", "run", "var/log/pacemaker"]) {
      mkdirSync(join(this.root, folder), { recursive: true });
    }
    this.setKey(key);
  }

  setKey(key: string): void {
    writeFileSync(join(this.root, "etc/pacemaker/authkey"), key);
  }

  start(): void {
    this.#daemon = Bun.spawn([musterBinary, "remoted"], {
      env: this.#env,
      stdin: "ignore",
      stdout: "ignore",
      stderr: "inherit",
    });
  }

  /** SIGTERM; gives the daemon's exit code. */
  async stop(): Promise<number> {
    this.#daemon?.kill("SIGTERM");
    return (await this.#daemon?.exited) ?? 0;
  }

  kill(signal: NodeJS.Signals = "SIGKILL"): void {
    this.#daemon?.kill(signal);
  }

  exec(...words: string[]): Outcome {
    const done = Bun.spawnSync([musterBinary, ...words], { env: this.#env });
    return { code: done.exitCode, output: `${done.stdout}${done.stderr}` };
  }
}

function ok(outcome: Outcome): string {
  if (outcome.code !== 0) throw new Error(`exit code ${outcome.code}: ${outcome.output}`);
  return outcome.output;
}

function runsOn(cluster: Cluster, resource: string, asked = "node1"): string {
  return cluster.exec(asked, "crm_resource", "-r", resource, "--locate").output;
}

test("services on a remote node: start, tools, failure, takeover, orderly stop", async () => {
  await withCluster({ net: NET }, async (cluster) => {
    for (const node of ["node1", "node2", "node3"]) {
      mkdirSync(join(cluster.root(node), "etc/pacemaker"), { recursive: true });
      writeFileSync(join(cluster.root(node), "etc/pacemaker/authkey"), "the key");
    }
    const remote = new RemoteNode(cluster, "another key");
    remote.start();
    try {
      const create = [NAME, "ocf:pacemaker:remote", `server=${ADDRESS}`, "--force"];
      ok(cluster.exec("node1", "pcs", "property", "set", "stonith-enabled=false"));
      ok(cluster.exec("node1", "pcs", "resource", "create", ...create));
      // With another key nobody is heard; with the right one the next attempt succeeds.
      await Bun.sleep(2_000);
      expect(cluster.exec("node1", "crm_mon", "-1").output).not.toMatch(CONNECTED);
      remote.setKey("the key");
      await until("the remote node is online", 30_000, () =>
        CONNECTED.test(cluster.exec("node1", "crm_mon", "-1").output),
      );

      const monitor = ["op", "monitor", "interval=1s"];
      ok(
        cluster.exec("node1", "pcs", "resource", "create", "d", "ocf:pacemaker:Dummy", ...monitor),
      );
      ok(cluster.exec("node1", "pcs", "constraint", "location", "d", "prefers", `${NAME}=100`));
      await until("the service runs there", 30_000, () => runsOn(cluster, "d").includes(NAME));

      expect(ok(remote.exec("crm_node", "-n")).trim()).toBe(NAME);
      ok(remote.exec("attrd_updater", "-n", "colour", "-U", "red", "--wait=cluster"));
      const asked = cluster.exec("node2", "attrd_updater", "-n", "colour", "-N", NAME, "-Q");
      expect(asked.output).toContain(`host="${NAME}" value="red"`);
      const unset = remote.exec("attrd_updater", "-n", "colour", "-N", "node2", "-Q");
      expect(ok(unset).trim()).toBe('name="colour" host="node2" value=""');

      // A refresh passes over it while it is silent, and says so.
      remote.kill("SIGSTOP");
      const refresh = cluster.exec("node1", "crm_resource", "--refresh", "-r", "d");
      remote.kill("SIGCONT");
      expect([refresh.code, refresh.output.match(/Cleaned up d on/g)?.length]).toEqual([1, 3]);
      expect(refresh.output).toContain(`${NAME} does not answer`);
      ok(cluster.exec("node1", "crm_resource", "--wait"));

      // What fails there is counted there, and started again.
      rmSync(join(remote.root, "run/Dummy-d.state"), { force: true });
      await until("the failure is counted", 20_000, () =>
        cluster.exec("node1", "crm_mon", "-1f").output.includes("fail-count=1"),
      );

      // The node that is connected to it loses power: another connects, the service runs on.
      const holder = /node\d/.exec(runsOn(cluster, NAME))![0];
      const other = holder === "node1" ? "node2" : "node1";
      cluster.sandbox("kill", holder);
      await until("another node is connected", 30_000, () => {
        const { output } = cluster.exec(other, "crm_mon", "-1");
        return (
          output.includes(`RemoteOnline: [ ${NAME} ]`) && !output.includes(`Started ${holder}`)
        );
      });
      // The new connection's probe has to find it first.
      ok(cluster.exec(other, "crm_resource", "--wait"));
      expect(cluster.exec(other, "crm_resource", "-r", "d", "--locate").output).toContain(NAME);

      // In maintenance its daemon may end: the service stays, and nothing has failed.
      const status = (): string => cluster.exec(other, "cibadmin", "-Q", "-o", "status").output;
      ok(cluster.exec(other, "pcs", "property", "set", "maintenance-mode=true"));
      await until("the maintenance is recorded", 20_000, () =>
        status().includes('node_in_maintenance="1"'),
      );
      expect(await remote.stop()).toBe(0);
      await until("the connection is stopped", 20_000, () =>
        runsOn(cluster, NAME, other).includes("NOT running"),
      );
      remote.start();
      ok(cluster.exec(other, "pcs", "property", "set", "maintenance-mode=false"));
      await until(
        "the service is found again",
        30_000,
        () =>
          status().includes('node_in_maintenance="0"') &&
          runsOn(cluster, "d", other).includes(NAME),
      );
      ok(cluster.exec(other, "crm_resource", "--wait"));
      expect(status()).not.toContain(`fail-count-${NAME}`);

      // It asks to be let go, and ends when its service is elsewhere.
      expect(await remote.stop()).toBe(0);
      await until("the service is on a member", 20_000, () =>
        /: node\d/.test(cluster.exec(other, "crm_resource", "-r", "d", "--locate").output),
      );
    } finally {
      remote.kill();
    }
  });
}, 180_000);

test("a failure on a remote node that was let go is cleared by the advised command", async () => {
  await withCluster({ net: NET }, async (cluster) => {
    const stage = new Stage(cluster);
    for (const node of ["node1", "node2", "node3"]) {
      mkdirSync(join(cluster.root(node), "etc/pacemaker"), { recursive: true });
      writeFileSync(join(cluster.root(node), "etc/pacemaker/authkey"), "the key");
    }
    const remote = new RemoteNode(cluster, "the key");
    remote.start();
    try {
      const state = join(cluster.dir, "job.state");
      stage.act(`pcs resource create ${NAME} ocf:pacemaker:remote server=${ADDRESS} --force`);
      stage.act(`pcs resource create job ocf:pacemaker:Dummy state=${state} --disabled \\
        op monitor interval=1s on-fail=stop`);
      stage.act(`pcs constraint location job prefers ${NAME}; pcs resource enable job`);
      expect(runsOn(cluster, "job")).toContain(NAME);
      rmSync(state);
      stage.act(`until pcs resource failcount show job | grep ${NAME}; do sleep 0.2; done`);
      stage.act(`pcs resource disable ${NAME}`);
      expect(runsOn(cluster, "job")).toContain("NOT running");
      const command = `pcs resource refresh job node=${NAME}`;
      expect(stage.shell("pcs resource explain job").output).toContain(`'${command}'`);
      ok(stage.act(command));
      expect(runsOn(cluster, "job")).toContain("running on: node");
    } finally {
      remote.kill();
    }
  });
}, 600_000);
