import { readlinkSync, writeFileSync } from "node:fs";
import type { Pill } from "../../engine/sbd/mod.ts";
import { panic } from "../daemon/mod.ts";
import { rootPrefix } from "../os/mod.ts";

const SYSRQ: Record<Pill, string> = { reset: "b", off: "o", crashdump: "c" };
/** The kernel gives its first PID namespace this fixed number. */
const MACHINE_PID_NAMESPACE = "pid:[4026531836]";
/** Powering off through sysrq returns before it is done. */
const SYSRQ_MS = 200;

/**
 * Takes the machine down at once, and returns only to say why it could not. sysrq comes first because
 * reboot(2) stops the watchdog and then waits for the disks. In a container it would hit the host.
 */
export async function resetMachine(action: Pill): Promise<string> {
  try {
    if (rootPrefix() === "" && readlinkSync("/proc/self/ns/pid") === MACHINE_PID_NAMESPACE) {
      writeFileSync("/proc/sysrq-trigger", SYSRQ[action]);
      await Bun.sleep(SYSRQ_MS);
    }
  } catch {
    // A kernel without sysrq still has reboot(2).
  }
  return panic(action === "off" ? "off" : "");
}
