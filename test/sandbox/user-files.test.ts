/** A file that the user names stays what it is. */
import { expect, setDefaultTimeout, test } from "bun:test";
import { toolShell } from "../harness/tool-shell.ts";

setDefaultTimeout(300_000);

const WRITERS = [
  "pcs -f cib.xml cluster cib out",
  "pcs cluster setup c n addr=127.0.0.1 --overwrite --corosync_conf out",
  "pcs booth setup sites a b arbitrators c --force --booth-key key --booth-conf out",
  "corosync-keygen -k out",
];

test.each(WRITERS)("%s writes through a link and a pipe", (line) => {
  const said = toolShell(`ln -s real out; ${line}; [ -L out -a -s real ] && echo link stays
    rm out; mkfifo out; exec 3<>out; timeout 100 ${line}; [ -p out ] && read -t 0 -u 3 && echo pipe stays`);
  expect(said).toMatch(/link stays.*pipe stays/s);
});

test("a mistyped folder is not made", () => {
  const said = toolShell(
    "pcs -f cib.xml cluster cib x/y.xml; pcs -f x/z.xml resource config; ls -d x",
  );
  expect(said.match(/No such file or directory/g)).toHaveLength(3);
});

test("mode and second names of a file stay", () => {
  const said = toolShell(`chmod 666 cib.xml; CIB_file=cib.xml crm_attribute -n x -v y
    ln cib.xml twin; pcs -f cib.xml resource disable a; grep -c Stopped twin
    seq 9999 >out; chmod 600 out; pcs -f cib.xml cluster cib out; cmp out twin; stat -c %a twin out`);
  expect(said).toBe("1\n666\n600\n");
});

test("a move leaves bans from other nodes", () => {
  const said = toolShell(`export CIB_file=cib.xml; crm_resource -Q -r a -B -N node1
    crm_resource -r a -M -N node2; grep -o 'cli-[a-z0-9-]*' cib.xml`);
  expect(said).toBe("cli-ban-a-on-node1\ncli-prefer-a\n");
});

test("the digest beside a stored CIB goes on fitting", () => {
  const said = toolShell(`echo old >cib.xml.sig; CIB_file=cib.xml cibadmin -B
    cibadmin -5 -x cib.xml; cat cib.xml.sig`);
  expect(said).toMatch(/^Digest: (\w{32})\n\1$/);
});

test("a CIB is edited in a folder whose name is not UTF-8", () => {
  const said = toolShell(`mkdir $'B\\xfcro'; cd B*ro; cp ../cib.xml .; ln -s cib.xml link
    pcs -f cib.xml resource disable a; pcs -f link resource unmanage a
    grep -cE 'Stopped|is-managed' cib.xml; readlink link`);
  expect(said).toBe("2\ncib.xml\n");
});

test("no room for standard output is no internal error", () => {
  const said = toolShell("cibadmin --empty >/dev/full; echo $?");
  expect(said).toBe("cibadmin: Could not write: No space left on device\n74\n");
});
