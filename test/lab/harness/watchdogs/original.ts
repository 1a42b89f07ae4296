/** What Debian's sbd and pcsd need to run in a container. */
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
