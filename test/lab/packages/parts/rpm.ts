/**
 * The .rpm's scriptlets, run by rpm in a Debian root. A stand-in plays the originals: it owns their
 * units and settings, and disables the units when it is erased, as theirs do.
 */
import { ensure } from "../../harness/checks.ts";
import { type Order, type Root, type Step, UNITS } from "./root.ts";

const STAND_IN = `Name: pacemaker
Version: 3.0.0
Release: 1
Summary: stand-in
License: none
BuildArch: noarch
%description
%install
mkdir -p %{buildroot} && cd %{buildroot}
mkdir -p usr/sbin usr/lib/systemd/system etc/sysconfig etc/pam.d var/lib/pcsd var/lib/pacemaker/pengine
touch usr/sbin/pcs etc/pam.d/pcsd var/lib/pcsd/known-hosts var/lib/pcsd/pcsd.key
for unit in ${UNITS.join(" ")}; do
  printf '[Install]\\nWantedBy=multi-user.target\\n' >usr/lib/systemd/system/$unit.service
  touch etc/sysconfig/$unit
done
%pre
id hacluster || { groupadd -r haclient; useradd -r -g haclient hacluster; }
%preun
[ $1 != 0 ] || systemctl disable ${UNITS.join(" ")}
%files
/usr/sbin/pcs
/usr/lib/systemd/system/*
%dir %attr(750,hacluster,haclient) /var/lib/pacemaker/pengine
%config(noreplace) /etc/sysconfig/*
%config(noreplace) /etc/pam.d/pcsd
%ghost /var/lib/pcsd/*
`;
const STAND_IN_FILE = "/root/rpmbuild/RPMS/noarch/*.rpm";

/** Without dependencies, since rpm knows nothing of what dpkg installed. */
function rpm(root: Root, words: string): void {
  const out = root.must(`rpm --nodeps ${words}`);
  ensure(!out.includes("scriptlet failed"), out);
}

function step(title: string, ...commands: string[]): Step {
  const run = (root: Root): void => {
    for (const words of commands) rpm(root, words);
    root.ensureCluster();
  };
  return [title, run];
}

function first(title: string, file: string, prepare: string): Step {
  const run = (root: Root): void => {
    root.write("/tmp/stand-in.spec", STAND_IN);
    root.must(`apt-get install rpm; rpmbuild -bb /tmp/stand-in.spec; ${prepare}`);
    rpm(root, `-i ${file}`);
    if (file === "/tmp/new.rpm") root.must(`cd /etc/sysconfig; ls ${UNITS.join(" ")}`);
    root.configure(UNITS.map((unit) => `/etc/sysconfig/${unit}`));
    root.must("echo hacluster:right | chpasswd -c SHA512");
  };
  return [title, run];
}

/** Debian's files have SUSE's names already. */
const RED_HAT =
  "cd /etc/pam.d; cat common-{auth,account} >system-auth; rm other common-{auth,account}";

const login: Step = [
  "pcsd's password check",
  (root) => {
    root.must("! grep @include /etc/pam.d/pcsd");
    root.must("printf right | muster pam-check pcsd hacluster");
    root.must("! printf wrong | muster pam-check pcsd hacluster");
    root.write(
      "/etc/pam.d/locking",
      "auth required pam_faillock.so authfail\naccount required pam_faillock.so\naccount required pam_unix.so\n",
    );
    root.must(`mkdir -p /run/faillock; printf wrong | muster pam-check locking hacluster || true
      muster pam-check locking hacluster account </dev/null && faillock --user hacluster | grep ' V$'`);
  },
];
const upgrade = step("upgrade", "-U --replacepkgs --replacefiles /tmp/new.rpm");
const erase: Step = [
  "erase (the data stay)",
  (root) => {
    rpm(root, "-e muster");
    root.ensureFiles();
    root.must("! find /etc/systemd /var/lib /usr/share | grep -E 'muster|(corosync|pcsd).service'");
  },
];

export const RPM_ORDERS: Order[] = [
  {
    name: "rpm-there-and-back",
    base: "local",
    needs: ["new.rpm"],
    steps: [
      first("originals, SUSE's PAM", STAND_IN_FILE, "true"),
      // Without dnf, only a name package erases the original in the same transaction.
      step("ours", "-U /tmp/new.rpm /tmp/names/pacemaker-[0-9]*.rpm", "-e pacemaker"),
      upgrade,
      login,
      // In the order of `dnf swap`.
      step("originals", `-i --replacefiles ${STAND_IN_FILE}`, "-e muster"),
    ],
  },
  {
    name: "rpm-names",
    base: "local",
    needs: ["new.rpm"],
    steps: [
      first("originals", STAND_IN_FILE, "true"),
      step("ours with the names", "-U /tmp/new.rpm /tmp/names/*.rpm"),
      upgrade,
      ["rpm knows the names", (root) => root.must("rpm -q pacemaker corosync pcs")],
      ["no conflict", (root) => root.must("! rpm -V --nofiles muster pcs | grep -i conflict")],
      ["the schemas", (root) => root.must("test -s /usr/share/pacemaker/pacemaker-4.0.rng")],
      step(
        "originals",
        `-U --oldpackage --replacefiles ${STAND_IN_FILE}`,
        "-e muster $(rpm -q --whatrequires muster)",
      ),
    ],
  },
  {
    name: "rpm-alone",
    base: "local",
    needs: ["new.rpm"],
    steps: [first("ours, Red Hat's PAM", "/tmp/new.rpm", RED_HAT), login, erase],
  },
  {
    name: "rpm-from-released",
    base: "local",
    needs: ["new.rpm", "old.rpm"],
    steps: [first("released, Red Hat's PAM", "/tmp/old.rpm", RED_HAT), upgrade, login],
  },
];
