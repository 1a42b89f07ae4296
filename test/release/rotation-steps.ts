/** The slow steps, which take turns: every other program of the lab, the long simulations and the soak. */
import { existsSync } from "node:fs";
import {
  debIn,
  FIRST_SEED,
  inLab,
  LAST_DEB,
  LAST_RELEASE,
  libraries,
  type Need,
  ORIGINALS_ROOT,
  onPlatform,
  PACKAGE,
  PACKAGED,
  programs,
  released,
  type Step,
  withOriginals,
} from "./steps.ts";

/** With the packages that have the originals' names. */
const ALL_DEBS = `$(echo ${PACKAGED}/packages/muster_*.deb; ls ${PACKAGED}/packages/*.deb | grep -v /muster_)`;

/** The same step with more variables. */
const given = (variables: string, step: Step): Step => ({
  ...step,
  command: `export ${variables}; ${step.command}`,
});
/** The same step, which is not run unless each variable names a file or folder. */
function fromOutside(step: Step, ...variables: string[]): Step {
  const outsideData: Need = () => {
    const missing = variables.filter((name) => !existsSync(process.env[name] ?? ""));
    return missing.length === 0 ? null : `set ${missing.join(" and ")}; see test/lab/README.md`;
  };
  return { ...step, outsideData };
}
const ours = (name: string): Step => inLab(name, `${name} local`);
const byItself = (name: string, command: string): Step => ({ ...inLab(name, ""), command });
const emulated = (program: string): Step =>
  fromOutside(inLab(program.replace("/", "-"), program), "KERNEL_DEB");

const JOURNEYS = ["three", "pair"].flatMap((shape) => [
  inLab(`journey-${shape}`, `journey ${shape}`),
  inLab(`journey-${shape}-shuffled`, `journey ${shape} --from 0.4.0 --seed ${FIRST_SEED}`),
]);

const SIMULATIONS: Step[] = [
  ...Object.entries({
    "long-simulation": "--all-modes --seeds 100",
    "client-simulation": "--clients --seeds 50",
    "watchdog-simulation": "--init --seeds 50",
  }).map(([name, words]) => ({
    name,
    command: `npm run --silent sim -- ${words} --from ${FIRST_SEED}`,
  })),
  { name: "forecast", command: "bun test/simulator/programs/forecast.ts" },
  { name: "hurried-administrator", command: `bun test/hurried/sandbox.ts ${FIRST_SEED} 105` },
  { name: "planted-bugs", command: "bun test/simulator/programs/bugs.ts" },
];

const OF_CLUSTERS: Step[] = [
  inLab("growth", "watchdog-life local grow-and-shrink"),
  inLab("health", "health local ignores-its-stop wrong-url switch-restart ipv6"),
  inLab(
    "more-health",
    "health local reloads stacked-interface slow-start dead-back-end power-cut follow-check",
  ),
  // The last release without leases.
  given(
    `EARLIER_DEB=${debIn(released("0.4.0"))}`,
    inLab("watchdog-upgrade", "watchdog-life local upgrade"),
  ),
  given(`EARLIER_DEB=${debIn(released("0.6.0"))}`, ours("early-address")),
  given(`EARLIER_DEB=${LAST_DEB}`, inLab("database-upgrade", "database-life local upgrade")),
  inLab("database-faults", "database-faults local faults control planted"),
  inLab("database-pair", "database-faults local pair"),
  fromOutside(inLab("database-major", "database-life local major-upgrade"), "NEXT_POSTGRESQL"),
  ...["applications", "availability", "daily", "database-life", "galera", "openstack"].map(ours),
  inLab("own-application", "own-application local stays-behind no-data container timer"),
  ...["mixed", "refused"].map((name) => inLab(name, name)),
  inLab("check", "check local mistakes failures pair guides size others"),
  ...["sbd", "quorum-device", "sites", "moments", "commands", "edges", "signals"].map(ours),
  ...["rights", "pcsd", "outages", "ring-changes", "real-services", "stock-databases"].map(ours),
  given(`MUSTER_DEB=${PACKAGE}`, inLab("sbd-takeover", "sbd reference our-disk take-over")),
  inLab("quorum-device-takeover", "quorum-device reference take-over"),
  inLab("check-of-originals", "check reference pacemaker"),
  fromOutside(ours("web"), "MUSTER_EXPORTER"),
];

const OF_OTHER_NODES: Step[] = [
  // The run with the originals records what their tools print.
  inLab("remotes-of-originals", "remotes reference tools"),
  ...["remotes", "many-remotes", "remote-watchdog"].map(ours),
  inLab("bundles", "bundles containers"),
  given("ENGINE=docker", inLab("bundles-docker", "bundles docker")),
  inLab("guests", "guests hypervisor"),
  byItself(
    "remote-upgrade",
    `LAB_DEB=${LAST_DEB} NEW_DEB=${PACKAGE} npm run --silent lab -- remote-upgrade local`,
  ),
];

const BESIDE_ORIGINALS: Step[] = [
  withOriginals("drop-in", "bun test ./test/conformance/drop-in.test.ts"),
  inLab("agents", "agents reference"),
  ...["ring", "ring-live"].map((name) => given(`MUSTER_BIN=${PACKAGED}/muster`, inLab(name, name))),
  ...["tools", "order", "lifetime"].map((name) =>
    given(`MUSTER_DEBIAN_ROOT=${ORIGINALS_ROOT}`, inLab(`libraries-${name}`, `libraries/${name}`)),
  ),
  byItself(
    "crmsh",
    `env -u LAB_DEB bun test/lab/originals/crmsh.ts reference
    LAB_DEB=${ALL_DEBS} bun test/lab/originals/crmsh.ts local; bun test/lab/originals/crmsh.ts --table`,
  ),
  fromOutside(
    byItself(
      "ansible-role",
      `LAB_DEB=${ALL_DEBS} test/lab/originals/ansible-role.sh local 3 "$ANSIBLE_ROLE" twice cluster_basic@all`,
    ),
    "ANSIBLE_ROLE",
  ),
];

const OF_PACKAGES: Step[] = [
  byItself("lint", `bun test/lab/packages/lint.ts ${PACKAGED}/packages/muster{_*.deb,-[0-9]*.rpm}`),
  inLab("bare", "bare"),
  {
    name: "page-forms",
    command: "bun test/page/forms.ts",
    needs: programs("chromium", "unshare", "ip"),
  },
  ...["debian-11", "units"].map((name) => onPlatform(name)),
  onPlatform("old-glibc", "", ...programs("micromamba", "nm"), ...libraries("libcpg.so.4")),
  onPlatform("package-managers", `${LAST_RELEASE}/packages/muster-[0-9]*.rpm`),
];

const UNDER_LOAD_OR_EMULATED: Step[] = [
  { name: "soak", command: `MUSTER_DIST=${PACKAGED} bun test/bench/soak.ts` },
  inLab("pager-busy", "pager routine 60 --busy"),
  inLab("health-control", "health-control local"),
  inLab("health-busy", "health local busy-cores"),
  ...["two-nodes", "stateless", "load", "hammer"].map(ours),
  ...["softdog", "sbd-watchdog", "bonds", "file-server", "own-storage", "libraries/gfs2"].map(
    emulated,
  ),
  fromOutside(
    {
      name: "processors",
      command:
        'export MUSTER_DIST="$STEP_FOLDER"/both; packaging/build; bun test/lab/packages/processors.ts',
      needs: programs("qemu-x86_64-static", "qemu-aarch64-static"),
    },
    "MUSTER_SHARED",
  ),
  fromOutside(
    onPlatform(
      "selinux",
      '"$SELINUX_POLICY" "$SELINUX_KERNEL_DEB"',
      ...programs("qemu-system-x86_64", "busybox"),
    ),
    "SELINUX_POLICY",
    "SELINUX_KERNEL_DEB",
  ),
];

/** They run one at a time, since many of them judge times or keep the cores busy. */
export const ROTATION: Step[] = [
  ...JOURNEYS,
  ...OF_CLUSTERS,
  ...SIMULATIONS,
  ...OF_PACKAGES,
  ...OF_OTHER_NODES,
  ...BESIDE_ORIGINALS,
  ...UNDER_LOAD_OR_EMULATED,
];
