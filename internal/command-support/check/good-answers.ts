/** Remembers on this node which questions agents and fence devices have answered well, so that a change repeats only those that it alters. */
import { readFileSync } from "node:fs";
import { md5 } from "../../base/mod.ts";
import type { DeviceAnswer, NodePlan } from "../../check/mod.ts";
import { writeAtomic } from "../../host/files/mod.ts";
import { Paths, underRoot } from "../../host/os/mod.ts";
import type { WorkingSet } from "../../scheduler/mod.ts";
import { validate } from "./agents.ts";
import { askDevices } from "./devices.ts";
import { withFirstTimes } from "./first-refusals.ts";

const FILE = `${Paths.runFolder}/check-answers.json`;

/** By the digest of the question. A validation that has passed has no answers. */
type Known = Record<string, DeviceAnswer[]>;

export class GoodAnswers {
  readonly #online: string[];
  readonly #before: Known;
  readonly #now: Known = {};

  constructor({ nodes }: WorkingSet, reuses: boolean) {
    this.#online = nodes.filter(({ online }) => online).map(({ name }) => name);
    this.#before = reuses ? read() : {};
  }

  async validate(all: NodePlan["validations"], deadline: number): ReturnType<typeof validate> {
    const keyOf = ({ agent, parameters, inUse }: (typeof all)[number]): string =>
      md5(JSON.stringify([agent, parameters, inUse]));
    const outcome = await validate(
      all.filter((each) => !(keyOf(each) in this.#before)),
      deadline,
    );
    const { invalid, invalidInUse, unvalidated } = outcome;
    const open = [...unvalidated, ...[...invalid, ...invalidInUse].map(({ resource }) => resource)];
    for (const each of all) if (!open.includes(each.resources[0]!)) this.#now[keyOf(each)] = [];
    const running = all.flatMap(({ inUse, resources }) => (inUse ? resources : []));
    return { ...outcome, invalid: withFirstTimes(invalid, [...running, ...unvalidated]) };
  }

  async askDevices(all: NodePlan["devices"], deadline: number): Promise<DeviceAnswer[]> {
    // A node that has left or returned may have changed its power state.
    const keyOf = ({ device, targets }: (typeof all)[number]): string =>
      md5(JSON.stringify([device, targets.map((name) => [name, this.#online.includes(name)])]));
    const fresh = await askDevices(
      all.filter((each) => !(keyOf(each) in this.#before)),
      deadline,
    );
    return all.flatMap((each) => {
      const answers =
        this.#before[keyOf(each)] ?? fresh.filter(({ device }) => device === each.device.id);
      if (answers.every(({ answer }) => answer === "on" || answer === "answers"))
        this.#now[keyOf(each)] = answers;
      return answers;
    });
  }

  save(): void {
    try {
      writeAtomic(underRoot(FILE), JSON.stringify(this.#now));
    } catch {
      // The next check asks again.
    }
  }
}

function read(): Known {
  try {
    return JSON.parse(readFileSync(underRoot(FILE), "utf8"));
  } catch {
    return {};
  }
}
