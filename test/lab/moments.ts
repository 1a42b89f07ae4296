/**
 * An administrator does the ordinary next thing at the worst moment. After each: nobody was fenced,
 * no agent was killed, nothing ran twice, and the service is where it belongs.
 * Usage: [LAB_DEB=PACKAGE.deb] bun test/lab/moments.ts STACK [MOMENT …]
 */
import { type Check, type Cluster, ensure, runChecks } from "./checks.ts";
import { install, must, on, until } from "./machines.ts";
import { activeOn, faultsOfTrace, TRACED_AGENT, trace } from "./moments-agent.ts";
import { allOnline, rest } from "./services.ts";

const admin = (line: string): string => must("node1", line);

/** The service `app`, disabled, at home on node2. */
async function create(more = ""): Promise<void> {
  admin(`pcs resource create app ocf:lab:traced --disabled ${more}`);
  admin("pcs constraint location regexp%^app prefers node2=100 node3=50");
  await rest("node1");
}

async function start(more = ""): Promise<void> {
  await create(more);
  admin("pcs resource enable app");
  await rest("node1");
}

/** Judges what a moment left behind, and clears it away. `play` may say what it saw. */
function moment(name: string, endsOn: string | null, play: Check["run"], spoils = false): Check {
  const run = async (cluster: Cluster): Promise<unknown> => {
    admin("rm -f /lab/hold-* /lab/fail-*; : >/lab/trace");
    const seen = await play(cluster);
    await rest("node1", 25);
    ensure(cluster.fenced().length === 0, `fenced: ${cluster.fenced().join(", ")}`);
    const faults = faultsOfTrace(endsOn === null);
    ensure(faults.length === 0, faults.join("; "));
    const where = activeOn().join(" ");
    ensure(endsOn === null || where === endsOn, `runs on '${where}', not on '${endsOn}'`);
    if (!spoils) await clear();
    return seen;
  };
  return { name, spoils, run };
}

async function clear(): Promise<void> {
  admin("rm -f /lab/fail-*; cibadmin -R -o constraints -X '<constraints/>'");
  admin(`cibadmin -d --force -A '//resources/*[@id!="fence"] | //nodes/node/*'`);
  await rest("node1");
  admin("crm_resource --refresh");
  await rest("node1");
}

/** What sets an operation going on node2, and where the service is afterwards. */
const OPERATIONS = [
  { action: "start", before: create, cause: "pcs resource enable app", endsOn: "node2" },
  { action: "stop", before: start, cause: "pcs resource ban app node2", endsOn: "node3" },
  { action: "monitor", before: start, cause: "pcs resource refresh app", endsOn: "node2" },
];

/** What is typed in the middle of it, and where the service is then if that changes it. */
const COMMANDS: { name: string; line: string; endsOn?: string }[] = [
  { name: "refresh", line: "pcs resource refresh app" },
  { name: "refresh-all", line: "pcs resource refresh" },
  { name: "cleanup", line: "pcs resource cleanup app" },
  { name: "disable", line: "pcs resource disable app", endsOn: "" },
  { name: "standby", line: "pcs node standby node2", endsOn: "node3" },
];

const DURING = OPERATIONS.flatMap(({ action, before, cause, endsOn }) =>
  COMMANDS.map((command) =>
    moment(`${command.name}-during-${action}`, command.endsOn ?? endsOn, async () => {
      await before();
      const hold = `/lab/hold-node2-${action}`;
      admin(`touch ${hold}; ${cause}`);
      await until(`the ${action} begins`, () => on("node1", `test -s ${hold}`).ok, 60);
      // Some commands return only when the operation has ended.
      admin(
        `(${command.line}) & timeout 15 tail -s 0.2 --pid=$! -f /dev/null; sleep 1; rm ${hold}; wait $!`,
      );
    }),
  ),
);

const NOTIFIED = ["promote", "demote"].map((action) =>
  moment(`notified-of-failed-${action}`, null, async () => {
    await start("promotable notify=true");
    const score = (value: number) =>
      admin(`crm_attribute -N node2 -l reboot -n master-app -v ${value}`);
    admin(`touch /lab/fail-node2-${action}`);
    score(10);
    if (action === "demote") {
      await until("a promotion", () => trace().includes("node2 promote end 0"), 60);
      score(-1);
    }
    await until("a failure", () => trace().includes(`node2 ${action} end 1`), 60);
    await rest("node1");
    const after = trace().slice(trace().indexOf(`node2 ${action} end 1`));
    const next = after.find((line) => line.startsWith("node3 notify"));
    ensure(next === `node3 notify-post-${action} begin`, `next after the failure: ${next}`);
  }),
);

async function cleanupWhileLeaving(): Promise<void> {
  await start("op stop on-fail=block");
  must("node2", "touch /lab/fail-node2-stop; systemctl stop --no-block pacemaker");
  await until("it is blocked", () => admin("crm_mon -1").includes("blocked"), 60);
  admin("pcs resource cleanup app");
  await until("node2 leaves", () => !on("node2", "pgrep -f '[s]bin/pacemakerd'").ok, 60);
}

const value = (bytes: number): string => `$(head -c ${bytes} /dev/zero | tr '\\0' v)`;

function oneLongParameter(): string {
  const { ok, out } = on("node1", `pcs resource create app ocf:lab:traced text=${value(131_060)}`);
  ensure(!ok && out.includes("'text'"), `not refused by name: ${out.slice(0, 200)}`);
  return out.trim().split("\n").at(-1)!;
}

/** Each fits, all together do not. */
async function manyLongParameters(): Promise<void> {
  admin(`v=${value(120_000)}
    { echo '<primitive id="app" class="ocf" provider="lab" type="traced"><instance_attributes id="a">'
      for i in $(seq 20); do echo "<nvpair id='a$i' name='a$i' value='$v'/>"; done
      echo '</instance_attributes></primitive>'; } | cibadmin -C -o resources -p`);
  await until("a failure shows", () => admin("crm_mon -1").includes("Failed Resource"), 60);
}

async function confirmLiving(): Promise<void> {
  admin("pcs stonith confirm node3 --force");
  const votes = (): boolean => /Total votes: +2/.test(on("node1", "corosync-quorumtool -s").out);
  await until("node3 has no vote", votes, 30);
  await Bun.sleep(5_000);
  ensure(votes(), "node3 votes again");
  ensure(!on("node3", "systemctl is-active corosync pacemaker").ok, "a daemon runs on node3");
}

async function erase(): Promise<string> {
  await start();
  admin("cibadmin --erase --force");
  const backS = await until("the nodes are back", () => allOnline("node1", 3), 60);
  admin("pcs property set stonith-enabled=false");
  await start();
  must("node2", "timeout 60 systemctl stop pacemaker");
  return `nodes back after ${backS.toFixed(1)} s`;
}

function prepare({ nodes }: Cluster): void {
  install(nodes, "/usr/lib/ocf/resource.d/lab/traced", TRACED_AGENT);
  // The machines share their load with whatever else runs here.
  admin("crm_attribute -n load-threshold -v 10000%");
}

await runChecks({ nodes: 3, prepare }, [
  ...DURING,
  ...NOTIFIED,
  moment("one-long-parameter", "", oneLongParameter),
  moment("many-long-parameters", "", manyLongParameters),
  moment("cleanup-while-leaving", "node3", cleanupWhileLeaving, true),
  moment("confirm-living-node", "", confirmLiving, true),
  moment("erase", "node3", erase, true),
]);
