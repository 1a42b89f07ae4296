/** `muster move`, `stop`, `undo` and the like, judged by what a client of a real web server sees. */
import { afterAll, beforeAll, expect, setDefaultTimeout, test } from "bun:test";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { Cluster } from "../harness/cluster.ts";
import { musterBinary } from "../harness/sandbox-fixture.ts";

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

/** The node that answers; null if none does. */
function server(): Promise<string | null> {
  return fetch(`http://${ADDRESS}:${PORT}/`, { keepalive: false }).then(
    async (response) => /node\d/.exec(await response.text())![0],
    () => null,
  );
}

setDefaultTimeout(300_000);
beforeAll(async () => {
  cluster.sandbox("up", "--nodes", "2", "--net", NET);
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
    pcs resource create db ocf:pacemaker:Stateful promotable; muster start web db`);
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
  expect(outcome("stop app web")).toStartWith("0 web is stopped");
  expect(await server()).toBeNull();
  expect(run("muster status").output).toContain("is disabled");
  expect(run("pcs resource enable web").output).toContain("'app' is still disabled");
  expect(outcome("start web")).toBe(`0 web runs on ${await server()}.`);
});

test("an undo after a restart does not stop the service", async () => {
  expect(outcome("restart web")).toStartWith("0 web runs on");
  expect(run("muster undo --yes")).toMatchObject({
    code: 2,
    output: expect.stringContaining("has left nothing"),
  });
  expect(await server()).not.toBeNull();
});

test("a standby that leaves a service down says so, and can be undone", async () => {
  expect(outcome("standby node1")).toBe("0 node1 is in standby, and runs nothing.");
  expect(await server()).toBe("node2");
  const { code, output } = run("muster standby node2");
  expect([code, output]).toEqual([1, expect.stringContaining("web is DOWN")]);
  expect(run("muster undo --yes").code).toBe(0);
  expect(await server()).toBe("node2");
  expect(outcome("unstandby node1")).toBe("0 node1 is online.");
});

test("in maintenance a stop fails, because the service runs on", async () => {
  expect(outcome("maintenance web")).toEndWith("The cluster leaves it alone.");
  expect(outcome("stop web")).toStartWith("1 web is disabled, but has NOT stopped");
  expect(await server()).not.toBeNull();
  expect(run("muster undo --yes").code).toBe(0);
  expect(outcome("unmaintenance web")).toBe(`0 web runs on ${await server()}.`);
});

test("undoing a delete needs consent, and brings the service back running", async () => {
  expect(run("pcs resource delete web").code).toBe(0);
  expect(run("muster undo").code).toBe(2);
  expect(await server()).toBeNull();
  expect(outcome("undo --yes")).toBe(`0 web runs on ${await server()}.`);
});

test("a start that fails says so", () => {
  run("pcs resource create broken ocf:muster:process command=/bin/false --disabled");
  expect(outcome("start broken")).toStartWith("1 broken is DOWN");
});
