/** The built executable takes nothing from the current folder or from the runtime's variables. */
import { afterAll, expect, test } from "bun:test";
import { existsSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { tuned } from "../../internal/foundations/base/mod.ts";
import { musterBinary, until } from "../harness/sandbox-fixture.ts";

const scratch = mkdtempSync(join(tmpdir(), "muster-runtime-"));
afterAll(() => rmSync(scratch, { recursive: true, force: true }));
const folder = join(scratch, "anybody's");
const mark = join(scratch, "mark");
const foreign = join(scratch, "foreign.js");
mkdirSync(folder);
writeFileSync(foreign, `require("fs").writeFileSync("${mark}", "");`);
const FILES = {
  "bunfig.toml": `preload = ["${foreign}"]`,
  ".bunfig.toml": `preload = ["${foreign}"]`,
  ".env": "CIB_file=/from/dotenv",
  ".env.local": "CIB_file=/from/dotenv",
  "tsconfig.json": "{ broken",
  "package.json": "{ broken",
};
for (const [name, text] of Object.entries(FILES)) writeFileSync(join(folder, name), text);

const VARIABLES = {
  BUN_OPTIONS: `--preload ${foreign}`,
  BUN_BE_BUN: "1",
  BUN_INSPECT: `ws+unix://${mark}`,
  BUN_INSPECT_PRELOAD: foreign,
  BUN_JSC_dumpOptions: "2",
  BUN_JSC_noSuchOption: "1",
  BUN_BYTECODE_ORDER_OUT: mark,
  NODE_OPTIONS: `--require ${foreign}`,
  NODE_COMPILE_CACHE: mark,
  NODE_CHANNEL_FD: "1",
  JSC_SIGNAL_FOR_GC: "9",
  MIMALLOC_VERBOSE: "1",
  mimalloc_show_stats: "1",
  SIMDUTF_FORCE_IMPLEMENTATION: "none",
};

function run(words: string[], cwd: string, variables: Record<string, string> = {}) {
  rmSync(mark, { recursive: true, force: true });
  const env = { PATH: process.env["PATH"], HOME: cwd, MUSTER_ROOT: scratch, ...variables };
  const done = Bun.spawnSync([musterBinary, ...words], { cwd, env, stdin: "ignore" });
  return { code: done.exitCode, out: `${done.stdout}${done.stderr}`, marked: existsSync(mark) };
}

const QUERY = ["cibadmin", "--query"];
const undisturbed = run(QUERY, scratch);

test("files of the current folder and the home have no effect", () => {
  expect(undisturbed.code).toBe(102);
  expect(run(QUERY, folder)).toEqual(undisturbed);
});

test.each(Object.entries(VARIABLES))("%s has no effect", (name, value) => {
  expect(run(QUERY, scratch, { [name]: value })).toEqual(undisturbed);
});

const RING = `totem {
  version: 2
  cluster_name: runtime
}
nodelist {
  node {
    ring0_addr: 127.117.0.1
    name: node1
    nodeid: 1
  }
}
quorum {
  provider: corosync_votequorum
}
system {
  sched_rr: no
}
`;

test("daemons and their threads work as ever, and agents get the variables as given", async () => {
  const root = { MUSTER_ROOT: join(scratch, "node"), MUSTER_NODE: "node1" };
  const env = { PATH: process.env["PATH"], ...root, ...VARIABLES };
  const daemons: Bun.Subprocess[] = [];
  const start = (...words: string[]): number =>
    daemons.push(Bun.spawn([musterBinary, ...words], { cwd: folder, env, stderr: "ignore" }));
  const succeeds =
    (...words: string[]) =>
    () =>
      Bun.spawnSync([musterBinary, ...words], { env: root }).success;
  const seen = join(scratch, "seen");
  const agents = join(root.MUSTER_ROOT, "usr/lib/ocf/resource.d/test");
  const agent = `#!/bin/sh\n[ $1 = monitor ] && env >${seen}.new && mv ${seen}.new ${seen}\nexit 7\n`;
  const resource = '<primitive id="r" class="ocf" provider="test" type="env"/>';
  try {
    await Bun.write(join(root.MUSTER_ROOT, "etc/corosync/corosync.conf"), RING);
    mkdirSync(agents, { recursive: true });
    writeFileSync(join(agents, "env"), agent, { mode: 0o755 });
    start("corosync", "-f");
    await until("the ring answers", 50_000, succeeds("corosync-cmapctl"));
    start("pacemakerd");
    await until(
      "it is created",
      50_000,
      succeeds("cibadmin", "-C", "-o", "resources", "-X", resource),
    );
    await until("the resource is probed", 50_000, () => existsSync(seen));
    expect(existsSync(mark)).toBe(false);
    const environment = readFileSync(seen, "utf8");
    expect(environment).not.toContain("/from/dotenv");
    for (const entry of Object.entries(VARIABLES)) expect(environment).toContain(entry.join("="));
  } finally {
    for (const daemon of daemons) daemon.kill("SIGKILL");
    await Promise.all(daemons.map((daemon) => daemon.exited));
  }
});

test("pacemakerd --shutdown stops the engine in order, and waits for its end", async () => {
  const env = {
    PATH: process.env["PATH"],
    MUSTER_ROOT: join(scratch, "own"),
    MUSTER_NODE: "node1",
  };
  const start = (...words: string[]) =>
    Bun.spawn([musterBinary, ...words], { env, stderr: "ignore" });
  const code = (...words: string[]) => Bun.spawnSync([musterBinary, ...words], { env }).exitCode;
  await Bun.write(join(env.MUSTER_ROOT, "etc/corosync/corosync.conf"), RING);
  expect(code("pacemakerd", "--shutdown")).toBe(102);
  await using _ring = start("corosync", "-f");
  await until("the ring answers", 50_000, () => code("corosync-cmapctl") === 0);
  await using engine = start("pacemakerd");
  await until("the engine answers", 50_000, () => code("cibadmin", "-Q") === 0);
  expect([code("pacemakerd", "-S"), code("crmadmin", "-P")]).toEqual([0, 102]);
  expect(await engine.exited).toBe(0);
});

test("our own tunings reach the runtime, and no other setting by their way", async () => {
  const env = { ...tuned(["useConcurrentGC=0"]), "+UN_JSC_largeHeapSize": "120000001" };
  const child = Bun.spawn([musterBinary, "crm_verify", "--xml-pipe"], { env, stdin: "pipe" });
  const entries = (): string[] => readFileSync(`/proc/${child.pid}/environ`, "utf8").split("\0");
  try {
    await until("it has started", 50_000, () => entries().includes("BUN_JSC_useConcurrentGC=0"));
    expect(entries()).toContain("+UN_JSC_largeHeapSize=120000001");
  } finally {
    child.kill();
  }
});
