/**
 * What this node remembers from one check to the next: the questions that agents and fence devices have
 * answered well, which a change need not repeat, and the failed validations that a run has disproved.
 */
import { readFileSync } from "node:fs";
import type { WorkingSet } from "../../engine/scheduler/mod.ts";
import { md5 } from "../../foundations/base/mod.ts";
import { writeAtomic } from "../../host/files/mod.ts";
import { Paths, underRoot } from "../../host/os/mod.ts";
import {
  type DeviceAnswer,
  gist,
  type NodePlan,
  type NodeReport,
} from "../../reports/check/mod.ts";
import { validate } from "./agents.ts";
import { askDevices } from "./devices.ts";

const FILE = `${Paths.runFolder}/check-answers.json`;

interface Memory {
  /** By the digest of the question. A validation that has passed has no answers. */
  good: Record<string, DeviceAnswer[]>;
  /** `hasRun`: a later check has found the resource running here all the same. */
  refusals: { resource: string; gist: string; hasRun: boolean }[];
}

export class GoodAnswers {
  readonly #online: string[];
  readonly #running: string[];
  readonly #before: Memory;
  readonly #now: Memory = { good: {}, refusals: [] };

  constructor({ nodes, nodesByName }: WorkingSet, node: string, reuses: boolean) {
    this.#online = nodes.filter(({ online }) => online).map(({ name }) => name);
    this.#running = (nodesByName.get(node)?.active ?? []).flatMap(
      ({ xml, failed, startPending }) => (failed || startPending ? [] : xml.id),
    );
    this.#before = { ...read(), ...(!reuses && { good: {} }) };
  }

  async validate(all: NodePlan["validations"], deadline: number): ReturnType<typeof validate> {
    const keyOf = ({ agent, parameters, inUse }: (typeof all)[number]): string =>
      md5(JSON.stringify([agent, parameters, inUse]));
    const outcome = await validate(
      all.filter((each) => !(keyOf(each) in this.#before.good)),
      deadline,
    );
    const { invalid, invalidInUse, unvalidated } = outcome;
    const open = [...unvalidated, ...[...invalid, ...invalidInUse].map(({ resource }) => resource)];
    for (const each of all)
      if (!open.includes(each.resources[0]!)) this.#now.good[keyOf(each)] = [];
    return { ...outcome, invalid: this.#notDisproved(invalid, unvalidated) };
  }

  /** A refusal is forgotten when the validation passes while the resource is elsewhere. */
  #notDisproved(invalid: NodeReport["invalid"], unvalidated: string[]): NodeReport["invalid"] {
    const earlier = this.#before.refusals;
    const present = invalid.map(({ resource, reason }) => {
      const same = earlier.find(
        (each) => each.resource === resource && each.gist === gist(reason, ""),
      );
      return same ?? { resource, gist: gist(reason, ""), hasRun: false };
    });
    const undecided = earlier.flatMap((each) => {
      if (this.#running.includes(each.resource)) return { ...each, hasRun: true };
      return unvalidated.includes(each.resource) ? each : [];
    });
    this.#now.refusals = [...present, ...undecided];
    return invalid.filter((_, at) => !present[at]!.hasRun);
  }

  async askDevices(all: NodePlan["devices"], deadline: number): Promise<DeviceAnswer[]> {
    // A node that has left or returned may have changed its power state.
    const keyOf = ({ device, targets }: (typeof all)[number]): string =>
      md5(JSON.stringify([device, targets.map((name) => [name, this.#online.includes(name)])]));
    const fresh = await askDevices(
      all.filter((each) => !(keyOf(each) in this.#before.good)),
      deadline,
    );
    return all.flatMap((each) => {
      const answers =
        this.#before.good[keyOf(each)] ?? fresh.filter(({ device }) => device === each.device.id);
      if (answers.every(({ answer }) => answer === "on" || answer === "answers"))
        this.#now.good[keyOf(each)] = answers;
      return answers;
    });
  }

  /** For a costly question. `ask` gives the faults, or null if it has had no answer. */
  async faults<T>(question: string, ask: () => Promise<T[] | null>): Promise<T[]> {
    const found = question in this.#before.good ? [] : await ask();
    if (found?.length === 0) this.#now.good[question] = [];
    return found ?? [];
  }

  save(): void {
    try {
      writeAtomic(underRoot(FILE), JSON.stringify(this.#now));
    } catch {
      // The next check asks again.
    }
  }
}

function read(): Memory {
  const blank = { good: {}, refusals: [] };
  try {
    return { ...blank, ...JSON.parse(readFileSync(underRoot(FILE), "utf8")) };
  } catch {
    return blank;
  }
}
