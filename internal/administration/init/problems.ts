/** Everything that would keep the cluster from working, each with its fix. */

import { isBoardAgent } from "../../engine/fencer/mod.ts";
import { MOST_SKEW_MS, shell } from "../../foundations/base/mod.ts";
import type { Stage } from "./stage.ts";
import {
  devicesIn,
  type MachineReport,
  type Machines,
  type PortReport,
  type Wishes,
} from "./types.ts";

export type Problem = [what: string, fix: string];

export const WORKING_WATCHDOG =
  "Give the machine a watchdog that works, such as an i6300esb card in a KVM guest, or blacklist this one's driver so that softdog takes its place.";

/** Those that show without asking a machine. */
export function* wishProblems({ nodes, arbitrator, fencing }: Wishes): Generator<Problem> {
  const names = [...nodes, ...(arbitrator ? [arbitrator] : [])].map(({ name }) =>
    name.toLowerCase(),
  );
  if (nodes.length < 2)
    yield ["A cluster needs at least two nodes.", "Name all nodes, this one included."];
  if (new Set(names).size < names.length)
    yield ["A machine is named twice.", "Name each node once. The arbitrator must not be a node."];
  if (new Set(nodes.map(({ addresses }) => addresses.length || 1)).size > 1)
    yield [
      "The nodes have different numbers of addresses.",
      "Give each node one address in each network, in the same order.",
    ];
  if (arbitrator && nodes.length % 2 === 1)
    yield ["An odd number of nodes needs no arbitrator.", "Leave out --arbitrator."];
  if (fencing.kind === "watchdog" && nodes.length === 2 && !arbitrator)
    yield [
      "Two nodes cannot fence by watchdog alone: the loss of one would reset the other.",
      fencing.devices
        ? "Add --arbitrator HOST, or leave out --with-watchdog."
        : "Add --arbitrator HOST, --disk PATH or --fence 'AGENT NAME=VALUE...'. See 'muster help fencing'. If no service will have data, --stateless needs none of these; see 'muster help two-nodes'.",
    ];
  yield* deviceProblems(devicesIn(fencing));
}

/** A device that names no nodes is used for all. If it resets the wrong machine, a service runs twice. */
function* deviceProblems(devices: string[][]): Generator<Problem> {
  for (const [at, [agent = "", ...parameters]] of devices.entries()) {
    const has = (pattern: RegExp): boolean => parameters.some((word) => pattern.test(word));
    const servesAll = devices.length === 1 && !isBoardAgent(agent) && !has(/^(plug|port)=/);
    if (!servesAll && !has(/^pcmk_host_(list|map|check)=/))
      yield [
        `Fence device ${at + 1} (${agent}) does not say which nodes it fences, so it could reset the wrong one.`,
        "Add pcmk_host_list=NODE or pcmk_host_map=NODE:PLUG to its parameters.",
      ];
  }
}

/** `wishes` has the addresses filled in, as far as they were found. `earlierDisks` are those of an earlier run. */
export function* machineProblems(
  wishes: Wishes,
  machines: Machines,
  stage: Stage,
  own: MachineReport,
  earlierDisks: string[] = [],
): Generator<Problem> {
  yield* newNodeProblems(wishes, machines, stage, own, stage === "blank" ? [] : earlierDisks);
  const isHere = wishes.nodes.some(
    ({ addresses }) => addresses.length === 0 || own.addresses.includes(addresses[0]!),
  );
  if (!isHere) yield ["This machine is none of the nodes.", "Run the command on one of them."];
}

/** The same for machines that are to join this one. */
export function* newNodeProblems(
  wishes: Wishes,
  machines: Machines,
  stage: Stage,
  own: MachineReport,
  ownDisks: string[],
): Generator<Problem> {
  const { nodes, arbitrator } = wishes;
  const all = [...nodes, ...(arbitrator ? [arbitrator] : [])];
  for (const machine of all) {
    const { name, addresses } = machine;
    const report = machines.get(name);
    if (report === undefined) continue;
    const fix = `Write ${name}=ADDRESS with one of its addresses: ${report.addresses.join(", ")}.`;
    if (addresses.length === 0)
      yield [`The name ${name} leads to none of that machine's addresses.`, fix];
    for (const address of addresses.filter((each) => !report.addresses.includes(each)))
      yield [`${name} does not have the address ${address}.`, fix];
    const twin = all
      .slice(0, all.indexOf(machine))
      .find((other) => report.addresses.includes(other.addresses[0] ?? ""));
    if (twin)
      yield [
        `${twin.name} and ${name} are the same machine.`,
        "Correct /etc/hosts, the DNS or the addresses.",
      ];
    if (Math.abs(report.skewMs) > MOST_SKEW_MS)
      yield [
        `The clock of ${name} differs by ${Math.round(Math.abs(report.skewMs) / 1000)} s from this machine's.`,
        "Run 'timedatectl set-ntp true' on all machines, or install chrony.",
      ];
    if (machine === arbitrator) continue;
    if (report.version !== own.version)
      yield [
        `${name} has muster ${report.version}, and this machine has ${own.version}.`,
        "Install the same package on all nodes.",
      ];
    if (stage !== "foreign") yield* fencingProblems(wishes, name, report, ownDisks);
    else if (report.cluster !== null || report.hasStarted)
      yield [
        `${name} already belongs to ${report.cluster ? `the cluster '${report.cluster}'` : "a cluster"}.`,
        "An interrupted 'muster init' is finished by repeating it on the machine where it began. An existing cluster grows with 'muster node add'. To delete it for good, run 'pcs cluster destroy' there.",
      ];
  }
}

function* fencingProblems(
  { fencing, watchdog, provesWatchdogs }: Wishes,
  name: string,
  report: MachineReport,
  ownDisks: string[],
): Generator<Problem> {
  const needsWatchdog = fencing.kind === "watchdog" || fencing.kind === "disks";
  if (needsWatchdog && report.watchdogHolder && !report.hasStarted)
    yield [
      `The watchdog of ${name} is in use by ${report.watchdogHolder}, and only one program can have it.`,
      "Stop that program. For systemd, set RuntimeWatchdogSec=0 in /etc/systemd/system.conf or its drop-in, and run 'systemctl daemon-reexec'.",
    ];
  if (needsWatchdog && report.watchdogFlaw && !provesWatchdogs && !report.hasStarted)
    yield [
      report.watchdogFlaw === "failed"
        ? `The watchdog of ${name} did not reset that machine when it was tested.`
        : `${name} is a KVM guest of an older q35 type, whose built-in watchdog by default never resets it.`,
      `${WORKING_WATCHDOG} If you have repaired it, show that with 'sbd test-watchdog' there, which resets the machine.`,
    ];
  if (needsWatchdog && report.watchdog === "missing")
    yield [
      watchdog === null
        ? `${name} has no watchdog, and cannot load the kernel module softdog.`
        : `${name} has no watchdog at ${watchdog}.`,
      "Give the machine a watchdog, install the kernel's extra modules, or use a fence device, which 'muster init' takes as --fence.",
    ];
  for (const agent of report.missingAgents)
    yield [
      `${name} lacks the fence agent ${agent}.`,
      `Install it there. Its package is usually ${agent.replace("fence_", "fence-agents-").replaceAll("_", "-")}; on Ubuntu, fence-agents-base or fence-agents-extra.`,
    ];
  for (const [disk, state] of Object.entries(report.disks)) {
    if (state === "missing")
      yield [
        `${name} cannot read the disk ${disk}.`,
        "Attach it to every node, and name it by its path in /dev/disk/by-id.",
      ];
    else if (state === "used" || (state === "sbd" && !ownDisks.includes(disk)))
      yield [
        `On ${name}, the disk ${disk} holds ${state === "sbd" ? "another cluster's SBD mailboxes" : "data"}.`,
        `Name an empty disk. If nothing needs this one, erase it with '${shell`dd if=/dev/zero ${`of=${disk}`} bs=1M count=1 conv=fsync`}'.`,
      ];
  }
}

/** One problem for each closed port of each machine. */
export function portProblems({ nodes, arbitrator }: Wishes, closed: PortReport): Problem[] {
  const nameOf = (address: string): string =>
    [...nodes, arbitrator].find((each) => each?.addresses.includes(address))?.name ?? address;
  return [...Map.groupBy(closed, ({ to, port }) => `${to} ${port}`).values()].map((paths) => {
    const { protocol, port, to } = paths[0]!;
    return [
      `${protocol.toUpperCase()} port ${port} of ${nameOf(to)} (${to}) cannot be reached from ${paths.map(({ from }) => nameOf(from)).join(", ")}.`,
      `Open it there, as with 'ufw allow ${port}/${protocol}' or 'firewall-cmd --permanent --add-port=${port}/${protocol}; firewall-cmd --reload'.`,
    ];
  });
}
