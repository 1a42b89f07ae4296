/** The files in older-output hold what Debian's pcs 0.10.8 and 0.11.5 printed for the CIB beside them. */
import { expect, test } from "bun:test";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { toolShell } from "../../../harness/tool-shell.ts";

const read = (name: string) => readFileSync(join(import.meta.dir, "older-output", name), "utf8");
const withSetting = (release: string, lines: string) =>
  toolShell(
    `mkdir -p etc/sysconfig; echo MUSTER_PCS_OUTPUT=${release} >etc/sysconfig/pacemaker\n${lines}`,
    { "cib.xml": read("cib.xml") },
  );

test.each(["0.10", "0.11"])("the listings are those of pcs %s", (release) => {
  const recorded = read(`${release}.txt`);
  const lines = recorded
    .match(/^\$ .*/gm)!
    .map((line) => `echo '${line}'; ${line.slice(2)} -f cib.xml 2>/dev/null`);
  expect(withSetting(release, lines.join("\n"))).toBe(recorded);
});

test("locations can be listed by node", () => {
  expect(withSetting("0.10", "pcs -f cib.xml constraint location config nodes n3")).toStartWith(
    "Location Constraints:\n  Node: n3\n    Not allowed to run:\n      Resource: a (score:-5)\n  Resource: c-clone\n",
  );
});

test("data, errors and changes are as without the setting", () => {
  const lines = `p() { pcs -f cib.xml "$@"; echo $?; }
    p constraint --output-format=json; p resource config missing; p resource
    p resource create config ocf:pacemaker:Dummy; p constraint location config prefers n1; p constraint order config then a`;
  expect(withSetting("0.10", lines)).toBe(withSetting("", lines));
});

test("the environment wins over the file, and a wrong value is named", () => {
  const show = "pcs -f cib.xml property";
  expect(withSetting("0.10", `MUSTER_PCS_OUTPUT=0.12 ${show}`)).toContain("policy=freeze");
  expect(withSetting("old", show)).toMatch(/MUSTER_PCS_OUTPUT=old is ignored.*policy=freeze/s);
});
