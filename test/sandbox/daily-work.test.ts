/** `muster move`, `stop`, `undo` and the like, judged by what a client of a real web server sees. */
import { afterAll, beforeAll, expect, setDefaultTimeout, test } from "bun:test";
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { Cluster } from "../harness/cluster.ts";
import { musterBinary, until } from "../harness/sandbox-fixture.ts";

const scratch = mkdtempSync(join(tmpdir(), "muster-daily-"));
const NET = "192";
const cluster = new Cluster(musterBinary, join(scratch, "sandbox"), NET);
const [ADDRESS, PORT] = [`127.${NET}.0.100`, 18_192];

const run = (line: string) => cluster.exec("node1", "sh", "-c", line);

/** The exit code and the last line of standard output. */
function outcome(line: string): string {
  const { code, output } = run(`muster ${line} 2>/dev/null`);
  return `${code} ${output.trimEnd().split("\n").at(-1)}`;
}

const logOf = (node: string) =>
  readFileSync(join(cluster.root(node), "var/log/pacemaker/pacemaker.log"), "utf8");

/** The node that answers; null if none does. */
function server(): Promise<string | null> {
  return fetch(`http://${ADDRESS}:${PORT}/`, { keepalive: false }).then(
    async (response) => /node\d/.exec(await response.text())![0],
    () => null,
  );
}

setDefaultTimeout(300_000);
beforeAll(async () => {
  cluster.up(2);
  await cluster.untilOnline(2, 60_000);
  const file = join(scratch, "web.yaml");
  writeFileSync(
    file,
    `resource-defaults: {resource-stickiness: 100}
resources:
  fence: {agent: "stonith:fence_sandbox", parameters: {pcmk_host_list: node1 node2, pcmk_delay_max: 5}}`,
  );
  const made = run(`set -e; muster apply --yes ${file}
    pcs resource create address ocf:pacemaker:Dummy --group web
    pcs resource create app ocf:muster:process command="${musterBinary} demo serve ${ADDRESS} ${PORT}" address=${ADDRESS} port=${PORT} --group web
    pcs resource create db ocf:pacemaker:Stateful promotable
    pcs resource create slow ocf:pacemaker:Dummy op_sleep=4; muster start web db`);
  expect(made).toMatchObject({ code: 0 });
});
afterAll(() => {
  cluster.sandbox("down");
  rmSync(scratch, { recursive: true, force: true });
});

test("a service is where a move says, also if it was there before", async () => {
  for (const node of ["node1", "node2", "node2"]) {
    expect(outcome(`move web ${node}`)).toBe(`0 web runs on ${node}.`);
    expect(await server()).toBe(node);
    expect(outcome(`move db ${node}`)).toBe(`0 db runs on node1, node2, promoted on ${node}.`);
  }
});

test("a dry run changes nothing; a stop is a notice; a start includes the members", async () => {
  expect(outcome("stop web --dry-run")).toBe("0 Dry run: nothing was done.");
  expect(await server()).not.toBeNull();
  expect(outcome("stop app web --yes")).toStartWith("0 web is stopped");
  expect(await server()).toBeNull();
  expect(run("muster status web").output).toMatch(/is disabled.*muster start web/s);
  expect(run("muster start app")).toMatchObject({
    code: 2,
    output: expect.stringContaining("'muster start web'"),
  });
  expect(run("pcs resource enable web").output).toContain("'app' is still disabled");
  expect(outcome("start web")).toBe(`0 web runs on ${await server()}.`);
});

test("an undo after a restart does not stop the service", async () => {
  expect(outcome("restart web")).toStartWith("0 web runs on");
  expect(run("muster undo --yes")).toMatchObject({
    code: 2,
    output: expect.stringContaining("has left nothing"),
  });
  expect(outcome("undo --dry-run")).toStartWith("0 ");
  const { changes } = JSON.parse(run("muster undo --list --json").output);
  expect(JSON.stringify(changes)).not.toMatch(/moved|took that back/);
  expect(await server()).not.toBeNull();
});

test("a standby that leaves a service down says so, and can be undone", async () => {
  expect(outcome("standby node1")).toBe("0 node1 is in standby, and runs nothing.");
  expect(await server()).toBe("node2");
  expect(run("muster standby node2")).toMatchObject({
    code: 2,
    output: expect.stringMatching(/no node would run web, db, slow.*--yes/),
  });
  const { code, output } = run("muster standby node2 --yes");
  expect([code, output]).toEqual([1, expect.stringContaining("web is DOWN")]);
  expect(run("muster undo --yes").code).toBe(0);
  expect(await server()).toBe("node2");
  expect(outcome("unstandby node1")).toBe("0 node1 is online.");
});

test.each(["stop", "start", "restart", "move"])("in maintenance, %s is refused", (verb) => {
  expect(outcome("maintenance web")).toContain("is not monitored");
  const { code, output } = run(`muster ${verb} web`);
  run("pcs resource meta web maintenance=");
  expect([code, output]).toEqual([2, expect.stringContaining("'muster unmaintenance web'")]);
  expect(run("cibadmin -Q -o resources").output).not.toMatch(/stopped/i);
});

test("in maintenance, a standby is refused too", () => {
  run("muster maintenance --all");
  const { code } = run("muster standby node1 node2");
  run("muster unmaintenance --all");
  expect([code, run("cibadmin -Q -o nodes").output.includes('value="on"')]).toEqual([2, false]);
});

test("the status names the tool that has made a temporary change by its usual name", () => {
  const marked = `cibadmin -Q | sed 's/update-client="[^"]*"/update-client="pcs-temporary"/' >marked.xml`;
  const shown = run(`cd "$(mktemp -d)"; ${marked}; crm_mon -1 --xml-file marked.xml; rm -r "$PWD"`);
  expect(shown.output).toContain(" via pcs on ");
});

test.each([
  ["web", "--all"],
  ["web", "app"],
  ["--all", "node1"],
  ["node1", "--all"],
  ["node1", "db"],
])("after 'maintenance %s', 'unmaintenance %s' names the right command", (right, wrong) => {
  run(`muster maintenance ${right}`);
  const said = outcome(`unmaintenance ${wrong}`);
  expect(outcome(`unmaintenance ${right}`)).toStartWith("0 ");
  expect(said).toMatch(new RegExp(`^1 .*'muster unmaintenance ${right}'`));
});

test("a move names its limit, prints nothing under --quiet, and refuses a node that cannot take it", () => {
  expect(run("muster move web node1 --dry-run --quiet")).toEqual({ code: 0, output: "" });
  expect(run("muster move web node1 --quiet")).toEqual({ code: 0, output: "" });
  const lines = run("muster move web node2 --json-lines").output.trimEnd().split("\n");
  expect(JSON.parse(lines[0]!).command).toContain("--wait=600");
  expect(JSON.parse(lines.at(-2)!).services).toMatchObject([{ name: "web", nodes: ["node2"] }]);
  run("pcs node standby node1 --wait");
  const { output } = run("muster move web node1; pcs node unstandby node1 --wait");
  expect(output).toContain("node1 is in standby, so it cannot take web");
});

/** Sends the signal as soon as the command has changed the configuration. */
function interrupted(
  line: string,
  signal: string,
  sign: string,
): { exitCode: number; steps: string[] } {
  const { output } = run(`muster ${line} --json 2>/dev/null & job=$!
    while kill -0 $job && ! cibadmin -Q -o configuration | grep -qi ${sign}; do sleep 0.1; done
    kill -${signal} $job; wait $job 2>/dev/null`);
  return JSON.parse(output);
}

test("a move that is given up leaves no constraint, and says so last", () => {
  expect(outcome("move slow --wait 3")).toMatch(/^1 The time is up. The move has been given up/);
  expect(run("crm_resource --wait; cibadmin -Q -o constraints").output).not.toContain("cli-");
  const { exitCode, steps } = interrupted("move slow", "TERM", "cli-ban");
  expect([exitCode, steps.at(-1)]).toEqual([143, expect.stringMatching(/^Interrupted. The move/)]);
  expect(run("crm_resource --wait; cibadmin -Q -o constraints").output).not.toContain("cli-");
});

test("an interrupted restart or stop gives no passing state as its outcome", () => {
  expect(interrupted("restart slow", "INT", "cli-ban").steps.at(-1)).toContain(
    "may not have been restarted",
  );
  expect(run("crm_resource --wait; crm_resource -r slow -W").output).toContain("is running");
  expect(interrupted("stop slow", "INT", "stopped").steps).toEqual([
    "+ pcs resource disable slow",
    expect.stringMatching(/^Interrupted. The change stays in effect. The cluster is still at work/),
  ]);
  run("pcs resource delete slow");
});

test("what needs a stopped service is stopped, not down", () => {
  run(`pcs resource create front ocf:pacemaker:Dummy; pcs constraint order web then front
    crm_resource --wait`);
  expect(run("muster stop web").output).toContain("no node would run front");
  const { code, output } = run("muster stop web --yes");
  run("pcs resource enable web; pcs resource delete front");
  expect([code, output]).toEqual([
    0,
    expect.stringContaining("front is stopped, because it needs web."),
  ]);
});

test("undoing the creation of a group stops its members in order, unless it is unmanaged", () => {
  const file = join(scratch, "pair.xml");
  const member = (id: string, sleep: number) =>
    `<primitive id="${id}" class="ocf" provider="pacemaker" type="Dummy"><instance_attributes id="${id}-a"><nvpair id="${id}-s" name="op_sleep" value="${sleep}"/></instance_attributes></primitive>`;
  writeFileSync(file, `<group id="pair">${member("disk", 0)}${member("user", 2)}</group>`);
  run(`cibadmin -C -o resources -x ${file}; crm_resource --wait`);
  const { number } = JSON.parse(run("muster undo --list --json").output).changes.at(-1);
  expect(run("muster undo --yes")).toMatchObject({
    code: 2,
    output: expect.stringContaining("deletes disk, user"),
  });
  run("muster maintenance --all");
  const refused = run(`muster undo ${number} --yes`);
  run("muster unmaintenance --all");
  expect(refused.output).toContain("cannot stop disk, user");
  expect(run(`muster undo ${number} --yes`).code).toBe(0);
  expect(
    logOf("node1")
      .match(/Operation (user|disk)_stop_0/g)!
      .map((line) => line.slice(10, 14)),
  ).toEqual(["user", "user", "disk", "disk"]);
  expect(run("pcs resource config pair").code).toBe(1);
});

test("undoing a delete needs consent, and brings the service back running", async () => {
  expect(run("pcs resource delete web").code).toBe(0);
  expect(run("muster undo").code).toBe(2);
  expect(await server()).toBeNull();
  expect(outcome("undo --yes")).toBe(`0 web runs on ${await server()}.`);
});

test("an undo says that a maintenance returns, and names a later change's setting in words", () => {
  const { change } = JSON.parse(run("muster maintenance app --json 2>/dev/null").output);
  run("muster unmaintenance app");
  expect(run("muster undo").output).toMatch(/Taking back change \d+:\n +put app in maintenance/);
  expect(run(`muster undo ${change} --yes`).output).toContain("has touched maintenance of app too");
});

test("an undo takes the fencing away only if that is said", () => {
  run(
    "pcs stonith delete fence --force; pcs stonith create fence fence_sandbox pcmk_host_list=node1,node2 pcmk_delay_max=5",
  );
  const { number } = JSON.parse(run("muster undo --list --json").output).changes.at(-1);
  expect(run(`muster undo ${number} --yes`)).toMatchObject({
    code: 2,
    output: expect.stringContaining("--drop-fencing"),
  });
  expect(run(`muster undo ${number} --yes --drop-fencing`).code).toBe(0);
  expect(run("muster undo --yes; pcs stonith config fence").code).toBe(0);
});

test("a command names its change for an undo, and a standby until the reboot can be ended", () => {
  const { change } = JSON.parse(run("muster standby node2 --json 2>/dev/null").output);
  expect(JSON.parse(run("muster standby node2 --json 2>/dev/null").output).change).toBeUndefined();
  expect(run(`muster undo ${change} --yes`).output).toContain("put node2 in");
  run("crm_standby -N node2 -l reboot -v on; sleep 2");
  expect(outcome("unstandby node2")).toBe("0 node2 is online.");
});

test("the status shows one service, and the metrics have all", () => {
  const { code, output: stdout } = run("muster status web");
  expect([code < 2, stdout]).toEqual([
    true,
    expect.stringMatching(/\nweb +node\d.*\napp +.*started/s),
  ]);
  expect(stdout).not.toMatch(/\bdb\b/);
  expect(run("muster status wbe")).toMatchObject({
    code: 3,
    output: expect.stringContaining("did you mean 'web'"),
  });
  const metrics = run(
    "pcs node attribute node1 db_password=hunter2; echo null | muster look metrics",
  ).output;
  expect(metrics).toContain('muster_service_state{service=\\"web\\",state=\\"running\\"} 1');
  expect(metrics).not.toContain("hunter2");
});

test("a start that fails says so once, and names the cleanup", () => {
  run("pcs resource create broken ocf:muster:process command=/bin/false --disabled");
  expect(outcome("start broken")).toMatch(/^1 broken is DOWN.*'pcs resource cleanup broken'/);
  expect(run("muster restart broken").output).toContain("'pcs resource cleanup broken'");
  const lines = (logOf("node1") + logOf("node2")).match(
    /broken cannot run on node1 due to reaching migration threshold/g,
  );
  expect(lines).toHaveLength(1);
});

test("a restart is silent about the failure of another service", () => {
  run("pcs resource create unrelated ocf:pacemaker:Dummy --wait");
  const fail = "crm_resource --fail -r unrelated -N $(crm_resource -Q --locate -r unrelated)";
  const { output } = run(`muster restart web 2>&1 |
    while read -r line; do echo "$line"; case $line in Watching*) ${fail} >/dev/null 2>&1;; esac; done`);
  const counted = run("pcs resource failcount show unrelated; pcs resource delete unrelated");
  expect(counted.output).toMatch(/node\d: 1/);
  expect(output).toMatch(/web runs on node\d\.$/m);
  expect(output).not.toContain("unrelated");
});

test("a restart fails if the program does not start, or dies soon after", () => {
  const program = join(scratch, "program");
  const edit = (body: string) => writeFileSync(program, `#!/bin/sh\n${body}\n`, { mode: 0o755 });
  edit("exec sleep 999");
  run(`pcs resource create edited ocf:muster:process command=${program} --wait`);
  edit("sleep 4; exit 1");
  expect(outcome("restart edited")).toMatch(/^1 edited runs .* has just FAILED/);
  edit("exec sleep 999");
  run("sleep 5; pcs resource cleanup edited; crm_resource --wait");
  edit("exit 1");
  const { code, output } = run("muster restart edited");
  expect([code, output]).toEqual([1, expect.stringContaining("'pcs resource cleanup edited'")]);
  expect(output).not.toMatch(/successfully|Timeout|While pcs waited/);
});

test("each node logs once that a peer is lost, and once that it is a member again", async () => {
  const before = logOf("node1").length;
  const states = () =>
    logOf("node1")
      .slice(before)
      .match(/(?<=Node node2 state is now )\w+/g) ?? [];
  cluster.sandbox("stop", "node2");
  cluster.sandbox("boot", "node2");
  await cluster.untilOnline(2, 60_000);
  await until("both lines", 10_000, () => states().length >= 2);
  expect(states()).toEqual(["lost", "member"]);
});
