import { afterEach, beforeEach, expect, test } from "bun:test";
import { mkdirSync, writeFileSync } from "node:fs";
import type { RunOutcome } from "../../../internal/executor/mod.ts";
import type { AgentRun } from "../../../internal/host/agent-host.ts";
import { createAgentHost } from "../../../internal/host/agent-runner.ts";
import { scratch } from "../../harness/scratch.ts";

const at = scratch();
const AGENTS = {
  "ocf:test:echo": { script: 'printf %s "$OCF_RESKEY_password"' },
  "stonith:fence_echo": { script: "cat" },
};

function keep(resource: string, value: string, signed = value): void {
  const folder = at("var/lib/pacemaker/lrm/secrets", resource);
  mkdirSync(folder, { recursive: true });
  writeFileSync(`${folder}/password`, `${value}\n`);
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

function fence(device: string): Promise<RunOutcome> {
  const stdin = "action=off\npassword=lrm://\nnote=x=lrm://\n";
  return start({
    type: "run-fence",
    run: "",
    device,
    agent: "fence_echo",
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
