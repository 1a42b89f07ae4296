/** Run by networks.test.ts in namespaces of its own. Changes a small network step by step, and prints the reports. */
import { printReport } from "../../../../internal/engine/health/mod.ts";
import { HealthWatcher } from "../../../../internal/host/health/mod.ts";

const { setUp, ip, peer, steps } = JSON.parse(process.argv[2]!);
const run = (line: string): unknown => Bun.spawnSync(["sh", "-ec", line], { stderr: "inherit" });
run(setUp);
let report = "";
const watcher = new HealthWatcher((_, { state, miss }) => {
  report = printReport({ state, miss });
});
watcher.set(1, { kind: "network", ip, nic: "", peers: [peer] });
for (const [line, awaited] of steps) {
  run(line);
  for (let tries = 0; tries < 200 && report !== awaited; tries++) await Bun.sleep(100);
  console.log(report);
}
watcher.close();
