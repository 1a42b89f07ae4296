/**
 * When the process aborts, the runtime sends the reader to its own makers, who know nothing of
 * clusters. No code of ours runs by then, so its sentences are overwritten in the executable.
 */

const REPORT = "This text is the report for muster's maintainers;\na daemon's is in the journal.";

/** A text of the runtime by its first and last words, and ours, which must not be longer. */
const TEXTS = [
  {
    from: "Bun has crashed. This",
    to: "link below:",
    ours: `muster has crashed.\n${REPORT}`,
  },
  {
    from: "Bun has run out of memory.\n",
    to: "link below:",
    ours: `muster has run out of memory.\n${REPORT}`,
  },
  { from: "https://bun.report", to: ".report", ours: "encoded backtrace:" },
];

/** Changes `file` in place; throws where a new runtime has other words. */
export function rewordCrashTexts(file: Buffer): void {
  for (const { from, to, ours } of TEXTS) {
    if (!file.includes(from)) throw new Error(`the runtime no longer says "${from}"`);
    for (let at = file.indexOf(from); at >= 0; at = file.indexOf(from, at)) {
      const room = file.indexOf(to, at) + to.length - at;
      if (room < ours.length || room > 2 * ours.length)
        throw new Error(`the runtime's "${from}" has changed`);
      file.write(ours.padEnd(room), at, "latin1");
    }
  }
}
