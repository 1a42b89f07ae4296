/** The built-in agents, run as the engine runs them, in a root of their own. */
import { afterAll, beforeAll, describe, expect, test } from "bun:test";
import {
  existsSync,
  mkdirSync,
  mkdtempSync,
  readFileSync,
  rmSync,
  symlinkSync,
  writeFileSync,
} from "node:fs";
import { createServer } from "node:net";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { builtinAgents } from "../../../agents/mod.ts";
import {
  agentEnvironment,
  parseAgentMetadata,
  type RunOutcome,
} from "../../../internal/engine/executor/mod.ts";
import { createAgentHost } from "../../../internal/host/agents/agent-runner.ts";
import { findAgent, listAgents, listProviders } from "../../../internal/host/agents/agents.ts";

const root = mkdtempSync(join(tmpdir(), "muster-agents-"));
const before = process.env["MUSTER_ROOT"];
beforeAll(() => {
  process.env["MUSTER_ROOT"] = root;
});
afterAll(() => {
  if (before === undefined) delete process.env["MUSTER_ROOT"];
  else process.env["MUSTER_ROOT"] = before;
  rmSync(root, { recursive: true, force: true });
});

const options = () => ({
  nodeName: "n1",
  ocfRoot: join(root, "usr/lib/ocf"),
  runFolder: join(root, "run"),
  operationLimit: 2,
  env: {},
});

const noUnits = { run: () => () => undefined, watch: () => undefined, close: async () => {} };

function run(
  name: string,
  action: string,
  parameters: Record<string, string> = {},
  timeoutMs = 20_000,
  variables = {},
): Promise<RunOutcome> {
  const [standard = "", provider = "", type = ""] = name.split(":");
  const agent = { class: standard, provider, type };
  const env = agentEnvironment(
    { resource: "r1", agent, parameters },
    { ...options(), env: variables },
  );
  return new Promise((resolve) => {
    createAgentHost(builtinAgents, noUnits, { write: () => {} }).start(
      { type: "run", run: "1", agent, action, env, timeoutMs },
      resolve,
    );
  });
}

async function codes(
  name: string,
  actions: string[],
  parameters: Record<string, string> = {},
): Promise<number[]> {
  const out: number[] = [];
  for (const action of actions) out.push((await run(name, action, parameters)).code);
  return out;
}

const scripts = Object.keys(builtinAgents).filter((name) => name.startsWith("ocf:"));

test.each(scripts)("%s: meta-data reads well, unknown actions are refused", async (name) => {
  const { stdout, code } = await run(name, "meta-data");
  expect(code).toBe(0);
  const metadata = parseAgentMetadata(stdout);
  expect(metadata?.version).toMatch(/^1\.[01]$/);
  const actions = metadata!.actions.map((action) => action.name);
  expect(actions).toEqual(expect.arrayContaining(["start", "stop", "monitor", "meta-data"]));
  expect((await run(name, "fly")).code).toBe(3);
});

describe("controld", () => {
  const name = "ocf:pacemaker:controld";
  const tools = join(root, "dlm-tools");
  const fencings = join(tools, "fencings");
  const program = (path: string, text: string): void => {
    mkdirSync(dirname(path), { recursive: true });
    writeFileSync(path, `#!/bin/sh\n${text}\n`, { mode: 0o755 });
  };
  const path = process.env["PATH"];
  beforeAll(() => {
    process.env["PATH"] = `${tools}:${path}`;
    const comms = join(root, "sys/kernel/config/dlm/cluster/comms/1");
    for (const folder of [comms, join(root, "run/dlm_controld")])
      mkdirSync(folder, { recursive: true });
    writeFileSync(join(comms, "addr_list"), "192.0.2.1\n");
    program(
      join(tools, "dlm_controld"),
      `(for i in $(seq 300); do sleep 0.2; done) >/dev/null 2>&1 &
      echo $! >${root}/run/dlm_controld/dlm_controld.pid; echo "$*" >${tools}/options`,
    );
    program(join(tools, "crm_attribute"), `cat ${tools}/fencing-enabled`);
    program(join(tools, "crm_node"), "echo n1");
    program(join(tools, "stonith_admin"), `echo "$*" >>${fencings}`);
  });
  afterAll(() => {
    process.env["PATH"] = path;
  });

  test("it does not start a daemon that could not fence", async () => {
    writeFileSync(join(tools, "fencing-enabled"), "false");
    expect((await run(name, "start")).stderr).toContain("dlm_stonith is missing");
    program(join(root, "usr/lib/muster/dlm/dlm_stonith"), "exec muster dlm-fence");
    expect(await codes(name, ["start", "monitor"])).toEqual([6, 7]);
  });

  test("start and stop; the number of another process is not the daemon", async () => {
    writeFileSync(join(tools, "fencing-enabled"), "true");
    writeFileSync(join(root, "run/dlm_controld/dlm_controld.pid"), `${process.pid}\n`);
    expect(await codes(name, ["monitor", "start", "monitor", "stop", "monitor"])).toEqual([
      7, 0, 0, 0, 7,
    ]);
    expect(readFileSync(join(tools, "options"), "utf8")).toBe("-s 0\n");
    expect(existsSync(fencings)).toBe(false);
  });

  test("a lockspace without its daemon gets the node fenced", async () => {
    mkdirSync(join(root, "sys/kernel/dlm/web"), { recursive: true });
    expect(await codes(name, ["monitor", "stop"])).toEqual([1, 1]);
    expect(readFileSync(fencings, "utf8")).toBe("--reboot n1 --tag controld\n".repeat(2));
  });
});

describe("Dummy", () => {
  const name = "ocf:pacemaker:Dummy";

  test("start, stop and monitor, again and again", async () => {
    expect(
      await codes(name, ["monitor", "stop", "start", "start", "monitor", "stop", "monitor"]),
    ).toEqual([7, 0, 0, 0, 0, 0, 7]);
  });

  test("the instance of a clone has the state of its name, unless it is unique", async () => {
    await run(name, "start", { state: "" });
    expect(readFileSync(join(root, "run/Dummy-r1.state"), "utf8")).toBe("");
    await run(name, "stop");
  });

  test("trouble on request: a reason, a timeout", async () => {
    await run(name, "start");
    const level = await run(name, "monitor", { OCF_CHECK_LEVEL: "30" });
    expect(level.code).toBe(1);
    expect(level.stderr).toContain("ocf-exit-reason:hyperdrive quota reached");
    expect((await run(name, "monitor", { op_sleep: "30" }, 200)).outcome).toBe("timeout");
    const failing = { fail_start_on: "n1", CRM_meta_on_node: "n1" };
    expect(await codes(name, ["reload-agent"], failing)).toEqual([1]);
    await run(name, "stop");
  });
});

describe("Stateful", () => {
  test("its role goes up and down, and its score with it", async () => {
    const folder = join(root, "tools");
    mkdirSync(folder);
    const tool = join(folder, "crm_attribute");
    writeFileSync(tool, `#!/bin/sh\necho "$@" >>${folder}/calls\n`, {
      mode: 0o755,
    });
    const path = process.env["PATH"];
    process.env["PATH"] = `${folder}:${path}`;
    try {
      const name = "ocf:pacemaker:Stateful";
      const actions = ["monitor", "promote", "start", "monitor", "promote", "monitor", "stop"];
      expect(await codes(name, actions)).toEqual([7, 7, 0, 0, 0, 8, 8]);
      expect(await codes(name, ["demote", "monitor", "stop", "monitor"])).toEqual([0, 0, 0, 7]);
      const calls = readFileSync(join(folder, "calls"), "utf8");
      expect(calls).toContain("--promotion -v 10");
      expect(calls).toContain("--promotion -D");
    } finally {
      process.env["PATH"] = path;
    }
  });
});

describe("agents that set node attributes", () => {
  /** What attrd_updater is called with, by the agent's actions. */
  async function calls(
    name: string,
    actions: string[],
    parameters: Record<string, string>,
    toolCode = 0,
  ) {
    const folder = mkdtempSync(join(root, "tools-"));
    const tool = `#!/bin/sh\nprintf '%s\\n' "$*" >>${folder}/calls\nexit ${toolCode}\n`;
    // The folder of the tools is found by crm_attribute.
    for (const file of ["attrd_updater", "crm_attribute"]) {
      writeFileSync(join(folder, file), tool, { mode: 0o755 });
    }
    const path = process.env["PATH"];
    process.env["PATH"] = `${folder}:${path}`;
    try {
      const found = await codes(name, actions, parameters);
      return { codes: found, calls: readFileSync(join(folder, "calls"), "utf8") };
    } finally {
      process.env["PATH"] = path;
    }
  }

  test("HealthCPU says one of three colours", async () => {
    const parameters = { yellow_limit: "101", red_limit: "0" };
    const name = "ocf:pacemaker:HealthCPU";
    const seen = await calls(name, ["monitor", "start", "monitor", "stop"], parameters);
    expect(seen.codes).toEqual([7, 0, 0, 0]);
    expect(seen.calls).toContain("-n #health-cpu -B yellow -d 30s");
    expect(seen.calls).not.toContain("-D");
    expect((await codes(name, ["validate-all"], { red_limit: "60" }))[0]).toBe(6);
  });

  test("HealthCPU is degraded while it cannot set its attribute", async () => {
    const seen = await calls("ocf:pacemaker:HealthCPU", ["start", "monitor", "stop"], {}, 102);
    expect(seen.codes).toEqual([0, 190, 0]);
  });

  test("HealthCPU runs with limits that leave no room for yellow", async () => {
    const parameters = { yellow_limit: "10" };
    expect(await codes("ocf:pacemaker:HealthCPU", ["start", "stop"], parameters)).toEqual([0, 0]);
  });

  test.each([
    ["ping", "the original", "ping-pingd"],
    ["HealthIOWait", "the original", "HealthIoWait-r1.state"],
    ["ping", "0.1.0", "ping-r1"],
    ["HealthCPU", "the original", "HealthCPU-r1.state"],
    ["HealthCPU", "0.1.0", "health-cpu-r1.state"],
  ])("%s that %s started is found running", async (type, _starter, file) => {
    mkdirSync(join(root, "run"), { recursive: true });
    writeFileSync(join(root, "run", file), "");
    const seen = await calls(`ocf:pacemaker:${type}`, ["monitor", "stop", "monitor"], {});
    expect(seen.codes).toEqual([0, 0, 7]);
  });

  test("attribute sets its values, and fails when it does not find them again", async () => {
    const seen = await calls("ocf:pacemaker:attribute", ["monitor", "start", "monitor", "stop"], {
      active_value: "here",
    });
    expect(seen.codes).toEqual([7, 0, 1, 0]);
    expect(seen.calls).toMatch(/-n opa-r1 -U here\n.*-n opa-r1 -U 0\n/s);
  });

  test("ifspeed gives 0 for an interface that is not there", async () => {
    const seen = await calls("ocf:pacemaker:ifspeed", ["start", "stop", "monitor"], {
      iface: "none0",
    });
    expect(seen).toEqual({ codes: [0, 0, 7], calls: "-n ifspeed -B 0 -d 5\n-D -n ifspeed\n" });
  });

  test.each([
    ["/dev/30", "green"],
    ["/dev/57 /dev/30", "yellow"],
    ["/dev/57 /dev/61", "red"],
  ])("HealthSMART with drives as warm as their names: %s is %s", async (drives, color) => {
    const smartctl = join(root, "smartctl");
    const report =
      "SMART support is: Enabled\ntest result: PASSED\n194 . . . . . . . . $(basename $4)";
    writeFileSync(smartctl, `#!/bin/sh\necho "${report}"`, { mode: 0o755 });
    const seen = await calls("ocf:pacemaker:HealthSMART", ["start", "monitor", "stop"], {
      drives,
      smartctl,
    });
    expect(seen.calls).toContain(`-n #health-smart -B ${color}`);
  });

  test("SysInfo records facts, and red for a full disk", async () => {
    const parameters = { min_disk_free: "1000000T", disks: "/tmp", disk_unit: "M" };
    const seen = await calls("ocf:pacemaker:SysInfo", ["start", "monitor", "stop"], parameters);
    expect(seen.codes).toEqual([0, 0, 0]);
    for (const wanted of [/-n arch -B \S+/, /-n ram_total -B \d*[50]0$/m, /-n tmp_free -B \d+/]) {
      expect(seen.calls).toMatch(wanted);
    }
    expect(seen.calls).toContain("-n #health_disk -B red");
  });

  test("SysInfo takes a limit with a fraction", async () => {
    const seen = await calls("ocf:pacemaker:SysInfo", ["start", "stop"], { min_disk_free: "1.5P" });
    expect(seen.codes).toEqual([0, 0]);
    expect(seen.calls).toContain("-n #health_disk -B red");
  });

  const mayPing = Bun.spawnSync(["sh", "-c", "ping -c 1 127.0.0.1"]).success;
  if (!mayPing) console.log("SKIPPED: the agent ping needs a ping that this user may run");
  test.if(mayPing)("ping counts who answers", async () => {
    const parameters = { host_list: "127.0.0.1 127.0.0.2", multiplier: "100", attempts: "1" };
    const name = "ocf:pacemaker:ping";
    const seen = await calls(name, ["monitor", "start", "monitor", "stop"], parameters);
    expect(seen.codes).toEqual([7, 0, 0, 0]);
    expect(seen.calls).toContain("-n pingd -B 200 -d 5s");
    expect(seen.calls).toContain("-D -n pingd");
  });
});

describe("process", () => {
  const name = "ocf:muster:process";

  test.skipIf(process.getuid?.() !== 0)(
    "the program runs as its user, and is stopped as usual",
    async () => {
      const logfile = join(root, "user.log");
      const command = "sh -c 'echo $(id -un) $(id -Gn) $USER $HOME; exec sleep 600'";
      const parameters = { command, user: "daemon", logfile };
      expect(await codes(name, ["start", "monitor"], parameters)).toEqual([0, 0]);
      while (!readFileSync(logfile, "utf8").includes("\n")) await Bun.sleep(50);
      expect(readFileSync(logfile, "utf8")).toMatch(/^daemon daemon daemon \/(usr\/)?sbin\n$/);
      expect(await codes(name, ["stop", "monitor"], parameters)).toEqual([0, 7]);
      expect(await codes(name, ["start"], { command, user: "no-such-user" })).toEqual([5]);
    },
  );
  const pid = () =>
    Number(readFileSync(join(root, "run/resource-agents/process-r1.pid"), "utf8").split(" ")[0]);

  test("runs a program, sees its death, stops it", async () => {
    const parameters = { command: "sleep 300" };
    expect(await codes(name, ["monitor", "start", "monitor", "start"], parameters)).toEqual([
      7, 0, 0, 0,
    ]);
    process.kill(pid(), "SIGKILL");
    for (let i = 0; i < 100 && (await run(name, "monitor", parameters)).code === 0; i++) {
      await Bun.sleep(20);
    }
    const seen = await run(name, "monitor", { ...parameters, CRM_meta_interval: "1000" });
    expect(seen.code).toBe(7);
    expect(seen.stderr).toContain("the process ended by itself");
    expect(await codes(name, ["start", "stop", "monitor", "stop"], parameters)).toEqual([
      0, 0, 7, 0,
    ]);
  });

  test("finds a port on an IPv4 address that is written as IPv6", async () => {
    const server = Bun.listen({ hostname: "::ffff:127.0.0.1", port: 0, socket: { data() {} } });
    const parameters = { command: "sleep 300", address: "127.0.0.1", port: `${server.port}` };
    const found = await codes(name, ["start", "monitor", "stop"], parameters);
    server.stop();
    expect(found).toEqual([0, 0, 0]);
  }, 60_000);

  test("a program that ignores the signal is killed", async () => {
    const parameters = {
      command: "sh -c 'trap \"\" TERM; while :; do sleep 1; done'",
      CRM_meta_timeout: "1000",
    };
    expect(await codes(name, ["start", "stop", "monitor"], parameters)).toEqual([0, 0, 7]);
  });

  test("a stop ends the workers of a program that has died", async () => {
    const lock = join(root, "worker.lock");
    const isHeld = () => !Bun.spawnSync(["flock", "-n", lock, "true"]).success;
    const parameters = { command: `sh -c 'flock ${lock} sleep 60 & wait'` };
    expect(await codes(name, ["start"], parameters)).toEqual([0]);
    while (!isHeld()) await Bun.sleep(20);
    process.kill(pid(), "SIGKILL");
    expect(await codes(name, ["stop"], parameters)).toEqual([0]);
    expect(isHeld()).toBe(false);
  });

  /** A shell command that holds a lock while it runs, and whether it does. */
  function holder(file: string): { hold: string; isHeld: () => boolean } {
    const lock = join(root, file);
    return {
      hold: `flock ${lock} sleep 30`,
      isHeld: () => Bun.spawnSync(["flock", "-n", lock, "true"]).exitCode !== 0,
    };
  }

  test("a node without quorum finds a daemon that the stop has missed", async () => {
    const noted = join(root, "daemon.pid");
    const daemon = `setsid -f sh -c "echo \\$\\$ >${noted}; exec sleep 30"`;
    const parameters = { command: `sh -c '${daemon}; exec sleep 30'` };
    const look = () => run(name, "monitor", parameters, 20_000, { MUSTER_SEEK_LEFTOVERS: "1" });
    expect(await codes(name, ["start"], parameters)).toEqual([0]);
    while (!existsSync(noted) || readFileSync(noted, "utf8") === "") await Bun.sleep(20);
    expect(await codes(name, ["stop", "monitor"], parameters)).toEqual([0, 7]);
    expect(await look()).toMatchObject({
      code: 1,
      stderr: expect.stringContaining("left a process"),
    });
    process.kill(Number(readFileSync(noted, "utf8")), "SIGKILL");
    while ((await look()).code !== 7) await Bun.sleep(20);
  }, 60_000);

  test("a program whose number cannot be noted does not run on", async () => {
    const { hold, isHeld } = holder("unnoted");
    const aside = join(root, "run/resource-agents/process-r1.pid.new");
    mkdirSync(dirname(aside), { recursive: true });
    symlinkSync("/dev/full", aside);
    const found = await codes(name, ["start", "stop"], { command: hold });
    rmSync(aside, { force: true });
    expect(found).toEqual([1, 0]);
    expect(isHeld()).toBe(false);
  });

  test.each([
    ["a session, as su -c does", "setsid -w"],
    ["a process group", "timeout 60"],
  ])("a stop ends children that began %s", async (_, wrapper) => {
    const { hold, isHeld } = holder(wrapper.split(" ")[0]!);
    const parameters = { command: `sh -c '${wrapper} ${hold}; true'` };
    expect(await codes(name, ["start"], parameters)).toEqual([0]);
    while (!isHeld()) await Bun.sleep(20);
    expect(await codes(name, ["stop"], parameters)).toEqual([0]);
    expect(isHeld()).toBe(false);
  });

  test("the kill comes in time where a look at all processes is slow", async () => {
    const { hold, isHeld } = holder("crowded");
    const parameters = { command: `sh -c '(trap "" TERM; ${hold}); true'` };
    expect(await codes(name, ["start"], parameters)).toEqual([0]);
    while (!isHeld()) await Bun.sleep(20);
    const folder = mkdtempSync(join(root, "slow-"));
    const slow = `#!/bin/sh\nsleep 0.5; exec ${Bun.which("grep")} "$@"\n`;
    writeFileSync(join(folder, "grep"), slow, { mode: 0o755 });
    const path = process.env["PATH"];
    process.env["PATH"] = `${folder}:${path}`;
    const stop = run(name, "stop", { ...parameters, CRM_meta_timeout: "5000" }, 15_000);
    process.env["PATH"] = path;
    expect(await stop).toMatchObject({ outcome: "exited", code: 0 });
    expect(isHeld()).toBe(false);
  }, 60_000);

  test("a probe does not call it stopped while its workers run on", async () => {
    const { hold, isHeld } = holder("probed");
    const parameters = { command: `sh -c '${hold}; true'` };
    expect(await codes(name, ["start"], parameters)).toEqual([0]);
    while (!isHeld()) await Bun.sleep(20);
    process.kill(pid(), "SIGKILL");
    while ((await run(name, "monitor", parameters)).code === 0) await Bun.sleep(20);
    expect(await codes(name, ["monitor", "stop", "monitor"], parameters)).toEqual([1, 0, 7]);
  });

  test.each(["SIGTERM", "INT", "QUIT"])("stop_signal=%s reaches the program", async (signal) => {
    const directory = mkdtempSync(join(root, "signal-"));
    const script =
      "trap 'touch asked; exit' TERM INT QUIT; touch ready; while :; do read -r _ <fifo; done";
    writeFileSync(join(directory, "app"), `#!/bin/sh\nmkfifo fifo; ${script}\n`, { mode: 0o755 });
    const command = join(directory, "app");
    const parameters = { command, directory, stop_signal: signal, CRM_meta_timeout: "4000" };
    expect(await codes(name, ["start"], parameters)).toEqual([0]);
    while (!existsSync(join(directory, "ready"))) await Bun.sleep(20);
    expect(await codes(name, ["stop"], parameters)).toEqual([0]);
    expect(existsSync(join(directory, "asked"))).toBe(true);
  });

  test("a relative command begins in its directory", async () => {
    const directory = mkdtempSync(join(root, "relative-"));
    writeFileSync(join(directory, "app"), "#!/bin/sh\nexec sleep 30\n", { mode: 0o755 });
    const actions = ["validate-all", "start", "stop"];
    expect(await codes(name, actions, { command: "./app -v", directory })).toEqual([0, 0, 0]);
  });

  test("the port decides too", async () => {
    const server = createServer().listen(0, "127.0.0.1");
    await new Promise((resolve) => server.once("listening", resolve));
    const { port } = server.address() as { port: number };
    const parameters = { command: "sleep 300", port: String(port), address: "127.0.0.1" };
    expect(await codes(name, ["start", "monitor"], parameters)).toEqual([0, 0]);
    const elsewhere = await run(name, "monitor", { ...parameters, address: "127.0.0.2" });
    expect(elsewhere.code).toBe(1);
    await new Promise((resolve) => server.close(resolve));
    expect(await codes(name, ["monitor", "stop"], parameters)).toEqual([1, 0]);
  });

  test("what cannot run is refused with a reason", async () => {
    expect(await codes(name, ["start", "validate-all"])).toEqual([6, 6]);
    expect(await codes(name, ["start"], { command: "no-such-program x" })).toEqual([5]);
    const ended = await run(name, "start", { command: "false" });
    expect(ended.code).toBe(1);
    expect(ended.stderr).toContain("ended while it was starting");
  });
});

describe("finding agents", () => {
  test("an installed agent goes before a built-in one", async () => {
    const folder = join(root, "usr/lib/ocf/resource.d/pacemaker");
    mkdirSync(folder, { recursive: true });
    const path = join(folder, "Dummy");
    const agent = { class: "ocf", provider: "pacemaker", type: "Dummy" };
    expect(findAgent(agent, builtinAgents)?.argv[0]).toBe("/bin/sh");
    writeFileSync(path, "#!/bin/sh\nexit 42\n", { mode: 0o755 });
    expect(findAgent(agent, builtinAgents)?.argv).toEqual([path]);
    expect(await codes("ocf:pacemaker:Dummy", ["start"])).toEqual([42]);
    rmSync(path);
  });

  test("lists hold both, names lead nowhere else", () => {
    expect(listProviders(builtinAgents)).toEqual(expect.arrayContaining(["muster", "pacemaker"]));
    expect(listAgents("ocf", "pacemaker", builtinAgents)).toEqual(
      expect.arrayContaining(["Dummy", "Stateful"]),
    );
    expect(listAgents("stonith", null, builtinAgents)).toContain("fence_sandbox");
    for (const type of ["../../../bin/sh", "", ".hidden"]) {
      expect(findAgent({ class: "ocf", provider: "pacemaker", type }, builtinAgents)).toBeNull();
    }
  });

  test("agents that are not there or not executable are told as the executor expects", async () => {
    expect(await run("ocf:none:such", "start")).toMatchObject({
      outcome: "failed",
      errno: "ENOENT",
      error: "No such file or directory",
    });
    const folder = join(root, "usr/lib/ocf/resource.d/test");
    mkdirSync(folder, { recursive: true });
    writeFileSync(join(folder, "plain"), "#!/bin/sh\n", { mode: 0o644 });
    expect(await run("ocf:test:plain", "start")).toMatchObject({
      outcome: "failed",
      errno: "EACCES",
      error: "Permission denied",
    });
  });

  test("secrets come from this node's files", async () => {
    const folder = join(root, "var/lib/pacemaker/lrm/secrets/r1");
    mkdirSync(folder, { recursive: true });
    writeFileSync(join(folder, "passwd"), "geheim\n");
    const agents = join(root, "usr/lib/ocf/resource.d/test");
    writeFileSync(join(agents, "tell"), '#!/bin/sh\necho "$OCF_RESKEY_passwd"\n', { mode: 0o755 });
    const parameters = { passwd: "lrm://" };
    expect(await run("ocf:test:tell", "start", parameters)).toMatchObject({ errno: "ENOSECRETS" });
    const sum = new Bun.CryptoHasher("md5").update("geheim").digest("hex");
    writeFileSync(join(folder, "passwd.sign"), `${sum}\n`);
    expect((await run("ocf:test:tell", "start", parameters)).stdout).toBe("geheim\n");
  });
});

test("ClusterMon finds and stops the process that the original started", async () => {
  const pidfile = "/tmp/ClusterMon_r1.pid";
  const original = Bun.spawn(["sh", "-c", "read line", "crm_mon", "-p", pidfile], {
    stdin: "pipe",
  });
  writeFileSync(pidfile, `   ${original.pid}\n`);
  try {
    expect(await codes("ocf:pacemaker:ClusterMon", ["monitor", "stop", "monitor"])).toEqual([
      0, 0, 7,
    ]);
    expect(await original.exited).not.toBe(0);
  } finally {
    original.kill();
    rmSync(pidfile, { force: true });
  }
});
