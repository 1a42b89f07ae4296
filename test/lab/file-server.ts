/**
 * file-server.md with real DRBD on emulated machines, while an NFS client makes numbered, synced writes.
 * Usage: LAB_DEB=PACKAGE.deb KERNEL_DEB=linux-image-VERSION-amd64.deb bun test/lab/file-server.ts [STEP …]
 * A failure ends the run. With KEEP=1 the machines then stay up until the standard input ends.
 */
import { choose } from "./checks.ts";
import { LOG } from "./emulated/machines.ts";
import { followGuide, INSTALLATION } from "./file-server/guide.ts";
import { makeSite, type Site, startCluster } from "./file-server/site.ts";
import { bootAll, STEPS, settle } from "./file-server/steps.ts";
import { unusable } from "./machines.ts";

async function setUp(site: Site): Promise<void> {
  await startCluster(site);
  await followGuide(site);
  await settle(site);
}

const steps = choose(STEPS, process.argv.slice(2));
if (unusable() !== null) console.log(`SKIPPED: ${unusable()}`);
else {
  const site = await makeSite(INSTALLATION);
  for (const { name, run } of [{ name: "guide", run: setUp }, ...steps]) {
    try {
      await bootAll(site);
      await run(site);
      console.log(`ok      ${name}`);
    } catch (error) {
      console.log(`FAILED  ${name}: ${(error as Error).message}\n        log: ${LOG}`);
      process.exitCode = 1;
      if (process.env["KEEP"] !== undefined) await Bun.stdin.text();
      break;
    }
  }
}
// The machines end with this process.
process.exit();
