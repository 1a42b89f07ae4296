/** What an administrator does to a pair with a quorum device. */
import { type Check, ensure } from "../../harness/checks.ts";
import { lab, must, on, Probe, until } from "../../harness/machines.ts";
import { VIP } from "../../harness/services.ts";
import { ARBITRATOR, hasVote, holder, installOurs, PAIR, settle } from "./site.ts";

const ADD = `pcs quorum device add model net host=${ARBITRATOR} algorithm=ffsplit`;
const files = (): string => PAIR.map((n) => must(n, "cat /etc/corosync/corosync.conf")).join();

/** Runs the steps while a client watches; it must miss nothing. */
async function undisturbed(steps: () => unknown): Promise<void> {
  const probe = await Probe.start(VIP);
  try {
    await steps();
    const outage = await probe.end();
    ensure(outage < 1, `the address did not answer for ${outage} s`);
  } finally {
    probe.stop();
  }
}

export const COMMANDS: Check[] = [
  {
    name: "add-without-arbitrator",
    async run() {
      await settle("node1");
      must("node1", "pcs quorum device remove");
      must(ARBITRATOR, "pcs qdevice stop net");
      const before = files();
      const { ok, out } = on("node1", ADD);
      ensure(!ok && files() === before && before.includes("two_node: 1"), `it changed: ${out}`);
      ensure(must("node2", "corosync-quorumtool").includes("2Node"), "two_node is not in effect");
      must(ARBITRATOR, "pcs qdevice start net");
      await undisturbed(() => must("node1", ADD));
      return /^Error: (.*)/m.exec(out)![1];
    },
  },
  {
    name: "changes-on-the-survivor",
    async run({ fenced }) {
      await settle("node1");
      const losses = (): string => on("node1", "journalctl -u corosync | grep non-primary").out;
      const before = losses();
      must("node2", "pcs cluster stop");
      await undisturbed(() => {
        must("node1", "pcs quorum device update model algorithm=lms");
        must("node1", "pcs quorum device update heuristics mode=on exec_true=/bin/true");
        ensure(!on("node1", "pcs quorum device update model port=5404").ok, "a dead port is taken");
        must("node1", "pcs quorum device remove");
        must("node1", ADD);
      });
      ensure(losses() === before && fenced().length === 0, `quorum was lost: ${losses()}`);
      must("node2", "pcs cluster start");
    },
  },
  {
    name: "heuristics-decide",
    async run({ fenced }) {
      await settle("node1");
      must("node1", 'pcs quorum device update heuristics mode=sync exec_fit="/bin/ls /run/fit"');
      must("node2", "touch /run/fit");
      lab("block", "node1", "node2");
      await until("the fit node has the address", () => holder().join() === "node2", 90);
      ensure(fenced().join() === "reboot node1", `fenced: ${fenced()}`);
      lab("unblock", "node1", "node2");
      lab("boot", "node1");
    },
  },
  {
    name: "node-add",
    spoils: true,
    async run() {
      await settle("node2");
      lab("add", "local");
      must("node4", "echo hacluster:lab | chpasswd; systemctl start pcsd");
      await until("pcsd", () => on("node1", "pcs host auth node4 -u hacluster -p lab").ok, 60);
      await undisturbed(() => must("node1", "pcs cluster node add node4 --start --wait=90"));
      await until("all have the vote", () => [...PAIR, "node4"].every(hasVote), 60, 1000);
    },
  },
];

/** For a site of the originals. The arbitrator is taken over last. */
export const TAKE_OVER: Check = {
  name: "take-over",
  spoils: true,
  async run({ fenced }) {
    await settle("node1");
    await undisturbed(async () => {
      must("node1", "pcs property set maintenance-mode=true && timeout 90 crm_resource --wait");
      must("node1", "pcs cluster stop --all");
      for (const node of [...PAIR, ARBITRATOR]) {
        if (node === ARBITRATOR) {
          must("node1", "pcs cluster start --all --wait=90");
          await settle("node1");
        }
        installOurs(node);
        must(node, "apt-get -qq -y purge '~c'");
      }
      must("node1", "pcs property set maintenance-mode=false");
      await settle("node1");
      lab("kill", "node2");
      await until("the idle node is fenced", () => fenced().length > 0, 90);
      must("node1", "timeout 60 crm_resource --wait");
    });
    ensure(hasVote("node1") && holder().join() === "node1", "node1 does not go on alone");
    return must(
      ARBITRATOR,
      "readlink /proc/$(systemctl show -P MainPID corosync-qnetd)/exe",
    ).trim();
  },
};
