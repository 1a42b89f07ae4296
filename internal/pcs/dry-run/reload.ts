/** What a changed corosync.conf does to the quorum once the ring reads it. */
import { expectedVotesOf, parseConf, readConf } from "../../corosync-conf/mod.ts";
import type { Trial } from "./trial.ts";

export async function tryReload(trial: Trial): Promise<void> {
  const file = trial.files.findLast(({ path }) => path === trial.env.corosyncConf.path);
  if (file === undefined) return;
  const [before, after] = [votesIn(file.before), votesIn(file.after)];
  if (after === null || after.expected === before?.expected) return;
  await trial.happen((copy) => {
    // Nodes that are removed have stopped by now.
    copy.settle();
    copy.recount(after.expected, after.twoNode);
  });
}

function votesIn(text: string): { expected: number; twoNode: boolean } | null {
  const parsed = parseConf(text);
  const read = parsed.ok ? readConf(parsed.value) : parsed;
  if (!read.ok) return null;
  const { quorum, nodes } = read.value;
  return { expected: expectedVotesOf(quorum, nodes), twoNode: quorum.twoNode };
}
