/**
 * The tools' XML and exit codes on a running cluster. The XML is validated against Pacemaker's
 * api-result.rng where MUSTER_DEBIAN_ROOT has that schema and xmllint is installed.
 */
import { expect, test } from "bun:test";
import { existsSync } from "node:fs";
import { withCluster } from "../harness/sandbox-fixture.ts";

/** Pacemaker 3.0.2 added them, and the schema is that of 3.0.0. */
const NEW_NAMES = / fencing-enabled="\w+" fencing-timeout-ms="\d+"/;
const SCHEMA = `${process.env["MUSTER_DEBIAN_ROOT"]}/usr/share/pacemaker/api/api-result.rng`;
const canValidate = existsSync(SCHEMA) && Bun.which("xmllint") !== null;
if (!canValidate) console.log("validation against api-result.rng is SKIPPED: no schema or xmllint");

/** Each command, and a part of its answer. */
const ANSWERS: Record<string, string | RegExp> = {
  "stonith_admin --last node1": /">\n {2}<status code="0"/,
  "stonith_admin --last other": /<last-fenced target="other" when="[\d-]{10} [\d:]{8}(Z| [+-])/,
  "stonith_admin --history other": '<list name="fencing history" count="1">',
  "stonith_admin --list nobody": '<list name="registered fence devices" count="0"/>',
  "stonith_admin --list node1": '<item name="device">fence</item>',
  "stonith_admin --list-targets fence": '<list name="fence targets"',
  "stonith_admin --metadata -a fence_sandbox": "<metadata>",
  "crmadmin -S node1": '<crmd node_name="node1" state=',
  "crmadmin -D": '<dc node_name="node1"/>',
  "crmadmin -P": 'state="running"',
  "crmadmin -N all,remote": '<node type="cluster"',
  "crm_node -n": '<node-info nodeid="0" uname="node1"/>',
  "crm_node -l": 'state="member"',
  "crm_resource -Y -r web -N node1": '<reason running_on="node1">',
  "crm_resource -Y -N node1": '<resource id="web" running="true" host="node1">',
  "crm_resource -O": "<operations>",
  "crm_resource -r web -q": "<resource_config>",
  "crm_simulate -LU": "<cpu>4</cpu>",
  "crm_simulate -LsS": "<revised_cluster_status>",
  "crm_mon -1 --include=all": 'client="crm_attribute"',
  "crm_attribute -n stonith-enabled -G": 'value="true"',
  "crm_verify -L": '<status code="0"',
  "crm_ticket -l": '<status code="0"',
  "attrd_updater -n gone -QA": '<attribute name="gone" value="" host="node1"/>',
};

test("each tool ends with 0 and answers in the form of Pacemaker's schema", async () => {
  await withCluster({ nodes: 1, net: 189 }, async (cluster) => {
    const run = (line: string) => cluster.exec("node1", "sh", "-ec", line);
    const prepared = run(`pcs stonith create fence fence_sandbox pcmk_host_list=node1
      pcs resource create web ocf:pacemaker:Dummy meta priority=1
      crm_attribute -N node1 -z -n cpu -v 4; crm_attribute -n stonith-enabled -v true
      attrd_updater -n gone -U 1 --wait=local; attrd_updater -n gone -D --wait=local
      stonith_admin --confirm other; crm_resource --wait
      crm_attribute -n batch-limit -v 9`);
    expect(prepared).toMatchObject({ code: 0 });
    for (const [command, part] of Object.entries(ANSWERS)) {
      const { code, output } = run(`${command} --output-as=xml`);
      expect({ command, code }).toEqual({ command, code: 0 });
      expect(output).toMatch(part);
      if (!canValidate) continue;
      const words = ["xmllint", "--noout", "--relaxng", SCHEMA, "-"];
      const verdict = Bun.spawnSync(words, {
        stdin: Buffer.from(output.replace(NEW_NAMES, "")),
      }).stderr.toString();
      expect({ command, verdict }).toEqual({ command, verdict: "- validates\n" });
    }
    expect(run("crm_mon --output-as=xml").output).toMatch(NEW_NAMES);
    for (const [command, part] of [
      ["cibadmin -Q -o nodes", "<output><![CDATA[<nodes>"],
      ["cibadmin -Q --xpath //nothing", '<status code="105"'],
      ["cibadmin -5 -X '<a/>'", '<md5-sum digest="'],
      [`crm_diff -O '<a/>' -N '<a b="c"/>'`, "<patchset><![CDATA[<diff"],
    ] as const)
      expect(run(`${command} --output-as=xml`).output).toContain(part);
    const deleted = run(`cibadmin -M -X '<primitive id="web" description="old"/>'
      cibadmin --delete --xpath '//primitive[@id="web"]/@description'; crm_resource -r web -w`);
    expect(deleted.output).toContain('<primitive id="web"');
    expect(deleted.output).not.toContain("description");
  });
}, 120_000);
