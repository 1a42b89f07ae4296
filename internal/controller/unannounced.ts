import { Ocf, withoutInstance } from "../base/mod.ts";
import { historiesOf, lastOperation, statesOf } from "../cib/mod.ts";
import type { Element } from "../xml/mod.ts";
import { type Graph, type GraphAction, noticeOf } from "./graph.ts";
import { showsRunning } from "./left-running.ts";

/** The demotion or the stop of an instance, of which the clone's other instances have yet to hear. */
export interface OwedNotice {
  task: "demote" | "stop";
  node: string;
  resource: string;
}

/**
 * A fencing erases its node's history, so no later decision would see that instances have ended there.
 * The scheduler gets each of them with its input until some transition notifies the clone: see
 * `scheduler/notify/unannounced.ts`.
 */
export class Unannounced {
  #owed: OwedNotice[] = [];

  get all(): OwedNotice[] {
    return this.#owed;
  }

  /** To be called while the CIB still has the node's history. */
  noteFenced(node: string, cib: Element): void {
    const added = noticesAtEnd(cib, node).filter((each) => !this.#owed.some(isSameAs(each)));
    this.#owed = [...this.#owed, ...added];
  }

  /** Forgets those for which the scheduler has planned no notification, such as all that are no clones. */
  keepPlanned({ actions }: Graph): void {
    this.#owed = this.#owed.filter((owed) => actions.values().some((each) => tells(each, owed)));
  }

  /** No abort stops the notifications that follow an operation, so the first of them stands for all. */
  noteBegun(action: GraphAction): void {
    this.#owed = this.#owed.filter((owed) => !tells(action, owed));
  }

  forget(): void {
    this.#owed = [];
  }
}

/** What the other instances have to hear if all that the node's history shows as running ends. */
function noticesAtEnd(cib: Element, node: string): OwedNotice[] {
  return statesOf(cib, node)
    .flatMap((state) => historiesOf(state).filter(showsRunning))
    .flatMap((history): OwedNotice[] => {
      const stop: OwedNotice = { task: "stop", node, resource: history.id };
      return showsPromoted(lastOperation(history)!) ? [{ ...stop, task: "demote" }, stop] : [stop];
    });
}

function isSameAs(one: OwedNotice): (other: OwedNotice) => boolean {
  return ({ task, node, resource }) =>
    task === one.task && node === one.node && resource === one.resource;
}

function tells(action: GraphAction, { task, node, resource }: OwedNotice): boolean {
  return (
    noticeOf(action, "type") === "post" &&
    noticeOf(action, "operation") === task &&
    withoutInstance(action.resource?.id ?? "") === withoutInstance(resource) &&
    noticeOf(action, `${task}_uname`).split(" ").includes(node)
  );
}

function showsPromoted(last: Element): boolean {
  const rc = Number(last.get("rc-code"));
  if (last.get("operation") === "demote") return rc !== Ocf.ok;
  return last.get("operation") === "promote" || rc === Ocf.promoted;
}
