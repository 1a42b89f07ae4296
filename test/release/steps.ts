/** The gate, which each release has to pass within two hours on two cores, and the rotation of the slower steps. */
import { existsSync } from "node:fs";
import { clusterOwner } from "../../internal/host/os/ownership.ts";
import { POSTGRESQL_VERSION } from "../harness/postgresql.ts";
import { unusable } from "../lab/harness/machines.ts";
import { labSteps } from "../lab/programs.ts";
import {
  FIRST_SEED,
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
} from "./step.ts";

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

/** Comes before all other steps. */
export const BUILD: Step = {
  name: "build",
  command: `MUSTER_DIST=${PACKAGED} packaging/build --native
    plain=$(bun -e 'console.log(await require("./test/upgrade/packages.ts").unpacked(process.argv[1]))' ${PACKAGED}/packages/muster_*.deb)
    cp "$plain" ${PACKAGE}`,
  needs: programs("rpmbuild"),
};

/** Comes before steps that run side by side, so that no two of them build the same thing at once. */
export const PREPARE: Step = {
  name: "roots-and-releases",
  command: `root=${ORIGINALS_ROOT}; for name in local reference remote; do test/lab/machines/lab rootfs $name; done
    ${VERSIONS.map((version) => `test -d ${released(version)}/packages`).join("\n")}`,
  needs: [unusable, ...programs("rpmbuild")],
};

/** Gives the tests all that they would otherwise skip. */
const withOriginals = (name: string, command: string): Step => ({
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
    command: `npm run --silent sim -- --all-modes --seeds 20 --rate --from ${FIRST_SEED}`,
  },
  { name: "open-failures", command: "! grep '^[^#]' test/simulator/open-failures.txt" },
];

const LONG_TESTS = withOriginals("long-tests", "env -u MUSTER_SHARED npm run --silent test:long");

/**
 * The rounds come one after the other. The queues of a round run beside each other, because steps on machines mostly wait.
 * The common test comes first, because its pairs are new with each commit, and so it is the likeliest to fail.
 */
export const GATE: Step[][][] = [
  [[...labSteps("heavy"), LONG_TESTS]],
  [ON_THE_HOST, labSteps("examples"), labSteps("packages")],
];

const SIMULATIONS: Step[] = [
  ...Object.entries({
    "long-simulation": "--all-modes --seeds 100",
    "watchdog-simulation": "--init --seeds 50",
  }).map(([name, words]) => ({
    name,
    command: `npm run --silent sim -- ${words} --rate --from ${FIRST_SEED}`,
  })),
  // On a slow machine, the sequences of a single cluster would outlast the limit of a step.
  ...["pair", "three", "remote"].flatMap((cluster) =>
    [1, 2, 3, 4].map((part) => ({
      name: `enumeration-${cluster}-${part}`,
      command: `bun test/simulator/programs/enumerate.ts --cluster ${cluster} --part ${part}/4`,
    })),
  ),
  {
    name: "database-simulation",
    command: `bun test/simulator/programs/enumerate.ts --hours 100 --from ${FIRST_SEED}`,
  },
  { name: "forecast", command: "bun test/simulator/programs/forecast.ts" },
  { name: "hurried-administrator", command: `bun test/hurried/sandbox.ts ${FIRST_SEED} 105` },
  { name: "planted-bugs", command: "bun test/simulator/programs/bugs.ts" },
];

export const ROTATION: Step[] = [
  ...labSteps("rotation"),
  ...SIMULATIONS,
  {
    name: "page-forms",
    command: "bun test/page/forms.ts",
    needs: programs("chromium", "unshare", "ip"),
  },
  withOriginals("drop-in", "bun test ./test/conformance/drop-in.test.ts"),
  { name: "soak", command: `MUSTER_DIST=${PACKAGED} bun test/bench/soak.ts` },
  { name: "ring-growth", command: `MUSTER_DIST=${PACKAGED} bun test/bench/ring-growth.ts` },
];
