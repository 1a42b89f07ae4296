/** `bun test/simulator/programs/reports.ts HOURS [FIRST_SEED [MODE]]`: are the reports true? See test/simulator/README.md. */
import type { RunOptions } from "../world/mod.ts";
import { MISTAKES, measureReports, type Score } from "../world/reports/yardstick.ts";

/** Each mode's share of the hours. Those that simulate every packet are far slower. */
const MODES: Record<string, [number, Partial<RunOptions>]> = {
  plain: [0.4, {}],
  orders: [
    0.15,
    {
      kinds: [
        "orderly-stop",
        "standby",
        "cleanup",
        "configuration-change",
        "ban",
        "resource-disabled",
        "maintenance",
        "stop-all",
      ],
    },
  ],
  "power-check": [0.2, { powerCheck: true }],
  disks: [0.15, { disks: true }],
  qdevice: [0.09, { qdevice: true }],
  storm: [0.01, { storm: "model" }],
};

const [hours = "1", first = "1", only] = process.argv.slice(2);
const total = (scores: Score[], key: "hours" | "outages" | "incidents"): number =>
  scores.reduce((sum, score) => sum + score[key], 0);

function summary(scores: Score[]): string {
  const mistakes = scores.flatMap((score) => score.mistakes);
  const counts = MISTAKES.map(
    (kind) => `${kind} ${mistakes.filter((each) => each.kind === kind).length}`,
  );
  return `${total(scores, "hours").toFixed(1)} hours, ${total(scores, "outages")} outages, ${total(scores, "incidents")} incidents; ${counts.join(", ")}`;
}

const all: Score[] = [];
for (const [mode, [share, options]] of Object.entries(MODES)) {
  if (only !== undefined && only !== mode) continue;
  const scores: Score[] = [];
  for (let seed = Number(first); total(scores, "hours") <= share * Number(hours); seed++) {
    const { log, ...score } = measureReports({ seed, ...options });
    if (hours === "0") console.log(log.join("\n"));
    for (const { kind, text } of score.mistakes) console.log(`  ${mode} ${seed}, ${kind}: ${text}`);
    scores.push(score);
  }
  console.log(`${mode}: ${summary(scores)}`);
  all.push(...scores);
}
console.log(`all: ${summary(all)}`);
