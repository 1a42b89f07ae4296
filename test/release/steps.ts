/** The gate: what each release has to pass, within two hours on two cores. Each command runs in bash, from the top of the repository. */
import { existsSync } from "node:fs";
import { clusterOwner } from "../../internal/host/os/ownership.ts";
import { POSTGRESQL_VERSION } from "../harness/postgresql.ts";
import { unusable } from "../lab/harness/machines.ts";
import { RELEASES } from "../upgrade/packages.ts";

/** Gives null, or says what is missing. */
export type Need = () => string | null;

export interface Step {
  name: string;
  command: string;
  needs?: Need[];
  /** Data that are not in the repository. Without them the step is not run, and fails nothing. */
  outsideData?: Need;
}

const ORIGINALS =
  "pacemaker pacemaker-cli-utils corosync pcs crmsh resource-agents pacemaker-resource-agents fence-agents booth-pacemaker";

const shared: Need = () =>
  existsSync(process.env["MUSTER_SHARED"] ?? "")
    ? null
    : "MUSTER_SHARED must name the folder with the recordings of the originals";
const clusterUser: Need = () =>
  clusterOwner() === null ? "the user hacluster and the group haclient must exist" : null;
const postgresql: Need = () =>
  POSTGRESQL_VERSION >= 17
    ? null
    : "PostgreSQL 17 or later must be installed, or POSTGRESQL_BINDIR must name its programs";
export const programs = (...names: string[]): Need[] =>
  names.map((name) => () => (Bun.which(name) === null ? `${name} must be installed` : null));
export const libraries = (...names: string[]): Need[] =>
  names.map(
    (name) => () =>
      Bun.spawnSync(["/sbin/ldconfig", "-p"]).stdout.includes(name)
        ? null
        : `the library ${name} must be installed`,
  );

/** Each commit has seeds of its own, and a step that is repeated meets the same ones. */
export const FIRST_SEED = "$((16#$(git rev-parse HEAD | cut -c1-7)))";

/** The folder dist of a release, which is built at its first use. */
export const released = (version: string): string =>
  `$(dirname "$(bun -e 'console.log(await require("./test/upgrade/packages.ts").releasedPackage("${version}"))')")/..`;
const VERSIONS = [...RELEASES.keys()];
export const LAST_RELEASE = released(VERSIONS[0]!);
export const debIn = (dist: string): string =>
  `$(echo ${dist}/packages/muster_*_$(dpkg --print-architecture).deb)`;
export const LAST_DEB = debIn(LAST_RELEASE);
export const ORIGINALS_ROOT = `$(test/lab/machines/lab rootfs originals ${ORIGINALS})`;
/** The packages have their own folder, because `npm test` builds dist again while the machines run. */
export const PACKAGED = '"$STEP_FOLDER"/dist';
/** Without compression, because the machines install it many times. */
export const PACKAGE = '"$STEP_FOLDER"/muster.deb';

/** Comes before all other steps. */
export const BUILD: Step = {
  name: "build",
  command: `MUSTER_DIST=${PACKAGED} packaging/build --native
    plain=$(bun -e 'console.log(await require("./test/upgrade/packages.ts").unpacked(process.argv[1]))' ${PACKAGED}/packages/muster_*.deb)
    cp "$plain" ${PACKAGE}`,
  needs: programs("rpmbuild"),
};

/** Comes before the gate, so that no two of its queues build the same thing at once. The rotation builds what it needs. */
export const PREPARE: Step = {
  name: "roots-and-releases",
  command: `root=${ORIGINALS_ROOT}; for name in local reference remote; do test/lab/machines/lab rootfs $name; done
    ${VERSIONS.map((version) => `test -d ${released(version)}/packages`).join("\n")}`,
  needs: [unusable, ...programs("rpmbuild")],
};

/** Gives the tests all that they would otherwise skip. */
export const withOriginals = (name: string, command: string): Step => ({
  name,
  command: `MUSTER_DEBIAN_ROOT=${ORIGINALS_ROOT} MUSTER_RELEASED=${LAST_RELEASE}/muster MUSTER_RUNAWAY=1 \\
    MUSTER_CLI_FULL=1 ${command}`,
  needs: [
    unusable,
    clusterUser,
    postgresql,
    ...programs("chromium", "xmllint", "bzip2", "nft", "cc", "ping", "promtool", "pk12util"),
    ...libraries("liblzo2.so.2", "liblz4.so.1"),
  ],
});

const ON_THE_HOST: Step[] = [
  { name: "style", command: "npm run --silent check" },
  withOriginals("tests", "env -u MUSTER_SHARED npm test -- --own"),
  { ...withOriginals("recordings", "test/run --recorded"), outsideData: shared },
  {
    name: "older-rings",
    command: VERSIONS.slice(1)
      .map(
        (version) =>
          `MUSTER_RELEASED=${released(version)}/muster bun test ./test/ring/upgrade.test.ts`,
      )
      .join("\n"),
  },
  { name: "promises-of-additions", command: "bun test/upgrade/promises.ts" },
  ...VERSIONS.map((version) => ({
    name: `promises-${version}`,
    command: `OLD=${released(version)} BIN=dist test/upgrade/promises.sh`,
    needs: programs("python3", "curl"),
  })),
  { name: "fuzzing", command: `npm run --silent fuzz -- --seconds 120 --seed ${FIRST_SEED}` },
  {
    name: "simulation",
    command: `npm run --silent sim -- --all-modes --seeds 20 --from ${FIRST_SEED}`,
  },
];

export const inLab = (name: string, words: string): Step => ({
  name,
  command: `LAB_DEB=${PACKAGE} npm run --silent lab -- ${words}`,
  needs: [unusable],
});
export const onPlatform = (name: string, words = "", ...needs: Need[]): Step => ({
  name,
  command: `MUSTER_DIST=${PACKAGED} test/lab/platforms/${name} ${words}`,
  needs: [unusable, ...needs],
});

/** Each shipped example runs with its real application, and fails over. The lab's README says which step has which. */
const EXAMPLES: Step[] = [
  inLab("guides", "manual local three-nodes two-nodes"),
  inLab("init", "init local"),
  inLab("database", "database local database"),
  inLab("own-database", "own-application local database"),
  inLab("rolling", "rolling"),
];

/** These tests and applications keep both cores busy, and miss their timeouts beside the other steps. */
const HEAVY: Step[] = [
  withOriginals("long-tests", "env -u MUSTER_SHARED npm run --silent test:long"),
  inLab("galera-failover", "galera local power-loss"),
  inLab("openstack-failover", "openstack local power-loss"),
];

/** Those that share a root stay in one queue, since the first to need it builds it. */
const OF_PACKAGES: Step[] = [
  ...VERSIONS.map((version) => ({
    name: `upgrade-${version}`,
    command: `env -u LAB_DEB RELEASE=${version} NEW_DEB=${PACKAGE} npm run --silent lab -- upgrade local`,
    needs: [unusable],
  })),
  inLab("mixed-versions", `rolling upgrade ${LAST_DEB}`),
  {
    name: "packages",
    command: `RELEASED=${LAST_RELEASE}/packages bun test/lab/packages/packages.ts ${PACKAGED}/packages`,
    needs: [unusable],
  },
  {
    name: "install",
    command: `test/lab/packages/install.sh ${PACKAGED}/packages/muster{_*.deb,-[0-9]*.rpm}`,
    needs: [unusable],
  },
  inLab("takeover", "takeover"),
  onPlatform("debian-12"),
];

/** The rounds come one after the other. The queues of a round run beside each other, because steps on machines mostly wait. */
export const GATE: Step[][][] = [[ON_THE_HOST, EXAMPLES, OF_PACKAGES], [HEAVY]];
