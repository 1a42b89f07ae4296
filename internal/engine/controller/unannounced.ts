import { isTrue, withoutInstance } from "../../foundations/base/mod.ts";
import { historiesOf, NOTICE_MARKS, statesOf } from "../../foundations/cib/mod.ts";
import type { Element } from "../../foundations/xml/mod.ts";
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
 * notifies the clone: see `engine/scheduler/notify/erased-instances.ts`.
 */
export class Unannounced {
  /** By task, node and resource. */
  #owed = new Map<string, OwedNotice>();

  get all(): OwedNotice[] {
    return [...this.#owed.values()];
  }

  /** To be called before the node's history is erased or replaced. The scheduler passes over what still runs then. */
  remember(node: string, cib: Element): void {
    for (const notice of statesOf(cib, node).flatMap(noticesAtEnd)) this.#owe(notice);
  }

  /** Forgets those for which the scheduler has planned no notification, such as all that are no clones. */
  keepPlanned({ actions }: Graph): void {
    if (this.#owed.size === 0) return;
    const notices = [...actions.values()].filter(({ operation }) => operation === "notify");
    for (const [key, owed] of this.#owed)
      if (!notices.some((action) => names(action, owed))) this.#owed.delete(key);
  }

  /**
   * The notifications that follow a clone's stops wait for all of them, which an abort can prevent. Once they
   * begin, nothing stops them, so the first stands for all.
   */
  noteBegun(action: GraphAction, { actions }: Graph): void {
    const { operation: task, node, resource, parameters } = action;
    // These come after the notifications, so no instance was left to be told. Later, the news would do harm.
    const isTooLate = (owed: OwedNotice): boolean =>
      (task === "start" || task === "promote") && isOfSameClone(action, owed);
    for (const [key, owed] of this.#owed)
      if (tells(action, owed) || isTooLate(owed)) this.#owed.delete(key);
    if ((task !== "stop" && task !== "demote") || !isTrue(parameters["CRM_meta_notify"])) return;
    const notice = { task, node: node ?? "", resource: resource?.id ?? "" } as const;
    if (actions.values().some((each) => tells(each, notice))) this.#owe(notice);
  }

  #owe(notice: OwedNotice): void {
    this.#owed.set(`${notice.task} ${notice.node} ${notice.resource}`, notice);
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

function tells(action: GraphAction, owed: OwedNotice): boolean {
  return noticeOf(action, "type") === "post" && names(action, owed);
}

function names(action: GraphAction, owed: OwedNotice): boolean {
  return (
    noticeOf(action, "operation") === owed.task &&
    isOfSameClone(action, owed) &&
    noticeOf(action, `${owed.task}_uname`).split(" ").includes(owed.node)
  );
}

function isOfSameClone({ resource }: GraphAction, owed: OwedNotice): boolean {
  return withoutInstance(resource?.id ?? "") === withoutInstance(owed.resource);
}
