/** Walks the table of muster's own commands: what a script has learnt from one holds for all. */
import { afterAll, beforeAll, expect, setDefaultTimeout, test } from "bun:test";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { commands, ownCommands } from "../../cmd/commands.ts";
import { optionRows, visibleForms } from "../../internal/command-support/program/mod.ts";
import { schemaOf } from "../../internal/command-support/program/result-schema.ts";
import { ownPages } from "../../packaging/manual/own-pages.ts";
import { Cluster } from "../harness/cluster.ts";
import { musterBinary, until } from "../harness/sandbox-fixture.ts";

const scratch = mkdtempSync(join(tmpdir(), "muster-own-"));
const NET = "191";
const cluster = new Cluster(musterBinary, join(scratch, "sandbox"), NET);
const own = await ownCommands();
const pages = await ownPages("1.0");
const forms = own.flatMap(([name, declared]) =>
  visibleForms(declared).map(([verb, form]) => [`${name} ${verb}`.trim(), form, declared] as const),
);

/** On node1. Standard input is a pipe that stays open, so a question would hang until the timeout. */
async function muster(line: string) {
  const child = Bun.spawn(
    [musterBinary, "sandbox", "exec", "node1", "muster", ...line.split(" ")],
    {
      cwd: scratch,
      env: { ...process.env, MUSTER_SANDBOX: cluster.dir },
      stdio: ["pipe", "pipe", "pipe"],
      timeout: 200_000,
    },
  );
  const [stdout, stderr] = await Promise.all([child.stdout.text(), child.stderr.text()]);
  return { code: await child.exited, stdout, stderr };
}

setDefaultTimeout(300_000);
beforeAll(async () => {
  cluster.up(2, "--port", "5910");
  await cluster.untilOnline(2, 60_000);
  const file = (resources: string) =>
    `resource-defaults: {resource-stickiness: 100}\nresources:\n${resources}`;
  const web = `  fence: {agent: "stonith:fence_sandbox", parameters: {pcmk_host_list: node1 node2, pcmk_delay_max: 5}}
  web: {agent: "ocf:pacemaker:Dummy", meta: {settings-files: /etc/web.conf}}\n`;
  for (const node of ["node1", "node2"])
    writeFileSync(join(cluster.root(node), "etc/web.conf"), "");
  writeFileSync(join(scratch, "web.yaml"), file(web));
  writeFileSync(join(scratch, "more.yaml"), file(`${web}  more: {agent: "ocf:pacemaker:Dummy"}\n`));
  expect(await muster("apply --wait 120 web.yaml --yes")).toMatchObject({ code: 0 });
});
afterAll(() => {
  cluster.sandbox("down");
  rmSync(scratch, { recursive: true, force: true });
});

test.each(own)("muster %s has help, a manual page and completion", async (name, declared) => {
  const { code, stdout } = await muster(`${name} --help`);
  expect(code).toBe(0);
  expect(stdout).toMatch(
    new RegExp(`\nExamples:\n {2}# .+\n {2}muster ${name}\\b[^]*\nExit codes:\n {2}0 `),
  );
  expect(Object.keys(declared.exitCodes)).toContain(String(declared.usageCode));
  const page = pages.get(`muster-${name}.8`)!;
  for (const [verb, form] of visibleForms(declared)) {
    const offered = (await muster(`complete muster ${name} ${verb} --`.replace("  ", " "))).stdout;
    for (const [written] of optionRows(form.options)) {
      const option = /--\S+/.exec(written)![0];
      expect(stdout).toContain(written);
      expect(page.replaceAll("\\-", "-")).toContain(written);
      expect(offered.split("\n")).toContain(option);
    }
  }
});

test.skipIf(Bun.which("man") === null || Bun.which("groff") === null)(
  "man has no warning about a page",
  () => {
    for (const [name, text] of pages) {
      const { stdout, stderr } = Bun.spawnSync(["man", "--warnings", "-l", "-"], {
        stdin: Buffer.from(text),
      });
      expect(`${name} ${stderr}`).toBe(`${name} `);
      expect(stdout.toString()).toContain("SEE ALSO");
    }
  },
);

test.each([
  ["", "init"],
  ["node", "remove"],
  ["node can-stop", "node2"],
  ["example", "postgresql"],
  ["drill --fence", "node2"],
  ["drill --wait 60", "web"],
  ["sandbox kill node1", "ring"],
  ["rolling --yes", "reboot"],
])("after 'muster %s' completion offers %s", async (line, word) => {
  const { stdout } = await muster(`complete muster ${line}`.trim().concat(" "));
  expect(stdout.split("\n")).toContain(word);
});

/** The arguments with which each form runs here, and its exit codes. A sandbox refuses what needs machines. */
const RUNS: Record<string, [string, ...number[]]> = {
  "access list": ["", 1],
  "access revoke": ["nobody", 1],
  "access add-reader": ["nobody", 1],
  "access remove-reader": ["nobody", 1],
  "alert test": ["", 1],
  apply: ["web.yaml --dry-run", 0],
  availability: ["", 0],
  check: ["", 0, 1],
  demo: ["surplus", 1],
  diff: ["more.yaml", 2],
  drill: ["web --yes", 0],
  example: ["service unit=shop address=192.0.2.10", 0],
  export: ["", 0],
  "incident timeline": ["", 0],
  "incident changes": ["", 0],
  "incident save": ["a.incident", 0],
  "incident replay": ["a.incident", 0],
  init: ["a b c --dry-run --password-file /dev/null", 0],
  links: ["links", 0],
  logs: ["web", 0, 1],
  "node add": ["node3", 2],
  "node remove": ["node2", 2],
  "node address": ["node2=192.0.2.2", 2],
  "node restore": ["nosuch", 1],
  "node lost": ["nosuch", 1],
  "node can-stop": ["node2 --wait 120 --save health.json", 0],
  "node recovered": ["health.json --wait 120", 0],
  "rolling restart": ["--dry-run", 0],
  "rolling reboot": ["", 2],
  "rolling status": ["", 2],
  "rolling resume": ["", 2],
  "rolling cancel": ["", 2],
  "sandbox up": ["--nodes 0", 1],
  "sandbox status": ["", 0],
  "sandbox page": ["--dir nosuch", 1],
  "sandbox heal": ["", 0],
  "sandbox incident": ["b.incident", 0],
  "sandbox down": ["--dir nosuch", 0],
  "sandbox boot": ["node2", 1],
  "sandbox stop": ["nosuch", 1],
  "sandbox pause": ["nosuch", 1],
  "sandbox resume": ["node2", 0],
  "sandbox kill": ["nosuch", 1],
  "sandbox cut": ["nosuch", 1],
  status: ["--wait 1", 0, 1, 3],
  sync: ["web --dry-run", 0],
  top: ["", 0],
  maintenance: ["web --dry-run", 0],
  move: ["web --dry-run", 0],
  reload: ["web --dry-run", 0],
  restart: ["web --dry-run", 0],
  standby: ["node2 --dry-run", 0],
  start: ["web --dry-run", 0],
  stop: ["web --dry-run", 0],
  unmaintenance: ["--all --dry-run", 0],
  unstandby: ["node2 --dry-run", 0],
  undo: ["--list", 0],
};

/** What a command that declares no step must leave as it is. */
function placed(): string {
  const line =
    "for part in nodes resources constraints; do cibadmin -Q -o $part; done; crm_resource";
  return cluster.exec("node1", "sh", "-c", line).output;
}

/** A real run of each command that declares a step. A sandbox has no machines to add or remove. */
const WORK: Record<string, string> = {
  apply: "more.yaml --prune --yes",
  drill: "web --yes",
  node: "can-stop node2",
  rolling: "restart --yes",
  undo: "--yes",
};

test.each(own.filter(([name]) => commands[name]!.steps?.length))(
  "muster %s does not start while another job is at work",
  async (name) => {
    const cibadmin = (verb: string, attributes = "") => {
      const record = `<muster_job id="other" ${attributes}/>`;
      expect(cluster.exec("node1", "cibadmin", verb, "-o", "status", "-X", record).code).toBe(0);
    };
    cluster.exec(
      "node1",
      "sh",
      "-c",
      `pcs resource create ${name}-spare ocf:pacemaker:Dummy --wait; pcs property set batch-limit=${own.findIndex(([each]) => each === name)}`,
    );
    cibadmin("-C", 'kind="drill" user="" node="" end="2099-01-01 00:00:00Z"');
    const before = placed();
    const { code, stdout, stderr } = await muster(
      `${name} ${WORK[name] ?? RUNS[name]![0].replace(" --dry-run", "")}`,
    );
    const after = placed();
    // The DC shortens so long a lease, and a deletion has to match each attribute that it gives.
    cibadmin("-D");
    cluster.exec("node1", "pcs", "resource", "delete", `${name}-spare`);
    expect([code === 0, stdout + stderr, after]).toEqual([
      false,
      expect.stringContaining("'muster drill' is at work"),
      before,
    ]);
  },
);

test("only the commands that pass on another program's output lack --json", () => {
  const without = forms.filter(([, form]) => !form.options?.["json"]?.description);
  expect(without.map(([line]) => line)).toEqual(["agent", "incident part", "sandbox exec"]);
});

test.each(forms.filter(([, form]) => form.options?.["json"]?.description))(
  "muster %s prints JSON that fits its schema, also for a wrong command line",
  async (line, form, { usageCode }) => {
    const schema = await schemaOf(form);
    const [words, ...codes] = RUNS[line]!;
    const before = placed();
    const ran = await muster(`${line} --json ${words}`.trim());
    if (commands[line.split(" ")[0]!]!.steps!.length === 0) expect(placed()).toBe(before);
    expect(codes, ran.stdout + ran.stderr).toContain(ran.code);
    expect(schema.safeParse(JSON.parse(ran.stdout)).error).toBeUndefined();
    const wrong = await muster(`${line} --yes --nosuch --json`);
    expect(wrong.code).toBe(usageCode);
    expect(schema.parse(JSON.parse(wrong.stdout))).toMatchObject({
      ok: false,
      exitCode: usageCode,
      error: "unknown option '--nosuch'; see --help",
    });
  },
);

test.each([
  ["apply more.yaml", 1],
  ["drill web", 2],
])("without a terminal, muster %s refuses instead of asking", async (line, code) => {
  const ran = await muster(line);
  expect([ran.code, ran.stderr]).toEqual([code, expect.stringContaining("--yes")]);
});

test("--json-lines gives each step, and then the result", async () => {
  const { stdout } = await muster("drill web --dry-run --json-lines");
  const lines = stdout
    .trimEnd()
    .split("\n")
    .map((line) => JSON.parse(line));
  const { ok, plan } = lines.pop();
  expect([ok, lines.map(({ step }) => step)]).toEqual([true, plan.filter(Boolean)]);
  expect(lines).not.toBeEmpty();
});

test("--quiet prints only when something is wrong", async () => {
  expect(await muster("diff web.yaml --quiet")).toEqual({ code: 0, stdout: "", stderr: "" });
  expect((await muster("diff more.yaml --quiet")).stdout).toContain("more");
});

test("muster --help fits on a screen", async () => {
  const lines = (await muster("--help")).stdout.split("\n");
  expect(lines.length).toBeLessThanOrEqual(24);
  expect(lines.filter((line) => line.length > 80)).toEqual([]);
});

test.each([
  ["help move", "Usage: muster move SERVICE"],
  ["node standby node1", "use 'muster standby'"],
  ["agent list ocf --json", '{"agents":["ocf:'],
  ["agent list --json", '{"agents":["ocf:'],
])("muster %s says %s", async (line, text) => {
  const { stdout, stderr } = await muster(line);
  expect(stdout + stderr).toContain(text);
});

/** Runs muster at a terminal, and types the answer. */
async function atTerminal(line: string, answer: string): Promise<string> {
  let shown = "";
  const child = Bun.spawn([musterBinary, ...line.split(" ")], {
    cwd: scratch,
    env: { ...process.env, MUSTER_ROOT: cluster.root("node1") },
    timeout: 100_000,
    terminal: {
      data(terminal, bytes) {
        const text = Buffer.from(bytes).toString();
        shown += text;
        if (/(N\]|continue:) $/.test(text)) terminal.write(answer);
      },
    },
  });
  await child.exited;
  await until("the last line", 5_000, () => /yes/.test(shown)).catch(() => {});
  return shown;
}

test.each(["apply more.yaml", "undo"])(
  "at a terminal, muster %s asks unless it prints JSON",
  async (line) => {
    await muster("maintenance web");
    await muster("unmaintenance web");
    expect(await atTerminal(line, "n\n")).toContain("you did not answer yes");
    expect(await atTerminal(`${line} --json`, "n\n")).toContain("with --json; add --yes");
  },
);
