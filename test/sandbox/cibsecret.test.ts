import { expect, test } from "bun:test";
import { withCluster } from "../harness/sandbox-fixture.ts";

test("cibsecret moves a value out of the CIB and back, with the original's exit codes", async () => {
  await withCluster({ nodes: 1, net: 187 }, async (cluster) => {
    const run = (line: string, ...more: string[]) =>
      cluster.exec("node1", ...line.split(" "), ...more);
    const value = "-it's $a \\n é";
    run("pcs resource create k ocf:pacemaker:Dummy passwd=old clone");
    for (const [line, code] of [
      ["set nobody passwd x", 105],
      ["set k-clone passwd x", 64],
      ["-C set .. passwd x", 64],
      ["set k passwd new", 78],
      ["stash k fake", 105],
      ["-C get k passwd", 72],
      ["stash k passwd", 0],
      ["stash k passwd", 108],
    ] as const) {
      expect({ line, ...run(`cibsecret ${line}`) }).toMatchObject({ line, code });
    }
    expect(run("crm_resource -r k -g passwd").output).toBe("lrm://\n");
    expect(run("cibsecret set k passwd", value).code).toBe(0);
    expect(run("cibsecret get k passwd").output).toBe(`${value}\n`);
    expect(run("cibsecret unstash k passwd").code).toBe(0);
    expect(run("crm_resource -r k -g passwd").output).toBe(`${value}\n`);
    expect(run("cibsecret -C check k passwd").code).toBe(72);
  });
}, 120_000);
