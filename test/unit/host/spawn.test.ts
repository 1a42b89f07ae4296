import { afterAll, describe, expect, test } from "bun:test";
import {
  chmodSync,
  closeSync,
  existsSync,
  mkdtempSync,
  openSync,
  readdirSync,
  rmSync,
  writeFileSync,
} from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { Limits } from "../../../internal/foundations/base/mod.ts";
import type { SpawnResult } from "../../../internal/foundations/ports/mod.ts";
import { spawn } from "../../../internal/host/agents/spawn.ts";

const folder = mkdtempSync(join(tmpdir(), "muster-spawn-"));
afterAll(() => rmSync(folder, { recursive: true, force: true }));

function script(name: string, text: string, mode = 0o755): string {
  const path = join(folder, name);
  writeFileSync(path, text);
  chmodSync(path, mode);
  return path;
}

const env = { PATH: "/usr/bin:/bin" };

function run(argv: string[], timeoutMs = 20_000, stdin?: string): Promise<SpawnResult> {
  return new Promise((resolve) => {
    spawn.run({ argv, env, timeoutMs, ...(stdin === undefined ? {} : { stdin }) }, resolve);
  });
}

const sh = (text: string, timeoutMs?: number): Promise<SpawnResult> =>
  run(["/bin/sh", "-c", text], timeoutMs);

function alive(pid: number): boolean {
  return existsSync(`/proc/${pid}/stat`);
}

describe("processes", () => {
  test("exit status and both outputs come back", async () => {
    const result = await sh("echo one; echo two >&2; exit 7");
    expect(result).toMatchObject({ outcome: "exited", code: 7, stdout: "one\n", stderr: "two\n" });
  });

  test("exit status 137 is a status, not a signal", async () => {
    expect(await sh("exit 137")).toMatchObject({ outcome: "exited", code: 137 });
    expect(await sh("kill -KILL $$")).toMatchObject({ outcome: "signalled", code: 9 });
    expect(await sh("kill -TERM $$")).toMatchObject({ outcome: "signalled", code: 15 });
  });

  test("standard input is delivered, and one that is not read does no harm", async () => {
    const cat = await run(["/bin/cat"], 20_000, "action=off\nplug=node1\n");
    expect(cat.stdout).toBe("action=off\nplug=node1\n");
    const deaf = await run(["/bin/true"], 20_000, "x".repeat(1024 * 1024));
    expect(deaf).toMatchObject({ outcome: "exited", code: 0 });
  });

  test("endless output neither blocks nor is kept whole", async () => {
    const result = await sh("head -c 12000000 /dev/zero | tr '\\0' x; echo end >&2; exit 3");
    expect(result).toMatchObject({ outcome: "exited", code: 3, stderr: "end\n" });
    expect(result.stdout.length).toBe(Limits.agentOutputBytes);
  });

  test("the streams can be opened by name, and leave no descriptor behind", async () => {
    const open = (): number => readdirSync("/proc/self/fd").length;
    const before = open();
    for (let i = 0; i < 20; i++) {
      const daemon = i % 2 === 0 ? "sleep 2 &" : "";
      const result = await sh(`echo one >/dev/stdout; echo two >/dev/stderr; ${daemon}`);
      expect(result).toMatchObject({ code: 0, stdout: "one\n", stderr: "two\n" });
      await run([join(folder, "absent")]);
    }
    expect(open() - before).toBeLessThan(10);
  });

  test("the limit of open files is the one that this program was given", async () => {
    const program = `import { spawn } from "${import.meta.dir}/../../../internal/host/agents/spawn.ts";
      const argv = ["/bin/sh", "-c", "ulimit -Sn"];
      spawn.run({ argv, env: {}, timeoutMs: 50000 }, ({ stdout }) => console.log(stdout.trim()))`;
    const { stdout } = await sh(
      `ulimit -Sn 900; ${process.execPath} -e '${program}'; true`,
      50_000,
    );
    expect(stdout).toBe("900\n");
  });

  test("a timeout kills the whole group", async () => {
    const pidFile = join(folder, "grandchild");
    const result = await sh(`sleep 300 & echo $! > ${pidFile}; wait`, 300);
    expect(result.outcome).toBe("timeout");
    expect(result.runMs).toBeGreaterThanOrEqual(290);
    const pid = Number(await Bun.file(pidFile).text());
    for (let i = 0; i < 100 && alive(pid); i++) await Bun.sleep(20);
    expect(alive(pid)).toBe(false);
  });

  test("a daemon that keeps the pipe does not hold up the result", async () => {
    const result = await sh("sleep 50 & echo $!; exit 0");
    expect(result).toMatchObject({ outcome: "exited", code: 0 });
    expect(alive(Number(result.stdout))).toBe(true);
    process.kill(Number(result.stdout), "SIGKILL");
  });

  test("what cannot be started is told as data", async () => {
    const missing = await run([join(folder, "nothing")]);
    expect(missing).toMatchObject({ outcome: "failed", errno: "ENOENT" });
    const plain = await run([script("plain", "#!/bin/sh\nexit 0\n", 0o644)]);
    expect(plain).toMatchObject({ outcome: "failed", errno: "EACCES" });
    const lost = await run([script("lost", "#!/no/such/interpreter\n")]);
    expect(lost).toMatchObject({ outcome: "failed", errno: "ENOENT" });
    const bare = await run([script("bare", "exit 4\n")]);
    expect(bare).toMatchObject({ outcome: "exited", code: 4 });
  });

  test("cancel kills, and the result still comes once", async () => {
    const results: SpawnResult[] = [];
    const cancel = spawn.run({ argv: ["/bin/sleep", "300"], env, timeoutMs: 60_000 }, (result) =>
      results.push(result),
    );
    cancel();
    cancel();
    for (let i = 0; i < 100 && results.length === 0; i++) await Bun.sleep(20);
    await Bun.sleep(20);
    expect(results).toHaveLength(1);
    expect(results[0]).toMatchObject({ outcome: "signalled", code: 9 });
  });

  test("a hundred at once", async () => {
    const all = await Promise.all(Array.from({ length: 100 }, (_, i) => sh(`exit ${i}`)));
    expect(all.map((result) => result.code)).toEqual(Array.from({ length: 100 }, (_, i) => i));
  });
});

describe("a program that is being overwritten", () => {
  test("runs when the copy is complete", async () => {
    const path = script("copied", "#!/bin/sh\n");
    const copy = openSync(path, "a");
    const result = run([path]);
    writeFileSync(copy, "exit 7\n");
    closeSync(copy);
    expect(await result).toMatchObject({ outcome: "exited", code: 7 });
  });

  test("is given up at the timeout, or when cancelled", async () => {
    const path = script("stalled", "#!/bin/sh\n");
    const copy = openSync(path, "a");
    const busy = { outcome: "failed", errno: "ETXTBSY" };
    expect(await run([path], 250)).toMatchObject(busy);
    const cancelled = Promise.withResolvers<SpawnResult>();
    spawn.run({ argv: [path], env, timeoutMs: 20_000 }, cancelled.resolve)();
    closeSync(copy);
    expect(await cancelled.promise).toMatchObject(busy);
  });
});

test("a process that ended while we stood still has not timed out", async () => {
  const mark = join(folder, "ended");
  const result = sh(`: >${mark}; exit 7`, 100);
  while (!existsSync(mark)) Bun.sleepSync(10);
  Bun.sleepSync(1_500);
  expect(await result).toMatchObject({ outcome: "exited", code: 7 });
}, 60_000);

test("a daemon outlives an agent that ended while we stood still", async () => {
  const [ended, asked, lives] = ["started", "asked", "lives"].map((name) => join(folder, name));
  const daemon = `for i in $(seq 200); do [ -e ${asked} ] && break; sleep 0.05; done; : >${lives}`;
  // A stall that begins with an event from outside: timers are served next.
  await Bun.spawn(["sleep", "0.1"]).exited;
  const result = sh(`(${daemon}) >/dev/null 2>&1 & : >${ended}`, 100);
  while (!existsSync(ended!)) Bun.sleepSync(10);
  Bun.sleepSync(1_500);
  expect(await result).toMatchObject({ outcome: "exited", code: 0 });
  writeFileSync(asked!, "");
  for (let tries = 0; tries < 100 && !existsSync(lives!); tries++) await Bun.sleep(50);
  expect(existsSync(lives!)).toBe(true);
}, 60_000);

test.each([
  ["test -p /dev/stdin && wc -c", 0, "0\n"],
  ["test -p /dev/stdin && wc -c", 300_000, "300000\n"],
  ["echo unread", 300_000, "unread\n"],
])("the input is a pipe: %s, with %i bytes", async (script, size, stdout) => {
  const request = {
    argv: ["/bin/sh", "-c", script],
    env: {},
    stdin: "x".repeat(size),
    timeoutMs: 60_000,
  };
  expect(await new Promise((done) => spawn.run(request, done))).toMatchObject({ code: 0, stdout });
});
