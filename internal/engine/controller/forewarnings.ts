import { withoutInstance } from "../../foundations/base/mod.ts";
import { type Graph, type GraphAction, noticeOf } from "./graph.ts";

/**
 * The notifications that instances have had of an operation which has not begun yet. They leave no history, so
 * the decision after an abort plans them again. If that decision says the same, they are not repeated:
 * otherwise an agent that changes a node attribute whenever it hears of a promotion would prevent it for ever.
 */
export class Forewarnings {
  #given = new Map<string, GraphAction>();

  noteAcknowledged(action: GraphAction): void {
    if (isForewarning(action)) this.#given.set(wordsOf(action), action);
  }

  wasGiven(action: GraphAction): boolean {
    return this.#given.size > 0 && isForewarning(action) && this.#given.has(wordsOf(action));
  }

  /** A later attempt at this operation is announced anew. */
  noteBegun({ operation, resource }: GraphAction): void {
    if (resource === null) return;
    for (const [words, given] of this.#given) {
      const named = noticeOf(given, `${operation}_resource`).split(" ").map(withoutInstance);
      if (
        noticeOf(given, "operation") === operation &&
        named.includes(withoutInstance(resource.id))
      )
        this.#given.delete(words);
    }
  }

  /** Forgets those that the new decision has called off or changed. */
  keepPlanned({ actions }: Graph): void {
    const planned = actions.values().filter((action) => this.wasGiven(action));
    this.#given = new Map(planned.map((action) => [wordsOf(action), action]));
  }

  forget(): void {
    this.#given.clear();
  }
}

function isForewarning(action: GraphAction): boolean {
  return action.kind === "rsc_op" && noticeOf(action, "type") === "pre";
}

/** Who is told, and all that its agent gets to read. */
function wordsOf({ node, resource, parameters }: GraphAction): string {
  return JSON.stringify([node, resource?.id, parameters]);
}
