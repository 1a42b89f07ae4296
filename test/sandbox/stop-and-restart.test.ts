/** Commands that stop services: only what was named stops, and what failed to stop has not stopped. */
import { expect, test } from "bun:test";
import { mkdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import type { Cluster, Outcome } from "../harness/cluster.ts";
import { withCluster } from "../harness/sandbox-fixture.ts";
import { switchableAgent } from "../harness/switchable-agent.ts";

class Administrator {
  readonly #cluster: Cluster;

  constructor(cluster: Cluster) {
    this.#cluster = cluster;
    for (const node of ["node1", "node2"]) {
      const folder = join(cluster.root(node), "usr/lib/ocf/resource.d/test");
      mkdirSync(folder, { recursive: true });
      writeFileSync(join(folder, "svc"), switchableAgent(cluster.dir), { mode: 0o755 });
    }
  }

  /** Types a line; `actions` are the starts and stops that ran meanwhile. */
  type(line: string): Outcome & { actions: string } {
    this.touch("actions");
    const outcome = this.#cluster.exec("node1", "sh", "-ec", line);
    return { ...outcome, actions: readFileSync(join(this.#cluster.dir, "actions"), "utf8") };
  }

  prepare(lines: string): void {
    expect(this.type(`${lines}; crm_resource --wait`)).toMatchObject({ code: 0 });
  }

  touch(name: string): void {
    writeFileSync(join(this.#cluster.dir, name), "");
  }
}

const refused = (words: string): object => ({ code: 1, output: expect.stringContaining(words) });

function restartsOneInstance(admin: Administrator): void {
  admin.prepare("pcs resource create web ocf:test:svc clone");
  const actions = "stop web node2\nstart web node2\n";
  for (const line of [
    "pcs resource restart web-clone node2",
    "crm_resource --restart -r web -N node2",
  ]) {
    expect(admin.type(line)).toMatchObject({ code: 0, actions });
  }
  expect(admin.type("pcs resource restart web node2 --dry-run").output).not.toContain("node1");
  expect(admin.type("crm_resource --restart -r web:1")).toMatchObject({ code: 2, actions: "" });
  expect(admin.type("pcs resource restart web node9")).toMatchObject({ code: 1, actions: "" });
  admin.prepare("pcs resource unmanage web");
  expect(admin.type("pcs resource restart web")).toMatchObject(refused("Unmanaged"));
}

function tellsOfFailedRestart(admin: Administrator): void {
  admin.prepare("pcs resource create db ocf:test:svc");
  expect(admin.type("pcs resource restart db node2")).toMatchObject(refused("clone or bundle"));
  admin.touch("hold-stop-db");
  admin.prepare(`pcs resource restart db & cd "$MUSTER_ROOT/.."
    until grep -q stop actions; do sleep 0.1; done; kill $!; wait; rm hold-stop-db`);
  expect(admin.type("crm_resource -W -r db").output).toContain("is running on");
  expect(admin.type(`cibadmin -C -o resources -X '<primitive id="db"/>'`).output).toMatch(
    /<failed_update id="db".*Call cib_create failed/s,
  );
  expect(admin.type(`cibadmin -M -X '<primitive id="db" class="x"/>'`).output).toContain("<cib ");
  admin.touch("fail-start-db");
  expect(admin.type("pcs resource restart db")).toMatchObject(refused("complete restart of db"));
}

function movesWhileOthersChange(admin: Administrator, folder: string): void {
  admin.prepare("pcs resource create news ocf:test:svc meta resource-stickiness=100");
  admin.touch("hold-stop-news");
  const moved = admin.type(`pcs resource move news &
    until grep -q news ${folder}/actions; do kill -0 $!; sleep 0.2; done
    for value in 1 2 3; do crm_attribute -N node1 -n other -v $value; done
    rm ${folder}/hold-stop-news; wait $!`);
  expect(moved).toMatchObject({ code: 0 });
  expect(admin.type("pcs constraint --full").output).not.toContain("cli-ban-news");
}

function finishesWithoutDisk(admin: Administrator): void {
  const folder = "$MUSTER_ROOT/var/lib/pacemaker/cib";
  const unsaved = refused("in effect, but this node could not save it");
  admin.prepare(`rm -r ${folder}; touch ${folder}`);
  expect(admin.type("pcs resource restart news")).toMatchObject({
    ...unsaved,
    actions: expect.stringMatching(/^stop news .*\nstart news /),
  });
  expect(admin.type("pcs resource move news")).toMatchObject(unsaved);
  expect(admin.type("pcs constraint --full").output).not.toContain("cli-ban-news");
  expect(admin.type("crm_attribute -N node1 -n other -v 4").code).toBe(74);
  expect(admin.type("muster top --once").output).toContain("node1 cannot save the configuration");
  admin.prepare(`rm ${folder}; mkdir -p ${folder}`);
}

function takesBackRefusedRestart(admin: Administrator): void {
  admin.prepare(`pcs resource create till ocf:test:svc meta target-role=Started --group shop
    pcs acl role create groups read xpath /cib write xpath //group/meta_attributes
    pcs acl user create nobody groups; pcs acl enable`);
  expect(admin.type("CIB_user=nobody crm_resource --restart -r shop")).toMatchObject({
    code: 4,
    output: expect.stringContaining("Set 'shop' option"),
  });
  admin.prepare("pcs acl disable");
  expect(admin.type("pcs resource config shop").output).not.toContain("target-role=stopped");
}

function takesBackFailedMove(admin: Administrator): void {
  admin.prepare("pcs resource create mail ocf:test:svc meta resource-stickiness=100");
  admin.prepare("pcs constraint location mail prefers node1=1; pcs resource relocate run mail");
  admin.touch("fail-start-mail");
  const why = "start of 'mail' failed on 'node2' (fail count INFINITY)";
  expect(admin.type("pcs resource move mail node2")).toMatchObject(refused(why));
  expect(admin.type("pcs constraint --full").output).not.toContain("cli-prefer-mail");
}

function tellsWhatIsAwaited(admin: Administrator, folder: string): void {
  admin.prepare("pcs resource create slow ocf:test:svc");
  admin.touch("hold-stop-slow");
  const { code, output } = admin.type("pcs resource disable slow --wait=3");
  expect(output).toMatch(/Pending actions:.*Action \d+: slow_stop_0\ton node\d/s);
  expect(code).toBe(1);
  admin.prepare(`rm ${folder}/hold-stop-slow`);
}

function keepsWhatCannotStop(admin: Administrator): void {
  admin.prepare("pcs resource create app ocf:test:svc op stop on-fail=block --group g");
  admin.touch("fail-stop-app");
  expect(admin.type("pcs resource restart app")).toMatchObject(refused("complete shutdown of app"));
  for (const verb of ["delete app", "delete g", "disable g --wait", "ban g --wait"]) {
    expect(admin.type(`pcs resource ${verb}`)).toMatchObject(refused("failed and not stopped"));
  }
  expect(admin.type("crm_mon -1").output).toMatch(/app.*FAILED.*blocked/);
}

test("restart, delete, disable and ban", async () => {
  await withCluster({ nodes: 2, net: 118 }, async (cluster) => {
    const admin = new Administrator(cluster);
    admin.prepare("pcs property set stonith-enabled=false");
    restartsOneInstance(admin);
    tellsOfFailedRestart(admin);
    movesWhileOthersChange(admin, cluster.dir);
    finishesWithoutDisk(admin);
    takesBackRefusedRestart(admin);
    takesBackFailedMove(admin);
    tellsWhatIsAwaited(admin, cluster.dir);
    keepsWhatCannotStop(admin);
  });
}, 600_000);
