import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { musterBinary } from "./sandbox-fixture.ts";

/** Two nodes and a resource `a` whose parameter `fake` is not ASCII. */
export const SMALL_CIB = `<cib validate-with="pacemaker-4.0" admin_epoch="0" epoch="1" num_updates="0">
<configuration><crm_config><cluster_property_set id="o">
<nvpair id="o-1" name="stonith-enabled" value="false"/></cluster_property_set></crm_config>
<nodes><node id="1" uname="node1"/><node id="2" uname="node2"/></nodes>
<resources><primitive id="a" class="ocf" provider="pacemaker" type="Dummy">
<instance_attributes id="a-i"><nvpair id="a-f" name="fake" value="Schlüssel"/></instance_attributes>
</primitive></resources><constraints/></configuration><status/></cib>
`;

/**
 * Runs shell lines with the built tools, in a folder of their own that holds cib.xml and `files`;
 * all that they printed.
 */
export function toolShell(lines: string, files: Record<string, string | Buffer> = {}): string {
  const cwd = mkdtempSync(join(tmpdir(), "muster-shell-"));
  try {
    for (const [name, content] of Object.entries({ "cib.xml": SMALL_CIB, ...files })) {
      writeFileSync(join(cwd, name), content);
    }
    const env = {
      PATH: `${join(dirname(musterBinary), "bin")}:/usr/bin:/bin`,
      HOME: cwd,
      MUSTER_ROOT: cwd,
    };
    return Bun.spawnSync(["bash", "--norc", "-c", `exec 2>&1\n${lines}`], {
      cwd,
      env,
    }).stdout.toString();
  } finally {
    rmSync(cwd, { recursive: true, force: true });
  }
}
