/**
 * The page and the metrics on machines. Arguments: see harness/checks.ts; only `local` has these routes.
 * MUSTER_EXPORTER names the program of Debian's package prometheus-hacluster-exporter.
 */
import { ensure, runChecks } from "../harness/checks.ts";
import { install, lab, must, on, until } from "../harness/machines.ts";
import { logIn, makeReader, SECRET } from "../harness/reader.ts";
import { rest } from "../harness/services.ts";
import { addHardware, DISKS } from "../harness/watchdogs/hardware.ts";

const SITE = "https://node1:2224";
/** The differences that api.md tells. */
const TOLD = /^ha_cluster_(corosync_rings|pacemaker_maintenance_mode_enabled)|clone="pair-clone"/;
/** The lab has no DRBD: both sides read this in the place of its tool's output. */
const DRBD = `[{"name":"r0","role":"Primary","devices":[{"volume":0,"disk-state":"UpToDate","quorum":true,"read":1,"written":2,
"al-writes":3,"bm-writes":4,"upper-pending":5,"lower-pending":6}],"connections":[{"peer-node-id":1,"peer-role":"Secondary",
"peer_devices":[{"volume":0,"peer-disk-state":"Inconsistent","received":7,"sent":8,"pending":9,"unacked":10,"percent-in-sync":99.5}]}]}]`;

const curl = (words: string): string => on("node1", `curl -sk -m 60 ${words}`).out;
const scrape = (port = 9664): string => curl(`http://127.0.0.1:${port}/metrics`);

function samples(port: number): Set<string> {
  const lines = scrape(port).match(/^ha_cluster_(?!exporter|scrape_duration).*/gm) ?? [];
  return new Set(
    lines.map((line) => line.replace(/[\d.]+e[+-]\d+$/, (value) => String(Number(value)))),
  );
}

async function prepare({ nodes }: { nodes: string[] }): Promise<void> {
  await makeReader(nodes);
  must(
    "node1",
    `set -e; echo PCSD_METRICS_ADDR=127.0.0.1 >>/etc/default/pcsd; systemctl restart pcsd
    pcs resource create db ocf:pacemaker:Stateful promotable clone-max=5
    pcs resource create off ocf:pacemaker:Dummy --disabled --group idle
    pcs resource create half ocf:pacemaker:Dummy --group pair; pcs resource clone pair
    pcs constraint location web prefers node2=50; pcs constraint location web avoids node3
    pcs node attribute node1 'note=a"b\\c'; pcs status wait; crm_resource --fail -r web -N node2`,
  );
  await rest("node1");
}

async function besideExporter(): Promise<string> {
  const exporter = process.env["MUSTER_EXPORTER"];
  ensure(exporter !== undefined, "MUSTER_EXPORTER is not set");
  lab("put", "node1", exporter, "/root/exporter");
  install(["node1"], "/usr/sbin/drbdsetup", `#!/bin/sh\necho '${DRBD}'\n`);
  await addHardware(["node1"]);
  const [good, blank] = DISKS;
  must("node1", `sbd -d ${good} create`);
  must(
    "node1",
    `echo 'SBD_DEVICE="${good};${blank}"' >/etc/default/sbd; chmod +x /root/exporter
    systemd-run /root/exporter --web.listen-address=127.0.0.1:9665 --sbd-config-path=/etc/default/sbd`,
  );
  await until("the exporter answers", () => samples(9665).size > 0, 60);
  const [theirs, ours] = [samples(9665), samples(9664)];
  must("node1", "rm /etc/default/sbd /usr/sbin/drbdsetup");
  const [missing, more] = [[...theirs.difference(ours)], [...ours.difference(theirs)]];
  const untold = more.filter((line) => !TOLD.test(line));
  ensure(
    missing.length + untold.length === 0,
    ["only theirs:", ...missing, "only ours:", ...untold].join("\n"),
  );
  return `all of its ${theirs.size} samples are equal; ${more.length} more here`;
}

function reader(): void {
  const browser = `-b /root/jar -c /root/jar -H 'Origin: ${SITE}'`;
  const enter = (user: string, password: string): string =>
    curl(`${browser} -L -d username=${user} -d password=${password} ${SITE}/ui/login`);
  ensure(enter("reader", "wrong").includes("password is wrong"), "a wrong password passes");
  ensure(enter("root", "lab").includes("password is wrong"), "a user outside haclient passes");
  ensure(enter("reader", "lab").includes("web failed earlier"), "reader sees no overview");
  const cib = curl(`${browser} ${SITE}/api/v1/cib`);
  ensure(cib.includes('"web"') && !cib.includes(SECRET), cib);
  const answer = curl(
    `${browser} --json '{"arguments":["web"]}' ${SITE}/api/v1/pcs/resource/disable`,
  );
  ensure(answer.includes('"status":403'), answer);
}

async function link(): Promise<void> {
  const ask = (path: string): string =>
    curl(`--unix-socket /run/pcsd.socket 'http://localhost/api/v1/${path}'`);
  const cutFirst = (): string => ask("what-if?event=link-cut&subject=node2&link=0");
  ensure(cutFirst().includes("stays connected by link 1"), cutFirst());
  lab("cut", "node2", "1");
  await until("the link is told", () => ask("cluster").includes("A link to node2 is down"), 60);
  ensure(cutFirst().includes('"action":"fence"'), cutFirst());
  lab("heal", "node2", "1");
}

async function losses(): Promise<string> {
  const shows = (line: string): Promise<number> => until(line, () => scrape().includes(line), 120);
  await shows('failovers_total{resource="web"} 0');
  lab("reboots", "off");
  lab("kill", "node2");
  await shows('failovers_total{resource="web"} 1');
  await shows('muster_fencing_actions{action="reboot",node="node2",state="success"} 1');
  const seen = scrape().match(/^muster_(transition|resource_outage.*"web").*/gm) ?? [];
  lab("kill", "node3");
  await shows("ha_cluster_corosync_quorate 0");
  curl(
    `--oauth2-bearer ${logIn("hacluster")} --json '{"options":{"force":true}}' ${SITE}/api/v1/pcs/cluster/stop`,
  );
  await shows('ha_cluster_scrape_success{collector="corosync"} 0');
  return seen.join(", ");
}

await runChecks({ nodes: 3, prepare }, [
  { name: "reader", run: reader },
  { name: "exporter", run: besideExporter },
  { name: "link", run: link },
  { name: "losses", run: losses, spoils: true },
]);
// The disks end with this process.
process.exit();
