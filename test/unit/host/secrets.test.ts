import { afterEach, beforeEach, expect, test } from "bun:test";
import { mkdirSync, writeFileSync } from "node:fs";
import type { RunOutcome } from "../../../internal/engine/executor/mod.ts";
import type { AgentRun } from "../../../internal/host/agents/agent-host.ts";
import { createAgentHost } from "../../../internal/host/agents/agent-runner.ts";
import { scratch } from "../../harness/scratch.ts";

const at = scratch();
const AGENTS = {
  "ocf:test:echo": { script: 'printf %s "$OCF_RESKEY_password"' },
  "stonith:fence_echo": { script: "cat" },
  "stonith:fence_latin1": { script: "tr '\\374' U" },
};

function keep(resource: string, value: string | Buffer, signed = value): void {
  const folder = at("var/lib/pacemaker/lrm/secrets", resource);
  mkdirSync(folder, { recursive: true });
  writeFileSync(`${folder}/password`, Buffer.concat([Buffer.from(value), Buffer.from("\n")]));
  writeFileSync(`${folder}/password.sign`, `${Bun.MD5.hash(signed, "hex")}\n`);
}

beforeEach(() => {
  process.env["MUSTER_ROOT"] = at();
  keep("kept", "a=$& b");
  keep("changed", "new", "old");
});
afterEach(() => delete process.env["MUSTER_ROOT"]);

function start(run: AgentRun): Promise<RunOutcome> {
  const units = { run: () => () => {}, watch: () => {}, close: async () => {} };
  return new Promise((resolve) =>
    createAgentHost(AGENTS, units, { write: () => {} }).start(run, resolve),
  );
}

function fence(device: string, agent = "fence_echo"): Promise<RunOutcome> {
  const stdin = "action=off\npassword=lrm://\nnote=x=lrm://\n";
  return start({
    type: "run-fence",
    run: "",
    device,
    agent,
    stdin,
    timeoutMs: 60_000,
  });
}

function operate(resource: string, action: string): Promise<RunOutcome> {
  const agent = { class: "ocf", provider: "test", type: "echo" };
  const env = { OCF_RESOURCE_INSTANCE: resource, OCF_RESKEY_password: "lrm://" };
  return start({ type: "run", run: "", agent, action, env, timeoutMs: 60_000 });
}

test.each(["kept", "kept:1"])("agents of %s get the secret", async (resource) => {
  expect((await fence(resource)).stdout).toBe("action=off\npassword=a=$& b\nnote=x=lrm://\n");
  expect((await operate(resource, "start")).stdout).toBe("a=$& b");
});

test.each(["missing", "changed"])("with a %s secret only a stop runs", async (resource) => {
  expect(await fence(resource)).toMatchObject({ errno: "ENOSECRETS", stdout: "" });
  expect(await operate(resource, "start")).toMatchObject({ errno: "ENOSECRETS", stdout: "" });
  expect(await operate(resource, "stop")).toMatchObject({ code: 0, stdout: "lrm://" });
});

test("a fence agent gets the bytes of a secret that is not UTF-8", async () => {
  keep("old", Buffer.from("grün", "latin1"));
  expect((await fence("old", "fence_latin1")).stdout).toContain("password=grUn\n");
  expect(await operate("old", "start")).toMatchObject({ errno: "ENOSECRETS" });
});

test("only blanks are cut off a secret, not the last byte of a letter", async () => {
  keep("french", "voilà \r", "voilà");
  expect((await fence("french")).stdout).toContain("password=voilà\n");
  expect((await operate("french", "start")).stdout).toBe("voilà");
});
