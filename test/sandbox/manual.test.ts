/** The guides' commands work and print what the guides show. test/lab/administration/manual.ts runs those that need machines. */
import { afterAll, expect, setDefaultTimeout, test } from "bun:test";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { Cluster, type Outcome } from "../harness/cluster.ts";
import { firstMissing, follow, type Place, shownFile, stepsOf } from "../harness/guide.ts";
import { musterBinary, until } from "../harness/sandbox-fixture.ts";

const scratch = mkdtempSync(join(tmpdir(), "muster-manual-"));
const NET = "148";
const cluster = new Cluster(musterBinary, join(scratch, "sandbox"), NET);
const examples = join(import.meta.dir, "../../packaging/docs/examples");
const MACHINES = { skip: "needs machines" };

setDefaultTimeout(600_000);
afterAll(() => {
  cluster.sandbox("down");
  rmSync(scratch, { recursive: true, force: true });
});

function shell(words: string[], variables = {}): Outcome {
  const PATH = [dirname(musterBinary), join(scratch, "bin"), process.env["PATH"]].join(":");
  const env = { ...process.env, PATH, MUSTER_SANDBOX: cluster.dir, ...variables };
  const done = Bun.spawnSync(words, { cwd: scratch, env, stdin: "ignore" });
  return { code: done.exitCode, output: done.stdout.toString() };
}

const script = (command: string): string[] => ["sh", "-c", `exec 2>&1; ${command}`];

function must(place: Place, command: string): string {
  const { code, output } = place.run(command, "node1");
  if (code !== 0) throw new Error(`${command}\n${output}`);
  return output;
}

const sandbox: Place = {
  run: (command, node) => shell(["muster", "sandbox", "exec", node, "--", ...script(command)]),
  settle: () => cluster.exec("node1", "crm_resource", "--wait"),
  programs: ["cat", "grep", "sed"],
  standIns: [
    ["/var/log/pacemaker/pacemaker.log", `${cluster.dir}/*/var/log/pacemaker/pacemaker.log`],
    [/\b(fence-node1|outlets)\b/g, "fence"],
  ],
};

async function allOnline(): Promise<void> {
  await cluster.untilOnline(3, 60_000);
  sandbox.settle();
}

function runOn(node: string): void {
  sandbox.settle();
  if (must(sandbox, "crm_resource --locate -r address").includes(node)) return;
  must(sandbox, `pcs resource move web ${node}`);
}

/** Powers node2 off under the service, and waits for its fencing, which leaves it off. Node1 then knows how long it was silent. */
async function loseNode2(): Promise<void> {
  must(sandbox, "pcs stonith update fence pcmk_reboot_action=off");
  runOn("node2");
  const fencings = (): number =>
    must(sandbox, "pcs stonith history").split("of node2 successful").length;
  const before = fencings();
  cluster.sandbox("kill", "node2");
  await until("node2 is fenced", 60_000, () => fencings() > before);
}

async function bringBackNode2(): Promise<void> {
  must(sandbox, "pcs stonith update fence pcmk_reboot_action=");
  cluster.sandbox("boot", "node2");
  await allOnline();
}

test("a page is read as commands and their output", () => {
  const page = "## A\n\n    a \\\n        b   # why\n\n    # c\n    d\n\n    e\n\n* f\n    g\n";
  expect(stepsOf(page)).toEqual([
    { heading: "A", command: "a b", shown: [] },
    { heading: "A", command: "c", shown: ["d", "", "e", ""] },
  ]);
  const output = "web on node2\ntook 0.25 s\ndone";
  expect(firstMissing(["web … node3", "…", "done"], output)).toBeUndefined();
  expect(firstMissing(["done", "took 1 s"], output)).toBe("took 1 s");
  expect(firstMissing(["web"], output)).toBe("web");
});

test("the guides that run in a sandbox", async () => {
  const host = { ...sandbox, run: (command: string) => shell(script(command)) };
  const faults = await follow("sandbox", host, {
    sections: /^(Start a cluster|Break it)/,
    rules: {
      "muster sandbox up": { before() {}, add: `--net ${cluster.net}` },
      "muster sandbox exec node1 -- muster apply": {
        before: () => writeFileSync(join(scratch, "web.yaml"), shownFile("sandbox")),
        add: "--yes",
      },
      "muster sandbox exec node1 -- muster status": { codes: [0, 1] },
    },
  });
  await allOnline();
  // The timeline folds a second loss of a node into the first, if it comes within a minute.
  const relapseIsOver = Bun.sleep(60_000);
  must(sandbox, "pcs resource defaults update resource-stickiness=100");
  const guides: [string, Parameters<typeof follow>[2]][] = [
    ["dry-run", {}],
    [
      "operate",
      {
        sections: /^(Check|Preview|Stop, start|Move|Undo)/,
        rules: {
          "muster move web": { before: () => runOn("node2") },
        },
      },
    ],
    [
      "incident",
      {
        rules: {
          "muster incident timeline": { before: () => relapseIsOver.then(loseNode2) },
          "muster incident changes": { before: bringBackNode2 },
        },
      },
    ],
    [
      "config-file",
      {
        sections: /^(Get|Change|Delete)/,
        rules: { "muster diff": { codes: [2] }, "muster apply": { add: "--yes" } },
      },
    ],
    [
      "fencing",
      {
        sections: /^Fence through a device/,
        rules: { apt: MACHINES, "pcs stonith describe": MACHINES, "pcs stonith create": MACHINES },
      },
    ],
    [
      "troubleshooting",
      {
        sections: /^A resource (does not start|is not where)|^A node is lost/,
        rules: {
          "pcs status": {
            before: () =>
              must(sandbox, "pcs resource create app ocf:muster:process command=/opt/app/server"),
          },
        },
      },
    ],
    [
      "troubleshooting",
      {
        sections: /UNCLEAN/,
        rules: {
          "pcs status": {
            before() {
              must(sandbox, "pcs resource delete app && pcs stonith disable fence");
              runOn("node2");
              cluster.sandbox("kill", "node2");
            },
          },
          "pcs stonith confirm": { add: "--yes" },
        },
      },
    ],
  ];
  for (const [guide, plan] of guides) faults.push(...(await follow(guide, sandbox, plan)));
  cluster.sandbox("down");
  expect(faults.join("\n\n")).toBe("");
});

/** Three nodes in a CIB file, whose actions are simulated. Their agents need not be installed. */
function simulation(name: string): Place {
  const CIB_file = join(scratch, `${name}.xml`);
  const nodes = [1, 2, 3].map((n) => `id="${n}" uname="node${n}"`);
  const state = 'in_ccm="true" crmd="online" join="member" expected="member"';
  writeFileSync(
    CIB_file,
    `<cib epoch="1" num_updates="0" admin_epoch="0" validate-with="pacemaker-4.0" have-quorum="1" dc-uuid="1">
      <configuration><crm_config/><nodes>${nodes.map((node) => `<node ${node}/>`).join("")}</nodes>
      <resources/><constraints/></configuration>
      <status>${nodes.map((node) => `<node_state ${node} ${state}/>`).join("")}</status></cib>`,
  );
  shell(["muster", "links", "bin"]);
  const variables = { CIB_file, IPMI_PASSWORD: "secret" };
  const run = (command: string): Outcome => shell(script(command), variables);
  return {
    run,
    settle: () => run(`crm_simulate -Q -S -x ${CIB_file} -O ${CIB_file}`),
    programs: ["cp"],
    standIns: [["/usr/share/doc/muster/examples", examples]],
  };
}

/** Sets the promotion scores as the agent would, and lets the cluster promote. */
function promote(place: Place, resource: string, scores: number[]): void {
  place.settle();
  for (const [at, score] of scores.entries())
    must(place, `crm_attribute -N node${at + 1} -n master-${resource} -v ${score}`);
  place.settle();
}

test("the OpenStack guide, simulated", async () => {
  const place = simulation("openstack");
  must(place, 'pcs stonith create fence fence_sandbox pcmk_host_list="node1 node2 node3"');
  const faults = await follow("openstack", place, {
    sections: /^[23]\.|^Take a/,
    rules: {
      "muster apply": { add: "--yes --force" },
      "pcs node standby": { before: () => promote(place, "galera", [100, 100, 100]) },
    },
  });
  expect(faults.join("\n\n")).toBe("");
});

test("the guide to guests and bundles, simulated", async () => {
  const place = simulation("guests");
  const dummies = ["web", "storage", "vip"].map(
    (id) => `pcs resource create ${id} ocf:pacemaker:Dummy`,
  );
  const fence = 'pcs stonith create fence fence_sandbox pcmk_host_list="node1 node2 node3"';
  must(place, [fence, ...dummies].join(" && "));
  const faults = await follow("remote-nodes", place, {
    sections: /guest node|bundle$/,
    rules: {
      "pcs resource create vm1": { add: "--force" },
      "pcs host auth": MACHINES,
      "pcs constraint location": MACHINES,
      "pcs resource move": MACHINES,
      "crm_resource --move": {
        before() {
          must(place, "pcs resource disable vm1");
          place.settle();
        },
      },
      "crm_resource --wait": { instead: place.settle },
    },
  });
  expect(faults.join("\n\n")).toBe("");
});
