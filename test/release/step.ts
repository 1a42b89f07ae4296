/** What the steps of the release check are made of. Each command runs in bash, from the top of the repository. */
import { RELEASES } from "../upgrade/packages.ts";

/** Gives null, or says what is missing. */
export type Need = () => string | null;

export interface Step {
  name: string;
  command: string;
  env?: Record<string, string>;
  needs?: Need[];
  /** Data that are not in the repository. Without them the step is not run, and fails nothing. */
  outsideData?: Need;
  /** It keeps all cores busy, so the rotation runs nothing beside it. */
  alone?: boolean;
}

const ORIGINALS =
  "pacemaker pacemaker-cli-utils corosync pcs crmsh resource-agents pacemaker-resource-agents fence-agents booth-pacemaker";

/** Where the package libc6-arm64-cross has its files. */
export const ARM_LIBC = "/usr/aarch64-linux-gnu";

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
export const FIRST_SEED = "$FIRST_SEED";

export const withSeedsOf = (commit: string, step: Step): Step => ({
  ...step,
  env: { FIRST_SEED: `${Number.parseInt(commit.slice(0, 7), 16)}` },
});

/** The folder dist of a release, which is built at its first use. */
export const released = (version: string): string =>
  `$(dirname "$(bun -e 'console.log(await require("./test/upgrade/packages.ts").releasedPackage("${version}"))')")/..`;
export const VERSIONS = [...RELEASES.keys()];
export const LAST_RELEASE = released(VERSIONS[0]!);
export const debIn = (dist: string): string =>
  `$(echo ${dist}/packages/muster_*_$(dpkg --print-architecture).deb)`;
export const LAST_DEB = debIn(LAST_RELEASE);
export const ORIGINALS_ROOT = `$(test/lab/machines/lab rootfs originals ${ORIGINALS})`;
/** The packages have their own folder, because `npm test` builds dist again while the machines run. */
export const PACKAGED = '"$STEP_FOLDER"/dist';
/** Without compression, because the machines install it many times. */
export const PACKAGE = '"$STEP_FOLDER"/muster.deb';
