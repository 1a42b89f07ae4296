/** A shell reads the commands that pcs prints with every name intact. */
import { expect, test } from "bun:test";
import { cibOf, pcs, pcsIn, primitive } from "./memory.ts";

const ODD = "hall B;$(echo ran)";

/** The words that a shell would pass to the tools. */
function wordsOf(script: string): string[] {
  const tools = `pcs() { printf '%s\\n' "$@"; }; crm_ticket() { pcs "$@"; }`;
  return Bun.spawnSync(["sh", "-c", `${tools}\n${script}`])
    .stdout.toString()
    .split("\n");
}

test("the targets of fencing levels", async () => {
  const level = (id: string, target: string) =>
    `<fencing-level id="${id}" index="1" devices="f" ${target}/>`;
  const levels =
    level("a", `target="${ODD}"`) +
    level("b", 'target-pattern="^db(1|2)$"') +
    level("c", `target-attribute="rack" target-value="${ODD}"`);
  const cib = cibOf("", `<fencing-topology>${levels}</fencing-topology>`);
  const { stdout } = await pcs(cib, "stonith", "config", "--output-format=cmd");
  expect(wordsOf(stdout)).toContainValues([ODD, "regexp%^db(1|2)$", `attrib%rack=${ODD}`]);
});

test("the name of an operation", async () => {
  const op = `<operations><op id="o" name="${ODD}" interval="0"/></operations>`;
  const { stdout } = await pcs(
    cibOf(primitive("a", op)),
    "resource",
    "config",
    "--output-format=cmd",
  );
  expect(wordsOf(stdout)).toContain(ODD);
});

test("the names and options in corosync.conf", async () => {
  const corosyncConf =
    `totem {\n cluster_name: ${ODD}\n token: 1;2\n}\n` +
    "nodelist {\n node {\n name: a|b\n nodeid: 1\n ring0_addr: x y\n }\n}\n";
  const line = ["cluster", "config", "show", "--output-format=cmd"];
  const { stdout } = await pcsIn({ cib: cibOf(), corosyncConf }, ...line);
  expect(wordsOf(stdout)).toContainValues([ODD, "a|b", "addr=x y", "token=1;2"]);
});

test("the ticket in the advice of explain", async () => {
  const online =
    '<node_state id="1" uname="a" in_ccm="true" crmd="online" join="member" expected="member"/>';
  const unfenced = '<nvpair id="s" name="stonith-enabled" value="false"/>';
  const cib = cibOf(primitive("web"))
    .replace("<cib ", '<cib have-quorum="1" dc-uuid="1" ')
    .replace(
      "<crm_config/>",
      `<crm_config><cluster_property_set id="p">${unfenced}</cluster_property_set></crm_config>`,
    )
    .replace(
      "<constraints/>",
      () => `<constraints><rsc_ticket id="t" rsc="web" ticket="${ODD}"/></constraints>`,
    )
    .replace("<status/>", `<status>${online}</status>`);
  const { stdout } = await pcs(cib, "resource", "explain", "web");
  expect(wordsOf(/crm_ticket .*--force/.exec(stdout)![0])).toContain(ODD);
});
