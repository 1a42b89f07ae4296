import { existsSync, readFileSync } from "node:fs";
import { underRoot } from "./paths.ts";

/** Where Linux shows a hypervisor: in the flags of an x86 processor, under Xen, and in the firmware's tables on arm64. */
const SIGNS: readonly [path: string, pattern: RegExp][] = [
  ["/proc/cpuinfo", /^flags\s*:.* hypervisor\b/m],
  ["/sys/hypervisor/type", /./],
  ["/sys/class/dmi/id/sys_vendor", /^(QEMU|VMware|OpenStack)/],
];

/** False in a container, whose host may be a virtual machine, and in a sandbox. */
export function isVirtualMachine(): boolean {
  if (existsSync("/run/systemd/container")) return false;
  return SIGNS.some(([path, pattern]) => {
    const file = underRoot(path);
    return existsSync(file) && pattern.test(readFileSync(file, "utf8"));
  });
}
