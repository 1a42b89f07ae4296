/**
 * Remote nodes under faults: `LAB_DEB=PACKAGE.deb bun test/lab/remotes/remotes.ts local|reference [CHECK …]`.
 * The stack is the members'. REMOTES names the roots of node4 and node5: `remote` has Pacemaker's
 * daemon, `local` ours; the default is one of each. `tools` compares with what the run on `reference` kept.
 */
import { existsSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { type Check, type Cluster, ensure, runChecks } from "../harness/checks.ts";
import { LAB_DIR, lab, leaderOf, must, on, peek } from "../harness/machines.ts";
import { allOnline, holderOf, rest } from "../harness/services.ts";
import { addRemotes, atHome, eventually, REMOTES, servicesOf, verdict } from "./parts/cluster.ts";
import { startsSince } from "./parts/service.ts";
import { toolAnswers } from "./parts/tools.ts";

const roots = (process.env["REMOTES"] ?? "remote,local").split(",");
const deb = process.env["LAB_DEB"];
if (process.argv[2] === "reference") delete process.env["LAB_DEB"];
const isStock = (node: string): boolean => roots[REMOTES.indexOf(node)] === "remote";
const RECORDED = join(LAB_DIR, "remote-tools.json");
const killMain = (unit: string): string => `kill -9 $(systemctl show -P MainPID ${unit})`;

/** Each costs the remote node its services. */
const FAULTS: Record<string, (node: string) => unknown> = {
  "kill-daemon": (node) => must(node, killMain("pacemaker_remote")),
  "kill-node": (node) => lab("kill", node),
  cut: (node) => lab("cut", node),
  freeze: (node) => lab("freeze", node),
  stop: (node) => must(node, "systemctl stop pacemaker_remote"),
};

async function suffer(cluster: Cluster, fault: string, node: string): Promise<string> {
  const [sinceMs, count] = [Date.now(), servicesOf(node).length];
  FAULTS[fault]!(node);
  await eventually("its services run elsewhere", () => startsSince(sinceMs).size >= count, 240);
  lab("heal", node);
  await eventually("it is up", () => on(node, "systemctl start pacemaker_remote").ok, 90);
  if (cluster.stack === "reference") must("node1", `sleep 10; crm_resource -R -r ${node}`);
  await atHome();
  return verdict(cluster, sinceMs, fault === "stop" ? [] : [node], count);
}

/** No service may notice it, and the attributes that agents have set stay. */
function harmless(
  name: string,
  act: (cluster: Cluster) => Promise<void>,
  fenced: string[] = [],
): Check {
  const run = async (cluster: Cluster): Promise<string> => {
    const sinceMs = Date.now();
    await act(cluster);
    await eventually("all members are online", () => allOnline("node1", 3), 180);
    await atHome();
    for (const node of cluster.stack === "reference" ? [] : REMOTES)
      must(node, `attrd_updater -Q -N ${node} -n ran-${node}-s0 | grep yes`);
    const seen = verdict(cluster, sinceMs, fenced, 0);
    await monitorsWork();
    return seen;
  };
  return { name, run };
}

async function monitorsWork(): Promise<void> {
  const sinceMs = Date.now();
  for (const node of REMOTES)
    must(node, `kill $(cat /run/sole.${node}-s9); rm /run/sole.${node}-s9`);
  await eventually("failed services are started again", () => startsSince(sinceMs).size === 2, 90);
  await atHome();
}

/** Both connections migrate there. */
async function driveFrom(member: string): Promise<void> {
  for (const node of REMOTES) {
    on("node1", `crm_resource -r ${node} --move -N ${member}`);
    await eventually("the connection has moved", () => holderOf(node, "node1") === member, 90);
    await rest("node1");
    must("node1", `crm_resource -r ${node} --clear`);
  }
  await rest("node1");
}

async function tools({ stack }: Cluster): Promise<void> {
  const differences: string[] = [];
  for (const node of REMOTES) {
    const answers = toolAnswers(node);
    if (stack === "reference" && isStock(node)) writeFileSync(RECORDED, JSON.stringify(answers));
    ensure(existsSync(RECORDED), "run this check on the stack `reference` first");
    const recorded: Record<string, string> = JSON.parse(readFileSync(RECORDED, "utf8"));
    for (const [line, said] of Object.entries(answers))
      if (said !== recorded[line])
        differences.push(`${node}# ${line}\n${said}not:\n${recorded[line]}`);
  }
  ensure(differences.length === 0, `\n${differences.join("")}`);
}

async function strangers(): Promise<void> {
  for (const node of REMOTES.filter((each) => !isStock(each))) {
    const key = `/proc/${leaderOf(node)}/root/etc/pacemaker/authkey`;
    const program = join(import.meta.dir, "parts/strangers.ts");
    const ran = lab("net", process.execPath, program, `10.77.0.1${node.slice(4)}`, key);
    ensure(ran.ok, ran.out);
    const log = peek(node, "root/var/log/pacemaker/pacemaker.log") ?? "";
    for (const words of [
      "handshake failed",
      "took too long",
      "are still in their handshake",
      "Dropped a message",
    ])
      ensure(log.includes(words), `the log does not say "${words}"`);
  }
}

/** Each falls into the probes or the first monitors that the one before has caused. */
async function refreshes(): Promise<void> {
  for (const node of REMOTES) must(node, `touch /run/asks.${node}-s1 /run/asks.${node}-s2`);
  for (const pauseS of [1, 2, 3, 4, 5, 6, 8]) {
    for (const node of REMOTES) on("node1", `timeout 60 crm_resource -R -N ${node}`);
    await Bun.sleep(pauseS * 1_000);
  }
  await rest("node1");
  for (const node of REMOTES) must(node, "rm /run/asks.*");
}

/** Pacemaker's daemon loses the CIB's schema, and is sent ours when it connects again. */
async function schemas(): Promise<void> {
  for (const node of REMOTES.filter(isStock)) {
    must(node, "rm /usr/share/pacemaker/pacemaker-4.0.rng; ! crm_verify -L");
    must(node, "systemctl restart pacemaker_remote");
    await eventually("its tools can read the CIB", () => on(node, "crm_verify -L").ok, 120);
  }
  await atHome();
}

/** Pacemaker would fence for the first, and needs a cleanup after the second. */
const ONLY_OURS: Check[] = [
  harmless("kill-engine", async () => {
    await driveFrom("node3");
    must("node3", `${killMain("pacemaker")}; sleep 5`);
  }),
  {
    name: "long-away",
    async run(cluster) {
      const sinceMs = Date.now();
      for (const node of REMOTES) FAULTS["stop"]!(node);
      const barred = (): number =>
        on("node1", "cibadmin -Q").out.split(/name="fail-count-node.#start/).length - 1;
      await eventually("every member has given up", () => barred() === 6, 240);
      for (const node of REMOTES) must(node, "systemctl start pacemaker_remote");
      await atHome();
      return verdict(cluster, sinceMs, [], 20);
    },
  },
];

await runChecks({ nodes: 3, prepare: (cluster) => addRemotes(cluster, roots, deb) }, [
  harmless("reload", async () => {
    for (const node of REMOTES) must("node1", `crm_resource -r ${node}-s0 -p note -v $$`);
  }),
  harmless("refresh", refreshes),
  harmless("strangers", strangers),
  harmless("rolling-restart", async ({ nodes }) => {
    for (const member of nodes) {
      must(member, "systemctl restart pacemaker");
      await eventually("it is back", () => allOnline(member, 3), 120);
      await rest(member);
    }
  }),
  harmless(
    "kill-holder",
    async ({ fenced }) => {
      await driveFrom("node3");
      lab("kill", "node3");
      await eventually("it is fenced", () => fenced().length > 0, 90);
    },
    ["node3"],
  ),
  ...Object.keys(FAULTS).flatMap((fault) =>
    REMOTES.map((node) => ({
      name: `${fault}-${node}`,
      run: (cluster: Cluster) => suffer(cluster, fault, node),
    })),
  ),
  ...(process.argv[2] === "reference" ? [] : ONLY_OURS),
  harmless("tools", tools),
  { name: "schemas", run: schemas },
]);
