/**
 * `muster init` and `muster example` on blank machines, as a new user would try them. See harness/checks.ts for its use.
 * The watchdogs are those of harness/watchdogs/hardware.ts, which really cut a machine's power.
 */
import { ensure, runChecks } from "../harness/checks.ts";
import { lab, must, on, Probe, until } from "../harness/machines.ts";
import { VIP } from "../harness/services.ts";
import { addHardware, resets, WATCHDOG } from "../harness/watchdogs/hardware.ts";

const THREE = ["node1", "node2", "node3"];
const init = (words: string): string =>
  `echo lab | muster init ${words} --watchdog ${WATCHDOG} 2>&1`;

function shows(line: string, succeeds: boolean, ...patterns: RegExp[]): void {
  const { ok, out } = on("node1", line);
  console.log(`# ${line}\n${out}`);
  ensure(
    ok === succeeds && patterns.every((pattern) => pattern.test(out)),
    `expected ${patterns.join(" ")}`,
  );
}

/** Kills the command while it is at the step that begins with these words. */
function interrupt(words: string, step: string): void {
  must(
    "node1",
    `: >/tmp/out; ${init(words)} >/tmp/out & until grep -q '^+ pcs ${step}' /tmp/out; do kill -0 $! || exit 1; sleep 0.05; done; sleep 0.2; kill -9 $!`,
  );
}

async function blankMachines(): Promise<void> {
  await addHardware(THREE);
  for (const node of THREE)
    must(node, "rm -f /var/lib/pcsd/known-hosts; systemctl disable --now haproxy");
}

async function survives(fault: "kill" | "cut"): Promise<void> {
  shows(
    `muster example service unit=haproxy address=${VIP} >web.yaml && muster apply web.yaml --yes --wait`,
    true,
  );
  const { findings } = JSON.parse(on("node1", "muster check --json --timeout 60").out);
  const kinds = findings.map(({ kind }: { kind: string }) => kind).sort();
  ensure(`${kinds}` === "no-alert,one-link,watchdog-unproven", `the findings are ${kinds}`);
  must("node1", "systemctl is-active haproxy");
  const probe = await Probe.start(VIP);
  lab(fault, "node1");
  await until(
    "the service is back",
    () => lab("net", "curl", "-sm1", `http://${VIP}/`).out === "ok\n",
    180,
    1000,
  );
  console.log(`outage: ${(await probe.end()).toFixed(1)} s`);
  ensure(fault === "kill" || !on("node1", "systemctl is-active haproxy").ok, "node1 still serves");
  ensure(
    fault === "kill" || resets().length === 0,
    "node1 was reset, although it had stopped its service",
  );
}

async function threeNodes(): Promise<void> {
  await blankMachines();
  const words = THREE.join(" ");
  must(
    "node2",
    "nft 'add table inet closed; add chain inet closed in { type filter hook input priority 0; }; add rule inet closed in udp dport 5405 drop'",
  );
  must("node3", "echo hacluster:other | chpasswd");
  shows(
    init(words),
    false,
    /UDP port 5405 of node2 .* from node1/,
    /node3 does not accept the password/,
  );
  must("node1", "! test -e /etc/corosync/corosync.conf");
  must("node2", "nft delete table inet closed");
  must("node3", "echo hacluster:lab | chpasswd");
  shows(init(`${words} --dry-run`), true, /pcs cluster setup \S+ node1 addr=10\./);
  interrupt(words, "stonith sbd");
  interrupt(words, "cluster start");
  shows(init(words), true, /An earlier run/);
  shows(init(`${words} --name other`), false, /already belongs/);
  await survives("kill");
}

async function pair(): Promise<void> {
  await blankMachines();
  const words = "node1 node2 --arbitrator node3";
  interrupt(words, "quorum device");
  shows(init(words), true);
  await survives("cut");
}

await runChecks({ nodes: 3, bare: true }, [
  { name: "three-nodes", run: threeNodes, spoils: true },
  { name: "pair", run: pair, spoils: true },
]);
// The simulated watchdogs end only with this process.
process.exit();
