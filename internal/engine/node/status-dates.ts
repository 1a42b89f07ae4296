import type { Instant } from "../../foundations/base/mod.ts";
import { historiesOf, transientPairsOf } from "../../foundations/cib/mod.ts";
import type { Element } from "../../foundations/xml/mod.ts";

/** Dates are whole seconds and take a moment to arrive: so much of a difference is none. */
const SAME_S = 2;
/** Notes beyond those in use before the unused ones are sorted out. */
const SPARE_NOTES = 1_024;

/** Elements whose date the scheduler counts from: its attribute, and the one that tells them apart. */
const DATED: Record<string, { date: string; by: string }> = {
  lrm_rsc_op: { date: "last-rc-change", by: "transition-magic" },
  lrm_resource: { date: "shutdown-lock", by: "id" },
  node_state: { date: "in_ccm", by: "id" },
};

/** A date, and what this node's clock would say in its place. */
interface Restated {
  element: Element;
  name: string;
  seconds: number;
}

/**
 * The status holds dates of every node's wall clock. The scheduler compares them with its own (has a
 * failure expired?) and with each other (what came after a migration?). So each node notes on its
 * monotonic clock when a date arrives, and as DC gives the scheduler all of them in one time. Dates from
 * before it joined have to be believed.
 */
export class StatusDates {
  #arrived = new Map<string, number>();
  #most = SPARE_NOTES;

  /** `change` tells of what happened just now, and `cib` has it already. */
  note(change: Element, cib: Element, monotonicMs: number): void {
    for (const key of keysIn(change))
      if (!this.#arrived.has(key)) this.#arrived.set(key, monotonicMs);
    if (this.#arrived.size <= this.#most) return;
    const used = new Set(keysIn(cib));
    this.#arrived = new Map([...this.#arrived].filter(([key]) => used.has(key)));
    this.#most = 2 * this.#arrived.size + SPARE_NOTES;
  }

  /** The CIB itself while the clocks agree, else a copy with the dates put right. */
  inOwnTime(cib: Element, now: Instant): Element {
    const isOff = ({ element, name, seconds }: Restated): boolean =>
      Math.abs(Number(element.get(name)) - seconds) > SAME_S;
    if (!this.#restate(cib, now).some(isOff)) return cib;
    const copy = cib.clone();
    for (const { element, name, seconds } of this.#restate(copy, now))
      element.set(name, String(seconds));
    return copy;
  }

  #restate(cib: Element, now: Instant): Restated[] {
    const states = cib.first("status")?.elements("node_state") ?? [];
    const compared = new Set(
      states
        .flatMap((state) => historiesOf(state))
        .filter(hasComparedDates)
        .map(({ id }) => id),
    );
    return states.flatMap((state) => {
      const histories = historiesOf(state).filter(({ id }) => compared.has(id));
      // Only the wait for a member's engine is counted from in_ccm.
      const dated = Number(state.get("crmd")) > 0 ? histories : [state, ...histories];
      return [
        ...dated.filter(isDated).map((element) => this.#ownDate(element, now)),
        ...histories.flatMap((history) => this.#operations(history, now)),
        ...histories.flatMap((history) => this.#lastFailures(state, history, now)),
      ];
    });
  }

  #ownDate(element: Element, now: Instant): Restated {
    const arrivedMs = this.#arrivedMs(element, now);
    // An operation is dated by its beginning.
    const tookMs = Number(element.get("exec-time")) || 0;
    const seconds = arrivedMs === null ? dateOf(element) : Math.floor((arrivedMs - tookMs) / 1000);
    return { element, name: DATED[element.name]!.date, seconds };
  }

  /** They keep their order: a failure that seemed older than the last success would be overlooked. */
  #operations(history: Element, now: Instant): Restated[] {
    const newestFirst = history
      .elements()
      .filter(isDated)
      .sort((a, b) => dateOf(b) - dateOf(a));
    const all = newestFirst.map((operation) => this.#ownDate(operation, now));
    for (const [at, older] of all.slice(1).entries()) {
      const { element, seconds } = all[at]!;
      const together = dateOf(older.element) === dateOf(element);
      older.seconds = together ? seconds : Math.min(older.seconds, seconds - 1);
    }
    return all;
  }

  /** A DC dates the node attribute when the failure arrives; those of other operations are older. */
  #lastFailures(state: Element, history: Element, now: Instant): Restated[] {
    const failure = history.elements().find(isFailure);
    const arrivedMs = failure === undefined ? null : this.#arrivedMs(failure, now);
    if (failure === undefined || arrivedMs === null) return [];
    const latest = Math.floor(arrivedMs / 1000);
    const prefix = `last-failure-${history.id}#`;
    const own = `${prefix}${failure.get("operation")}_${failure.get("interval")}`;
    return transientPairsOf(state)
      .filter((pair) => pair.get("name")?.startsWith(prefix))
      .filter((pair) => pair.get("name") === own || Number(pair.get("value")) > latest)
      .map((element) => ({ element, name: "value", seconds: latest }));
  }

  /** By the wall clock as it is set now. */
  #arrivedMs(element: Element, now: Instant): number | null {
    const noted = this.#arrived.get(keyOf(element));
    return noted === undefined ? null : now.wallMs - (now.monotonicMs - noted);
  }
}

function dateOf(element: Element): number {
  return Number(element.get(DATED[element.name]?.date ?? ""));
}

function isDated(element: Element): boolean {
  return dateOf(element) > 0;
}

function keyOf(element: Element): string {
  return `${element.get(DATED[element.name]?.by ?? "")} ${dateOf(element)}`;
}

function keysIn(tree: Element): string[] {
  return [...tree.walk()].filter(isDated).map(keyOf);
}

function isFailure(operation: Element): boolean {
  return operation.id.endsWith("_last_failure_0");
}

function hasComparedDates(history: Element): boolean {
  const counts = (operation: Element): boolean =>
    isFailure(operation) || operation.has("migrate_source");
  return isDated(history) || history.elements().some(counts);
}
