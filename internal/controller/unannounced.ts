import { withoutInstance } from "../base/mod.ts";
import { historiesOf, NOTICE_MARKS, statesOf } from "../cib/mod.ts";
import type { Element } from "../xml/mod.ts";
import { type Graph, type GraphAction, noticeOf } from "./graph.ts";
import { showsPromoted, showsRunning } from "./left-running.ts";

/** The demotion or the stop of an instance, of which the clone's other instances have yet to hear. */
export interface OwedNotice {
  task: "demote" | "stop";
  node: string;
  resource: string;
}

/**
 * A fencing erases its node's history, and a lost node that returns unfenced replaces it. No later decision would
 * see that instances have ended there. So the scheduler gets each of them with its input until some transition
 * notifies the clone: see `scheduler/notify/erased-instances.ts`.
 */
export class Unannounced {
  /** By task, node and resource. */
  #owed = new Map<string, OwedNotice>();

  get all(): OwedNotice[] {
    return [...this.#owed.values()];
  }

  /** To be called before the node's history is erased or replaced. The scheduler passes over what still runs then. */
  remember(node: string, cib: Element): void {
    for (const notice of statesOf(cib, node).flatMap(noticesAtEnd))
      this.#owed.set(JSON.stringify(notice), notice);
  }

  /** Forgets those for which the scheduler has planned no notification, such as all that are no clones. */
  keepPlanned({ actions }: Graph): void {
    if (this.#owed.size === 0) return;
    const notices = [...actions.values()].filter(({ operation }) => operation === "notify");
    for (const [key, owed] of this.#owed)
      if (!notices.some((action) => tells(action, owed))) this.#owed.delete(key);
  }

  /** No abort stops the notifications that follow an operation, so the first of them stands for all. */
  noteBegun(action: GraphAction): void {
    for (const [key, owed] of this.#owed) if (tells(action, owed)) this.#owed.delete(key);
  }

  forget(): void {
    this.#owed.clear();
  }
}

/** Adds an instance to one of the lists on a `node_state` of the scheduler's input. */
export function markInstance(state: Element, list: keyof typeof NOTICE_MARKS, id: string): void {
  state.set(NOTICE_MARKS[list], `${state.get(NOTICE_MARKS[list]) ?? ""} ${id}`.trim());
}

/** What the other instances have to hear if all that the node's history shows as running ends. */
function noticesAtEnd(state: Element): OwedNotice[] {
  return historiesOf(state)
    .filter(showsRunning)
    .flatMap((history): OwedNotice[] => {
      const stop: OwedNotice = {
        task: "stop",
        node: state.get("uname") ?? "",
        resource: history.id,
      };
      return showsPromoted(history) ? [{ ...stop, task: "demote" }, stop] : [stop];
    });
}

function tells(action: GraphAction, { task, node, resource }: OwedNotice): boolean {
  return (
    noticeOf(action, "type") === "post" &&
    noticeOf(action, "operation") === task &&
    withoutInstance(action.resource?.id ?? "") === withoutInstance(resource) &&
    noticeOf(action, `${task}_uname`).split(" ").includes(node)
  );
}
