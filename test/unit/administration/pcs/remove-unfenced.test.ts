/** Commands after which a start no longer waits for the fencing of a lost node. */
import { expect, test } from "bun:test";
import type { PcsEnvironment } from "../../../../internal/administration/pcs/mod.ts";
import { ok } from "../../../../internal/foundations/base/mod.ts";
import type { Element } from "../../../../internal/foundations/xml/mod.ts";
import { ClusterCopy } from "../../../../internal/reports/forecast/mod.ts";
import {
  meta,
  paperCluster,
  promotableService,
  service,
  TIME,
  withRemote,
} from "../../../harness/paper-cluster.ts";
import { COROSYNC, pcsInWorld, votesText, type WorldRun } from "../../../harness/pcs-world.ts";

const THIRD = "node {\nring0_addr: 192.0.2.3\nring1_addr: 203.0.113.3\nname: node3\nnodeid: 3\n}";
const CONF = COROSYNC.replace("nodelist {", `nodelist {\n${THIRD}`);
const VOTES = votesText(true, 2, 1, 2);
const WARNING = "The node is lost and not fenced";

function run(line: string, cib: Element): Promise<WorldRun> {
  const call: PcsEnvironment["nodes"]["call"] = async (host, path) => {
    if (!/\.[12]$/.test(host.destinations[0]?.addr ?? ""))
      return { ok: false, layer: "tcp", message: "off" };
    if (path === "remote/get_quorum_info") return { ok: true, body: VOTES };
    const done = '{"code":"reloaded","files":{"corosync.conf":{"code":"written"}}}';
    return { ok: true, body: path === "remote/get_reload_state" ? "" : done };
  };
  return pcsInWorld(line, false, (env) => ({
    ...env,
    cib: { ...env.cib, read: async () => ok(cib.clone()) },
    corosyncConf: { ...env.corosyncConf, read: async () => ok(CONF) },
    nodes: { ...env.nodes, call },
    tool: async (argv, stdin) => {
      if (argv[0] === "corosync-quorumtool") return { code: 0, stdout: VOTES, stderr: "" };
      return argv.includes("--remove")
        ? { code: 0, stdout: "", stderr: "" }
        : env.tool(argv, stdin);
    },
  }));
}

/** `a` and the promoted `db` ran on node3, or `a` on the remote node. */
function without(node: string, event: "loseNode" | "confirmDown" = "loseNode"): Element {
  const members = {
    resources: `${service("a")}<primitive id="f" class="stonith" type="fence_test"/>
      <clone id="k">${meta("promotable=true")}${promotableService("db")}</clone>`,
    constraints: '<rsc_location id="l" rsc="a" node="node3" score="100"/>',
    properties: "",
  };
  return paperCluster({
    ...(node === "far" ? withRemote() : members),
    event: (copy) => {
      copy.setAttribute("node1", "master-db", "5");
      copy.setAttribute("node3", "master-db", "10");
      copy.settle();
      copy[event](node);
    },
  });
}

const REMOVALS: [string, string][] = [
  ["node3", "cluster node remove node3 --skip-offline"],
  ["far", "cluster node remove-remote far --skip-offline --force"],
];

test.each([...REMOVALS, ["node3", "cluster node clear node3 --force"] as [string, string]])(
  "the dry run promises no fencing of %s: %s",
  async (node, line) => {
    const { code, stdout } = await run(`${line} --dry-run`, without(node));
    expect(code).toBe(0);
    expect(stdout).toContain(`Warning: a could run twice: ${node} is not fenced`);
    expect(stdout.includes("db (promoted) could run twice")).toBe(node === "node3");
    expect(stdout).toMatch(/The cluster would then.*start a on node/s);
    expect(stdout).not.toMatch(/fence node|its resources waits|No fence device/);
  },
  120_000,
);

test("nothing is stopped on a lost remote node when its fail count is cleared", async () => {
  const copy = new ClusterCopy(without("far"), TIME);
  for (const node of ["node1", "node2", "node3"])
    copy.setAttribute(node, "fail-count-far#monitor_10000", "1");
  const line = "cluster node remove-remote far --skip-offline --force --dry-run";
  const { stdout } = await run(line, copy.cib);
  expect(stdout).toContain("start a on node");
  expect(stdout).not.toContain("stop a on far");
}, 120_000);

test.each(REMOVALS)(
  "the real command warns of %s: %s",
  async (node, line) => {
    const { code, stderr } = await run(line, without(node));
    expect(stderr).toContain(`Warning: ${node}: ${WARNING}`);
    expect(code).toBe(0);
  },
  120_000,
);

test.each(REMOVALS)(
  "no warning once %s is fenced: %s",
  async (node, line) => {
    const { code, stdout, stderr } = await run(`${line} --dry-run`, without(node, "confirmDown"));
    expect(stdout + stderr).not.toContain("twice");
    expect(code).toBe(0);
  },
  120_000,
);

test.each([
  ["node3", "resource meta a requires=quorum", true],
  ["far", "resource meta a requires=quorum", true],
  ["far", "property set stonith-enabled=false", true],
  ["node3", "resource meta a priority=1", false],
  ["far", "resource meta a priority=1", false],
  ["far", "stonith confirm far --yes", false],
  ["node3", "stonith fence node3", false],
  ["far", "cluster node remove-remote far --skip-offline", false],
])(
  "a device can fence %s; %s warns of a second copy: %p",
  async (node, line, warns) => {
    const { stdout } = await run(`${line} --dry-run`, without(node));
    expect(stdout).toMatch(/start (a|far) on node/);
    expect(stdout.includes("could run twice")).toBe(warns);
  },
  120_000,
);

test.each(["far", "FAR"])(
  "a configured remote node is cleared only by force: %s",
  async (name) => {
    const { code, stderr } = await run(`cluster node clear ${name}`, paperCluster(withRemote()));
    expect([code, stderr]).toEqual([
      1,
      expect.stringContaining(`'${name}' seems to be still in the cluster`),
    ]);
  },
  120_000,
);
