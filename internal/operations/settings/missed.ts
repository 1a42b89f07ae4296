/** The nodes that this node's last `muster sync` of each service has not reached. Nothing else knows that while they are off. */

import { DiskError } from "../../foundations/ports/mod.ts";
import { disk } from "../../host/files/mod.ts";
import { Paths, textOrEmpty, underRoot } from "../../host/os/mod.ts";

type Missed = Record<string, string[]>;

const FILE = `${Paths.syncFolder}.json`;

function read(): Missed {
  return JSON.parse(textOrEmpty(underRoot(FILE)) || "{}");
}

/** With a full disk, the node is named only by the command, and by the comparison after its return. */
function store(before: Missed, after: Missed): Missed {
  const missed = Object.fromEntries(Object.entries(after).filter(([, nodes]) => nodes.length > 0));
  try {
    if (!Bun.deepEquals(before, missed)) disk.writeAtomic(underRoot(FILE), JSON.stringify(missed));
  } catch (error) {
    if (!(error instanceof DiskError)) throw error;
  }
  return missed;
}

export function noteMissed(service: string, nodes: string[]): void {
  store(read(), { ...read(), [service]: nodes });
}

/** A node that is online again is forgotten, because the check then compares its files. */
export function stillMissed(online: readonly string[]): Missed {
  const before = read();
  const away = Object.entries(before).map(([service, nodes]) => [
    service,
    nodes.filter((node) => !online.includes(node)),
  ]);
  return store(before, Object.fromEntries(away));
}
