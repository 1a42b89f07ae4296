import { beforeEach, describe, expect, test } from "bun:test";
import type { PcsEnvironment } from "../../../../internal/administration/pcs/mod.ts";
import { ok } from "../../../../internal/foundations/base/mod.ts";
import { Machines } from "../../../harness/pcs-with-pcsd.ts";

const CONF = "/etc/corosync/corosync.conf";

let machines: Machines;
beforeEach(() => {
  machines = new Machines();
});

describe("tokens", () => {
  const tokenOf = (at: string, host: string) =>
    machines.at(at).world.knownHosts.hosts()[host]?.token;

  test("a new token reaches all members, and no other cluster", async () => {
    expect((await machines.pcs("node1", "host auth far1 -u hacluster -p right")).code).toBe(0);
    const tokens = ["node1", "node2", "far2"].map((name) => tokenOf(name, "far1"));
    expect(tokens).toEqual(["token-1", "token-1", "t"]);
    await machines.pcs("node2", "host deauth far1");
    expect(tokenOf("node1", "far1")).toBeUndefined();
  });

  test("a member that was down is named, and catches up when it is authenticated", async () => {
    machines.down.add("node2");
    const first = await machines.pcs("node1", "host auth far1 -u hacluster -p right");
    expect([first.code, first.stderr]).toEqual([0, expect.stringContaining("on node 'node2'")]);
    machines.down.clear();
    await machines.pcs("node1", "host auth node2 -u hacluster -p right");
    expect(tokenOf("node2", "far1")).toBe("token-1");
  });

  test("a token from a file opens only a pcsd that has accepted it", async () => {
    const withFile = (env: PcsEnvironment) => ({
      ...env,
      fileBytes: async () => Uint8Array.of(251, 255, 254, 1),
    });
    await machines.pcs("node1", "host auth far1 --token /file", withFile);
    expect((await machines.pcs("node1", "cluster corosync far1")).code).toBe(1);
    await machines.pcs("far1", "pcsd accept_token /file", withFile);
    expect((await machines.pcs("node1", "cluster corosync far1")).stdout).toContain("name: far2");
  });
});

describe("config restore", () => {
  const everyByte = Uint8Array.from({ length: 256 }, (_, i) => i);
  const withArchive = (env: PcsEnvironment) => ({
    ...env,
    archive: { ...env.archive, bytes: async () => ok(everyByte) },
  });

  test("each node restores the same bytes, and keeps no copy", async () => {
    const { world, disk } = machines.at("node2");
    const restored: unknown[] = [];
    world.run = async (argv) => {
      if (argv[0] === "pcs") restored.push(argv.slice(1, 4), [...disk.read(argv[4]!)!]);
      return { code: 0, stdout: "", stderr: "" };
    };
    const { stderr } = await machines.pcs("node1", "config restore /b", withArchive);
    expect(stderr).toBe("node1: Succeeded\nnode2: Succeeded\n");
    expect(restored).toEqual([["config", "restore", "--local"], [...everyByte]]);
    expect(disk.list("/var/lib/pcsd")).toEqual([]);
  });

  test("no node is changed while one runs", async () => {
    machines.start("node2");
    const { stderr } = await machines.pcs("node1", "config restore /b", withArchive);
    expect(stderr).toContain("Cluster is currently running on node node2");
    expect(machines.at("node1").ran.filter(([name]) => name === "pcs")).toEqual([]);
  });
});

describe("disaster recovery", () => {
  test("both sites learn of each other, show each other, and forget", async () => {
    expect(await machines.dryRun("node1", "dr set-recovery-site far2")).toContain("on far1");
    expect((await machines.pcs("node1", "dr set-recovery-site far2")).code).toBe(0);
    expect(JSON.parse(machines.file("far1", "/var/lib/pcsd/disaster-recovery")!)).toEqual({
      local: { role: "RECOVERY" },
      remote_sites: [{ role: "PRIMARY", nodes: [{ name: "node1" }, { name: "node2" }] }],
    });
    expect(await machines.dryRun("node1", "dr destroy")).toContain("on far1");
    machines.down.add("far1");
    for (const name of ["node1", "far2"]) machines.start(name);
    expect((await machines.pcs("node2", "dr status --full")).stdout).toBe(
      "--- Local cluster - Primary site ---\npcs of node1\n\n\n" +
        "--- Remote cluster - Recovery site ---\npcs of far2\n",
    );
    expect(machines.at("far2").ran).toEqual([["pcs", "--full", "--", "status"]]);
    expect((await machines.pcs("node1", "dr destroy")).code).toBe(1);
    expect((await machines.pcs("node1", "dr destroy --skip-offline")).code).toBe(0);
    expect((await machines.pcs("far2", "dr config")).stderr).toContain("is not configured");
  });

  test("a node of this cluster is no recovery site", async () => {
    const { stderr } = await machines.pcs("node1", "dr set-recovery-site node2");
    expect(stderr).toContain("part of local cluster");
  });

  test("a file that was stored in base64 is read", async () => {
    const stored = btoa('{"local":{"role":"PRIMARY"}}');
    machines.at("node1").disk.writeAtomic("/var/lib/pcsd/disaster-recovery", stored);
    expect((await machines.pcs("node1", "dr config")).stdout).toContain("Role: Primary");
  });
});

describe("renaming", () => {
  test("a cluster gets its name in corosync.conf, and loses the old one in the CIB", async () => {
    machines.at("node2").disk.writeAtomic("/var/lib/pacemaker/cib/cib.xml", "<cib/>");
    expect((await machines.pcs("node1", "cluster rename shop")).code).toBe(0);
    expect(machines.file("node2", CONF)).toContain("cluster_name: shop");
    expect(machines.at("node2").ran.join("\n")).toMatch(/--delete-all.*@name='cluster-name'/);
  });

  test("a node keeps its id and addresses", async () => {
    const before = machines.file("node1", CONF)!;
    expect((await machines.pcs("node1", "cluster node rename-corosync node2 far1")).code).toBe(0);
    expect(machines.file("node1", CONF)).toBe(before.replace("name: node2", "name: far1"));
  });

  test.each(["cluster rename shop", "cluster node rename-corosync node1 far1"])(
    "%s is refused while a node runs",
    async (line) => {
      const before = machines.file("node2", CONF);
      machines.start("node2");
      expect((await machines.pcs("node1", line)).stderr).toContain("running on node 'node2'");
      expect(machines.file("node2", CONF)).toBe(before);
    },
  );
});

test("add-outside has a member add the node, and tells its failure", async () => {
  const line = "cluster node add-outside far1 new addr=192.0.2.9 --start --wait=5";
  expect((await machines.pcs("node1", line)).code).toBe(0);
  expect(machines.at("far1").ran.map((argv) => argv.join(" "))).toEqual([
    "pcs --wait=5 --start -- cluster node add new addr=192.0.2.9",
  ]);
  machines.at("far1").world.run = async () => ({ code: 1, stdout: "", stderr: "Error: no\n" });
  expect(await machines.pcs("node1", line)).toMatchObject({
    code: 1,
    stderr: expect.stringContaining("Error: far1: no\n"),
  });
});
