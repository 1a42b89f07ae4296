import { expect, test } from "bun:test";
import { GUARDED_CIB } from "../../../harness/guarded-cib.ts";
import { toolShell } from "../../../harness/tool-shell.ts";

const run = (line: string): string =>
  toolShell(`export CIB_file=cib.xml; ${line}; echo "[$?]"`, { "cib.xml": GUARDED_CIB });

test("--show-access counts the user's groups", () => {
  const join = `sed -i "s/acl_group id=.ops./& name='$(id -gn nobody)'/" cib.xml`;
  expect(run(`${join}; cibadmin -Q --show-access=text -U nobody`)).toContain("READABLE");
}, 60_000);

test("crmadmin does not take a refusal for a cluster without nodes", () => {
  expect(run("CIB_user=stranger crmadmin -N")).toEndWith("Permission denied\n[4]\n");
}, 60_000);
