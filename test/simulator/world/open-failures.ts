/** The failures of the first class that fresh seeds have found, and that nobody has mended yet. A release needs none. */
import { appendFileSync, readFileSync } from "node:fs";
import { join } from "node:path";

const FILE = join(import.meta.dir, "../open-failures.txt");

function openFailures(): string[] {
  return readFileSync(FILE, "utf8")
    .split("\n")
    .filter((line) => line !== "" && !line.startsWith("#"));
}

/** `command` repeats the failure. */
export function recordFailure(command: string): void {
  if (!openFailures().includes(command)) appendFileSync(FILE, `${command}\n`);
  console.log(`A FAILURE OF THE FIRST CLASS, now in test/simulator/open-failures.txt: ${command}`);
}
