import { expect, test } from "bun:test";
import { ok } from "../../../../internal/foundations/base/mod.ts";
import { paperCluster, service, withRemote } from "../../../harness/paper-cluster.ts";
import { pcsInWorld } from "../../../harness/pcs-world.ts";

test.each([
  ["cluster node clear far --force", "The cluster would do nothing."],
  ["cluster link remove 1", "over the links that are left"],
  ["cluster kill", "before systemd has started its daemons again"],
  ["stonith confirm node2 --yes", "It would be expelled from the cluster"],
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

test("cluster destroy counts the backups that it would remove", async () => {
  const backups = Array.from({ length: 99 }, (_, i) => ({ name: `cib-${i}.raw`, changedMs: 0 }));
  const { stdout } = await pcsInWorld("cluster destroy --dry-run", false, (env) => ({
    ...env,
    systemFolder: async () => ok(backups),
  }));
  expect(stdout.match(/remove .*\/pacemaker\/cib\b.*/g)).toHaveLength(4);
  expect(stdout).toContain("remove 96 more in /var/lib/pacemaker/cib on this machine");
});

test("explain refuses an instance that does not exist", async () => {
  const cib = paperCluster({ resources: `<clone id="k">${service("a")}</clone>` });
  const explain = (id: string) =>
    pcsInWorld(`resource explain ${id}`, false, (env) => ({
      ...env,
      cib: { ...env.cib, read: async () => ok(cib.clone()) },
    }));
  expect(await explain("a:2")).toMatchObject({ code: 0 });
  expect(await explain("a:7")).toMatchObject({ code: 1, stderr: expect.stringContaining("'a:7'") });
});
