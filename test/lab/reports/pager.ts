/**
 * Can the verdict and the alert be wired to a pager? Clients ask, a webhook listens, and the verdict is polled.
 *
 * Usage: pager.ts routine [MINUTES] [--busy] | faults [FAULT…] | all [MINUTES] [--busy]
 *   routine  planned work for 60 minutes, with --busy on busy cores: never critical, unknown in at most 1 of 100 answers, and no message
 *   faults   eleven faults: each is told once, and resolved within 90 s of its repair
 *   all      both, on one cluster
 */
import { availableParallelism, loadavg } from "node:os";
import { parseArgs } from "node:util";
import { choose, ensure } from "../harness/checks.ts";
import { nowS } from "../harness/web-service/site.ts";
import { FAULTS } from "./pager/faults.ts";
import { type Step, take } from "./pager/questions.ts";
import { Site } from "./pager/site.ts";
import { INIT, ROUTINE, SERVICES } from "./pager/work.ts";

const REST_S = 10;

const { values, positionals } = parseArgs({
  options: { busy: { type: "boolean" } },
  allowPositionals: true,
});
const [part = "all", ...words] = positionals;
ensure(["routine", "faults", "all"].includes(part), `'${part}' is not routine, faults or all`);
const minutes = part === "faults" ? 0 : Number(words[0] ?? 60);
ensure(minutes >= 0, `'${words[0]}' is no number of minutes`);
const faults = part === "routine" ? [] : choose(FAULTS, part === "faults" ? words : []);
const site = new Site(`pager-${part}`);

async function takeOrEnd(step: Step): Promise<void> {
  if (!(await take(site, step))) process.exit(1);
}

async function routine(): Promise<void> {
  const burners = Array.from({ length: values.busy ? availableParallelism() : 0 }, () =>
    Bun.spawn(["sh", "-c", "while kill -0 $PPID; do :; done"], { stderr: "ignore" }),
  );
  const sinceS = nowS();
  // Each kind of work is done at least once.
  for (let i = 0; i < ROUTINE.length || nowS() < sinceS + minutes * 60; i++) {
    await take(site, ROUTINE[i % ROUTINE.length]!);
    await Bun.sleep(REST_S * 1000);
  }
  for (const burner of burners) burner.kill();
  const answers = site.records.since("answers", sinceS);
  const count = (wanted: string): number =>
    answers.filter(({ verdict }) => verdict === wanted).length;
  const messages = site.records.since("messages", sinceS).length;
  const isCalm =
    count("critical") === 0 && count("unknown") <= answers.length / 100 && messages === 0;
  if (!isCalm) process.exitCode = 1;
  const counts = ["ok", "warning", "critical", "unknown"].map((each) => `${count(each)} ${each}`);
  const length = `${Math.round((nowS() - sinceS) / 60)} minutes at load ${loadavg()[2]!.toFixed(1)}`;
  console.log(
    `${isCalm ? "ok    " : "FAILED"}  routine, ${length}: ${counts.join(", ")}; ${messages} messages`,
  );
}

await site.open();
for (const step of [INIT, SERVICES]) await takeOrEnd(step);
if (part !== "faults") await routine();
for (const step of faults) await takeOrEnd(step);
// The simulated watchdogs end only with this process.
process.exit();
