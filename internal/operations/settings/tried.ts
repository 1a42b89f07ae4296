/**
 * Would a resource start on this node with today's settings? Equal files do not show that, because a node can lack a
 * module, a folder or a user that they need. Only a start or the program's own test does, and this remembers both.
 */
import { parseEvents } from "../../foundations/events/mod.ts";
import { DiskError } from "../../foundations/ports/mod.ts";
import { eventFile } from "../../host/daemon/mod.ts";
import { disk } from "../../host/files/mod.ts";
import { Paths, textOrEmpty, underRoot } from "../../host/os/mod.ts";
import {
  type Collected,
  fitnessOf,
  lastStarts,
  type Start,
  type Trials,
} from "../../reports/settings/mod.ts";

const FILE = `${Paths.syncFolder}-tried.json`;

export class Tried {
  readonly #node: string;
  #starts: Map<string, Start> | undefined;

  constructor(node: string) {
    this.#node = node;
  }

  /** `hasPassed` is the result of a test of these very files, if there is one. */
  judge(resource: string, found: Collected, hasPassed?: boolean): ReturnType<typeof fitnessOf> {
    const all: Record<string, Trials> = JSON.parse(textOrEmpty(underRoot(FILE)) || "{}");
    const before = all[resource] ?? {};
    const fitness = fitnessOf(found, before, this.#lastStarts().get(resource), hasPassed);
    try {
      if (!Bun.deepEquals(before, fitness.trials))
        disk.writeAtomic(underRoot(FILE), JSON.stringify({ ...all, [resource]: fitness.trials }));
    } catch (error) {
      // With a full disk, the node only counts as untried again.
      if (!(error instanceof DiskError)) throw error;
    }
    return fitness;
  }

  #lastStarts(): Map<string, Start> {
    const file = eventFile("muster-engine");
    const lines = (): string[] =>
      [`${file}.1`, file].flatMap((each) => textOrEmpty(each).split("\n"));
    this.#starts ??= lastStarts(
      parseEvents(lines().filter((line) => /"task":"start"|"phase":"failed"/.test(line))),
      this.#node,
    );
    return this.#starts;
  }
}
