/** What real commands say of services and settings that they did not name. */
import { expect, test } from "bun:test";
import { ok } from "../../../../internal/foundations/base/mod.ts";
import { printXml } from "../../../../internal/foundations/xml/mod.ts";
import { ClusterCopy, setNodePair, suppose } from "../../../../internal/reports/forecast/mod.ts";
import { paperCluster, service, TIME } from "../../../harness/paper-cluster.ts";
import { COROSYNC, pcsInWorld, votesText } from "../../../harness/pcs-world.ts";

/** `b` needs `a`, and only node1 may run them. Checkpoint 1 has no resources. While pcs waits, `b` fails. */
function run(line: string, properties = "") {
  const bans = [2, 3].map(
    (n) => `<rsc_location id="l${n}" rsc="a" node="node${n}" score="-INFINITY"/>`,
  );
  let cib = paperCluster({
    resources: `<group id="g">${service("a")}${service("b")}</group>`,
    constraints: bans.join(""),
    properties: `stonith-enabled=false ${properties}`,
    event: (copy) => setNodePair(copy.cib, "node3", "instance_attributes", "standby", "on"),
  });
  return pcsInWorld(line, false, (env) => ({
    ...env,
    cib: {
      ...env.cib,
      read: async () => ok(cib.clone()),
      async write(_, after) {
        cib = after.clone();
        return ok(null);
      },
    },
    corosyncConf: {
      ...env.corosyncConf,
      read: async () => ok(COROSYNC.replace("quorum {", "quorum {\ntwo_node: 1")),
    },
    systemBytes: async (path) =>
      path.endsWith(".raw")
        ? Buffer.from(printXml(paperCluster({ resources: "" })))
        : env.systemBytes(path),
    async tool(argv) {
      if (argv[0] === "corosync-quorumtool")
        return { code: 0, stdout: votesText(true, 2, 1, 2, 3), stderr: "" };
      if (!argv.includes("--wait")) return env.tool(argv);
      const copy = new ClusterCopy(cib, TIME);
      suppose(copy, { kind: "resource-fails", resource: "b" });
      cib = copy.cib;
      return { code: 0, stdout: "", stderr: "" };
    },
  }));
}

test.each([
  ["node standby node1", "a, b"],
  ["node standby node2", undefined],
  ["node standby --all", undefined],
  ["resource disable a", "b"],
  ["resource disable b", undefined],
  ["resource disable g", undefined],
  ["cluster stop node1", "a, b"],
  ["cluster stop node2", undefined],
  ["config checkpoint restore 1", "a, b"],
])(
  "%s names %p",
  async (line, lost) => {
    const { code, stdout, stderr } = await run(line);
    expect([code, stdout, /no node runs (.*?)\./.exec(stderr)?.[1]]).toEqual([0, "", lost]);
  },
  60_000,
);

test.each([
  ["node unstandby node3 --wait", "the monitor of b on node1 failed"],
  ["config checkpoint restore 1", "ends the standby of node3"],
  ["property set stonith-watchdog-timeout=20", "pcs quorum update auto_tie_breaker=1"],
  ["booth ticket add U expire=60", "pcs booth ticket add U expire=60 acquire-after=120"],
])(
  "%s warns: %s",
  async (line, text) => {
    expect(await run(line, "have-watchdog=true")).toMatchObject({
      code: 0,
      stderr: expect.stringContaining(text),
    });
  },
  60_000,
);
