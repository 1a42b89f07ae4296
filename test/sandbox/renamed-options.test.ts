/** The tools take the property names of Pacemaker 3.0.2, and say what of a newer CIB has no effect. */
import { expect, test } from "bun:test";
import { SMALL_CIB, toolShell } from "../harness/tool-shell.ts";

test("pcs sets, checks, shows and describes a property under its new name", () => {
  const said = toolShell(`p="pcs -f cib.xml property"
    $p set fencing-action=off fencing-timeout=90s fencing-watchdog-timeout=0; echo "set: $?"
    $p set fencing-action=explode; $p set fencing-watchdog-timeout=soon --force
    $p config fencing-action stonith-timeout fencing-max-attempts; pcs property describe fencing-reaction`);
  expect(said).toStartWith("set: 0\n");
  expect(said).toContain("Error: 'explode' is not a valid fencing-action value");
  expect(said).toContain("Error: 'soon' is not a valid fencing-watchdog-timeout value");
  expect(said).toContain(`  fencing-action=off
  fencing-max-attempts=10 (default)
  stonith-timeout=90s (set as fencing-timeout)
`);
  expect(said).toContain("Another name for fence-reaction.");
});

test("a value that the new name overrides is reported", () => {
  const warning = "stonith-enabled=false has no effect while fencing-enabled=true is set";
  expect(toolShell("pcs -f cib.xml property set fencing-enabled=true")).toContain(warning);
});

test("pcs status and crm_verify name the settings of a newer CIB that have no effect", () => {
  const newer = (featureSet: string) =>
    SMALL_CIB.replace("<cib ", `<cib crm_feature_set="${featureSet}" `).replace(
      "</cluster_property_set>",
      '<nvpair id="o-2" name="fencing-action" value="off"/><nvpair id="o-3" name="fencing-quorum" value="2"/>$&',
    );
  const files = {
    "3.0.2.xml": newer("3.20.5"),
    "later.xml": newer("3.21.0"),
    conf: "totem {\ncluster_name: c\n}\n",
  };
  const known = toolShell(
    'crm_verify -x 3.0.2.xml; echo "code $?"; pcs -f 3.0.2.xml --corosync_conf conf status',
    files,
  );
  expect(known).toContain("code 0");
  expect([...known.match(/Cluster property '.*' has no effect/g)!]).toEqual(
    Array(2).fill("Cluster property 'fencing-quorum' has no effect"),
  );
  expect(toolShell("pcs -f later.xml --corosync_conf conf status", files)).toContain(
    "The CIB has feature set 3.21.0, and muster knows settings up to 3.20.5",
  );
});
