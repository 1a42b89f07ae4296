/** A script gets its result however a command ends. */
import { expect, test } from "bun:test";
import { join } from "node:path";

const PROGRAM = join(import.meta.dir, "../../../internal/command-support/program/mod.ts");

async function run(ending: string, option: string) {
  const source = `import { errOut, form, out, ownCommand, reportDefect, reportUncaught, STEP_OPTIONS, withClock } from "${PROGRAM}";
    const run = async () => { out("first step\\n"); errOut("progress\\n"); ${ending}; await Bun.sleep(20_000); };
    const main = ownCommand({ forms: { "": form({ about: "", options: STEP_OPTIONS, run }) } });
    reportUncaught("test");
    process.exit(await main(["${option}"], "test").catch((error) => reportDefect("test", error, true)));`;
  const child = Bun.spawn([process.execPath, "-e", source], { stderr: "pipe" });
  const [stdout, stderr] = await Promise.all([child.stdout.text(), child.stderr.text()]);
  return { code: await child.exited, signal: child.signalCode, stdout, stderr };
}

const INTERRUPT = "process.kill(process.pid, 'SIGINT')";

test.each([
  [INTERRUPT, 130, "SIGINT"],
  ["process.kill(process.pid, 'SIGTERM')", 143, "SIGTERM"],
  [`await withClock(async () => { ${INTERRUPT}; await Bun.sleep(200); })`, 130, "SIGINT"],
  ["throw new Error('a defect')", 70, null],
  ["setTimeout(() => { throw new Error('a defect'); })", 70, null],
])(
  "after %s",
  async (ending, exitCode, signal) => {
    const json = await run(ending, "--json");
    expect(json).toMatchObject({ code: exitCode, signal });
    expect(JSON.parse(json.stdout)).toMatchObject({ ok: false, exitCode, steps: ["first step"] });
    const quiet = await run(ending, "--quiet");
    expect([quiet.stdout, quiet.stderr]).toEqual([
      "first step\n",
      expect.stringContaining("progress"),
    ]);
  },
  120_000,
);
