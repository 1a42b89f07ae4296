/** What a release needs, the quickest first. Each command runs in bash, from the top of the repository. */
import { existsSync } from "node:fs";
import { unusable } from "../lab/machines.ts";
import { RELEASES } from "../upgrade/packages.ts";

export interface Step {
  name: string;
  command: string;
  /** Each gives null, or says what is missing. */
  needs?: (() => string | null)[];
}

const ORIGINALS =
  "pacemaker pacemaker-cli-utils corosync pcs crmsh resource-agents pacemaker-resource-agents fence-agents booth-pacemaker";

const path = (variable: string, what: string) => (): string | null =>
  existsSync(process.env[variable] ?? "") ? null : `${variable} must name ${what}`;
const shared = path("MUSTER_SHARED", "the folder with the recordings of the originals");
const onMachines = (name: string, words = name): Step => ({
  name,
  command: `npm run --silent lab -- ${words}`,
  needs: [unusable],
});
const program = (name: string) => (): string | null =>
  Bun.which(name) === null ? `${name} must be installed` : null;
/** The folder dist of a release, which is built at its first use. */
const released = (version: string): string =>
  `$(dirname "$(bun -e 'console.log(await require("./test/upgrade/packages.ts").releasedPackage("${version}"))')")/..`;
const LAST_RELEASE = released([...RELEASES.keys()][0]!);
/** What the tests skip unless they are given it: a Debian root with the originals, and the last release. */
const withOriginals = (name: string, command: string): Step => ({
  name,
  command: `root=$(test/lab/machines/lab rootfs originals ${ORIGINALS}); last=${LAST_RELEASE}
    MUSTER_DEBIAN_ROOT=$root MUSTER_RELEASED=$last/muster MUSTER_RUNAWAY=1 ${command}`,
  needs: [shared, unusable, ...["chromium", "xmllint", "bzip2", "nft", "cc"].map(program)],
});

export const STEPS: Step[] = [
  { name: "style", command: "npm run --silent check" },
  withOriginals("tests", "npm test"),
  withOriginals("long-tests", "npm run --silent test:long"),
  { name: "fuzzing", command: "npm run --silent fuzz -- --seconds 120" },
  { name: "simulation", command: "npm run --silent sim -- --all-modes --fresh 300" },
  { name: "forecast", command: "bun test/sim/forecast.ts" },
  { name: "planted-bugs", command: "bun test/sim/bugs.ts" },
  { name: "soak", command: "bun test/bench/soak.ts 15" },
  { name: "promises-of-additions", command: "bun test/upgrade/promises.ts" },
  ...[...RELEASES.keys()].flatMap((version): Step[] => [
    {
      name: `promises-${version}`,
      command: `OLD=${released(version)} BIN=dist test/upgrade/recorded-promises.sh`,
      needs: [shared],
    },
    {
      name: `upgrade-${version}`,
      command: `RELEASE=${version} npm run --silent lab -- upgrade local`,
      needs: [unusable],
    },
  ]),
  ...["init", "database", "rolling", "faults", "packages"].map((name) => onMachines(name)),
  onMachines("guides", "manual local three-nodes two-nodes"),
  {
    name: "platforms",
    command: `packaging/build --native; for each in debian-12 debian-11 units old-glibc; do test/lab/platforms/$each; done
      test/lab/platforms/package-managers ${LAST_RELEASE}/packages/muster-*.rpm`,
    needs: [unusable],
  },
];
