import { expect, test } from "bun:test";
import { GUARDED_CIB } from "../../../harness/guarded-cib.ts";
import { toolShell } from "../../../harness/tool-shell.ts";

test("cibadmin --modify counts up without --score", () => {
  const modify = (value: string) => `cibadmin -M -X '<cib admin_epoch="${value}"/>'`;
  const lines = `export CIB_file=cib.xml; ${modify("admin_epoch++")}; ${modify("admin_epoch+=3")}`;
  const after = toolShell(`${lines}; cat cib.xml`, { "cib.xml": GUARDED_CIB });
  expect(after).toContain('admin_epoch="4"');
}, 60_000);
