/** The tools say where a configuration is wrong, and what an upgrade does to an old one. */
import { expect, test } from "bun:test";
import { SMALL_CIB, toolShell } from "../harness/tool-shell.ts";

const LIMIT_MS = 120_000;
const meta = (name: string, value: string, rule = ""): string =>
  `<meta_attributes id="m">${rule}<nvpair id="m-1" name="${name}" value="${value}"/></meta_attributes>`;

test.each([
  [
    `cibadmin -V -C -o constraints -X '<rsc_order id="c" first="a" then="a" kind="mandatory"/>'`,
    /rsc_order\[@id='c'\].*did you mean 'Mandatory'/,
  ],
  [
    `cibadmin -V -C -o constraints -X '<rsc_order id="c" first="a" then="b"/>'`,
    /rsc_order\[@id='c'\].*unknown ID "b"/,
  ],
  [
    "sed s/provider/provder/ cib.xml >new; pcs cluster cib-push new --config",
    /primitive\[@id='a'\].*did you mean 'provider'/,
  ],
  [
    "sed s/stonith-enabled/stonith-enable/ cib.xml >new; pcs cluster cib-push new --config",
    /did you mean 'stonith-enabled'\?\nCIB updated/,
  ],
  ["crm_resource -r a --meta -p target-role -v Stoped", /did you mean 'Stopped'/],
  [
    "crm_attribute -n no-quorum-polcy -v stop; crm_verify -x cib.xml; echo $?",
    /Warning: .*'no-quorum-policy'\?\nHint: .*\n0/,
  ],
  ["crm_resource --locate -r A", /did you mean 'a'/],
  ["crm_resource --loacte", /did you mean --locate/],
])(
  "%s",
  (line, said) => {
    expect(toolShell(`export CIB_file=cib.xml; ${line}`)).toMatch(said);
  },
  LIMIT_MS,
);

test.each([
  ["feature set '9.0.0' greater", 'epoch="1"', ' crm_feature_set="9.0.0"'],
  [
    "id-ref 'o' does not reference a valid object",
    "</instance_attributes>",
    '<meta_attributes id-ref="o"/>',
  ],
  [
    "because start is invalid",
    "</instance_attributes>",
    meta("priority", "1", '<rule id="r"><date_expression id="e" operation="gt" start="x"/></rule>'),
  ],
  [
    "'control-port' for b requires",
    "</primitive>",
    '<bundle id="b"><podman image="i" replicas-per-host="2"/><network control-port="1"/><primitive id="p" class="lsb" type="p"/></bundle>',
  ],
])(
  "crm_verify says: %s",
  (said, after, added) => {
    const output = toolShell("crm_verify -V -x cib.xml; echo $?", {
      "cib.xml": SMALL_CIB.replace(after, after + added),
    });
    expect(output).toContain(said);
    expect(output).toEndWith("\n78\n");
  },
  LIMIT_MS,
);

const old = (inner: string): Record<string, string> => ({
  "cib.xml": SMALL_CIB.replace("4.0", "2.5").replace("</primitive>", `${inner}</primitive>`),
});

test(
  "an upgrade tells that it disables a resource",
  () => {
    expect(toolShell("crm_verify -x cib.xml", old(meta("isolation", "true")))).toContain(
      "WARNING: Resource meta_attributes: a (meta=m): renaming isolation as target-role, redefined as Stopped",
    );
  },
  LIMIT_MS,
);

test(
  "an upgrade keeps what a resource itself requires",
  () => {
    const start =
      '<operations><op id="s" name="start" interval="0" requires="nothing"/></operations>';
    const output = toolShell(
      "CIB_file=cib.xml cibadmin -u -f 2>/dev/null; cat cib.xml",
      old(meta("requires", "quorum") + start),
    );
    expect(output).toContain('value="quorum"');
    expect(output).not.toContain("nothing");
  },
  LIMIT_MS,
);

test(
  "a check by hand passes its level on",
  () => {
    const output = toolShell(
      `install -D agent usr/lib/ocf/resource.d/test/level
    for level in 10 deep; do crm_resource --force-check=$level --class ocf --provider test --agent level; done`,
      { agent: '#!/bin/sh\necho "level $OCF_CHECK_LEVEL"; exit 1' },
    );
    expect(output).toMatch(/level 10.*Invalid check level setting: deep/s);
  },
  LIMIT_MS,
);

test.each([
  [
    "<constraints/>",
    '<fencing-topology><fencing-level id="l" index="1" target="node9" devices="pdu"/></fencing-topology>',
    /Error: .*'pdu' do not exist.*Error: Node 'node9' does not appear/s,
  ],
  [
    "</primitive>",
    '<bundle id="b"><rkt image="i"/></bundle>',
    /Error: Bundle 'b' uses unsupported container type/,
  ],
])(
  "pcs cluster verify finds what crm_verify passes: %#",
  (after, added, said) => {
    const output = toolShell("pcs -f cib.xml cluster verify; echo $?", {
      "cib.xml": SMALL_CIB.replace("4.0", "3.9").replace(after, after + added),
    });
    expect(output).toMatch(said);
    expect(output).toEndWith("\n1\n");
  },
  LIMIT_MS,
);
