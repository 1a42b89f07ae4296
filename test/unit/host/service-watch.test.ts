/** Real daemons, started by agents that know nothing of being watched. */
import { afterEach, beforeEach, expect, test } from "bun:test";
import { copyFileSync, existsSync, readFileSync, rmSync } from "node:fs";
import type { ServiceStep } from "../../../internal/engine/executor/mod.ts";
import type { AgentHost } from "../../../internal/host/agents/agent-host.ts";
import { createAgentHost } from "../../../internal/host/agents/agent-runner.ts";
import { endedInOrder } from "../../../internal/host/agents/service-processes.ts";
import { hasNamespaces, inNamespace } from "../../harness/network-namespace.ts";
import { until } from "../../harness/sandbox-fixture.ts";
import { scratch } from "../../harness/scratch.ts";

const at = scratch();
const DAEMON = "setsid sleep 300 </dev/null >/dev/null 2>&1 & echo $! >$MUSTER_ROOT/daemon";
const AGENTS = {
  "ocf:test:plain": { script: `[ $1 = start ] || exit 0; ${DAEMON}` },
  // As after `su -`.
  "ocf:test:bare": { script: `[ $1 = start ] || exit 0; env -i ${DAEMON}` },
  // As under mysqld_safe.
  "ocf:test:supervised": {
    script: `[ $1 = start ] || exit 0; setsid sh -c 'sleep 300 & echo $! >$MUSTER_ROOT/child; wait; exec sleep 300' </dev/null >/dev/null 2>&1 & echo $! >$MUSTER_ROOT/daemon`,
  },
  "ocf:test:untidy": { script: DAEMON },
};
const hosts: AgentHost[] = [];

beforeEach(() => Object.assign(process.env, { MUSTER_ROOT: at() }));
afterEach(async () => {
  delete process.env["MUSTER_ROOT"];
  for (const host of hosts.splice(0)) await host.close();
});

/** The agents' side of one engine. */
function engine(type: string, parameters: Record<string, string> = {}, watches = true) {
  const units = { run: () => () => {}, watch: () => {}, close: async () => {} };
  const host = createAgentHost(AGENTS, units, { write: () => {} });
  hosts.push(host);
  const resource = `r${process.pid}`;
  const changes: string[] = [];
  if (watches)
    host.watchServices?.((news) => changes.push("resource" in news ? news.resource : news.type));
  const run = (action: string, kind: ServiceStep["kind"]) =>
    new Promise((resolve) => {
      const agent = { class: "ocf", provider: "test", type };
      const env = { ...parameters, OCF_RESOURCE_INSTANCE: resource };
      const service = { resource, kind };
      host.start({ type: "run", run: "", agent, action, env, timeoutMs: 60_000, service }, resolve);
    });
  return { host, resource, changes, run };
}

const daemon = () => Number(readFileSync(at("daemon"), "latin1"));

/** This process holds a pidfd of the daemon. */
function isWatched(): boolean {
  const grep = ["sh", "-c", `grep -qs '^Pid:.${daemon()}$' /proc/${process.pid}/fdinfo/*`];
  return Bun.spawnSync(grep).exitCode === 0;
}

async function expectNoticed({ run, changes, resource }: ReturnType<typeof engine>) {
  await run("monitor", "monitors");
  try {
    await until("the daemon is watched", 20_000, isWatched);
  } finally {
    process.kill(daemon(), "SIGKILL");
  }
  await until("its end is told", 20_000, () => changes.length > 0);
  expect(changes).toEqual([resource]);
}

test("a daemon that another cluster manager has started is found by its environment", async () => {
  await engine("plain", {}, false).run("start", "changes");
  await Bun.sleep(20);
  await expectNoticed(engine("plain"));
});

test("one without that environment is found by its pid file", async () => {
  await engine("bare", {}, false).run("start", "changes");
  await expectNoticed(engine("bare", { OCF_RESKEY_pidfile: at("daemon") }));
});

test("one with neither is found by the time of its start, also by the next engine", async () => {
  const first = engine("bare");
  await first.run("start", "changes");
  await first.run("monitor", "monitors");
  await until("the daemon is watched", 20_000, isWatched);
  await first.host.close();
  await until("the first engine has let go", 20_000, () => !isWatched());
  await expectNoticed(engine("bare"));
});

test("a stop ends the watch and leaves no file", async () => {
  const { run, resource } = engine("plain");
  await run("start", "changes");
  await run("monitor", "monitors");
  await until("the daemon is watched", 20_000, isWatched);
  await run("stop", "ends");
  await until("it is not watched", 20_000, () => !isWatched());
  process.kill(daemon(), "SIGKILL");
  expect(existsSync(at("run/muster/services", resource))).toBe(false);
});

test.each([
  ["a service without a monitor", "plain", "start", "changes"],
  ["what a monitor leaves behind", "untidy", "monitor", "monitors"],
] as const)("%s is not watched", async (_, type, action, kind) => {
  await engine(type).run(action, kind);
  await Bun.sleep(500);
  const watched = isWatched();
  process.kill(daemon(), "SIGKILL");
  expect(watched).toBe(false);
});

test.skipIf(!hasNamespaces)(
  "new addresses are reported, and lost ones unless they come back",
  () => {
    const module = require.resolve("../../../internal/host/agents/service-watch.ts");
    const script = `
    const { ServiceWatch } = await import(process.env.MODULE);
    const told = [];
    const watch = new ServiceWatch(process.env.FOLDER, (news) => told.push(news.resource ?? news.address));
    const addresses = { v4: "192.0.2.1", v6: "2001:DB8:0::1", kept: "192.0.2.2", foreign: "192.0.2.9" };
    const good = { outcome: "exited", code: 0, runMs: 1 };
    for (const [resource, ip] of Object.entries(addresses))
      watch.ran({ resource, kind: "monitors" }, { OCF_RESKEY_ip: ip }, 0, good);
    const ip = (verb, address) => Bun.spawnSync(["ip", "address", verb, address, "dev", "lo"]);
    await Bun.sleep(2000);
    ip("del", "192.0.2.2/32");
    await Bun.sleep(500);
    ip("add", "192.0.2.2/32");
    while (told.length < 1) await Bun.sleep(10);
    for (const address of ["192.0.2.1/32", "2001:db8::1/128"]) ip("del", address);
    while (told.length < 3) await Bun.sleep(10);
    console.log(told.join());`;
    const add = "for a in 192.0.2.1 192.0.2.2 2001:db8::1; do ip address add $a dev lo; done";
    const env = {
      MUSTER_ROOT: "",
      MODULE: module,
      FOLDER: at(),
      SCRIPT: script,
      BUN: process.execPath,
    };
    const done = inNamespace(`ip link set lo up; ${add}; timeout 60 "$BUN" -e "$SCRIPT"`, env);
    expect(done).toEqual({ code: 0, output: "192.0.2.2,v4,v6\n" });
  },
);

test("a process that has a supervisor is left to that supervisor", async () => {
  const { run, changes } = engine("supervised", { OCF_RESKEY_pid: at("child") });
  await run("start", "changes");
  await until(
    "the child runs",
    20_000,
    () => existsSync(at("child")) && Bun.file(at("child")).size > 0,
  );
  await run("monitor", "monitors");
  try {
    await until("the supervisor is watched", 20_000, isWatched);
    process.kill(Number(readFileSync(at("child"), "latin1")), "SIGKILL");
    await Bun.sleep(500);
    expect(changes).toEqual([]);
  } finally {
    process.kill(daemon(), "SIGKILL");
  }
});

test.each([
  ["a parameter names", "named", true],
  ["is in /run", "run/daemon.pid", false],
])("an end is orderly if the pid file that %s is gone", async (_, file, named) => {
  const { run, changes } = engine("plain", named ? { OCF_RESKEY_pid: at(file) } : {});
  await run("start", "changes");
  copyFileSync(at("daemon"), at(file));
  await run("monitor", "monitors");
  await until("the daemon is watched", 20_000, isWatched);
  rmSync(at(file));
  process.kill(daemon(), "SIGKILL");
  await Bun.sleep(500);
  expect(changes).toEqual([]);
});

test.each([
  ["exit code 0", 0, true],
  ["SIGTERM", 15, true],
  ["exit code 1", 1 << 8, false],
  ["SIGKILL", 9, false],
  ["an unknown status", null, false],
])("without a pid file, an end with %s is judged by that", async (_, status, inOrder) => {
  expect(await endedInOrder(status, [])).toBe(inOrder);
});
