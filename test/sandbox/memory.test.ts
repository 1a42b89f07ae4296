/** What the executable asks of the kernel's memory management. */
import { expect, test } from "bun:test";
import { readFileSync } from "node:fs";
import { RUNTIME_SETTINGS, unhidden } from "../../internal/foundations/base/mod.ts";
import { musterBinary } from "../harness/sandbox-fixture.ts";
import { toolShell } from "../harness/tool-shell.ts";

test("a tool maps less than 512 MiB writable, whatever its environment says", async () => {
  const env = { BUN_JSC_structureHeapSizeInKB: "4194304" };
  await using tool = Bun.spawn([musterBinary, "crm_verify", "--xml-pipe"], { env, stdin: "pipe" });
  // More than a pipe holds: when it is written, the tool has started and reads.
  await tool.stdin.write(" ".repeat(2 ** 20));
  await tool.stdin.flush();
  const status = readFileSync(`/proc/${tool.pid}/status`, "utf8");
  expect(Number(/VmData:\s*(\d+)/.exec(status)![1]) / 1024).toBeWithin(32, 512);
});

test("other programs get the administrator's variables, not our memory settings", () => {
  const inherited = { "%IMALLOC_ARENA_EAGER_COMMIT": "0" };
  const given = { "%UN_JSC_structureHeapSizeInKB": "1024" };
  expect(unhidden({ ...given, ...inherited, ...RUNTIME_SETTINGS })).toEqual({
    BUN_JSC_structureHeapSizeInKB: "1024",
  });
});

/** Runs a command under prctl(PR_SET_MDWE), as MemoryDenyWriteExecute= does. Needs Linux 6.3. */
const STRICT = `strict() { python3 -c 'import ctypes, os, sys
if ctypes.CDLL(None).prctl(65, 1, 0, 0, 0): sys.exit(2)
os.execvp(sys.argv[1], sys.argv[1:])' "$@"; }`;
const canDeny = toolShell(`${STRICT}; strict echo yes`) === "yes\n";
if (!canDeny) console.log("SKIPPED: denying executable memory needs Linux 6.3 and python3");

test
  .skipIf(!canDeny)
  .each([
    "pcs -f cib.xml property set maintenance-mode=true",
    "crm_attribute -n x -v 1",
    "crm_mon -1",
    "corosync -t",
  ])("without executable memory, '%s' says so in one line", (command) => {
  expect(toolShell(`${STRICT}; CIB_file=cib.xml TZ=CST-8 strict ${command}; echo $?`)).toMatch(
    /^\w+: This process may not have writable and executable memory, .*\n71\n$/,
  );
});

test.skipIf(!canDeny)("without executable memory, a CIB file can still be read", () => {
  expect(toolShell(`${STRICT}; CIB_file=cib.xml strict cibadmin -Q`)).toContain("Schlüssel");
});
