/**
 * The built executables on emulated processors. Needs an x86-64 machine with qemu-user-static and,
 * for arm64, libc6-arm64-cross, MUSTER_SHARED and Linux 6.7. Run `npm run package` first.
 * Usage: bun run test/lab/packages/processors.ts [CHECK …]
 */
import { existsSync, mkdtempSync, readdirSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { distFolder } from "../../harness/debian-root.ts";
import { ARM_LIBC } from "../../release/step.ts";
import { choose, ensure } from "../harness/checks.ts";

const NATIVE = join(distFolder(), "muster");
const ARM = join(distFolder(), "arm64/muster");
const QEMU_X86 = "/usr/bin/qemu-x86_64-static";
const QEMU_ARM = "/usr/bin/qemu-aarch64-static";
const CASES = join(process.env["MUSTER_SHARED"] ?? "MUSTER_SHARED", "conformance/scheduler/xml");
const scratch = mkdtempSync(join(tmpdir(), "muster-processors-"));
process.on("exit", () => rmSync(scratch, { recursive: true, force: true }));

/** BUN_BE_BUN would show an entry point that does not hide the runtime's variables. */
function run(...words: string[]): string {
  const env = {
    ...process.env,
    QEMU_LD_PREFIX: ARM_LIBC,
    BUN_BE_BUN: "1",
    MUSTER_STARTED_AGAIN: "1",
  };
  const done = Bun.spawnSync(words, { env, cwd: scratch, timeout: 900_000 });
  return `${done.stdout}${done.stderr}[${done.signalCode ?? done.exitCode}]`;
}

function decidesAlike(emulated: string[], count: number): string {
  const all = readdirSync(CASES).sort();
  for (let i = 0; i < count; i++) {
    const name = all[Math.floor((i * all.length) / count)]!;
    const words = ["crm_simulate", "-x", join(CASES, name), "-sS", "-t", "2026-01-01"];
    const said = run(...emulated, ...words);
    ensure(said.endsWith("[0]") && said === run(NATIVE, ...words), `${name}: ${said.slice(-500)}`);
  }
  return `${count} recorded cases as on this processor`;
}

/** The emulator of x86-64-v2 would notice a runtime that needs more. */
async function refusesAvx2(): Promise<string> {
  await Bun.write(
    join(scratch, "avx2.c"),
    'int main(void) { __asm__("vpxor %ymm0, %ymm0, %ymm0"); }',
  );
  run("cc", "avx2.c", "-o", "avx2");
  ensure(run(QEMU_X86, "-cpu", "max", "avx2").endsWith("[0]"), "the sample does not run at all");
  ensure(run(QEMU_X86, "-cpu", "Nehalem", "avx2").endsWith("[SIGILL]"), "AVX2 was executed");
  return "a program with AVX2 ends with SIGILL there";
}

/** The emulator is registered in namespaces of our own, whose end also ends the sandbox. */
const SANDBOX = `ip link set lo up
mount -t binfmt_misc none /proc/sys/fs/binfmt_misc
cat /usr/lib/binfmt.d/qemu-aarch64.conf >/proc/sys/fs/binfmt_misc/register
# Only root is mapped here, so no file could be given to hacluster or haclient.
for file in passwd group; do grep ^root: /etc/$file >$file; mount --bind $file /etc/$file; done
export MUSTER_SANDBOX=$PWD/sandbox
"$0" sandbox up --nodes 3
on() { "$0" sandbox exec node1 -- "$@"; }
on crm_attribute -n stonith-enabled -v false
on pcs resource create d ocf:pacemaker:Dummy clone --wait=300
on crm_mon -1`;

function sandbox(): string {
  // The sandbox passes no QEMU_LD_PREFIX on, so the libraries are laid beneath this machine's.
  const libraries = `mount -t overlay none -o lowerdir=/usr/lib:${ARM_LIBC}/lib /usr/lib`;
  const unshare = ["unshare", "--map-root-user", "--mount-proc", "--net", "--pid", "--kill-child"];
  const said = run(...unshare, "sh", "-ec", `${libraries}\n${SANDBOX}`, ARM);
  ensure(said.includes("Started: [ node1 node2 node3 ]"), said.slice(-1500));
  return "three nodes run a clone";
}

const CHECKS = [
  {
    name: "x86-64-v2",
    needs: [QEMU_X86, NATIVE, CASES],
    run: () => decidesAlike([QEMU_X86, "-cpu", "Nehalem", NATIVE], 5),
  },
  { name: "avx2-noticed", needs: [QEMU_X86, "/usr/bin/cc"], run: refusesAvx2 },
  {
    name: "arm64-cases",
    needs: [QEMU_ARM, ARM_LIBC, ARM, CASES],
    run: () => decidesAlike([QEMU_ARM, ARM], 50),
  },
  { name: "arm64-sandbox", needs: [QEMU_ARM, ARM_LIBC, ARM], run: sandbox },
];

for (const check of choose(CHECKS, process.argv.slice(2))) {
  const missing = check.needs.find((path) => !existsSync(path));
  try {
    if (missing === undefined) console.log(`ok      ${check.name}: ${await check.run()}`);
    else console.log(`SKIPPED ${check.name}: ${missing} is missing`);
  } catch (error) {
    console.log(`FAILED  ${check.name}: ${(error as Error).message}`);
    process.exitCode = 1;
  }
}
