/** Tells the DC to which tied set each action of a graph belongs: see `engine/controller/withhold.ts`. */

import type { Action } from "../model/action.ts";
import type { Resource } from "../model/resource.ts";
import type { WorkingSet } from "../model/working-set.ts";
import { concernsRemoteNode, namesOf, Ties } from "../ties.ts";
import type { GraphWriter } from "./writer.ts";

export class TiedSetWriter {
  readonly #ties: Ties;
  /** The sets that have actions, each with the resources that it follows. */
  readonly #follows = new Map<Resource[], Set<Resource>>();

  constructor(ws: WorkingSet) {
    this.#ties = new Ties(ws);
  }

  /** Writes the attributes of an open `<synapse>`. */
  markSynapse(writer: GraphWriter, action: Action): void {
    if (concernsRemoteNode(action)) writer.set("remote-node", "true");
    if (action.resource === null) return;
    const set = this.#ties.setOf(action.resource);
    writer.set("tied-set", set[0]!.id);
    const follows = this.#follows.get(set) ?? new Set();
    this.#follows.set(set, follows);
    for (const { first } of this.#ties.awaitedBy(action)) follows.add(first);
  }

  /** Comes after the last synapse. */
  writeSets(writer: GraphWriter): void {
    for (const [set, follows] of this.#follows) {
      writer.open("tied_set");
      writer.set("id", set[0]!.id);
      writer.set("members", set.flatMap(namesOf).join(" "));
      if (follows.size > 0) writer.set("follows", [...follows].flatMap(namesOf).join(" "));
      writer.close();
    }
  }
}
