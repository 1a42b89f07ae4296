/** The cluster that `muster init` builds by default, with watchdogs that are not proven, and the ways to lose a node of it. */
import { lab, must, on, until } from "../machines.ts";
import { addHardware, disarm, setSwitch, WATCHDOG } from "../watchdogs/hardware.ts";
import { NODES } from "./site.ts";

const SHAPES = {
  three: "node1 node2 node3",
  pair: "node1 node2 --arbitrator node3",
  stateless: "node1 node2 node3 --stateless",
};
export type Shape = keyof typeof SHAPES;

export const membersOf = (shape: Shape): string[] => NODES.slice(0, shape === "pair" ? 2 : 3);

export async function initByWatchdog(shape: Shape): Promise<void> {
  await addHardware(membersOf(shape));
  must(
    "node1",
    `echo lab | muster init ${SHAPES[shape]} --yes --watchdog ${WATCHDOG} && pcs property set load-threshold=0%`,
  );
}

export function powerOff(node: string): void {
  lab("kill", node);
  disarm(node);
}

/** As a hypervisor does it. In a container that is only frozen, the kernel would still answer. */
export function pause(node: string): void {
  lab("cut", node, "0");
  lab("freeze", node);
  setSwitch(`${node}.paused`, true);
}

export function resume(node: string): void {
  setSwitch(`${node}.paused`, false);
  lab("heal", node, "0");
  lab("thaw", node);
}

type Act = (node: string) => unknown;
export type Loss = "power loss" | "freeze" | "cut";

export const LOSSES: Record<Loss, { cause: Act; repair: Act }> = {
  "power loss": { cause: powerOff, repair: (node) => lab("boot", node) },
  freeze: { cause: pause, repair: (node) => [powerOff(node), resume(node), lab("boot", node)] },
  cut: { cause: (node) => lab("cut", node), repair: (node) => lab("heal", node) },
};

/** Boots each node that is off or gets reset, until all are online and idle. */
export async function recover(nodes: string[]): Promise<void> {
  const idle = `crm_mon -1 | grep -q 'Online: . ${nodes.join(" ")} ]' && timeout 5 crm_resource --wait`;
  const isWell = (node: string): boolean => {
    if (!lab("leader", node).ok) lab("boot", node);
    return on(node, idle).ok;
  };
  await until(`${nodes} are online`, () => nodes.map(isWell).every(Boolean), 180, 2_000);
}
