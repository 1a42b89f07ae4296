/** What happens to the control plane. Each fault ends with all machines on. */
import { type Check, type Cluster, ensure } from "../../harness/checks.ts";
import { lab, labAsync, must, on, until } from "../../harness/machines.ts";
import { holderOf } from "../../harness/services.ts";
import { ensureTrueVerdicts, nowS, outageText, served } from "./client.ts";
import { beginWell, each, LIMIT_S, NODES, nodesWith, noticed } from "./machines.ts";
import { ensureNoLoss, KINDS, whole } from "./site.ts";

/** A hung cinder-volume shows only by its missing reports. The check allows them 20 s, runs every 5 s and fails after 10 s more. */
const REPORTS_MISSED_S = 40;

const holder = (resource: string): string => holderOf(resource, "node1")!;

/** The one to which haproxy sends the services. */
function writer(): string {
  const sessions = (node: string): number =>
    Number(
      must(
        node,
        `mariadb -Ne "select count(*) from information_schema.processlist where user = 'openstack'"`,
      ),
    );
  return NODES.map((node) => ({ node, count: sessions(node) })).sort(
    (a, b) => b.count - a.count,
  )[0]!.node;
}

function signal(node: string, name: string, pidFile: string): void {
  must(node, `kill -${name} $(cat ${pidFile})`);
}

async function loseController(verb: "kill" | "cut", { fenced }: Cluster): Promise<void> {
  const victim = holder("address-internal");
  lab(verb, victim);
  await until(`${victim} is fenced`, () => fenced().length > 0, 120);
  await served(KINDS, LIMIT_S);
  lab("heal", victim);
  lab("boot", victim);
}

async function cutAllPower(): Promise<void> {
  await each("kill", NODES);
  await each("boot", NODES);
}

/** The control for `independent-recovery`: the same fault while every recovery waits for all operations. */
async function withoutIndependence(fault: () => Promise<void>): Promise<void> {
  must("node1", "pcs property set independent-recovery=false");
  await fault();
  await whole();
  must("node1", "pcs property set independent-recovery=true");
}

const FAULTS: Record<string, (cluster: Cluster) => unknown> = {
  async "database-killed"() {
    signal(writer(), "KILL", "/run/mysqld/mysqld.pid");
    await noticed("galera");
  },
  async "database-hangs"() {
    signal(writer(), "STOP", "/run/mysqld/mysqld.pid");
    await noticed("galera");
  },
  async "broker-killed"() {
    signal(holder("cinder-volume"), "KILL", "/run/rabbitmq/rmq.pid");
    await noticed("rabbitmq");
  },
  async "redis-killed"() {
    const primary = holder("address-redis");
    signal(primary, "KILL", "/run/redis/redis-server.pid");
    await noticed("redis");
    const hasMoved = (): boolean => (holderOf("address-redis", "node1") ?? primary) !== primary;
    await until("a replica takes over", hasMoved, LIMIT_S, 1000);
    await served(KINDS, LIMIT_S);
    // Otherwise that node's Redis would rejoin only after the example's failure-timeout of ten minutes.
    must("node1", "pcs resource cleanup redis");
  },
  async "haproxy-hangs"() {
    must(holder("address-internal"), "systemctl kill -s STOP haproxy");
    await noticed("haproxy");
  },
  async "cinder-volume-hangs"() {
    must(holder("cinder-volume"), "systemctl kill -s STOP cinder-volume");
    await noticed("cinder-volume");
  },
  "power-loss": (cluster) => loseController("kill", cluster),
  "power-loss-control": (cluster) => withoutIndependence(() => loseController("kill", cluster)),
  cut: (cluster) => loseController("cut", cluster),
  async rolling() {
    // A container that reboots only ends, so this stands in for the firmware.
    const firmware = setInterval(() => {
      for (const node of NODES.filter((each) => !lab("leader", each).ok))
        for (const verb of ["kill", "boot"]) lab(verb, node);
    }, 3000);
    let said = (await labAsync("exec", "node1", "muster rolling reboot --yes")).out;
    // The command ends when its own node reboots.
    for (let tries = 0; tries < 100 && !/has (finished|stopped)/.test(said); tries++) {
      await Bun.sleep(3000);
      said = (await labAsync("exec", "node1", "muster rolling status")).out;
    }
    clearInterval(firmware);
    ensure(/has finished/.test(said), said);
  },
  "power-cut": cutAllPower,
  "power-cut-control": () => withoutIndependence(cutAllPower),
  /** Only here is a command typed: the one that the status names. */
  async "power-cut-with-one-missing"() {
    await each("kill", NODES);
    await each("boot", ["node1", "node2"]);
    const waits = () => /waits for node3/.test(on("node1", "muster status").out);
    await until("the status names the missing controller", waits, LIMIT_S, 3000);
    const { out } = on("node1", "muster status");
    must("node1", /'(pcs node standby .*?)'/.exec(out)![1]!);
    const areTwo = () => nodesWith("galera", "Promoted", "node1").length === 2;
    await until("the database returns", areTwo, LIMIT_S, 3000);
    await served(KINDS, LIMIT_S);
    lab("boot", "node3");
    // As galera.md says.
    must("node3", "rm /var/lib/mysql/grastate.dat");
    must("node1", "pcs node unstandby node3");
  },
};

export const CHECKS: Check[] = Object.entries(FAULTS).map(([name, cause]) => ({
  name,
  async run(cluster) {
    await beginWell(cluster.stack, whole);
    const fromS = nowS();
    await cause(cluster);
    await whole();
    const lost = ensureNoLoss();
    ensureTrueVerdicts(KINDS, fromS, name === "cinder-volume-hangs" ? REPORTS_MISSED_S : undefined);
    const needless = cluster.fenced().length - (/power-loss|^cut|missing/.test(name) ? 1 : 0);
    ensure(needless <= 0, `fenced: ${cluster.fenced().join(", ")}`);
    const wholeS = (nowS() - fromS).toFixed(0);
    return `no ${outageText(KINDS, fromS)}; whole after ${wholeS} s; Redis has lost ${lost} writes so far`;
  },
}));
