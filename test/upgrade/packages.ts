/** The two packages of an upgrade, built unless they are given. */
import { existsSync, mkdirSync, readdirSync } from "node:fs";
import { join } from "node:path";
import { $ } from "bun";
import { LAB_DIR } from "../lab/harness/machines.ts";

/** The commit of each release, the last one first. All that they stored must open in this version. */
export const RELEASES = new Map([
  ["0.7.0", "e49bf785"],
  ["0.6.0", "eaa0a10e"],
  ["0.5.0", "9a935c5e"],
  ["0.4.0", "16af2b6c"],
  ["0.3.0", "6d14b8a6"],
  ["0.2.0", "ca55268a"],
  ["0.1.0", "ece788b"],
]);
const ROOT = join(import.meta.dir, "../..");

function debIn(dist: string): string | undefined {
  const folder = join(dist, "packages");
  const names = existsSync(folder) ? readdirSync(folder) : [];
  const name = names.sort().findLast((each) => /^muster_.*\.deb$/.test(each));
  return name && join(folder, name);
}

/** Of the last release unless another is named. Built once, and kept beside the lab's roots. */
export async function releasedPackage(version?: string): Promise<string> {
  const known = [...RELEASES.keys()];
  const commit = RELEASES.get(version ?? known[0]!);
  if (commit === undefined) throw new Error(`${version} is no release: use ${known.join(" or ")}`);
  const folder = join(LAB_DIR, `release-${commit}`);
  const dist = join(folder, "dist");
  if (debIn(dist) === undefined) {
    mkdirSync(folder, { recursive: true });
    await $`git -C ${ROOT} archive ${commit} | tar -x -C ${folder}`;
    await $`npm run setup && MUSTER_DIST=${dist} npm run package -- --native`.cwd(folder).quiet();
  }
  return debIn(dist)!;
}

/** The same package without compression: it is unpacked many times. */
export async function unpacked(deb: string): Promise<string> {
  const tree = join(LAB_DIR, `unpacked-${Bun.hash(await Bun.file(deb).bytes())}`);
  if (!existsSync(`${tree}.deb`)) {
    await $`rm -rf ${tree} && dpkg-deb -R ${deb} ${tree} && dpkg-deb -Znone -b ${tree} ${tree}.new`.quiet();
    await $`mv ${tree}.new ${tree}.deb && rm -r ${tree}`;
  }
  return `${tree}.deb`;
}

export async function newPackage(): Promise<string> {
  const dist = join(ROOT, "dist/upgrade");
  await $`MUSTER_DIST=${dist} ${ROOT}/packaging/build --quick`.quiet();
  return debIn(dist)!;
}
