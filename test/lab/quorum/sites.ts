/**
 * Two sites of two nodes and an arbitrator with Debian's booth, set up with pcs alone, and the commands
 * of pcs that work on all nodes. Arguments: see harness/checks.ts.
 */
import { ensure, runChecks } from "../harness/checks.ts";
import { install, lab, must, on, peek, seenTwice, until, witness } from "../harness/machines.ts";
import { withPackages } from "../harness/more-packages.ts";

const EAST = ["node1", "node2"];
const WEST = ["node3", "node4"];
const SITES = [...EAST, ...WEST];
const ARBITRATOR = "node5";
const SERVICE = "10.77.0.90";
const LIMIT_S = 180;

const holders = (): string[] =>
  SITES.filter((node) => peek(node, "net/fib_trie")?.includes(`${SERVICE}\n`));
const runsIn = (site: string[]): boolean => holders().some((node) => site.includes(node));

function says(node: string, line: string, wanted: RegExp): void {
  const said = must(node, line);
  ensure(wanted.test(said), `${node}# ${line}\n${said}`);
}

function makeClusters(): void {
  for (const [name, nodes] of Object.entries({ east: EAST, west: WEST })) {
    must(
      nodes[0]!,
      `pcs host auth ${SITES.join(" ")} -u hacluster -p lab &&
      pcs cluster setup ${name} ${nodes.join(" ")} --start --wait=${LIMIT_S} &&
      pcs stonith create fence fence_lab pcmk_host_list="${nodes.join(" ")}"`,
    );
  }
}

function setUpBooth(): void {
  for (const node of [...SITES, ARBITRATOR]) must(node, "systemctl disable booth.service");
  must(
    "node1",
    `pcs booth setup sites 10.77.0.81 10.77.0.82 arbitrators 10.77.0.15 &&
    pcs booth ticket add shop expire=30 acquire-after=10 timeout=2 retries=3 && pcs booth sync`,
  );
  must("node3", "pcs booth pull node1 && pcs booth sync");
  must(
    ARBITRATOR,
    "pcs host auth node1 -u hacluster -p lab && pcs booth pull node1 && pcs booth start && pcs booth enable",
  );
  for (const [node, address] of Object.entries({ node1: "10.77.0.81", node3: "10.77.0.82" })) {
    must(
      node,
      `pcs booth create ip ${address} &&
      pcs resource create web IPaddr2 ip=${SERVICE} cidr_netmask=24 --disabled &&
      pcs constraint ticket add shop web && pcs resource enable web && pcs status wait ${LIMIT_S}`,
    );
  }
}

/** A fence agent for disks that only notes how it was called. */
const FENCE_SCSI = `#!/bin/sh
input=$([ $# = 0 ] && cat)
case "$* $input" in
  *metadata*) echo '<resource-agent name="fence_scsi"><parameters><parameter name="devices">
    <content type="string"/></parameter><parameter name="plug"><content type="string"/></parameter></parameters>
    <actions><action name="on" on_target="1" automatic="1"/><action name="off"/><action name="monitor"/></actions>
    </resource-agent>' ;;
  *action=on*) echo $* $input >>/run/registered ;;
esac
`;

withPackages("booth", "booth-pacemaker");

await runChecks({ nodes: 5, bare: true, prepare: makeClusters }, [
  {
    name: "ticket-moves",
    async run() {
      setUpBooth();
      const modes = "stat -c '%a %U' /etc/booth/booth.conf /etc/booth/booth.key";
      for (const node of [...SITES, ARBITRATOR]) says(node, modes, /^644 root\n600 hacluster\n$/);
      ensure(lab("stop", ARBITRATOR).ok && lab("boot", ARBITRATOR).ok, "the reboot failed");
      says(ARBITRATOR, "systemctl is-active booth@booth", /^active/);
      witness(SITES, [SERVICE]);
      must("node1", "pcs booth ticket grant shop");
      await until("the service runs in the east", () => runsIn(EAST), LIMIT_S);
      says(ARBITRATOR, "pcs booth status", /TICKETS:.*leader: 10.77.0.81.*PEERS:.*DAEMON STATUS:/s);
      for (const near of EAST) for (const far of [...WEST, ARBITRATOR]) lab("block", near, far);
      const stoppedS = await until("the east stops", () => !runsIn(EAST), LIMIT_S);
      const pauseS = await until("the west starts", () => runsIn(WEST), LIMIT_S);
      for (const near of EAST) for (const far of [...WEST, ARBITRATOR]) lab("unblock", near, far);
      const learnt = (): boolean => /leader: 10.77.0.82/.test(on("node1", "pcs booth status").out);
      await until("the east knows who has the ticket", learnt, LIMIT_S, 2000);
      const twice = seenTwice(SITES);
      ensure(twice.length === 0 && !runsIn(EAST), `it ran twice: ${twice.join()}`);
      must("node1", "pcs booth restart");
      must("node3", "pcs booth ticket revoke shop");
      await until("the service stops", () => holders().length === 0, LIMIT_S);
      ensure(!on(ARBITRATOR, "pcs booth destroy").ok, "a booth that runs was destroyed");
      must(ARBITRATOR, "pcs booth stop && pcs booth disable && pcs booth destroy");
      says(ARBITRATOR, "ls -A /etc/booth", /^$/);
      return `stopped ${stoppedS.toFixed(0)} s after the cut, started ${pauseS.toFixed(0)} s later`;
    },
  },
  {
    name: "recovery-site",
    run() {
      must("node3", `pcs host auth ${EAST.join(" ")} -u hacluster -p lab`);
      must("node1", "pcs dr set-recovery-site node3");
      says(
        "node4",
        "pcs dr status",
        /Local cluster - Recovery.*west.*Remote cluster - Primary.*east/s,
      );
      must("node1", "pcs dr destroy");
    },
  },
  {
    name: "report",
    run: () =>
      says("node1", "pcs cluster report /tmp/r && tar -tf /tmp/r.tar.bz2", /r\/node2\/cib.xml/),
  },
  {
    name: "scsi-devices",
    run() {
      install(WEST, "/usr/sbin/fence_scsi", FENCE_SCSI);
      const settle = `pcs status wait ${LIMIT_S}`;
      must(
        "node3",
        `pcs stonith create disks fence_scsi devices=/dev/a pcmk_host_list="${WEST.join(" ")}" meta provides=unfencing &&
        pcs resource create db ocf:pacemaker:Dummy clone && ${settle}`,
      );
      const starts = `cibadmin -Q | grep 'operation="start"' | grep -o 'call-id="[0-9]*"' | sort`;
      const before = must("node3", starts);
      must("node3", `pcs stonith update-scsi-devices disks add /dev/b && ${settle}`);
      for (const node of WEST)
        says(
          node,
          "tail -1 /run/registered",
          new RegExp(`^--action=on --devices=/dev/b --plug=${node}\n$`),
        );
      ensure(must("node3", starts) === before, "something was restarted");
      says(
        "node4",
        "attrd_updater -Q -A -n '#digests-all' | cut -d' ' -f3 | xargs -n1 | sed s/value=// | while read -r v; do cibadmin -Q | grep digests-all | grep -cF $v; done",
        /^2\n2\n$/,
      );
    },
  },
  {
    name: "rename-and-restore",
    spoils: true,
    run() {
      const start = `pcs cluster start --all --wait=${LIMIT_S}`;
      must("node1", "pcs constraint location fence prefers node2=5 && pcs config backup /tmp/b");
      must("node1", "pcs cluster stop --all && pcs cluster rename north");
      must("node1", "pcs host auth second addr=node2 -u hacluster -p lab");
      must("node1", `pcs cluster node rename-corosync node2 second && ${start}`);
      must("node1", "pcs cluster node rename-cib node2 second");
      says("node2", "pcs status", /Cluster name: north.*Online: \[ node1 second \]/s);
      says("node2", "pcs property config cluster-name; pcs constraint", /=north.*'second'/s);
      ensure(!must("node2", "pcs status").includes("node2"), "the old name is still shown");
      must("node1", `pcs cluster stop --all && pcs config restore /tmp/b.tar.bz2 && ${start}`);
      says("node2", "pcs status", /Cluster name: east.*Online: \[ node1 node2 \]/s);
    },
  },
]);
