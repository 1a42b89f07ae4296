import { expect, test } from "bun:test";
import { musterBinary } from "../../../harness/sandbox-fixture.ts";

const CIB = `<cib epoch="1" num_updates="0" admin_epoch="0" have-quorum="1" validate-with="pacemaker-4.0">
  <configuration><crm_config/><nodes><node id="1" uname="n1"/></nodes>
  <resources><primitive id="web" class="ocf" provider="pacemaker" type="Dummy"/></resources>
  <constraints><rsc_location id="l" rsc="web"><rule id="r" score="77">
  <date_expression id="e" operation="lt" end="2026-03-29 12:00:00"/></rule></rsc_location></constraints>
  </configuration><status>
  <node_state id="1" uname="n1" in_ccm="9" crmd="9" join="member" expected="member"/></status></cib>`;

function inChina(...words: string[]): string {
  const options = { stdin: Buffer.from(CIB), env: { ...process.env, TZ: "CST-8" } };
  return Bun.spawnSync([musterBinary, ...words], options).stdout.toString();
}

test.each([
  ["2026-03-29 03:30:00Z", "still in effect", 77],
  ["2026-03-29 11:30:00Z", "expired", 0],
])("a rule's date without a zone is local, also when asked about %s", (moment, verdict, score) => {
  expect(inChina("crm_rule", "-c", "-r", "r", "-X", "-", "-d", moment)).toContain(verdict);
  expect(inChina("crm_simulate", "-p", "-s", "-t", moment)).toContain(`score on n1: ${score}\n`);
});
