/**
 * The package is installed over that of a running cluster, with needrestart in automatic mode.
 * Usage: LAB_DEB=RELEASED.deb NEW_DEB=PACKAGE.deb bun run test/lab/upgrade.ts local [CHECK …]
 */
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { type Cluster, ensure, runChecks } from "./checks.ts";
import { LAB_DIR, lab, must, on, until, unusable } from "./machines.ts";
import { allOnline, rest } from "./services.ts";

const deb = process.env["NEW_DEB"];
ensure(deb !== undefined, "NEW_DEB must name the package to upgrade to");

// The nodes have no network: needrestart goes into the layer that they share.
if (unusable() === null) {
  const setup = join(LAB_DIR, "needrestart.sh");
  const resolver = `cat >/etc/resolv.conf <<'X'\n${readFileSync("/etc/resolv.conf", "utf8")}\nX`;
  // Suspended, since here it would see the host's processes.
  const apt = "NEEDRESTART_SUSPEND=1 apt-get -qq -y --no-install-recommends install needrestart";
  writeFileSync(setup, `${resolver}\n${apt} && rm /etc/resolv.conf\n`);
  process.env["LAB_SETUP"] = setup;
}

const pids = (node: string, units: string): string =>
  must(node, `systemctl show -p MainPID ${units}`);

function installOn(node: string): void {
  lab("put", node, deb!, "/root/muster.deb");
  must(node, "dpkg -i /root/muster.deb");
}

function needrestart(): string {
  const [cluster, pcsd] = [pids("node1", "corosync pacemaker"), pids("node1", "pcsd")];
  installOn("node1");
  const said = must("node1", "needrestart -l -r a");
  ensure(pids("node1", "corosync pacemaker") === cluster, `ring or engine was restarted\n${said}`);
  ensure(/deferred.*pacemaker/s.test(said), `needrestart did not notice the engine\n${said}`);
  ensure(pids("node1", "pcsd") !== pcsd, "pcsd is still the old one");
  return "ring and engine run on, pcsd is new";
}

async function nodeByNode({ nodes, fenced }: Cluster): Promise<string> {
  must("node1", "pcs resource create web systemd:haproxy clone --wait=60");
  const resources = must("node1", "cibadmin -Q -o resources");
  for (const node of nodes) {
    const elsewhere = (): string =>
      nodes.map((one) => (one === node ? "" : pids(one, "haproxy"))).join();
    const before = elsewhere();
    installOn(node);
    must(node, "pcs cluster stop && pcs cluster start --wait=90");
    await until("all are online", () => nodes.every((one) => allOnline(one, nodes.length)), 90);
    await until("it serves again", () => on(node, "systemctl is-active haproxy").ok, 90);
    await rest(node);
    ensure(elsewhere() === before, `the upgrade of ${node} restarted a service elsewhere`);
    ensure(must(node, "cibadmin -Q -o resources") === resources, "the configuration changed");
  }
  ensure(fenced().length === 0, `${fenced()}`);
  return "nobody fenced, nothing restarted on other nodes";
}

await runChecks({ nodes: 3 }, [
  { name: "needrestart", run: needrestart },
  { name: "node-by-node", run: nodeByNode },
]);
