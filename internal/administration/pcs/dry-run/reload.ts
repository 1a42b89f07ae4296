/** What a changed corosync.conf does to quorum and links once the ring reads it. */
import {
  expectedVotesOf,
  parseConf,
  readConfUnresolved,
} from "../../../foundations/corosync-conf/mod.ts";
import type { Trial } from "./trial.ts";

export async function tryReload(trial: Trial): Promise<void> {
  const file = trial.files.findLast(({ path }) => path === trial.env.corosyncConf.path);
  if (file === undefined) return;
  const [before, after] = [ringIn(file.before), ringIn(file.after)];
  if (before?.links.some((link) => after?.links.includes(link) === false)) {
    trial.unknowns.add(
      "Whether all nodes reach each other over the links that are left. If not, the cluster splits: see 'corosync-cfgtool -s' on each node.",
    );
  }
  if (after === null || after.expected === before?.expected) return;
  await trial.happen((copy) => {
    for (const name of before?.names ?? []) if (!after.names.includes(name)) copy.abandon(name);
    // Nodes that are removed have stopped by now.
    copy.settle();
    copy.changeDevice(before?.deviceVotes ?? 0, after.deviceVotes);
    copy.recount(after.expected, after.twoNode);
  });
}

interface Ring {
  expected: number;
  twoNode: boolean;
  deviceVotes: number;
  links: number[];
  names: string[];
}

function ringIn(text: string): Ring | null {
  const parsed = parseConf(text);
  const read = parsed.ok ? readConfUnresolved(parsed.value) : parsed;
  if (!read.ok) return null;
  const { quorum, nodes, links } = read.value;
  return {
    expected: expectedVotesOf(quorum, nodes),
    twoNode: quorum.twoNode,
    deviceVotes: quorum.device?.votes ?? 0,
    links: links.map(({ link }) => link),
    names: nodes.flatMap(({ name }) => name ?? []),
  };
}
