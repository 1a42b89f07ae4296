/** The faults of the file server, and the commands that are tried in the state after each. */
import { ensure } from "../../harness/checks.ts";
import { LIMIT_S, type Machine, waitFor } from "../../harness/emulated/machines.ts";
import { until } from "../../harness/machines.ts";
import type { Site, Step } from "./site.ts";

const GUARD = "drbd-fence-by-handler";
const HAS_GUARD = `grep -q ${GUARD} /var/lib/pacemaker/cib/cib.xml`;
const IDLE = `crm_resource --wait --timeout ${LIMIT_S}s`;
const SPARE = '<rsc_location id="spare" rsc="switch" node="node1" score="0"/>';

interface Roles {
  primary: Machine;
  secondary: Machine;
}

const say = (text: string): void => console.log(`        ${text}`);

const acknowledged = ({ client }: Site): { atMs: number; record: string }[] =>
  client.console.flatMap(({ atMs, text }) =>
    (/written (\d{7})/.exec(text)?.slice(1) ?? []).map((record) => ({ atMs, record })),
  );

const isPrimary = async (node: Machine): Promise<boolean> =>
  node.offMs === null && (await node.run("grep ro:Primary/ /proc/drbd")).ok;

async function rolesIn({ nodes: [node1, node2] }: Site): Promise<Roles> {
  const [first, second] = [await isPrimary(node1), await isPrimary(node2)];
  ensure(first !== second, first ? "both nodes are primary" : "no node is primary");
  return first ? { primary: node1, secondary: node2 } : { primary: node2, secondary: node1 };
}

async function writesGoOn(site: Site): Promise<void> {
  const before = acknowledged(site).length;
  const failure = (): string | undefined =>
    site.client.console.find(({ text }) => text.includes("write failed"))?.text;
  await until(
    "the client writes",
    () => failure() !== undefined || acknowledged(site).length >= before + 5,
    LIMIT_S,
  );
  ensure(failure() === undefined, `the client got an error: ${failure()}`);
}

/** Reads the primary's disk, so that the client's cache has no part in it. */
async function countLost(site: Site): Promise<[lost: number, of: number]> {
  const promised = acknowledged(site);
  const { primary } = await rolesIn(site);
  const text = await primary.must("tr -d '\\0' </srv/drbd/share/records | tr '\\n' ' '");
  const stored = new Set(text.split(" "));
  return [promised.filter(({ record }) => !stored.has(record)).length, promised.length];
}

/** The event must lose no write, and only the nodes in `victims` may be fenced for it. */
async function measure(
  site: Site,
  name: string,
  event: () => Promise<unknown>,
  victims: Machine[] = [],
): Promise<void> {
  const [from, fencings] = [acknowledged(site).length - 1, site.fenced.length];
  await event();
  await writesGoOn(site);
  const times = acknowledged(site)
    .map(({ atMs }) => atMs)
    .slice(from);
  const pauseS = Math.max(...times.slice(1).map((atMs, at) => atMs - times[at]!)) / 1000;
  const [lost, all] = await countLost(site);
  say(`${name}: longest pause ${pauseS.toFixed(0)} s; ${lost} of ${all} acknowledged writes lost`);
  ensure(lost === 0, "acknowledged writes are lost");
  const fenced = site.fenced.slice(fencings).join();
  ensure(fenced === victims.map((node) => node.name).join(), `fenced: ${fenced || "no node"}`);
}

/** Waits until both disks are current, the guard is gone, and the agent has seen that. */
async function inSync({ nodes }: Site): Promise<void> {
  for (const node of nodes) await node.must(waitFor("grep -q ds:UpToDate/UpToDate /proc/drbd"));
  const scores = `test $(cibadmin -Q -o status | grep -c 'name="master-drbd" value="10000"') = 2`;
  await nodes[0].must(`${waitFor(`! ${HAS_GUARD}`)}; until ${scores}; do sleep 10; done; ${IDLE}`);
}

/** A file from healthy times must delete what it lacks, but leave DRBD's guard alone. */
async function prune(node: Machine, isGuarded: boolean): Promise<void> {
  await node.must(`cibadmin -C -o constraints -X '${SPARE}'`);
  await node.must(`muster apply /root/all.yaml --prune --yes && ${IDLE}`);
  const constraints = await node.must("cibadmin -Q -o constraints");
  ensure(!constraints.includes('"spare"'), "apply --prune has deleted nothing");
  ensure(constraints.includes(GUARD) === isGuarded, `after apply --prune:\n${constraints}`);
}

/** Without a second current disk, the drill and the rolling restart must not begin. */
async function tryCommands(site: Site, node: Machine): Promise<void> {
  await node.must(`${waitFor(HAS_GUARD)}; ${IDLE}`);
  const wasPrimary = await isPrimary(node);
  await prune(node, true);
  for (const command of ["muster drill --yes", "muster rolling restart --yes"]) {
    const out = await node.must(`${command}; test $? = 2`);
    say(`${command}: ${out.trim().replaceAll("\n", "\n            ")}`);
  }
  ensure((await isPrimary(node)) === wasPrimary, `the role of ${node.name} has changed`);
  ensure(!(await node.run("muster status")).ok, "muster status says that all is well");
  if (wasPrimary) await writesGoOn(site);
}

const promoted = (node: Machine): Promise<string> =>
  node.must(waitFor("grep -q ro:Primary/ /proc/drbd"));

async function healthy(site: Site): Promise<void> {
  const [node1] = site.nodes;
  await measure(site, "apply --prune", () => prune(node1, false));
  await measure(site, "drill", () => node1.must(`muster drill --yes --wait ${LIMIT_S}`));
}

async function rolling(site: Site): Promise<void> {
  const [node1] = site.nodes;
  await measure(site, "rolling restart", async () => {
    await node1.must(
      "systemd-run -q --collect --unit run sh -c 'muster rolling restart --yes >/run/told 2>&1; echo $? >/run/code'",
    );
    // The run takes longer than one command may.
    await node1.until(
      "timeout 300 sh -c 'until test -s /run/code; do sleep 10; done'",
      3 * LIMIT_S,
    );
    await node1.must("cat /run/told; code=$(cat /run/code); rm /run/code; exit $code");
  });
}

async function standby(site: Site): Promise<void> {
  const { primary, secondary } = await rolesIn(site);
  await measure(site, "standby of the primary", async () => {
    await primary.must(`pcs node standby ${primary.name}`);
    await promoted(secondary);
  });
  await measure(site, "the commands", () => tryCommands(site, secondary));
  await measure(site, "end of the standby", async () => {
    await primary.must(`pcs node unstandby ${primary.name}`);
    await inSync(site);
  });
}

async function powerOff(site: Site): Promise<void> {
  const { primary, secondary } = await rolesIn(site);
  const strike = async (): Promise<void> => {
    primary.powerOff();
    await promoted(secondary);
  };
  await measure(site, "power-off of the primary", strike, [primary]);
  await measure(site, "the commands", () => tryCommands(site, secondary));
}

/** Each step begins with this, so the last one need not wait for a boot. */
export async function bootAll(site: Site): Promise<void> {
  for (const node of site.nodes.filter(({ offMs }) => offMs !== null))
    await measure(site, `return of ${node.name}`, () => node.boot().then(() => inSync(site)));
}

/** Leaves the secondary with outdated data, and returns when the primary is lost and fenced. */
async function cutAndLose(
  site: Site,
  { primary, secondary }: Roles,
  meanwhile: () => Promise<unknown>,
): Promise<void> {
  await measure(site, "cut of the replication", async () => {
    await secondary.setConnected(false, "mirror");
    await primary.must(waitFor(HAS_GUARD));
  });
  await meanwhile();
  const fencings = site.fenced.length;
  primary.powerOff();
  await until("the primary is fenced", () => site.fenced.length > fencings, LIMIT_S);
}

async function cutLink(site: Site): Promise<void> {
  const roles = await rolesIn(site);
  const { primary, secondary } = roles;
  await cutAndLose(site, roles, () =>
    measure(site, "the commands", () => tryCommands(site, primary)),
  );
  await measure(site, "loss of the primary, the commands, and its return", async () => {
    await tryCommands(site, secondary);
    ensure(!(await isPrimary(secondary)), "the outdated node was promoted");
    await secondary.run("pcs resource explain file-server");
    await secondary.setConnected(true, "mirror");
    await primary.boot();
    await inSync(site);
  });
}

/** What the guide warns of. It shows that this program sees lost writes, and it spoils the data. */
async function deletedGuard(site: Site): Promise<void> {
  const roles = await rolesIn(site);
  await cutAndLose(site, roles, () => writesGoOn(site));
  await roles.secondary.must(`cibadmin --delete -X '<rsc_location id="${GUARD}-r0-drbd-clone"/>'`);
  await promoted(roles.secondary);
  await writesGoOn(site);
  const [lost, all] = await countLost(site);
  say(`with the guard deleted by hand: ${lost} of ${all} acknowledged writes lost`);
  ensure(lost > 0, "the outdated disk has all writes");
}

/** Stores the healthy cluster's configuration on both nodes, for `apply --prune`. */
export async function settle(site: Site): Promise<void> {
  await writesGoOn(site);
  await inSync(site);
  await Promise.all(site.nodes.map((node) => node.must("muster export >/root/all.yaml && sync")));
}

export const STEPS: Step[] = [
  { name: "standby", run: standby },
  { name: "cut-link", run: cutLink },
  { name: "power-off", run: powerOff },
  { name: "healthy", run: healthy },
  { name: "rolling", run: rolling },
  { name: "deleted-guard", run: deletedGuard },
];
