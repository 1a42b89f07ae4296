/** What Debian's sbd and pcsd need to run in a container. */
import { must } from "../machines.ts";
import { WATCHDOG } from "./hardware.ts";

/**
 * The original only ends where it would reset the machine (-Z -Z), and leaves the FIFO's timeout
 * alone (-T). In that mode a mere warning of latency would end it too (-5 0).
 */
export const ORIGINAL_OPTIONS = "-T -Z -Z -5 0 ";
/** When it ends in the place of a reset, its unit has the lab cut the power. */
export const ORIGINAL_IN_A_CONTAINER = `
sed -i 's/^SBD_OPTS="/&${ORIGINAL_OPTIONS}/; $ a SBD_MOVE_TO_ROOT_CGROUP=no' /etc/default/sbd
mkdir -p /etc/systemd/system/sbd.service.d
cat >/etc/systemd/system/sbd.service.d/lab.conf <<'END'
[Service]
ExecStopPost=/bin/sh -c 'journalctl --sync; if journalctl -b -t sbd | grep -q "instead of panicking"; then echo reset >${WATCHDOG}; fi'
END
systemctl daemon-reload`;

/** On a busy host, the original's pcsd takes longer to start than the lab allows for a boot. */
export const PCSD_LATER = "systemctl -q disable pcsd pcsd-ruby || true";

/** The original's sbd wants the quorum device to decide within the watchdog's timeout. */
const ORIGINAL_DEVICE = "timeout=4000 sync_timeout=8000 model net algorithm=ffsplit host=node3";

/** Sets up a cluster with sbd and watchdogs, but does not start it. The arbitrator of a pair is node3. */
export function setUpOriginals(nodes: string[]): void {
  must("node1", `pcs cluster setup test ${nodes.join(" ")}`);
  if (nodes.length === 2) {
    // Debian's package has made its certificates already.
    must("node3", "pcs qdevice start net");
    must("node1", `pcs quorum device add ${ORIGINAL_DEVICE}`);
  }
  must(
    "node1",
    `pcs stonith sbd enable SBD_WATCHDOG_TIMEOUT=10 watchdog=${WATCHDOG} --no-watchdog-validation`,
  );
  for (const node of nodes) must(node, ORIGINAL_IN_A_CONTAINER);
}
