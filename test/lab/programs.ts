/** The table of the lab's programs. `npm run lab`, the gate, the rotation and the list in README.md all come from it. */
import { existsSync } from "node:fs";
import { join } from "node:path";
import {
  ARM_LIBC,
  debIn,
  FIRST_SEED,
  LAST_DEB,
  LAST_RELEASE,
  libraries,
  type Need,
  ORIGINALS_ROOT,
  PACKAGE,
  PACKAGED,
  programs,
  released,
  type Step,
  VERSIONS,
} from "../release/step.ts";
import { unusable } from "./harness/machines.ts";
import { CLUSTERS } from "./together/clusters.ts";

/**
 * The queues of the gate. In `examples`, each shipped example fails over with its real application. The steps of
 * `packages` share their roots. Those of `heavy` keep both cores busy, and would miss their timeouts beside others.
 */
type Queue = "examples" | "packages" | "heavy";

/** One step of the release check. */
interface Run {
  /** By default, the program's name. */
  name?: string;
  /** What follows `npm run lab -- NAME`. */
  words?: string;
  /** More variables, as in `ENGINE=docker`. */
  given?: string;
  /** Replaces `npm run lab`, for a program that takes other packages than the one of this commit. */
  script?: (program: string) => string;
  /** Without it, the step belongs to the rotation. */
  gate?: Queue;
  alone?: boolean;
  needs?: Need[];
  /** The step is not run unless each of these variables names a file or folder. */
  outside?: string[];
}

interface Program {
  /** From this folder. */
  file: string;
  about: string;
  runs: Run[];
}

const LOCAL: Run = { words: "local" };
const ALONE: Run = { ...LOCAL, alone: true };
const EMULATED: Run = { outside: ["KERNEL_DEB"] };
const WITH_EXECUTABLE: Run = { given: `MUSTER_BIN=${PACKAGED}/muster` };
const WITH_ORIGINALS: Run = { given: `MUSTER_DEBIAN_ROOT=${ORIGINALS_ROOT}` };
const DEB_AND_RPM = `${PACKAGED}/packages/muster{_*.deb,-[0-9]*.rpm}`;
/** With the packages that have the originals' names. */
const ALL_DEBS = `$(echo ${PACKAGED}/packages/muster_*.deb; ls ${PACKAGED}/packages/*.deb | grep -v /muster_)`;
const earlier = (version: string): string => `EARLIER_DEB=${debIn(released(version))}`;
const onPlatform =
  (words = "") =>
  (program: string): string =>
    `MUSTER_DIST=${PACKAGED} ${program} ${words}`;

const armLibrary: Need = () =>
  existsSync(ARM_LIBC) ? null : "the package libc6-arm64-cross must be installed";

export const PROGRAMS: Program[] = [
  {
    file: "together/together.ts",
    about:
      "[everything together](together/README.md): all services on each cluster, under faults and commands that overlap, with six questions after each sequence; takes a cluster, not a stack",
    runs: [
      {
        words: `three,pair,devices,remotes --pairs 100 --seed ${FIRST_SEED} --minutes 18`,
        gate: "heavy",
      },
      { name: "together-planted", words: "three nothing --planted", alone: true },
      ...CLUSTERS.map(({ name }) => ({
        name: `together-${name}`,
        words: `${name} --each --pairs 100 --record --seed ${FIRST_SEED} --minutes 15`,
        alone: true,
      })),
    ],
  },
  {
    file: "administration/init.ts",
    about:
      "`muster init` and `muster example` on blank machines, also with a closed port, a wrong password and interruptions",
    runs: [{ words: "local", gate: "examples" }],
  },
  {
    file: "administration/daily.ts",
    about:
      "`muster restart` and `reload` of haproxy under load, also with broken settings; the restart of PostgreSQL; and the hurried administrator of `test/hurried` on the cluster of `muster init`",
    runs: [LOCAL],
  },
  {
    file: "administration/rolling.sh",
    about:
      "`muster rolling` with reboots and faults, restoring wiped nodes, an upgrade with failovers, and the guards of daily work",
    runs: [
      { gate: "examples" },
      { name: "mixed-versions", words: `upgrade ${LAST_DEB}`, gate: "packages" },
    ],
  },
  {
    file: "administration/manual.ts",
    about: "the commands of the guides that need machines, and the output that the guides show",
    runs: [{ name: "guides", words: "local three-nodes two-nodes", gate: "examples" }],
  },
  {
    file: "administration/short-form.ts",
    about:
      "a file with `services:` is applied, changed and pruned, and replaces the examples of 0.7.0 under a writing client",
    runs: [LOCAL],
  },
  {
    file: "reports/pager.ts",
    about:
      "the verdict and the alert during an hour of routine work, and in eleven faults; takes no stack",
    runs: [
      { name: "pager-busy", words: "routine 60 --busy", alone: true },
      { name: "pager-faults", words: "faults" },
    ],
  },
  {
    file: "reports/check.ts",
    about:
      "`muster check`: the guides' clusters, 25 reported mistakes, and eleven predicted failures beside the real ones",
    runs: [
      { words: "local mistakes failures pair guides size others" },
      { name: "check-of-originals", words: "reference pacemaker" },
    ],
  },
  {
    file: "reports/web.ts",
    about: "the page with PAM, and the metrics beside the exporter (`MUSTER_EXPORTER`)",
    runs: [{ words: "local", outside: ["MUSTER_EXPORTER"] }],
  },
  {
    file: "addresses/health.ts",
    about:
      "health checks and addresses that follow their network, judged by a client: a dead back end, a wrong URL, a slow start, reloads, a switch restart, busy cores, IPv6, and a network that the ring does not use",
    runs: [
      { words: "local ignores-its-stop wrong-url switch-restart ipv6" },
      {
        name: "more-health",
        words:
          "local reloads stacked-interface slow-start dead-back-end power-cut follow-check only-clients",
      },
      { name: "health-busy", words: "local busy-cores", alone: true },
    ],
  },
  {
    file: "addresses/health-control.ts",
    about:
      "haproxy, nginx, gunicorn, Redis and MariaDB under overload, slow requests, backups and a dead back end, with a health check and without one: no write is lost, no process is stopped, and an address moves at most once",
    runs: [LOCAL],
  },
  {
    file: "addresses/stateless.ts",
    about:
      "two machines without fencing beside two with keepalived: the outage of five faults, and that of the node's return",
    runs: [LOCAL],
  },
  {
    file: "addresses/early-address.ts",
    about:
      "an address that moves before the fencing, judged by clients and by the packets on their network: lost nodes, pauses, a hung ring, proxy ARP, IPv6, a wrong clock and the upgrade from 0.6.0",
    runs: [{ ...ALONE, given: earlier("0.6.0") }],
  },
  {
    file: "addresses/bonds.ts",
    about:
      "what `follow-network` reports of a VLAN on a bond, in an emulated machine; takes no stack",
    runs: [EMULATED],
  },
  {
    file: "applications/own-application.ts",
    about:
      "the guide of that name: data that would stay behind, MariaDB on a shared disk under a writing client, a Quadlet, a service without data, and a timer through ten moves and faults",
    runs: [
      { name: "own-database", words: "local database", gate: "examples" },
      { words: "local stays-behind no-data container timer" },
    ],
  },
  {
    file: "applications/applications.ts",
    about:
      "the guide own-application.md with Postfix and Dovecot, Samba and BIND under busy clients: a sync, a move, a power cut and a rolling upgrade; also broken files, a node that is off, who may sync, and Compose",
    runs: [LOCAL],
  },
  {
    file: "applications/own-storage.ts",
    about:
      "the uploads of own-application.md on NFS and on DRBD in emulated machines, through a move and a power cut; takes no stack",
    runs: [EMULATED],
  },
  {
    file: "applications/openstack.ts",
    about:
      "the OpenStack guide with Keystone, Cinder and a compute node, under a client that creates projects and volumes: eleven faults, and two of them also without `independent-recovery`",
    runs: [{ name: "openstack-failover", words: "local power-loss", gate: "heavy" }, ALONE],
  },
  {
    file: "applications/file-server.ts",
    about:
      "the guide for NFS on DRBD in emulated machines, under a writing client: standby, power-off and a cut replication, with `apply --prune`, `drill` and `rolling` in each state; takes no stack",
    runs: [EMULATED],
  },
  {
    file: "applications/real-services.ts",
    about:
      "PostgreSQL, Redis, MariaDB, RabbitMQ and HAProxy under nine faults: rows lost, seconds away",
    runs: [LOCAL],
  },
  {
    file: "databases/database.ts",
    about:
      "the database guide beside Patroni, under a writing client: five switches, crashes of a primary that then returns, and a pair that loses its standby",
    runs: [{ words: "local database", gate: "examples" }],
  },
  {
    file: "databases/database-faults.ts",
    about:
      "that database with pgbench, pgbouncer, an archive and a subscriber under seeded faults, on three nodes and on a pair, with no command typed; shutdowns of the whole pair; overload as a control; a planted loss",
    runs: [
      { words: "local faults control planted", alone: true },
      { name: "database-pair", words: "local pair" },
    ],
  },
  {
    file: "databases/database-life.ts",
    about:
      "an existing database, planned work, lag, a long copy, restores, a lost network with and without `follow-network`, an asynchronous pair, limits, tablespaces, a full disk, a major upgrade, and the change-over from PAF and from earlier releases",
    runs: [
      LOCAL,
      { name: "database-upgrade", words: "local upgrade", given: earlier(VERSIONS[0]!) },
      { name: "database-major", words: "local major-upgrade", outside: ["NEXT_POSTGRESQL"] },
    ],
  },
  {
    file: "databases/galera.ts",
    about:
      "the guide to Galera under a writing client: a server that is killed or hangs, a full copy after a power loss, and a power cut",
    runs: [{ name: "galera-failover", words: "local power-loss", gate: "heavy" }, ALONE],
  },
  {
    file: "databases/stock-databases.ts",
    about:
      "the distribution's `pgsql` and `mysql` on the cluster of `muster init`, under a writing client: a power loss, a short cut and a long one",
    runs: [LOCAL],
  },
  {
    file: "databases/redis.ts",
    about:
      "the guide to Redis and Valkey under a writing client: moves, a crash, and power cuts after which an old replica returns first",
    runs: [LOCAL],
  },
  {
    file: "fencing/softdog.ts",
    about:
      "the default fencing of `muster init` on three emulated machines with the kernel's `softdog`: a node that is cut off and cannot stop its service resets before that moves, and a test tells a watchdog that fires from one that does not; takes no stack",
    runs: [EMULATED],
  },
  {
    file: "fencing/watchdog-life.ts",
    about:
      "the cluster of `muster init` grows, shrinks, proves its watchdogs and is upgraded while its service runs; a paused node",
    runs: [
      { name: "growth", words: "local grow-and-shrink" },
      // The last release without leases.
      { name: "watchdog-upgrade", words: "local upgrade", given: earlier("0.4.0") },
    ],
  },
  {
    file: "fencing/sbd.ts",
    about: "SBD with shared disks that fail, hang or are slow, and its take-over",
    runs: [
      LOCAL,
      {
        name: "sbd-takeover",
        words: "reference our-disk take-over",
        given: `MUSTER_DEB=${PACKAGE}`,
      },
    ],
  },
  {
    file: "fencing/sbd-watchdog.ts",
    about:
      "SBD in two emulated machines (`harness/emulated/`) whose watchdog devices reset them; takes no stack",
    runs: [EMULATED],
  },
  {
    file: "quorum/two-nodes.ts",
    about: "the commands that stop, start, unblock and enlarge a cluster of two with fence devices",
    runs: [LOCAL],
  },
  {
    file: "quorum/quorum-device.ts",
    about:
      "a pair with an arbitrator, each ours or the original: faults, pcs commands, a take-over",
    runs: [LOCAL, { name: "quorum-device-takeover", words: "reference take-over" }],
  },
  {
    file: "quorum/sites.ts",
    about:
      "two sites with booth, one of them cut off; `pcs dr`, reports, renaming, restoring, SCSI devices",
    runs: [LOCAL],
  },
  {
    file: "ring/ring-live.ts",
    about: "live changes of a ring of Corosync and `dist/muster` under traffic; takes no stack",
    runs: [WITH_EXECUTABLE],
  },
  {
    file: "ring/libraries/tools.ts",
    about: "Corosync's own tools against both stacks",
    runs: [WITH_ORIGINALS],
  },
  {
    file: "ring/libraries/order.ts",
    about: "the order of messages through Corosync's libraries, in a mixed ring under faults",
    runs: [WITH_ORIGINALS],
  },
  {
    file: "ring/libraries/lifetime.ts",
    about: "the clients of those libraries when `/dev/shm` is full",
    runs: [WITH_ORIGINALS],
  },
  {
    file: "ring/libraries/gfs2.ts",
    about:
      "DLM, shared LVM and GFS2 in two emulated machines that lose nodes, also beside stock Corosync",
    runs: [EMULATED],
  },
  {
    file: "ring/ring.sh",
    about: "rings of Corosync and muster together, under loss, cuts and kills",
    runs: [WITH_EXECUTABLE],
  },
  {
    file: "ring/ring-changes.ts",
    about: "reloads, late addresses, malformed packets",
    runs: [LOCAL],
  },
  {
    file: "remotes/remotes.ts",
    about: "remote nodes under faults, ours and Pacemaker's",
    runs: [
      {
        // The run with the originals records what their tools print.
        script: (program) =>
          `export LAB_DEB=${PACKAGE}; ${program} reference tools; ${program} local`,
      },
    ],
  },
  {
    file: "remotes/bundles.ts",
    about: "containers of podman and docker under faults",
    runs: [
      { words: "containers" },
      { name: "bundles-docker", words: "docker", given: "ENGINE=docker" },
    ],
  },
  {
    file: "remotes/guests.ts",
    about: "a guest in an emulated machine of libvirt: live migration, and faults",
    runs: [{ words: "hypervisor" }],
  },
  {
    file: "remotes/remote-watchdog.ts",
    about: "a remote node with a real sbd and a watchdog, in an emulated machine",
    runs: [LOCAL],
  },
  {
    file: "remotes/many-remotes.ts",
    about: "a hundred remote nodes",
    runs: [LOCAL],
  },
  {
    file: "remotes/remote-upgrade.ts",
    about: "the upgrade of a cluster that has remote nodes",
    runs: [{ script: (program) => `LAB_DEB=${LAST_DEB} NEW_DEB=${PACKAGE} ${program} local` }],
  },
  {
    file: "access/rights.ts",
    about: "what a restricted user can do on a node",
    runs: [LOCAL],
  },
  {
    file: "access/pcsd.ts",
    about: "what pcsd does for whom",
    runs: [LOCAL],
  },
  {
    file: "access/refused.sh",
    about: "the requests that a node must refuse",
    runs: [{}],
  },
  {
    file: "stress/load.ts",
    about: "many slow stops, thousands of resources, a start after a power cut",
    runs: [ALONE],
  },
  {
    file: "stress/overload.ts",
    about:
      "ten minutes in which programs on the nodes take the processors, the disk and the memory: no reset, no move, and a prompt `muster status`; also the originals with sbd",
    runs: [ALONE],
  },
  {
    file: "stress/edges.ts",
    about:
      "stalled disks, a slow scheduler, restarts of systemd and D-Bus, an engine that stands still, rotated logs, init scripts, clocks, secrets, alerts",
    runs: [LOCAL],
  },
  {
    file: "stress/hammer.ts",
    about: "a node under load from clients of each kind",
    runs: [ALONE],
  },
  {
    file: "originals/agents.ts",
    about: "the built-in agents beside the originals",
    runs: [{ words: "reference" }],
  },
  {
    file: "originals/takeover.sh",
    about: "the package on top of an original cluster whose services run on",
    runs: [{ gate: "packages" }],
  },
  {
    file: "originals/crmsh.ts",
    about: "a session of crmsh, from `crm cluster init` to `crm history`",
    runs: [
      {
        script: (program) =>
          `env -u LAB_DEB ${program} reference; LAB_DEB=${ALL_DEBS} ${program} local; ${program} --table`,
      },
    ],
  },
  {
    file: "originals/ansible-role.sh",
    about: "the playbooks of Ansible's ha_cluster role, and what a second run changes",
    runs: [
      {
        script: (program) =>
          `LAB_DEB=${ALL_DEBS} ${program} local 3 "$ANSIBLE_ROLE" twice cluster_basic@all`,
        outside: ["ANSIBLE_ROLE"],
      },
    ],
  },
  {
    file: "originals/mixed.sh",
    about: "the original's `pcs` beside ours",
    runs: [{}],
  },
  {
    file: "packages/install.sh",
    about: "installing, using, removing and purging the packages in a bare root",
    runs: [{ gate: "packages", script: (program) => `${program} ${DEB_AND_RPM}` }],
  },
  {
    file: "packages/packages.ts",
    about: "orders of taking over, upgrading, going back and purging",
    runs: [
      {
        gate: "packages",
        script: (program) => `RELEASED=${LAST_RELEASE}/packages ${program} ${PACKAGED}/packages`,
      },
    ],
  },
  {
    file: "packages/lint.ts",
    about: "the packages under Debian's linters",
    runs: [{ script: (program) => `${program} ${DEB_AND_RPM}` }],
  },
  {
    file: "packages/processors.ts",
    about: "the executables on emulated x86-64-v2 and arm64",
    runs: [
      {
        script: (program) => `export MUSTER_DIST="$STEP_FOLDER"/both; packaging/build; ${program}`,
        needs: [...programs("qemu-x86_64-static", "qemu-aarch64-static"), armLibrary],
        outside: ["MUSTER_SHARED"],
      },
    ],
  },
  {
    file: "packages/bare.ts",
    about: "demo, tests and installation by npm, as an ordinary user in a bare root",
    runs: [{}],
  },
  {
    file: "../upgrade/upgrade.ts",
    about: "the upgrade of a running cluster from a release, and the way back",
    runs: VERSIONS.map(
      (version): Run => ({
        name: `upgrade-${version}`,
        gate: "packages",
        script: (program) =>
          `env -u LAB_DEB RELEASE=${version} NEW_DEB=${PACKAGE} ${program} local`,
      }),
    ),
  },
  {
    file: "platforms/debian-12",
    about:
      "on Debian 12, the take-over of Pacemaker 2.1 with pcs 0.11, a failover, and the way back",
    runs: [{ script: onPlatform(), gate: "packages" }],
  },
  {
    file: "platforms/debian-11",
    about: "on Debian 11, the install guide, up to its failover",
    runs: [{ script: onPlatform() }],
  },
  {
    file: "platforms/units",
    about: "crashes and restarts of the daemons under an older systemd",
    runs: [{ script: onPlatform() }],
  },
  {
    file: "platforms/package-managers",
    about: "signed repositories; installation, take-over, upgrade and removal with dnf and zypper",
    runs: [{ script: onPlatform(`${LAST_RELEASE}/packages/muster-[0-9]*.rpm`) }],
  },
  {
    file: "platforms/old-glibc",
    about: "a sandbox and the library server with glibc 2.28 and the system calls of Linux 4.18",
    runs: [
      {
        script: onPlatform(),
        needs: [...programs("micromamba", "nm"), ...libraries("libcpg.so.4")],
      },
    ],
  },
  {
    file: "platforms/selinux",
    about: "the policy module in two emulated machines that enforce Red Hat's policy",
    runs: [
      {
        script: onPlatform('"$SELINUX_POLICY" "$SELINUX_KERNEL_DEB"'),
        needs: programs("qemu-system-x86_64", "busybox"),
        outside: ["SELINUX_POLICY", "SELINUX_KERNEL_DEB"],
      },
    ],
  },
];

/** The name in `npm run lab`: the file without its subject and its ending. The platforms keep their folder. */
export const nameOf = ({ file }: Program): string =>
  file.replace(/^(\.\.\/\w+|(?!platforms)\w+)\/|\.(ts|sh)$/g, "");

const stepNameOf = (program: Program, run: Run): string =>
  run.name ?? nameOf(program).replace("platforms/", "").replace("/", "-");

function stepOf(program: Program, run: Run): Step {
  const { words = "", given, script, alone = false, needs = [], outside = [] } = run;
  const path = join("test/lab", program.file);
  const command =
    script?.(path.endsWith(".ts") ? `bun ${path}` : path) ??
    `LAB_DEB=${PACKAGE} npm run --silent lab -- ${nameOf(program)} ${words}`;
  const outsideData: Need = () => {
    const missing = outside.filter((name) => !existsSync(process.env[name] ?? ""));
    return missing.length === 0 ? null : `set ${missing.join(" and ")}; see test/lab/README.md`;
  };
  return {
    name: stepNameOf(program, run),
    command: given === undefined ? command : `export ${given}; ${command}`,
    needs: [unusable, ...needs],
    outsideData,
    alone,
  };
}

export function labSteps(queue: Queue | "rotation"): Step[] {
  return PROGRAMS.flatMap((program) =>
    program.runs
      .filter(({ gate = "rotation" }) => gate === queue)
      .map((run) => stepOf(program, run)),
  );
}

/** For README.md. The steps of the gate are in bold. */
export function programTable(): string {
  const rows = PROGRAMS.map((program) => {
    const steps = program.runs.map((run) =>
      run.gate ? `**${stepNameOf(program, run)}**` : stepNameOf(program, run),
    );
    return `| \`${program.file}\` | ${program.about} | ${steps.join(", ")} |\n`;
  });
  return `| program | what it tries | steps |\n|---|---|---|\n${rows.join("")}`;
}
