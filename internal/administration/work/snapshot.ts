import { unpackStatus, type WorkingSet } from "../../engine/scheduler/mod.ts";
import type { LocalTime } from "../../foundations/base/mod.ts";
import type { Element } from "../../foundations/xml/mod.ts";
import { type PartitionVotes, primitivesMeant } from "../../reports/forecast/mod.ts";
import {
  type Facts,
  type Finding,
  factsOf,
  isEquipment,
  isOnlineAndManaged,
} from "../../reports/status/mod.ts";

/** The cluster as one node sees it at one moment. */
export interface Snapshot {
  cib: Element;
  working: WorkingSet;
  facts: Facts;
  votes: PartitionVotes | null;
  time: LocalTime;
  /** The DC has nothing left to do. */
  idle: boolean;
  /** The findings of `muster check`, if one was run. */
  checked?: Finding[] | undefined;
}

/** The snapshot that a CIB alone gives, without the ring and the check. */
export function snapshotOf(cib: Element, time: LocalTime, seenFrom = ""): Snapshot {
  const working = unpackStatus(cib, time);
  return { cib, working, facts: factsOf(working, seenFrom), votes: null, time, idle: true };
}

export function isUp({ nodes }: Facts, node: string): boolean {
  return nodes.some((each) => each.name === node && isOnlineAndManaged(each));
}

export function isInStandby({ nodes }: Facts, node: string): boolean {
  return nodes.some(({ name, standby }) => name === node && standby);
}

/**
 * The ids of the primitives that run, without fence devices and without the resources or tags
 * `except`.
 */
export function runningIn({ facts, working }: Snapshot, except: readonly string[] = []): string[] {
  const spared = primitivesMeant(working, except).map(({ xml }) => xml.id);
  return facts.resources.flatMap(({ id, agent, instances }) =>
    isEquipment(agent) || spared.includes(id) || instances.length === 0 ? [] : id,
  );
}

/** The first name in `--allow-down` that is no resource or tag, as an error; null if all are. */
export function unknownAmong(expendable: readonly string[], { cib }: Snapshot): string | null {
  const unknown = expendable.find((id) => id !== "" && cib.byId(id) === null);
  return unknown === undefined ? null : `--allow-down names '${unknown}', which is no resource`;
}
