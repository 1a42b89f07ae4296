/**
 * Three outages, each saved after a logrotate. The first screen of its replay must tell cause, duration
 * (as a client measured it) and remedy. Leaves NAME.incident and NAME.txt in the folder INCIDENTS.
 * Usage: LAB_DEB=PACKAGE.deb INCIDENTS=FOLDER bun run test/lab/reports/outages.ts local [CHECK …]
 */
import { mkdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { type Check, type Cluster, ensure, runChecks } from "../harness/checks.ts";
import { install, LAB_DIR, lab, must, on, Probe, until } from "../harness/machines.ts";
import { withPackages } from "../harness/more-packages.ts";
import { allOnline, holderOf, rest, VIP } from "../harness/services.ts";

const FOLDER = process.env["INCIDENTS"] ?? join(LAB_DIR, "results/incidents");
const SCREEN_LINES = 24;
/** The client sees the address; the cluster counts from the first stop to the last start of the group. */
const LEEWAY = { seconds: 3, share: 0.3 };

const DATABASE = `#!/bin/sh
case $1 in start | monitor) [ ! -e /run/full ] || { echo 'ocf-exit-reason:no space left on /srv/db' >&2; exit 1; } ;; esac
case $1 in
  meta-data) echo '<resource-agent name="database"><version>1.0</version><parameters/><actions>
    <action name="monitor" timeout="60s" interval="2s"/></actions></resource-agent>' ;;
  start) sleep 3; touch /run/database ;;
  stop) rm -f /run/database ;;
  monitor) [ -e /run/database ] || exit 7 ;;
esac
`;

async function prepare({ nodes }: Cluster): Promise<void> {
  install(nodes, "/usr/lib/ocf/resource.d/lab/database", DATABASE);
  must(
    "node1",
    `set -e; pcs resource defaults update resource-stickiness=100
    pcs resource create db ocf:lab:database op monitor interval=2s --group shop
    pcs resource create address ocf:heartbeat:IPaddr2 ip=${VIP} cidr_netmask=24 --group shop`,
  );
  await rest("node1");
}

/** `strike` gets the group's node and another; it returns what the screen must say. */
function outage(name: string, strike: (holder: string, other: string) => string[]): Check {
  const run = async ({ nodes }: Cluster): Promise<string> => {
    const holder = holderOf("db", "node1")!;
    const other = nodes.find((node) => node !== holder)!;
    const probe = await Probe.start(VIP);
    const expected = strike(holder, other);
    await until("it runs elsewhere", () => (holderOf("address", other) ?? holder) !== holder, 120);
    await rest(other);
    const measured = await probe.end();
    await until("all are online", () => allOnline(other, nodes.length), 120);
    const screen = saveAndRead(name, other, nodes);
    const told = Number(/Down: +shop for ([\d.]+) s/.exec(screen)?.[1]);
    for (const words of expected)
      ensure(screen.includes(words), `"${words}" is missing:\n${screen}`);
    const near = Math.abs(told - measured) < LEEWAY.seconds + LEEWAY.share * measured;
    ensure(near, `the client measured ${measured} s:\n${screen}`);
    on(holder, "rm -f /run/full; pcs resource cleanup; pcs resource clear shop");
    await rest(other);
    return `away ${told} s by the file, ${measured} s by a client; ${join(FOLDER, name)}.incident`;
  };
  return { name, run };
}

function saveAndRead(name: string, node: string, nodes: string[]): string {
  // The package's own rules; a name by the second lets them run more than once a day.
  const rotate = `{ echo dateformat -%s; cat /etc/logrotate.d/corosync /etc/logrotate.d/pacemaker; } >/run/rotate
    logrotate -f /run/rotate && ls /var/log/pacemaker/*.gz`;
  for (const each of nodes) must(each, rotate);
  must(node, "muster incident save /root/saved");
  const text = must(node, "MUSTER_ROOT=/nonexistent muster incident replay /root/saved");
  mkdirSync(FOLDER, { recursive: true });
  writeFileSync(join(FOLDER, `${name}.incident`), must(node, "base64 /root/saved"), "base64");
  writeFileSync(join(FOLDER, `${name}.txt`), text);
  return text.split("\n", SCREEN_LINES).join("\n");
}

withPackages("logrotate");
await runChecks({ nodes: 3, prepare }, [
  outage("node-dies", (holder) => {
    lab("kill", holder);
    return [`Cause: ${holder} stopped answering`, `of ${holder} succeeded`, "journalctl"];
  }),
  outage("agent-fails", (holder) => {
    must(holder, "touch /run/full");
    return [
      `Cause: the monitor of db on ${holder}`,
      "no space left on /srv/db",
      "pcs resource cleanup db",
    ];
  }),
  outage("group-banned", (holder, other) => {
    must(other, "useradd -G haclient operator1 && runuser -u operator1 -- pcs resource ban shop");
    return [
      `Cause: operator1 on ${other}`,
      `banned shop from ${holder}`,
      "pcs resource clear shop",
    ];
  }),
]);
