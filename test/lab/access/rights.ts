/**
 * What a restricted user can do on a node: `bun test/lab/access/rights.ts STACK [CHECK …]`. The checks go by
 * what becomes of the cluster, so that the originals can pass them; exit codes are printed.
 */
import { ACLS, SECRET } from "../../harness/guarded-cib.ts";
import { type Cluster, ensure, runChecks } from "../harness/checks.ts";
import { install, must, on } from "../harness/machines.ts";
import { allOnline, holderOf, rest } from "../harness/services.ts";

/** Output and exit code of a line that a user runs on node1. */
function as(user: string, line: string): string {
  install(
    ["node1"],
    "/usr/local/bin/line",
    `#!/bin/sh\nPATH=$PATH:/usr/sbin\n${line} 2>&1\necho "[$?]"\n`,
  );
  return on("node1", `runuser -u ${user} -- /usr/local/bin/line`).out.trim().replace(/\s+/g, " ");
}

function post(command: string, body: object): string {
  return `curl -sN -m 8 --unix-socket /run/muster/engine.sock -d '${JSON.stringify(body)}' http://engine/v1/${command}`;
}

const pids = (nodes: string[]): string =>
  nodes.map((node) => must(node, "systemctl show -p MainPID -p ActiveState pacemaker")).join();
const query = (xpath: string): string => on("node2", `cibadmin -Q --xpath "${xpath}"`).out;

async function prepare({ nodes }: Cluster): Promise<void> {
  for (const node of nodes) {
    must(node, "groupadd ops; useradd -G haclient reader; useradd -G haclient,ops member");
  }
  install(["node1"], "/root/acls.xml", ACLS);
  must("node1", `pcs resource create web ocf:pacemaker:Dummy passwd=${SECRET}`);
  must(
    "node1",
    "cibadmin -C -o configuration -x /root/acls.xml && pcs property set enable-acl=true",
  );
  await rest("node1");
}

function malformed({ stack, nodes }: Cluster): string {
  const before = pids(nodes);
  // The originals have no such socket: they get the nearest that their tools can send.
  const lines =
    stack === "reference"
      ? ["crm_resource --cleanup -r '{}'", "stonith_admin --list 5"]
      : [
          post("attributeClearFailures", { resource: {} }),
          post("fence", { node: "node2", action: null }),
          post("fenceDevices", { target: 5 }),
        ];
  const said = lines.map((line) => as("reader", line));
  ensure(stack === "reference" || said.every((each) => each.includes("malformed")), said.join());
  ensure(allOnline("node2", 2) && pids(nodes) === before, "a daemon ended");
  return said[0]!;
}

async function refused({ stack, nodes }: Cluster): Promise<string> {
  const state = (): string =>
    pids(nodes) + query("//lrm_resource[@id='web']|//transient_attributes");
  const before = state();
  const said = [
    stack === "reference" ? "timeout 8 pacemakerd --shutdown" : post("shutdown", {}),
    `timeout 20 crm_resource --fail -r web -N ${holderOf("web", "node1")}`,
    "timeout 20 crm_resource --refresh -r web",
    "attrd_updater -n master-web -U 1",
    "attrd_updater -n terminate -U true -N node2",
  ].map((line) => as("reader", line));
  await rest("node1");
  ensure(state() === before, `the cluster changed: ${said.join(" | ")}`);
  return said.join(" | ");
}

function watch({ stack }: Cluster): void {
  const seen = as("reader", stack === "reference" ? "cibadmin -Q" : post("watch", { cib: true }));
  ensure(seen.includes("Dummy") && !seen.includes(SECRET), `the reader saw: ${seen}`);
}

async function groups({ stack }: Cluster): Promise<string> {
  const set = "crm_resource -r web --meta -p target-role -v Started";
  const said = [
    as("reader", set),
    as("member", set),
    as("member", "attrd_updater -n site -U east"),
  ];
  await rest("node1");
  ensure(said[0]!.endsWith("[4]") && said[1]!.endsWith("[0]"), said.join(" | "));
  // The original refuses this write although a permission names the attribute.
  const written = query("//nvpair[@name='site']").includes("east");
  ensure(written === (stack !== "reference"), `the attribute was ${written ? "" : "not "}written`);
  return said.join(" | ");
}

function delegated(): void {
  must("node1", "cibadmin -Q > /root/copy.xml");
  for (const line of [
    "cibadmin -Q",
    "pcs resource config",
    "pcs -f /root/copy.xml resource config",
    "cibadmin -Q --xpath '//*[count(*)>1]'",
  ]) {
    const seen = as("root", `CIB_user=member ${line}`);
    ensure(seen.includes("Dummy") && !seen.includes(SECRET), `${line}: ${seen}`);
  }
  ensure(!as("reader", "CIB_user=root cibadmin -Q").includes(SECRET), "the reader passed for root");
  ensure(
    !as("root", "CIB_user=reader pcs resource disable web").endsWith("[0]"),
    "the reader wrote",
  );
}

await runChecks(
  { nodes: 2, prepare },
  [malformed, watch, groups, delegated, refused].map((run) => ({ name: run.name, run })),
);
