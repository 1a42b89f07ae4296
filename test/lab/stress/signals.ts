/** Daemons that are signalled or stand still: `bun test/lab/stress/signals.ts local [CHECK …]`. */
import { type Cluster, ensure, runChecks } from "../harness/checks.ts";
import { must, until } from "../harness/machines.ts";

/** Longer than it takes to lose a node and fence it. */
const SETTLE_MS = 15_000;

const pidOf = (node: string, unit: string): string =>
  must(node, `systemctl show --value -p MainPID ${unit}`).trim();
const signal = (unit: string, name: string): string =>
  must("node1", `systemctl kill --kill-whom=main -s ${name} ${unit}`);

async function diagnostics(): Promise<void> {
  const pids = (): string => `${pidOf("node1", "corosync")} ${pidOf("node1", "pacemaker")}`;
  const before = pids();
  signal("corosync", "USR2");
  await Bun.sleep(SETTLE_MS);
  ensure(pids() === before, "a daemon has ended");
}

async function standstill({ fenced }: Cluster): Promise<void> {
  const [stuck, well] = [pidOf("node1", "pacemaker"), pidOf("node2", "pacemaker")];
  signal("pacemaker", "STOP");
  await until("a new engine runs", () => ![stuck, "0"].includes(pidOf("node1", "pacemaker")), 180);
  await Bun.sleep(SETTLE_MS);
  ensure(pidOf("node2", "pacemaker") === well, "a healthy engine was restarted");
  ensure(fenced().length === 0, `fenced: ${fenced()}`);
}

await runChecks({ nodes: 2 }, [
  { name: "diagnostics", run: diagnostics },
  { name: "standstill", run: standstill },
]);
