/** What an administrator does, by the manual's commands. */
import { rmSync } from "node:fs";
import { join } from "node:path";
import { $ } from "bun";
import { ensure } from "../../harness/checks.ts";
import { install, lab, must, on, STATE, until } from "../../harness/machines.ts";
import { WATCHDOG } from "../../harness/watchdogs/hardware.ts";
import { nowS, VIP } from "../../harness/web-service/site.ts";
import { check } from "../../reports/check/guides.ts";
import type { Step } from "./questions.ts";
import { SHOP, type Site, SPARE } from "./site.ts";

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

/** Puts another package on all machines, before they have a cluster. */
export function installEarlier(site: Site, deb: string): void {
  lab("put", "node1", deb, "/lab/earlier.deb");
  for (const node of site.machines)
    must(node, "dpkg -i /lab/earlier.deb && systemctl restart pcsd");
}

export const INIT: Step = {
  name: "init",
  outageS: 0,
  async run(site) {
    const nodes = site.members.map(withAddresses).join(" ");
    const arbitrator = site.shape === "pair" ? " --arbitrator node3" : "";
    await site.type(`echo lab | muster init ${nodes}${arbitrator} --watchdog ${WATCHDOG}`);
    // The machines see the load of the host.
    await site.type("pcs property set load-threshold=0%");
  },
};

/** The examples of 0.4.0 have no health check. */
function writeExamples(hasCheck: boolean): string {
  const option = (url: string): string => (hasCheck ? `check=${url}` : "");
  return `muster example service unit=haproxy address=${VIP} ${option("http://localhost/")} >web.yaml
    muster example service unit=shop address=${SHOP} ${option("http://localhost:8080/")} prefix=shop >shop.yaml`;
}

export const SERVICES: Step = {
  name: "services",
  outageS: 0,
  async run(site) {
    await site.type(writeExamples(on("node1", "muster example --help").out.includes("check=")));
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

const OFFERED_AFTER_UPGRADE = ["watchdog-without-lease", "watchdog-waits-for-arbitrator"];

/** To the package of LAB_DEB, and to what upgrade.md and the new examples then offer. */
export const UPGRADE: Step = {
  name: "upgrade",
  outageS: MOVE_S,
  async run(site) {
    lab("put", "node1", process.env["LAB_DEB"]!, "/lab/later.deb");
    install(
      site.members,
      "/etc/muster/rolling/upgrade",
      "#!/bin/sh\nexec dpkg -i /lab/later.deb\n",
    );
    await roll(site, "restart --run upgrade");
    for (const node of site.machines.filter((each) => !site.members.includes(each)))
      await site.type("dpkg -i /lab/later.deb", node);
    const offered = check().findings.filter(({ kind }) => OFFERED_AFTER_UPGRADE.includes(kind));
    ensure(offered.length > 0, "muster check offers nothing for the watchdogs");
    for (const { fix } of offered) await site.type(fix);
    await site.type(`${writeExamples(true)}
      muster apply --prune web.yaml shop.yaml --yes --wait`);
  },
};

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

/** What happens once in a cluster's life. */
export const GROWTH: Step[] = [
  planned("grow", MOVE_S, async (site) => {
    await site.type(`echo lab | muster node add ${withAddresses(SPARE)} --yes`);
    await site.type(`pcs resource move website ${SPARE}`);
    ensure(site.holder() === SPARE, "the new node does not serve");
    await site.type(`muster node remove ${SPARE} --yes`);
  }),
  {
    name: "replace",
    outageS: 60,
    async run(site, harm) {
      const node = "node2";
      harm.add(node);
      site.setPower(node, false);
      site.act("kill", node);
      const isFenced = (): boolean => on("node1", `crm_mon -1 | grep 'OFFLINE:.*${node}'`).ok;
      await until(`${node} is fenced`, isFenced, 120, 2_000);
      await $`umount ${join(STATE, node, "root")}`;
      for (const part of ["upper", "work"]) rmSync(join(STATE, node, part), { recursive: true });
      site.act("boot", node);
      site.setPower(node, true);
      site.prepare(node);
      // The restore wants a character device, and the simulated watchdog is a file.
      must(node, `mv ${WATCHDOG} /root; ln -s /dev/null ${WATCHDOG}`);
      await site.type(`pcs host auth ${node} -u hacluster -p lab; muster node restore ${node}`);
      must(node, `mv /root/watchdog ${WATCHDOG}`);
      await site.type(`pcs cluster start ${node} --wait`);
    },
  },
];

/** All machines at once, as a UPS asks for it. They start again, so that the questions can be asked. */
export const SHUT_DOWN: Step = {
  name: "shut-down",
  outageS: 180,
  async run(site) {
    for (const node of site.members) site.setPower(node, false);
    await Promise.all(
      site.members.map((node) => site.attempt("systemctl --no-block poweroff", node)),
    );
    try {
      await until("all are off", () => !site.members.some((node) => site.isOn(node)), 120);
    } finally {
      for (const node of site.members) site.setPower(node, true);
    }
  },
};
