import { expect, setDefaultTimeout, test } from "bun:test";
import { getPriority } from "node:os";

setDefaultTimeout(120_000);

const mayRaise = Bun.spawnSync(["nice", "-n", "-1", "true"]).stderr.length === 0;
if (!mayRaise) console.log("SKIPPED: raising a priority needs root");

/** What a script prints that starts with this nice value, in a session of its own. */
function printed(nice: number, script: string, variables = {}): string {
  const [OS, AGENTS] = ["os", "agents"].map((name) =>
    require.resolve(`../../../internal/host/${name}/mod.ts`),
  );
  const argv = ["nice", "-n", `${nice - getPriority()}`, process.execPath, "-e", script];
  const env = { PATH: process.env["PATH"], OS, AGENTS, ...variables };
  return Bun.spawnSync(argv, { env, detached: true }).stdout.toString().trim();
}

const AGENT = `
  const { spawn } = await import(process.env.AGENTS);
  const request = { argv: ["nice"], env: process.env, timeoutMs: 60000, keepsPriority: "KEEPS" in process.env };
  spawn.run(request, ({ stdout }) => console.log(stdout.trim(), os.getPriority()));`;

test.skipIf(!mayRaise)("an agent gets a daemon's raised priority only if it asks for it", () => {
  expect(printed(-15, AGENT)).toBe("0 -15");
  expect(printed(-15, AGENT, { KEEPS: "1" })).toBe("-15 -15");
  expect(printed(5, AGENT)).toBe("5 5");
});

const STATUS = `
  (await import(process.env.OS)).takePriority("status");
  console.log(...new Set(fs.readdirSync("/proc/self/task").map((id) => os.getPriority(Number(id)))));`;

test.skipIf(!mayRaise)(
  "the status raises all its threads, unless it is nice or in a sandbox",
  () => {
    expect(printed(0, STATUS)).toBe("-10");
    expect(printed(5, STATUS)).toBe("5");
    expect(printed(0, STATUS, { MUSTER_ROOT: "/tmp" })).toBe("0");
  },
);

test.skipIf(!mayRaise)("a member's program is as low under a pcsd with a raised priority", () => {
  const script = `console.log(Bun.spawnSync([...(await import(process.env.OS)).nicely(), "nice"]).stdout.toString())`;
  expect(printed(-5, script)).toBe("10");
});
