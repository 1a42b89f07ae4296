/**
 * file-server.md with real DRBD on emulated machines, while an NFS client makes numbered, synced writes.
 * Usage: LAB_DEB=PACKAGE.deb KERNEL_DEB=linux-image-VERSION-amd64.deb bun test/lab/applications/file-server.ts [STEP …]
 * A failure ends the run. With KEEP=1 the machines then stay up until the standard input ends.
 */
import { choose } from "../harness/checks.ts";
import { unusable } from "../harness/machines.ts";
import { followGuide, INSTALLATION } from "./file-server/guide.ts";
import { makeSite, runSteps, type Site, startCluster } from "./file-server/site.ts";
import { bootAll, STEPS, settle } from "./file-server/steps.ts";

async function setUp(site: Site): Promise<void> {
  await startCluster(site);
  await followGuide(site);
  await settle(site);
}

const steps = choose(STEPS, process.argv.slice(2));
if (unusable() !== null) console.log(`SKIPPED: ${unusable()}`);
else
  await runSteps(await makeSite(INSTALLATION), [{ name: "guide", run: setUp }, ...steps], bootAll);
// The machines end with this process.
process.exit();
