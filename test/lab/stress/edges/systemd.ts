import { type Check, type Cluster, ensure } from "../../harness/checks.ts";
import { install, must, on, until } from "../../harness/machines.ts";
import { allOnline, rest } from "../../harness/services.ts";
import { ensureUnharmed } from "./common.ts";

const UNIT = `[Service]
ExecStartPre=/bin/sleep 2
ExecStart=/bin/sleep infinity
ExecStop=/bin/sleep 2
Restart=always
`;
const FILL_RUN = "fallocate -l $(($(df -k --output=avail /run | tail -1) - 4096))K /run/filler";
const LITTLE_ROOM = `mount -o remount,size=$(($(df -k --output=used /run | tail -1) + 32768))k /run && ${FILL_RUN}`;

const property = (unit: string, name: string): string =>
  must("node2", `systemctl show -P ${name} app@${unit}`).trim();

/** Two units on every node: one is only watched, the other stopped and started. */
async function makeUnits({ nodes }: Cluster): Promise<void> {
  if (on("node1", "crm_resource -r steady -q").ok) return;
  install(nodes, "/etc/systemd/system/app@.service", UNIT);
  for (const name of ["steady", "busy"]) {
    const operations = "op monitor interval=1s timeout=30s start timeout=40s stop timeout=40s";
    must("node1", `pcs resource create ${name} systemd:app@${name} ${operations} clone --force`);
  }
  await rest("node1");
}

/** `trouble` strikes node2 in the middle of a stop, and again of a start. */
function bears(name: string, trouble: string, mend = "true"): Check {
  const run = async (cluster: Cluster): Promise<void> => {
    await makeUnits(cluster);
    const pid = property("steady", "MainPID");
    for (const [role, state, restart] of [
      ["Stopped", "inactive", "always"],
      ["Started", "active", "no"],
    ]) {
      must(
        "node2",
        `crm_resource -r busy-clone --meta -p target-role -v ${role}; sleep 1; ${trouble}`,
      );
      await rest("node1");
      ensureUnharmed(cluster);
      ensure(property("busy", "ActiveState") === state, `${role}, but not ${state}`);
      ensure(property("busy", "Restart") === restart, `${role}, but Restart is not ${restart}`);
    }
    must("node2", mend);
    ensure(property("steady", "MainPID") === pid, "a healthy service was restarted");
  };
  return { name, run };
}

async function startAgain(cluster: Cluster): Promise<void> {
  must("node2", "systemctl start pacemaker");
  await until("node2 is back", () => allOnline("node1", 2), 90);
  await rest("node1");
  ensureUnharmed(cluster);
}

async function stopWithoutReload(cluster: Cluster): Promise<void> {
  await makeUnits(cluster);
  must("node2", LITTLE_ROOM);
  ensure(!on("node2", "systemctl daemon-reload").ok, "systemd still reloads");
  ensure(on("node2", "timeout 35 systemctl stop pacemaker").ok, "the stop hangs");
  await startAgain(cluster);
  ensure(property("steady", "ActiveState") === "active", "not started again");
  must("node2", "rm /run/filler");
}

async function leftRunning(cluster: Cluster): Promise<void> {
  await makeUnits(cluster);
  must("node1", "pcs property set maintenance-mode=true");
  must("node2", "systemctl stop pacemaker");
  ensure(property("steady", "Restart") === "always", "the drop-in outlasts the engine");
  await startAgain(cluster);
  must("node1", "pcs property set maintenance-mode=false");
  await until("the drop-in is back", () => property("steady", "Restart") === "no", 30);
}

/** Both take longer than an engine has to come back. */
const SLOW_UNIT = UNIT.replaceAll("sleep 2", "sleep 12");

async function engineDiesDuringJobs(cluster: Cluster): Promise<void> {
  install(cluster.nodes, "/etc/systemd/system/app@slow.service", SLOW_UNIT);
  must("node1", "pcs resource create slow systemd:app@slow --disabled --force");
  must("node1", "pcs constraint location slow prefers node2");
  for (const [verb, passing, state] of [
    ["enable", "activating", "active"],
    ["disable", "deactivating", "inactive"],
  ]) {
    must("node1", `pcs resource ${verb} slow`);
    await until(`it is ${passing}`, () => property("slow", "ActiveState") === passing, 60);
    must("node2", "systemctl kill --kill-whom=main -s KILL pacemaker");
    await until(`it is ${state}`, () => property("slow", "ActiveState") === state, 60);
    await rest("node1");
    ensureUnharmed(cluster);
  }
}

/** The cluster stops `busy` first and `steady` behind it; systemd alone would stop both at once. */
async function machineShutsDown(cluster: Cluster): Promise<void> {
  await makeUnits(cluster);
  must("node1", "pcs constraint order steady-clone then busy-clone");
  const note = (word: string): string => `/bin/sh -c "echo %i ${word} >>/lab/stops"`;
  const notes = `[Service]\nExecStop=\nExecStop=${note("begins")}\nExecStop=/bin/sleep 2\nExecStop=${note("ends")}\n`;
  install(["node2"], "/etc/systemd/system/app@.service.d/notes.conf", notes);
  must("node2", "systemctl daemon-reload; systemctl poweroff --no-block");
  await until("node2 has left", () => must("node1", "crm_mon -1").includes("OFFLINE"), 90);
  const stops = must("node1", "paste -sd, /lab/stops").trim();
  ensure(stops === "busy begins,busy ends,steady begins,steady ends", stops);
  ensureUnharmed(cluster);
}

/** Like Debian's postgresql.service and its instances. */
const WRAPPER = `[Unit]
Wants=app@part.service
[Service]
Type=oneshot
ExecStart=/bin/true
RemainAfterExit=on
`;
const PART = `[Unit]\nPartOf=wrapper.service\nBefore=wrapper.service\n${SLOW_UNIT.replace("sleep 12", "true")}`;

async function stopWaitsForParts(cluster: Cluster): Promise<void> {
  install(cluster.nodes, "/etc/systemd/system/wrapper.service", WRAPPER);
  install(cluster.nodes, "/etc/systemd/system/app@part.service", PART);
  must("node1", "pcs resource create wrapper systemd:wrapper --disabled");
  must("node1", "pcs constraint location wrapper prefers node2");
  must("node1", "pcs resource enable wrapper --wait=90");
  ensure(property("part", "ActiveState") === "active", "the part was not started");
  must("node1", "pcs resource disable wrapper --wait=90");
  ensure(property("part", "ActiveState") === "inactive", "stopped before its part");
  ensureUnharmed(cluster);
}

const SERVICE = `[Unit]
Requires=shop.socket
ConditionPathExists=!/run/closed
[Service]
ExecStart=/bin/sleep infinity
`;

/** The unit has a socket, a condition, an alias by which the cluster knows it, and a user's drop-in. */
async function onlyTheClusterStarts({ nodes }: Cluster): Promise<void> {
  const folder = "/etc/systemd/system";
  install(nodes, `${folder}/shop.service`, SERVICE);
  install(nodes, `${folder}/shop.socket`, "[Socket]\nListenStream=8123\n");
  install(nodes, `${folder}/shop.service.d/override.conf`, "[Service]\nRestart=always\n");
  for (const node of nodes)
    must(node, `ln -s shop.service ${folder}/store.service; systemctl daemon-reload`);
  must(
    "node1",
    "pcs resource create store systemd:store op monitor interval=1h --disabled --force",
  );
  must(
    "node1",
    "pcs constraint location store avoids node1 && pcs resource enable store --wait=90",
  );
  const shown = (unit: string, name: string) =>
    must("node2", `systemctl show -P ${name} ${unit}`).trim();
  ensure(shown("shop", "Restart") === "no", "the user's drop-in has won");
  must("node2", "systemctl kill -s KILL shop");
  await until("the crash is noticed", () => /store.*monitor/.test(must("node1", "crm_mon -1")), 30);
  await rest("node1");
  must("node1", "pcs resource disable store --wait=90");
  ensure(shown("shop.socket", "ActiveState") === "inactive", "the socket listens on");
  ensure(!/shop\.service/.test(on("node1", "muster check").out), "the check has a false finding");
  must("node2", "touch /run/closed; systemctl -q add-wants sockets.target shop.socket");
  on("node1", "pcs resource enable store --wait=90");
  const status = on("node1", "muster status; muster check").out;
  ensure(status.includes("because of ConditionPathExists=!/run/closed"), status);
  ensure(/systemctl disable --now \S+ shop\.socket/.test(status), status);
}

export const systemdChecks: Check[] = [
  bears("dbus-restart", "systemctl restart dbus"),
  bears("reexec", "for i in 1 2 3 4 5; do systemctl daemon-reexec; sleep 0.3; done"),
  bears("dbus-away", "systemctl stop dbus.socket dbus", "systemctl start dbus"),
  { name: "full-run", run: stopWithoutReload },
  { name: "engine-dies-during-jobs", run: engineDiesDuringJobs },
  { name: "parts", run: stopWaitsForParts },
  { name: "only-the-cluster-starts", run: onlyTheClusterStarts, spoils: true },
  { name: "machine-shuts-down", run: machineShutsDown, spoils: true },
  { name: "left-running", run: leftRunning, spoils: true },
];
