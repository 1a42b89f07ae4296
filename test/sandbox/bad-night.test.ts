/** The commands of bad-night.md that need no machines, each as the status gives it. */
import { afterAll, expect, setDefaultTimeout, test } from "bun:test";
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import type { Overview } from "../../internal/reports/status/mod.ts";
import { Cluster } from "../harness/cluster.ts";
import { musterBinary, until } from "../harness/sandbox-fixture.ts";

const scratch = mkdtempSync(join(tmpdir(), "muster-night-"));
const cluster = new Cluster(musterBinary, join(scratch, "sandbox"), "171");
const PATIENCE_MS = 120_000;

setDefaultTimeout(600_000);
afterAll(() => {
  cluster.sandbox("down");
  rmSync(scratch, { recursive: true, force: true });
});

const run = (node: string, line: string) => cluster.exec(node, "sh", "-c", line);
function must(node: string, line: string): string {
  const { code, output } = run(node, line);
  if (code !== 0) throw new Error(`${line}\n${output}`);
  return output;
}
const status = (node = "node1"): Overview =>
  JSON.parse(run(node, "muster status --json 2>/dev/null").output);
const found = (kind: string, node = "node1") =>
  status(node).findings.find((each) => each.kind === kind);
const serves = (service: string) =>
  status().services.some(({ name, state }) => name === service && state === "running");
const awaits = (what: string, isSo: () => unknown) =>
  until(what, PATIENCE_MS, () => Boolean(isSo()));

test("a survivor with an old configuration serves, and nothing that the others had is lost", async () => {
  cluster.up(3);
  await cluster.untilOnline(3, PATIENCE_MS);
  must(
    "node1",
    `pcs stonith create fence fence_sandbox pcmk_host_list='node1 node2 node3' --force`,
  );
  must(
    "node1",
    "pcs resource create web ocf:pacemaker:Dummy && pcs resource create db ocf:pacemaker:Stateful promotable --wait",
  );
  expect(run("node1", "muster node lost node2 --yes")).toMatchObject({
    code: 1,
    output: expect.stringContaining("node2 is not off"),
  });
  cluster.sandbox("stop", "node1");
  must("node2", "pcs resource create newer ocf:pacemaker:Dummy --wait");
  for (const node of ["node2", "node3"]) cluster.sandbox("kill", node);
  cluster.sandbox("boot", "node1");

  await awaits("the way out", () => found("no-quorum")?.fix);
  const { fix } = found("no-quorum")!;
  expect(fix).toBe("muster node lost node2 node3");
  expect([
    run("node1", fix).code,
    run("node1", "muster node lost node2 --yes").code,
    status().quorate,
  ]).toEqual([1, 1, false]);
  expect(must("node1", `${fix} --yes`)).toContain("web serves.");
  expect([serves("db"), found("alone")?.severity]).toEqual([false, "warning"]);
  must("node1", found("promotion-withheld")!.lastResort!);
  await awaits("the promotion", () => serves("db"));

  cluster.sandbox("kill", "node1");
  cluster.sandbox("boot", "node1");
  await awaits("the services after a reboot", () => serves("web") && serves("db"));
  expect(must("node1", "pcs stonith history")).not.toContain("reboot of");

  must("node1", "pcs resource create urgent ocf:pacemaker:Dummy --wait");
  for (const node of ["node2", "node3"]) cluster.sandbox("boot", node);
  await cluster.untilOnline(3, PATIENCE_MS);
  await awaits("the finding", () => found("changes-discarded"));
  const lost = found("changes-discarded")!;
  expect([found("alone"), serves("newer"), lost.detail]).toEqual([
    undefined,
    false,
    expect.stringContaining("newer"),
  ]);
  expect(run("node1", `${lost.fix} --yes`)).toMatchObject({
    code: 2,
    output: expect.stringContaining(`on ${lost.nodes[0]}`),
  });
  must(lost.nodes[0]!, `${lost.fix} --yes`);
  await awaits(
    "both sides' services",
    () => serves("newer") && serves("urgent") && !found("changes-discarded"),
  );
});

test("a restart and a move by pcs are no changes that could win", async () => {
  const periods = () =>
    JSON.parse(must("node1", "cat $MUSTER_ROOT/var/lib/pacemaker/cib/cib.lineage")).periods;
  must("node1", "pcs resource restart web && pcs resource move web && sleep 2");
  const [before, last] = periods().slice(-2);
  must("node1", "pcs resource restart web && sleep 2");
  expect(periods().slice(-2)).toEqual([before, { ...last, members: [] }]);
});
