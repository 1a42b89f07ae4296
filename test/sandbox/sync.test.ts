/** `muster sync` on a running cluster, judged by the settings that each copy of a service has really loaded. */
import { afterAll, beforeAll, expect, setDefaultTimeout, test } from "bun:test";
import { chmodSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { Cluster } from "../harness/cluster.ts";
import { musterBinary, until } from "../harness/sandbox-fixture.ts";

const scratch = mkdtempSync(join(tmpdir(), "muster-sync-"));
const cluster = new Cluster(musterBinary, join(scratch, "sandbox"), "140");
const NODES = ["node1", "node2", "node3"];
const LOG = join(scratch, "loads");

/** It loads /etc/NAME/main.conf. With `broken` in that, a start or a reload fails; with `fatal`, a reload ends it. */
const agent = (actions: string) => `#!/bin/sh
name=\${OCF_RESOURCE_INSTANCE%:*}; state=$MUSTER_ROOT/run/$name.loaded
case $1 in
  meta-data) echo '<resource-agent name="app"><version>1.1</version><parameters/><actions><action name="monitor" interval="1s" timeout="20s"/>${actions}</actions></resource-agent>';;
  start|reload)
    text=$(cat $MUSTER_ROOT/etc/$name/main.conf); echo "$(basename $MUSTER_ROOT) $1 $text" >>${LOG}
    case $1-$text in *broken|start-fatal) exit 1;; *fatal) rm $state;; *) echo $text >$state;; esac;;
  stop) rm -f $state;;
  monitor) [ -e $state ] || exit 7;;
esac`;

/** The modes are set whatever the umask, because a preview shows only what every user can read. */
function write(node: string, path: string, text: string, mode = 0o644): void {
  const file = join(cluster.root(node), path);
  mkdirSync(dirname(file), { recursive: true });
  writeFileSync(file, text);
  chmodSync(file, mode);
  for (let folder = dirname(path); folder !== "/"; folder = dirname(folder))
    chmodSync(join(cluster.root(node), folder), 0o755);
}

const run = (line: string, node = "node1") => cluster.exec(node, "sh", "-c", line);
const edit = (name: string, text: string, node = "node1") =>
  write(node, `/etc/${name}/main.conf`, text);
const onAll = (path: string) =>
  NODES.map((node) =>
    Bun.spawnSync(["cat", join(cluster.root(node), path)])
      .stdout.toString()
      .trim(),
  );
const files = (name: string) => onAll(`/etc/${name}/main.conf`);
const loaded = (name: string) => onAll(`/run/${name}.loaded`);
const loads = (text: string) =>
  readFileSync(LOG, "utf8")
    .split("\n")
    .filter((line) => line.endsWith(text));
const warnings = () => run("muster status").output;

setDefaultTimeout(400_000);
beforeAll(async () => {
  cluster.up(3);
  await cluster.untilOnline(3, 120_000);
  for (const node of NODES) {
    write(
      node,
      "/usr/lib/ocf/resource.d/test/reloading",
      agent('<action name="reload" timeout="20s"/>'),
      0o755,
    );
    write(node, "/usr/lib/ocf/resource.d/test/plain", agent(""), 0o755);
    for (const name of ["web", "job"]) edit(name, "first", node);
  }
  expect(
    run(`set -e; pcs stonith create fence fence_sandbox pcmk_host_list=${NODES}
    pcs resource create web ocf:test:reloading meta settings-files=/etc/web clone
    pcs resource create job ocf:test:plain meta settings-files=/etc/job --disabled
    pcs constraint location job prefers node2=50; pcs resource enable job; crm_resource --wait`),
  ).toMatchObject({ code: 0 });
});
afterAll(() => {
  cluster.sandbox("down");
  rmSync(scratch, { recursive: true, force: true });
});

test("nothing is copied by a dry run, without consent, or over a later change", () => {
  edit("web", "draft");
  const { nodes } = JSON.parse(run("muster sync web --dry-run --json").output);
  const changes = [
    { path: "/etc/web/main.conf", action: "replace", lines: ["- first", "+ draft"] },
  ];
  expect(nodes).toMatchObject([
    { node: "node2", changes },
    { node: "node3", changes },
  ]);
  expect(run("muster sync web")).toMatchObject({
    code: 2,
    output: expect.stringContaining("--yes"),
  });
  const { code, output } = run("muster sync web --yes", "node2");
  expect([code, output]).toEqual([
    2,
    expect.stringContaining("main.conf was changed later on node1"),
  ]);
  expect(files("web")).toEqual(["draft", "first", "first"]);
});

test("every copy loads the new file, and the status no longer names it", () => {
  expect(run("muster check").output).toContain("the newest copy is on node1");
  expect(run("muster sync web --yes")).toMatchObject({ code: 0 });
  expect(loaded("web")).toEqual(["draft", "draft", "draft"]);
  expect(loads("start draft")).toEqual([]);
  expect(warnings()).not.toContain("main.conf");
});

test.each([
  ["is idle, before the first sync", "job", "first"],
  ["has replaced another", "web", "draft"],
])("the defaults of a new node that %s replace nothing", (_, name, real) => {
  rmSync(join(cluster.root("node3"), "var/lib/muster/sync"), { recursive: true, force: true });
  edit(name, "default", "node3");
  const { code, output } = run(`muster sync ${name} --yes --no-reload`, "node3");
  const after = files(name);
  edit(name, real, "node3");
  expect([code, output]).toEqual([2, expect.stringContaining("node3 has never been part of")]);
  expect(after).toEqual([real, real, "default"]);
});

test("equal files are reloaded, since another sync may have brought them, but cost no restart", () => {
  for (const node of NODES) edit("web", "second", node);
  expect(run("muster sync web")).toMatchObject({ code: 0 });
  expect(loaded("web")).toEqual(["second", "second", "second"]);
  expect(run("muster sync job").output).toMatch(/settings of job are \/etc\/job\..*nothing to do/s);
});

test("a file that only one other node has is not removed unasked", () => {
  write("node2", "/etc/job/added.conf", "new");
  write("node1", "/etc/job/.main.conf.swp", "");
  const { code, output } = run("muster sync job --yes");
  expect([code, output]).toEqual([2, expect.stringContaining("was changed later on node2")]);
  expect(run("muster sync job --yes --force --no-reload").code).toBe(0);
  expect(onAll("/etc/job/added.conf")).toEqual(["", "", ""]);
});

test.each(["broken", "fatal"])(
  "a file that is %s reaches one node, which returns to its own",
  async (text) => {
    edit("web", text, "node3");
    const { code, output } = run("muster sync web --yes", "node3");
    expect([code, output]).toEqual([1, expect.stringContaining("node1 has got its files back")]);
    expect(new Set(loads(text).map((line) => line.split(" ")[0]))).toEqual(new Set(["node1"]));
    expect(files("web")).toEqual(["second", "second", text]);
    await until("all copies run", 120_000, () => `${loaded("web")}` === "second,second,second");
    edit("web", "second", "node3");
  },
);

test("a service that cannot reload is restarted where it runs, before an idle node gets the file", async () => {
  edit("job", "broken");
  expect(run("muster sync job --yes")).toMatchObject({ code: 1 });
  expect(files("job")).toEqual(["broken", "first", "first"]);
  await until("it runs again", 120_000, () => loaded("job").includes("first"));
  edit("job", "second");
  expect(run("crm_resource --wait; muster sync job --yes")).toMatchObject({ code: 0 });
  expect([files("job"), loaded("job")]).toEqual([
    ["second", "second", "second"],
    ["", "second", ""],
  ]);
});

test("an idle node is untried until a drill or a test, and one whose test fails keeps its files", () => {
  expect(run("muster check").output).toContain("job is untried on node1 and node3");
  expect(run("muster drill job --yes")).toMatchObject({ code: 0 });
  expect(run("muster check").output).not.toContain("untried");
  edit("job", "third");
  expect(run("muster sync job --yes")).toMatchObject({
    code: 0,
    output: expect.stringMatching(/Still untried: node1 and node3\..*'muster drill job'/),
  });
  const test =
    "#!/bin/sh\n! grep -q module $MUSTER_ROOT/etc/job/main.conf || ls $MUSTER_ROOT/module";
  for (const node of NODES) write(node, "/etc/muster/health-checks/job", test, 0o755);
  for (const node of ["node1", "node2"]) write(node, "/module", "");
  run("pcs resource meta job settings-test=/etc/muster/health-checks/job");
  expect(run("muster sync job --yes").output).not.toContain("untried");
  edit("job", "module");
  expect(run("muster sync job --yes")).toMatchObject({
    code: 1,
    output: expect.stringContaining("on node3, job refuses its settings"),
  });
  expect(files("job")).toEqual(["module", "module", "third"]);
});

test("one command takes the last sync back, also on its sender", () => {
  expect(run("muster sync job --back --yes", "node3")).toMatchObject({ code: 0 });
  expect([files("job"), loaded("job")]).toEqual([
    ["third", "third", "third"],
    ["", "third", ""],
  ]);
  expect(run("muster sync job --back --yes").output).toContain("nothing to take back");
});

test("the sync of a repair starts a service that is down", async () => {
  for (const node of NODES) edit("job", "broken", node);
  run("muster sync job --yes; pcs resource restart job; crm_resource --wait");
  expect(loaded("job")).toEqual(["", "", ""]);
  edit("job", "repaired");
  expect(run("muster sync job --yes")).toMatchObject({ code: 0 });
  expect(loaded("job")).toEqual(["", "repaired", ""]);
});

test("in a group, the part whose file has changed decides between a reload and a restart", () => {
  for (const node of NODES) for (const name of ["db", "front"]) edit(name, "first", node);
  run(`pcs resource create db ocf:test:plain meta settings-files=/etc/db --disabled --group site
    pcs resource create front ocf:test:reloading meta settings-files=/etc/front --group site
    pcs constraint location site prefers node1=50; pcs resource enable db; crm_resource --wait
    muster sync site --yes`);
  edit("front", "page");
  expect(run("muster sync site --yes")).toMatchObject({ code: 0 });
  expect(loads(" page")).toEqual(["node1 reload page"]);
  edit("db", "broken");
  expect(run("muster sync site --yes")).toMatchObject({ code: 1 });
  expect(files("db")).toEqual(["broken", "first", "first"]);
  run("pcs resource delete db front");
});

test("at a terminal, a new service's settings are offered to the other nodes before it starts", () => {
  edit("new", "first");
  const resource = '{new: {agent: "ocf:test:plain", meta: {settings-files: /etc/new}}}';
  const place = "{location: [{resource: new, node: node3, score: 50}]}";
  writeFileSync(join(scratch, "new.yaml"), `resources: ${resource}\nconstraints: ${place}\n`);
  const apply = `muster apply ${scratch}/new.yaml --wait`;
  expect(run(`printf 'yes\\ny\\n' | script -qec '${apply}' /dev/null`)).toMatchObject({ code: 0 });
  expect(loaded("new")).toEqual(["", "", "first"]);
  run("pcs resource delete new");
});

test("a conflict is settled only at a terminal, by a question that names the file", () => {
  edit("web", "mine");
  edit("web", "yours", "node2");
  const conflict = expect.stringContaining("/etc/web/main.conf has a CONFLICT");
  expect(run("muster sync web --yes")).toMatchObject({ code: 2, output: conflict });
  const answer = (word: string) =>
    run(`echo ${word} | script -qec 'muster sync web --no-reload' /dev/null`);
  expect(answer("n")).toMatchObject({ code: 2, output: conflict });
  expect(files("web")).toEqual(["mine", "yours", "second"]);
  expect(answer("y")).toMatchObject({ code: 0, output: conflict });
  expect(files("web")).toEqual(["mine", "mine", "mine"]);
  edit("web", "second");
  expect(run("muster sync web --yes --no-reload")).toMatchObject({ code: 0 });
});

test("a sync that was killed before its reload is finished by the next", async () => {
  edit("web", "third");
  const killed = run(
    `muster sync web --yes & until grep -q third ${cluster.root("node2")}/etc/web/main.conf; do sleep 0.02; done; kill -9 $!`,
  );
  expect([killed.code, files("web")]).toEqual([0, ["third", "third", "second"]]);
  // Its lock has to expire.
  await until("the next has succeeded", 300_000, () => run("muster sync web --yes").code === 0);
  expect(loaded("web")).toEqual(["third", "third", "third"]);
});

test("a node that was off is named until it has the file", async () => {
  cluster.sandbox("stop", "node3");
  edit("web", "fourth");
  const { code, output } = run("muster sync web --yes --no-reload");
  expect([code, output]).toEqual([1, expect.stringContaining("node3 has NOT been synced")]);
  expect(warnings()).toContain("has not reached node3");
  cluster.sandbox("boot", "node3");
  await until("the difference is named", 200_000, () =>
    warnings().includes("not the same on node3"),
  );
  expect(run("muster sync web --yes --no-reload").code).toBe(0);
  expect([files("web"), warnings().includes("node3 as")]).toEqual([
    ["fourth", "fourth", "fourth"],
    false,
  ]);
});
