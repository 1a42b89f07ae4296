/** A program fails on one node, and the administrator is on another. */
import { expect, test } from "bun:test";
import { appendFileSync, rmSync, statSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import type { Cluster } from "../harness/cluster.ts";
import { until, withCluster } from "../harness/sandbox-fixture.ts";

const PROGRAM = String.raw`#!/bin/sh
[ -e "$MUSTER_ROOT/broken" ] && { printf 'disk full \033[2J\a password=hunter22\n' >&2; exit 3; }
seq -f 'greeting %g' 30
until rm "$MUSTER_ROOT/crash" 2>/dev/null; do sleep 0.2; done
echo out of memory
exit 1
`;

function run(cluster: Cluster, line: string): string {
  return cluster.exec("node1", ...line.split(" ")).output;
}

function failedStart(cluster: Cluster): void {
  const program = join(cluster.root("node2"), "shop");
  writeFileSync(program, PROGRAM, { mode: 0o755 });
  writeFileSync(join(cluster.root("node2"), "broken"), "");
  run(cluster, "pcs property set stonith-enabled=false");
  run(cluster, "pcs node standby node1 node3");
  for (const line of [
    `pcs resource create shop ocf:muster:process command=${program} port=1 op monitor interval=1s --wait`,
    "muster status",
    "pcs resource explain shop",
    "crm_resource --explain --resource shop",
    "muster incident timeline --brief",
    "muster logs shop",
  ]) {
    const said = run(cluster, line);
    expect(said, line).toContain("disk full");
    expect(said, line).toContain("exit code 3");
    for (const hidden of ["hunter22", "\x1b", "\x07"]) expect(said, line).not.toContain(hidden);
  }
  for (const line of [
    "cibadmin -Q",
    "muster status --json",
    "env CIB_user=ann pcs resource explain shop",
  ]) {
    const said = run(cluster, line);
    expect(said, line).toContain("shop");
    expect(said, line).not.toContain("disk full");
  }
  expect(run(cluster, "env CIB_user=ann muster logs shop")).toContain("run this as root");
  const question = JSON.stringify({ node: "node2", resource: "shop", fromMs: 0, toMs: Date.now() });
  const forPage = cluster.exec("node1", "sh", "-c", `echo '${question}' | muster look log`);
  expect(JSON.parse(forPage.output).output[0]).toContain("disk full");
}

async function crashAndRestart(cluster: Cluster): Promise<void> {
  rmSync(join(cluster.root("node2"), "broken"));
  run(cluster, "pcs resource update shop port=");
  run(cluster, "pcs resource cleanup shop");
  run(cluster, "crm_resource --wait");
  await using follower = Bun.spawn([cluster.muster, "logs", "shop", "--follow"], {
    env: {
      MUSTER_ROOT: cluster.root("node1"),
      MUSTER_SANDBOX: run(cluster, "printenv MUSTER_SANDBOX").trim(),
    },
  });
  let followed = "";
  void follower.stdout.pipeTo(
    new WritableStream({
      write(bytes) {
        followed += Buffer.from(bytes);
      },
    }),
  );
  await until("the first lines", 60_000, () => followed.includes("greeting 30"));
  writeFileSync(join(cluster.root("node2"), "crash"), "");
  await until("the restart", 60_000, () =>
    /node2 shop: out of memory.*greeting 30/s.test(followed),
  );
  expect(followed.match(/greeting 30/g)).toHaveLength(2);
  expect(run(cluster, "muster status")).toMatch(/out of memory(?!.*greeting)/s);
}

function sameFailureEverywhere(cluster: Cluster): void {
  const program = join(cluster.root("node2"), "twin");
  const text = `echo "no database for $$"; seq -f '127.0.0.1 %g "GET / HTTP/1.1" 500' 20; exit 3`;
  writeFileSync(program, `#!/bin/sh\n${text}\n`, { mode: 0o755 });
  run(cluster, "pcs resource delete shop");
  run(cluster, "pcs node unstandby --all");
  run(
    cluster,
    `pcs resource create twin ocf:muster:process command=${program} port=1 meta health-check=http://localhost:1/`,
  );
  run(cluster, "crm_resource --wait");
  const said = run(cluster, "muster status");
  expect(said.match(/no database/g), said).toHaveLength(1);
  expect(said).toContain("It is the same on");
  expect(said).not.toContain("GET /");
}

test(
  "a failure comes with the program's last lines, for root alone",
  () =>
    withCluster({ net: 238 }, async (cluster) => {
      failedStart(cluster);
      await crashAndRestart(cluster);
      const file = join(cluster.root("node2"), "var/log/muster/shop.log");
      appendFileSync(file, "chatter\n".repeat(600_000));
      await until("the file is shortened", 60_000, () => {
        appendFileSync(file, "more\n");
        return statSync(file).size < 1024 * 1024;
      });
      sameFailureEverywhere(cluster);
    }),
  240_000,
);
