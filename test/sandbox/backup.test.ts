/** What `pcs config backup` saves comes back as it was. */
import { expect, setDefaultTimeout, test } from "bun:test";
import { clusterOwner } from "../../internal/host/os/ownership.ts";
import { toolShell } from "../harness/tool-shell.ts";

setDefaultTimeout(300_000);

const hasBzip2 = Bun.which("bzip2") !== null;
if (!hasBzip2) console.log("backups are SKIPPED: bzip2 is not installed");
const canGive = process.getuid?.() === 0 && clusterOwner() !== null;
if (!canGive) console.log("owners of restored files are SKIPPED: needs root and hacluster");

const ON_A_NEW_MACHINE = `mkdir -p etc/{corosync,pacemaker} var/lib/{pcsd,pacemaker/cib}
  cp cib.xml var/lib/pacemaker/cib; touch etc/corosync/corosync.conf etc/pacemaker/authkey
  echo permissions >var/lib/pcsd/pcs_settings.conf
  pcs config backup saved; rm -r etc var; pcs config restore --local saved.tar.bz2`;

test.skipIf(!hasBzip2)("pcsd's permissions come back", () => {
  expect(toolShell(`${ON_A_NEW_MACHINE}; cat var/lib/pcsd/*`)).toBe("permissions\n");
});

test.skipIf(!hasBzip2 || !canGive)("hacluster can read the restored CIB and key", () => {
  const owners = "stat -c %U var/lib/pacemaker/cib/cib.xml etc/pacemaker/authkey";
  expect(toolShell(`${ON_A_NEW_MACHINE}; ${owners}`)).toBe("hacluster\nhacluster\n");
});

test.skipIf(!hasBzip2)(
  "no digest that a power cut left makes the restored CIB look damaged",
  () => {
    const said = toolShell(`${ON_A_NEW_MACHINE}; echo 0 >var/lib/pacemaker/cib/cib.xml.sig.next
    pcs config restore --local saved.tar.bz2; ls var/lib/pacemaker/cib`);
    expect(said).toBe("cib.xml\n");
  },
);

test.skipIf(!hasBzip2)("a corosync.conf that was closed to others stays closed", () => {
  const said = toolShell(`${ON_A_NEW_MACHINE}; mode() { stat -c %a etc/corosync/corosync.conf; }
    mode; chmod 600 etc/corosync/corosync.conf; pcs config restore --local saved.tar.bz2; mode`);
  expect(said).toBe("644\n600\n");
});

// A socket cannot be opened again; a file would begin anew.
test.skipIf(!hasBzip2)("standard input is read as it was handed over", () => {
  const said = toolShell(`${ON_A_NEW_MACHINE}; rm -r var; echo heading | cat - saved.tar.bz2 >input
    { read -r; pcs config restore --local; } <input; cat var/lib/pcsd/*`);
  expect(said).toBe("permissions\n");
});

test.skipIf(!hasBzip2).each(["cat", "gzip"])("a backup packed again by %s is restored", (pack) => {
  const said = toolShell(`${ON_A_NEW_MACHINE}; rm -r var
    bzip2 -dc saved.tar.bz2 | ${pack} | pcs config restore --local; cat var/lib/pcsd/*`);
  expect(said).toBe("permissions\n");
});

test.skipIf(!hasBzip2)("a blank machine gets the watchdog's settings, under its own name", () => {
  const said =
    toolShell(`mkdir -p etc/{corosync,default} var/lib/pacemaker/cib; cp cib.xml var/lib/pacemaker/cib
    echo "nodelist {
      node {
        name: $(uname -n)
        ring0_addr: 192.0.2.1
        nodeid: 1
      }
    }" >etc/corosync/corosync.conf
    printf 'SBD_WATCHDOG_DEV=/dev/watchdog1\\nSBD_OPTS="-n another"\\n' >etc/default/sbd
    pcs config backup saved; rm -r etc var; pcs config restore --local saved.tar.bz2
    grep -c -e /dev/watchdog1 -e "-n $(uname -n)" etc/default/sbd`);
  expect(said).toBe("2\n");
});
