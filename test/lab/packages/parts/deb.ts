/** Orders of installing and purging on Debian, with Debian's own packages of the originals. */
import { ensure } from "../../harness/checks.ts";
import { CLUSTER_FILES, type Order, type Root, type Step } from "./root.ts";

const ORIGINALS =
  "corosync pacemaker pacemaker-cli-utils pacemaker-common pacemaker-resource-agents pcs";
const SETTINGS = ["/etc/default/corosync", "/etc/default/pacemaker", "/etc/default/pcsd"];

function ensureDpkgInstalls(root: Root): void {
  const control = "Package: probe\nVersion: 1\nArchitecture: all\nMaintainer: -\nDescription: -\n";
  root.write("/tmp/probe/DEBIAN/control", control);
  root.must('dpkg-deb -b /tmp/probe; dpkg -i /tmp/probe.deb; test -z "$(dpkg --audit)"');
}

function ensureGone(root: Root): void {
  const left = [...CLUSTER_FILES, ...SETTINGS].filter((file) => root.has(file));
  ensure(left.length === 0, `left: ${left.join(" ")}`);
  const traces =
    root.run(`{ dpkg-divert --list; dpkg-statoverride --list; find /etc/systemd /etc/rc?.d -xtype l; } |
    grep -E 'muster|pacemaker|corosync(.service)?$|pcsd'`);
  ensure(!traces.ok, `left: ${traces.out}`);
  root.ensureUser();
}

function step(title: string, line: string, look = (root: Root) => root.ensureCluster()): Step {
  const run = (root: Root): void => {
    root.must(line);
    look(root);
    ensureDpkgInstalls(root);
  };
  return [title, run];
}

const install = (file: string): string =>
  `apt-get install --reinstall --allow-downgrades /tmp/${file}`;
const filesStay = (root: Root): void => root.ensureFiles();

const originals: Step = ["originals", (root) => root.configure(SETTINGS)];
const ours = step("ours", install("new.deb"));
const upgrade = step("upgrade", "dpkg -i --force-confold /tmp/new.deb");
const tidy = step(
  "purge of what was left",
  "apt-get purge '~c'; test -z \"$(dpkg -l | grep ^rc)\"",
);
const back = step(
  "originals",
  `apt-get remove muster; apt-get install ${ORIGINALS}; test ! -e /usr/sbin/muster
  test -z "$(dpkg --verify ${ORIGINALS} | grep -v -e ' /etc/' -e /usr/share/doc -e /usr/share/man)"`,
);
const NAMES = `${ORIGINALS} corosync-qdevice corosync-qnetd sbd`;
const oursWithNames = step("ours with the names", `${install("new.deb")} /tmp/names/*.deb`);
const names = step("the names", `apt-get install /tmp/names/*.deb; dpkg-query --status ${NAMES}`);
const ensureInstalled = step(
  "asking for the originals changes nothing",
  `dpkg -l >/tmp/before; apt-get install ${NAMES}; dpkg -l | diff /tmp/before -
  ! apt-get -s -o quiet=0 dist-upgrade | grep ^Remv`,
);
const fromRepository = step(
  "a name comes back from a repository",
  `cd /tmp/names; deb=$(echo sbd_*.deb)
  { dpkg-deb -f $deb; stat --printf 'Filename: ./%n\\nSize: %s\\n' $deb; echo "SHA256: $(sha256sum <$deb | cut -c-64)"; } >Packages
  echo 'deb [trusted=yes] file:/tmp/names ./' >/etc/apt/sources.list.d/names.list
  apt-get update -o Dir::Etc::SourceList=sources.list.d/names.list -o Dir::Etc::SourceParts=- --no-list-cleanup
  apt-get remove sbd; apt-get install sbd; dpkg-query -W sbd | grep +muster
  rm /etc/apt/sources.list.d/names.list`,
);
const purge = step("purge of ours", "apt-get purge muster");
const lastPurge = step("purge of ours (all gone)", "apt-get purge muster", ensureGone);

function order(name: string, base: string, ...steps: Step[]): Order {
  return { name, base, needs: ["new.deb"], steps };
}

const mainJob: Step = [
  "ours, and its demo as an ordinary user",
  (root) => {
    root.must(`${install("new.deb")}; runuser -u nobody -- muster demo; exit`);
    root.configure(SETTINGS);
  },
];

const oursAfterMask = step(
  "ours, after an original that masks its unit",
  `sed -i '1a deb-systemd-helper mask corosync.service' /var/lib/dpkg/info/corosync.postrm
  ${install("new.deb")}; test ! -L /etc/systemd/system/corosync.service`,
);

/** What packages ask of services is written down, and refused. */
function noteServiceRequests(root: Root): void {
  root.write("/usr/sbin/policy-rc.d", '#!/bin/sh\necho "$@" >>/tmp/requests\nexit 101\n');
  root.must("mkdir -p /run/systemd/system");
}

/** Pacemaker and Corosync seem to run, and what packages ask of systemd is written down. */
function pretendClusterRuns(root: Root): void {
  const script = `#!/bin/sh
case "$*" in is-active*pacemaker.service | is-active*corosync.service) exit 0 ;; is-active*) exit 3 ;; esac
echo "$@" >>/tmp/systemctl\n`;
  root.write("/usr/sbin/systemctl", script, 0o755);
  root.must("mkdir -p /run/systemd/system; touch /tmp/systemctl");
}

const NOT_STOPPED = "! grep -E 'stop.*(pacemaker|corosync).service' /tmp/systemctl";

const REMOTE_STARTED = "grep 'pacemaker_remote.service start' /tmp/requests";

export const DEB_ORDERS: Order[] = [
  order(
    "copies",
    "base",
    step(
      "ours, a dated copy and a backup of pcsd",
      `${install("new.deb")}; cd /etc/corosync; touch corosync.conf.20261201 corosync.conf.1798000000`,
      (root) => root.configure(),
    ),
    step(
      "purge leaves the copy",
      "apt-get purge muster",
      (root) => void root.must('test "$(ls /etc/corosync)" = corosync.conf.20261201'),
    ),
  ),
  order("masked", "reference", originals, oursAfterMask),
  order("bare", "base", mainJob, lastPurge),
  order("there-and-back", "reference", originals, ours, tidy, upgrade, back, purge),
  order("back-untidied", "reference", originals, ours, back, purge, ours, tidy, lastPurge),
  order(
    "names-there-and-back",
    "reference",
    originals,
    oursWithNames,
    ensureInstalled,
    back,
    purge,
  ),
  order(
    "names-later",
    "reference",
    originals,
    ours,
    ensureInstalled,
    names,
    fromRepository,
    upgrade,
    step("purge of the names", `apt-get purge ${NAMES} corosync-notifyd`),
    names,
    step("purge of all", "apt-get purge muster; apt-get purge '~c'", ensureGone),
  ),
  order(
    "names-purged",
    "reference",
    originals,
    oursWithNames,
    step("purge of three names", "apt-get purge corosync pacemaker-common pcs"),
    step("purge of all", "apt-get purge muster", ensureGone),
  ),
  order(
    "purge-in-one-go",
    "reference",
    originals,
    step("ours with --purge", `${install("new.deb")} --purge`),
    step(
      "originals with --purge",
      `apt-get install --purge ${ORIGINALS.replaceAll(/\S+/g, "$&/stable")}`,
    ),
  ),
  order(
    "purge-then-back",
    "reference",
    ["originals", (root) => root.configure()],
    step("ours by dpkg", "dpkg -i --auto-deconfigure /tmp/new.deb"),
    step("purge of ours", "apt-get purge muster", filesStay),
    step("originals", `apt-get install ${ORIGINALS}`),
  ),
  {
    ...order(
      "from-released",
      "reference",
      originals,
      step("released", install("old.deb")),
      upgrade,
      tidy,
      back,
    ),
    needs: ["new.deb", "old.deb"],
  },
  {
    ...order(
      "names-on-running-muster",
      "reference",
      originals,
      step("released", install("old.deb")),
      ["the cluster runs", pretendClusterRuns],
      oursWithNames,
      ["it was not stopped", (root) => root.must(NOT_STOPPED)],
    ),
    needs: ["new.deb", "old.deb"],
  },
  order(
    "names-on-running-pacemaker",
    "reference",
    originals,
    ["the cluster runs", pretendClusterRuns],
    [
      "ours with the names is refused",
      (root) =>
        root.must(`${install("new.deb")} /tmp/names/*.deb 2>&1 | tee /tmp/said
        grep -q 'pacemaker.service is running' /tmp/said; test ! -e /usr/sbin/muster`),
    ],
    step("nothing has changed", "apt-get check; test -x /usr/lib/pacemaker/pacemaker-execd"),
  ),
  order(
    "qnetd",
    "local",
    ["a qnetd", (root) => root.must("apt-get install corosync-qnetd")],
    step("ours", install("new.deb"), (root) => root.configure()),
    step("removal", "apt-get remove muster", filesStay),
    ours,
    lastPurge,
    ["the CA is there", (root) => root.must("test -s /etc/corosync/qnetd/nssdb/qnetd-cacert.crt")],
  ),
  order(
    "remote-node",
    "local",
    step("pacemaker-remote", "apt-get install pacemaker-remote", (root) =>
      root.configure([], ["pacemaker_remote"]),
    ),
    ["systemd seems to run", noteServiceRequests],
    ours,
    ["its daemon is started", (root) => root.must(`${REMOTE_STARTED}; rm /tmp/requests`)],
    tidy,
    upgrade,
    ["but not by an upgrade", (root) => root.must(`! ${REMOTE_STARTED}`)],
  ),
  order(
    "sbd",
    "reference",
    step("originals with sbd", "apt-get install sbd; systemctl enable sbd", (root) =>
      root.configure(["/etc/default/sbd"]),
    ),
    ours,
    tidy,
    [
      "still required",
      (root) => root.must("test -e /etc/systemd/system/corosync.service.requires/sbd.service"),
    ],
    [
      "the agent installs beside ours",
      (root) => root.must("apt-get install fence-agents-sbd && test -x /usr/sbin/muster"),
    ],
  ),
  order(
    "planted-link",
    "local",
    step("ours", install("new.deb"), (root) => root.configure()),
    [
      "a link for a folder",
      (root) => root.must("cd /var/lib/pacemaker; rmdir cores; ln -s /srv cores"),
    ],
    upgrade,
    ["its target is root's", (root) => root.must("test $(stat -c %U /srv) = root")],
  ),
];
