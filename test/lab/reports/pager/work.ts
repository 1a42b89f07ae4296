/** What an administrator does, by the manual's commands. */
import { ensure } from "../../harness/checks.ts";
import { must, on, until } from "../../harness/machines.ts";
import { WATCHDOG } from "../../harness/watchdogs/hardware.ts";
import { nowS, VIP } from "../../harness/web-service/site.ts";
import type { Step } from "./questions.ts";
import { SHOP, type Site } from "./site.ts";

/** The outage of a move, and of no step at all, on a busy host. */
const [MOVE_S, NONE_S] = [10, 3];
const ROLLING_S = 1200;

const withAddresses = (node: string): string =>
  `${node}=10.77.0.1${node.at(-1)},10.77.1.1${node.at(-1)}`;
const planned = (name: string, outageS: number, run: Step["run"]): Step => ({
  name,
  outageS,
  run,
  isPlanned: true,
});

export const INIT: Step = {
  name: "init",
  outageS: 0,
  async run(site) {
    const nodes = site.members.map(withAddresses).join(" ");
    await site.type(`echo lab | muster init ${nodes} --watchdog ${WATCHDOG}`);
    // The machines see the load of the host.
    await site.type("pcs property set load-threshold=0%");
  },
};

export const SERVICES: Step = {
  name: "services",
  outageS: 0,
  async run(site) {
    await site.type(`muster example service unit=haproxy address=${VIP} check=http://localhost/ >web.yaml
      muster example service unit=shop address=${SHOP} check=http://localhost:8080/ prefix=shop >shop.yaml`);
    await site.type("muster apply web.yaml --yes --wait; muster apply shop.yaml --yes --wait");
    const sinceS = nowS();
    await site.type(`pcs alert create id=notify path=muster:incidents
      pcs alert recipient add notify value=http://10.77.0.254:8080/; muster alert test`);
    ensure(site.records.since("messages", sinceS).length === 1, "the test message did not come");
    await site.addClient("web", VIP, 80);
    await site.addClient("shop", SHOP, 8080);
  },
};

/** The run outlives the terminal, whose node is restarted too. */
async function roll(site: Site, words: string): Promise<void> {
  const started = await site.attempt(`muster rolling ${words} --yes || echo "exit $?"`);
  ensure(!/^exit [12]$/m.test(started.out), started.out);
  const hasEnded = (): boolean => on("node1", "muster rolling status; test $? -le 1").ok;
  await until("the rolling run has ended", hasEnded, ROLLING_S, 5_000);
  await site.type("muster rolling status || { muster rolling cancel; false; }");
}

/** What happens every week. */
export const ROUTINE: Step[] = [
  planned("change", NONE_S, async (site) => {
    await site.type(`pcs node attribute node2 rack=${Math.round(nowS())}`, "node2");
    await site.type(`pcs resource update haproxy op start timeout=${100 + (Date.now() % 60)}s`);
  }),
  planned("move", MOVE_S, async (site) => {
    const target = site.other();
    await site.type(`pcs resource move website ${target}`);
    ensure(site.holder() === target, "the service did not move");
  }),
  planned("deploy", NONE_S, async (site) => {
    await site.type(`sed -i -E 's/(stickiness: ).*/\\1${101 + (Date.now() % 800)}/' web.yaml shop.yaml
      muster apply --prune web.yaml shop.yaml --yes --wait; muster diff --prune web.yaml shop.yaml`);
  }),
  planned("drill", MOVE_S, async (site) => void (await site.type("muster drill --yes"))),
  planned("patch", MOVE_S, async (site) => {
    const boots = (): string[] =>
      site.members.map((node) => must(node, "cat /proc/sys/kernel/random/boot_id"));
    const before = boots();
    await roll(site, "reboot --run patch");
    ensure(!boots().some((id) => before.includes(id)), "a node was not rebooted");
  }),
  planned("standby", MOVE_S, async (site) => {
    const node = site.holder();
    await site.type(`pcs node standby ${node} --wait; sleep 15; pcs node unstandby ${node}`);
  }),
  planned("maintenance", NONE_S, async (site) => {
    await site.type(`pcs resource meta website maintenance=true; sleep 15
      pcs resource meta website maintenance=`);
  }),
];
