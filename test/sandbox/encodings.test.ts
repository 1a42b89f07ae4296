/** Text as people save and type it is read rightly, or refused with the cause. */
import { expect, setDefaultTimeout, test } from "bun:test";
import { SMALL_CIB, toolShell } from "../harness/tool-shell.ts";

setDefaultTimeout(300_000);

const declared = (encoding: string): string =>
  `<?xml version="1.0" encoding="${encoding}"?>${SMALL_CIB}`;

test.each([
  ["Latin-1", Buffer.from(declared("ISO-8859-1"), "latin1")],
  ["UTF-16", Buffer.from(`\ufeff${declared("UTF-16")}`, "utf16le")],
  ["UTF-16 without a mark", Buffer.from(declared("UTF-16BE"), "utf16le").swap16()],
  ["zstd", Bun.zstdCompressSync(SMALL_CIB)],
])("a CIB in %s is pushed and edited", (_, saved) => {
  const lines = `pcs -f new cluster cib-push saved --config 2>&1 | grep -v "Fencing is now"
    pcs -f saved resource disable a
    grep -ho 'Schl[^"]*' new saved`;
  expect(toolShell(lines, { saved })).toBe("CIB updated\nSchlüssel\nSchlüssel\n");
});

const hasBzip2 = Bun.which("bzip2") !== null;
if (!hasBzip2) console.log("reading of .bz2 files is SKIPPED: bzip2 is not installed");

test.skipIf(!hasBzip2)("the original's saved inputs are read, and stay compressed", () => {
  const said =
    toolShell(`bzip2 cib.xml; pcs -f cib.xml.bz2 resource disable a; bzip2 -t cib.xml.bz2 &&
    crm_simulate -x cib.xml.bz2`);
  expect(said).toContain("Stopped (disabled)");
});

test.each(["pcs -f saved resource disable a", "CIB_file=saved cibadmin -B"])(
  "%s leaves undeclared Latin-1 alone",
  (line) => {
    const saved = Buffer.from(SMALL_CIB, "latin1");
    const said = toolShell(`cp saved before; ${line} || { cmp saved before && echo untouched; }`, {
      saved,
    });
    expect(said).toMatch(/saved'?: it is not proper UTF-8 \(line 6\).*untouched/s);
  },
);

test("Latin-1 in corosync.conf matters only outside of comments", () => {
  const update = (text: string): string =>
    toolShell("pcs cluster config update totem token=5000 --corosync_conf conf; echo $?", {
      conf: Buffer.from(text, "latin1"),
    });
  expect(update("# für\ntotem {\ncluster_name: c\n}\n")).toBe("0\n");
  expect(update("totem {\ncluster_name: Büro\n}\n")).toContain("not proper UTF-8 (line 2)");
});

test.each([
  ["pcs -f cib.xml resource meta a –wiat=5", "–wiat=5: did you mean --wiat=5?"],
  ["CIB_file=cib.xml crm_attribute -n a -v b –N node1", "–N: did you mean -N?"],
  ["pcs -f cib.xml resource meta a word=x$'\\r'", "carriage return"],
  ["CIB_file=cib.xml crm_resource -r a -p fake -v x$'\\r'", "carriage return"],
])("%s names the odd character", (line, wanted) => {
  expect(toolShell(line)).toContain(wanted);
});

test("an argument that is no UTF-8 is refused, a replacement character that was typed is not", () => {
  const said = toolShell(`cp cib.xml before; export CIB_file=cib.xml
    pcs resource meta a word=$'f\\xfcr'; echo $?; crm_attribute -n a -v $'\\xfc'; echo $?
    cmp cib.xml before && crm_attribute -n a -v '\ufffd'; echo $?`);
  expect(said).toMatch(/^pcs: argument 4 \(word=...\) is not proper UTF-8.*\n1\n.*\n64\n0\n$/);
});

test("a variable that is no UTF-8 makes no file of another name", () => {
  const said = toolShell(`CIB_shadow_dir=$'j\\xf6rg' crm_shadow -b -e t; echo $?; ls`);
  expect(said).toMatch(/^crm_shadow: CIB_shadow_dir is not proper UTF-8.*\n64\ncib.xml\n$/);
});

test("an agent's meta-data is read in the encoding that it declares", () => {
  const script = `#!/bin/sh
    echo '<?xml version="1.0" encoding="ISO-8859-1"?><resource-agent name="old"><version>1.0</version>
    <shortdesc lang="de">Büro</shortdesc><parameters/><actions/></resource-agent>'`;
  const lines = `install -D old usr/lib/ocf/resource.d/own/old
    pcs resource describe ocf:own:old; crm_resource --show-metadata ocf:own:old`;
  const said = toolShell(lines, { old: Buffer.from(script, "latin1") });
  expect(said).toMatch(/^ocf:own:old - Büro\n.*encoding="UTF-8".*>Büro</s);
});
