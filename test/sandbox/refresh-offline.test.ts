import { expect, test } from "bun:test";
import { writeFileSync } from "node:fs";
import { join } from "node:path";
import { pair } from "../dry-run/live.ts";
import { Stage } from "../dry-run/stage.ts";
import { withCluster } from "../harness/sandbox-fixture.ts";

const NOT_CONFIGURED = "6\n";

test("what a failure on a node that is shut down bars is freed by the advised command", async () => {
  await withCluster({ net: 183 }, async (cluster) => {
    const stage = new Stage(cluster);
    stage.act(`pcs resource op add solo monitor interval=1s on-fail=stop --force
      for id in ip cache; do pcs resource op add $id monitor interval=1s --force; done
      pcs resource disable web
      pcs constraint location solo prefers node3; pcs constraint location shop prefers node3`);
    // The group's second member has only been probed there.
    stage.act("pcs resource refresh web --strict");
    const codes = { solo: "7\n", ip: NOT_CONFIGURED, cache: NOT_CONFIGURED };
    for (const [id, code] of Object.entries(codes)) {
      writeFileSync(join(cluster.dir, `runs-${id}-node3`), code);
      stage.act(`until pcs resource failcount show ${id} | grep node3; do sleep 0.2; done`);
    }
    stage.stop("node3");
    const file = join(cluster.dir, "incident");
    const told = stage.shell(
      `muster incident save ${file}; muster incident replay ${file} --brief`,
    );
    for (const id of Object.keys(codes)) {
      const command = `resource refresh ${id} node=node3`;
      expect(stage.nodesOf(id)).toEqual([]);
      expect(stage.shell(`pcs resource explain ${id}`).output).toContain(`'pcs ${command}'`);
      expect(told.output).toContain(`'pcs ${command}'`);
      // A cleanup covers nodes that are off, too.
      const cure = id === "cache" ? "resource cleanup" : command;
      expect(pair(stage, cure).fault).toBeNull();
      expect(stage.nodesOf(id)).not.toEqual([]);
      expect(stage.shell(`pcs ${command}`).code).toBe(0);
    }
  });
}, 600_000);
