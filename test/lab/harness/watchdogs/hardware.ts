/** Shared disks and watchdogs for the lab's nodes; `hardware.py` makes them. */
import { existsSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { ensure } from "../checks.ts";
import { LAB, LAB_DIR, must } from "../machines.ts";

const FOLDER = join(LAB_DIR, "run", process.env["LAB_ID"]!, "fence");
export const DISKS = ["/srv/disk1", "/srv/disk2", "/srv/disk3"];
export const WATCHDOG = "/srv/watchdog";

let hardware: Bun.Subprocess | null = null;

/** Ends the process behind the disks and watchdogs. */
export function removeHardware(): void {
  hardware?.kill();
}

export async function addHardware(nodes: readonly string[]): Promise<void> {
  removeHardware();
  const words = [LAB, FOLDER, `${nodes.length}`, `${DISKS.length}`];
  const child = Bun.spawn(["python3", join(import.meta.dir, "hardware.py"), ...words], {
    env: process.env,
    stdio: ["pipe", "pipe", "inherit"],
  });
  hardware = child;
  ensure(!(await child.stdout.getReader().read()).done, "the disks could not be made");
  child.unref();
  for (const node of nodes) {
    // No program in a node may reach the host's own reset.
    must(node, "! test -w /proc/sysrq-trigger && ! ls /dev/watchdog*");
    for (const [at, disk] of DISKS.entries())
      must(node, `ln -s /lab/${node}.disk${at + 1} ${disk}`);
    must(node, `ln -s /lab/${node}.watchdog ${WATCHDOG}`);
  }
}

/** How a node reaches the first `count` disks: a number is the seconds that a request takes. */
export function setDisks(
  node: string,
  count: number,
  state: "" | "fails" | "hangs" | number,
): void {
  for (let disk = 1; disk <= count; disk++)
    writeFileSync(join(FOLDER, `${node}.disk${disk}.state`), `${state}`);
}

/** The nodes that their watchdogs have reset, in order. */
export function resets(): string[] {
  return readFileSync(join(FOLDER, "resets"), "utf8").match(/^\S+/gm) ?? [];
}

/** A machine without power has no watchdog that would reset it after its next boot. */
export function disarm(node: string): void {
  const watchdog = join(FOLDER, `${node}.watchdog`);
  if (existsSync(watchdog)) writeFileSync(watchdog, "V");
}

/** Turns one of the switches on or off that the head of hardware.py names. */
export function setSwitch(name: "boots" | `${string}.paused`, isOn: boolean): void {
  if (isOn) writeFileSync(join(FOLDER, name), "");
  else rmSync(join(FOLDER, name), { force: true });
}
