import { expect, test } from "bun:test";
import { ok } from "../../../internal/base/mod.ts";
import { paperCluster, withRemote } from "../../harness/paper-cluster.ts";
import { pcsInWorld } from "../../harness/pcs-world.ts";

test.each([
  ["cluster node clear far", "The cluster would do nothing."],
  ["cluster link remove 1", "over the links that are left"],
  ["cluster kill", "before systemd has started its daemons again"],
  ["stonith confirm node2 --yes", "It is put out of the cluster"],
])(
  "%s: %s",
  async (line, told) => {
    const cib = paperCluster(withRemote());
    const run = await pcsInWorld(`${line} --dry-run`, false, (env) => ({
      ...env,
      cib: { ...env.cib, read: async () => ok(cib.clone()) },
    }));
    expect(run).toMatchObject({ code: 0, changes: [], stdout: expect.stringContaining(told) });
  },
  120_000,
);
