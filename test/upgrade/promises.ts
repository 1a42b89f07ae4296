/**
 * Both promises for what 0.3.0 added: YAML files, the JSON and exit codes of check, status and apply, the
 * webhook, acknowledgements, the quorum device's certificates and SBD's records. A release builds a
 * sandbox pair with an arbitrator and answers questions. Then this version starts on the same files.
 * Usage: bun test/upgrade/promises.ts [RELEASE]
 */
import { cpSync, mkdirSync, mkdtempSync, readdirSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { distFolder } from "../harness/debian-root.ts";
import { until } from "../harness/sandbox-fixture.ts";
import { fieldsLostSince } from "./json-fields.ts";
import { releasedPackage } from "./packages.ts";

interface Answer {
  code: number;
  stdout: string;
  stderr: string;
}

const OLD = join(dirname(await releasedPackage(process.argv[2])), "..");
const NEW = distFolder();
const NET = "139";
const PATIENCE_MS = 120_000;
const scratch = mkdtempSync(join(tmpdir(), "muster-promises-"));
const sandbox = join(scratch, "sandbox");

const CONFIGURATION = `resources:
  power: {agent: stonith:fence_sandbox, parameters: {pcmk_host_list: "node1,node2"}}
  app:
    agent: ocf:pacemaker:Dummy
    parameters: {fake: two words, passwd: first-secret}
    operations: [{name: monitor, interval: 5s}]
`;
const MORE = `pcs resource create db ocf:pacemaker:Stateful promotable
pcs resource create address ocf:pacemaker:Dummy; pcs resource group add shop address app
pcs constraint location shop prefers node1=500; pcs constraint location power prefers node1=500
pcs constraint location db-clone rule role=Promoted score=500 '#uname eq node1'
pcs constraint order promote db-clone then shop; pcs node attribute node1 site=north
pcs alert create id=notify path=muster:incidents; pcs alert recipient add notify value=$WEBHOOK
muster check --acknowledge no-stickiness --reason 'moves are cheap'`;

/** These must fail, each with the exit code that it had. */
const REFUSED = [
  "muster apply changed.yaml >/dev/null",
  "muster apply changed.yaml --yes --if-version 0.1 >/dev/null",
  "muster apply broken.yaml --yes >/dev/null",
  "muster check --file missing.xml >/dev/null",
];
/** The text must stay, and so must the exit code. */
const TEXTS = [
  "muster export",
  "muster export --with-state | grep -v last-lrm-refresh",
  "muster export --json",
  "muster diff exported.yaml --prune >/dev/null",
  "muster diff with-state.yaml --prune >/dev/null",
  "muster apply exported.yaml --prune --yes --wait >/dev/null",
  ...REFUSED,
  "muster check --json | grep -o 'moves are cheap'",
  "corosync-quorumtool -s | grep -E '^(Total votes|Flags)'",
  "sha256sum $(find $MUSTER_SANDBOX/*/etc/corosync/q* -type f | sort)",
  "sbd dump && sbd list",
];
/** Every field must stay with its type, and so must the exit code. */
const DATA = [
  "muster check --json",
  "muster status --json",
  "muster diff changed.yaml --json",
  "muster apply changed.yaml --yes --json",
  "muster apply exported.yaml --prune --yes --json --wait",
  // The files that the release shipped as examples. Its agents need not be installed here.
  ...readdirSync(join(OLD, "../packaging/docs/examples"))
    .filter((name) => name.endsWith(".yaml"))
    .map((name) => `CIB_file=three-nodes.xml muster diff examples/${name} --force --json`),
];

const messages: { kind: string }[] = [];
const incident = (): unknown => messages.find(({ kind }) => kind === "incident");
const webhook = Bun.serve({
  hostname: "127.0.0.1",
  port: 0,
  async fetch(request) {
    messages.push((await request.json()) as { kind: string });
    return new Response("ok");
  },
});

/** A shell line on node1, with the commands of that version. */
async function run(dist: string, line: string): Promise<Answer> {
  const env = {
    PATH: `${dist}/bin:${process.env["PATH"]}`,
    MUSTER_SANDBOX: sandbox,
    MUSTER_ROOT: join(sandbox, "node1"),
    MUSTER_NODE: "node1",
    WEBHOOK: webhook.url.href,
    IPMI_PASSWORD: "secret",
    GALERA_CHECK_PASSWORD: "secret",
  };
  const child = Bun.spawn(["bash", "-ec", line], { cwd: scratch, env, stderr: "pipe" });
  const [stdout, stderr] = await Promise.all([child.stdout.text(), child.stderr.text()]);
  return { code: await child.exited, stdout, stderr };
}

async function must(dist: string, line: string): Promise<void> {
  const { code, stdout, stderr } = await run(dist, line);
  if (code !== 0) throw new Error(`'${line}' ended with ${code}: ${stdout}${stderr}`);
}

async function comeToRest(dist: string): Promise<void> {
  const line = `corosync-quorumtool -s | grep -E 'Total votes: +3'; crm_resource --wait
    crm_mon -1 | grep 'app.*Started node1'; crm_mon -1 | grep 'Unpromoted: . node2'`;
  await until("the pair runs", PATIENCE_MS, async () => (await run(dist, line)).code === 0);
}

async function store(): Promise<void> {
  await must(OLD, `env -u MUSTER_ROOT muster sandbox up --nodes 2 --qdevice --net ${NET}`);
  const root = join(sandbox, "node1");
  for (const folder of ["dev", "etc/default"]) mkdirSync(join(root, folder), { recursive: true });
  writeFileSync(join(root, "dev/disk"), new Uint8Array(1024 * 1024));
  writeFileSync(join(root, "dev/dog"), "");
  writeFileSync(join(scratch, "first.yaml"), CONFIGURATION);
  writeFileSync(join(scratch, "broken.yaml"), "resources: [");
  cpSync(join(OLD, "../packaging/docs/examples"), join(scratch, "examples"), { recursive: true });
  await must(OLD, `muster apply first.yaml --yes --force\n${MORE}`);
  await must(OLD, "sbd -d /dev/disk -1 60 -2 0 create; sbd -d /dev/disk allocate node1");
  await comeToRest(OLD);
  await must(
    OLD,
    `muster export >exported.yaml; muster export --with-state >with-state.yaml
    sed 's/two words/other words/' exported.yaml >changed.yaml
    mkdir examples/secrets; echo private >examples/secrets/pdu-community
    pcs cluster cib three-nodes.xml
    CIB_file=three-nodes.xml cibadmin -C -o nodes -X '<node id="3" uname="node3"/>'`,
  );
}

/** The webhook's messages for a test and for a failure. */
async function alerts(dist: string): Promise<unknown[]> {
  messages.length = 0;
  await must(dist, "muster alert test; crm_resource --fail -r app -N node1");
  await until("the incident is reported", PATIENCE_MS, () => incident() !== undefined);
  await must(dist, "pcs resource cleanup");
  return [messages.find(({ kind }) => kind === "test"), incident()];
}

async function answers(dist: string): Promise<Map<string, Answer>> {
  await comeToRest(dist);
  const all = new Map<string, Answer>();
  const withDisk = (line: string): string => line.replaceAll("sbd ", "sbd -d /dev/disk ");
  for (const line of [...TEXTS, ...DATA]) all.set(line, await run(dist, withDisk(line)));
  const stdout = JSON.stringify(await alerts(dist));
  return all.set("the webhook", { code: 0, stdout, stderr: "" });
}

/** What both versions read while the release's watcher runs, as it does after an upgrade of the package. */
async function watcherRecords(): Promise<[Answer, Answer]> {
  const env = { MUSTER_ROOT: join(sandbox, "node1"), MUSTER_NODE: "node1" };
  const argv = [join(OLD, "muster"), "sbd", "-f", "-d", "/dev/disk", "-w", "/dev/dog", "watch"];
  const watcher = Bun.spawn(argv, { env, stderr: "ignore" });
  try {
    const ask = (dist: string): Promise<Answer> => run(dist, "sbd status --json");
    await until("the watcher runs", PATIENCE_MS, async () => (await ask(OLD)).code === 0);
    return [await ask(OLD), await ask(NEW)];
  } finally {
    watcher.kill("SIGKILL");
  }
}

function changedLines(old: string[], now: string[]): string[] {
  const at = [...old, ""].findIndex((line, index) => line !== (now[index] ?? ""));
  return at < 0 ? [] : [`line ${at + 1} was: ${old[at]}`, `and is now: ${now[at]}`];
}

/** Otherwise a command that fails in both versions would count as kept. */
function endsAsIntended(what: string, { code }: Answer): boolean {
  if (REFUSED.includes(what)) return code !== 0;
  const showsDifference = DATA.includes(what) && what.includes("muster diff");
  return code === (showsDifference ? 2 : 0);
}

function differences(what: string, old: Answer, now: Answer): string[] {
  if (!endsAsIntended(what, old))
    return [`the release itself has an unexpected exit code: ${old.stdout}${old.stderr}`];
  if (old.code !== now.code) return [`exit code ${old.code}, now ${now.code}: ${now.stderr}`];
  if (TEXTS.includes(what)) return changedLines(old.stdout.split("\n"), now.stdout.split("\n"));
  return fieldsLostSince(JSON.parse(old.stdout), JSON.parse(now.stdout));
}

function report(what: string, old: Answer, now: Answer): void {
  const found = differences(what, old, now);
  console.log(`${found.length === 0 ? "kept  " : "BROKEN"}  ${what} (exit code ${old.code})`);
  for (const line of found) console.log(`        ${line}`);
  if (found.length > 0) process.exitCode = 1;
}

// The arbitrator goes first. With its vote, the second node would fence the first, and so power it on again.
const POWER_OFF = `unset MUSTER_ROOT; for node in arbitrator node1 node2; do muster sandbox kill $node; done`;
try {
  await store();
  const before = await answers(OLD);
  await must(OLD, POWER_OFF);
  messages.length = 0;
  await must(NEW, "env -u MUSTER_ROOT muster sandbox up");
  // Otherwise this message could be taken for that of the failure which is caused later.
  await until("the restarted pair reports", PATIENCE_MS, () => incident() !== undefined);
  for (const [what, now] of await answers(NEW)) report(what, before.get(what)!, now);
  await must(NEW, POWER_OFF);
  report("the SBD watcher's record", ...(await watcherRecords()));
} finally {
  await run(NEW, "env -u MUSTER_ROOT muster sandbox down");
  await webhook.stop(true);
  rmSync(scratch, { recursive: true, force: true });
}
