import type { PcsEnvironment } from "./environment.ts";
import { formatList } from "./text.ts";

/**
 * What a command has changed so far. If it then fails or is interrupted, pcs lists these changes, so
 * that nobody takes the error to mean that nothing has happened.
 */
export class CompletedSteps {
  /** For each change, the nodes where it was made; none for a change of the whole cluster. */
  readonly #nodes = new Map<string, Set<string>>();
  readonly #sayOnInterrupt: PcsEnvironment["sayOnInterrupt"];
  #stopWatching: (() => void) | undefined;

  constructor(sayOnInterrupt: PcsEnvironment["sayOnInterrupt"]) {
    this.#sayOnInterrupt = sayOnInterrupt;
  }

  /** Records a change. `change` is a clause such as "the cluster was destroyed". */
  add(change: string, node?: string): void {
    const nodes = this.#nodes.get(change) ?? new Set();
    if (node !== undefined) nodes.add(node);
    this.#nodes.set(change, nodes);
    this.#watchInterrupt();
  }

  has(change: string): boolean {
    return this.#nodes.has(change);
  }

  /** Forgets a change that was taken back, or that a later step has made irrelevant. */
  remove(change: string): void {
    this.#nodes.delete(change);
    this.#watchInterrupt();
  }

  /** The warning that lists the changes; null when there are none. */
  summary(): string | null {
    if (this.#nodes.size === 0) return null;
    const lines = [...this.#nodes].map(
      ([change, nodes]) => `  * ${change}${nodes.size === 0 ? "" : ` on ${formatList(nodes)}`}`,
    );
    return ["Warning: The command did not finish, but these changes remain:", ...lines].join("\n");
  }

  /** The command has ended. */
  close(): void {
    this.#stopWatching?.();
  }

  #watchInterrupt(): void {
    this.close();
    const summary = this.summary();
    this.#stopWatching = summary === null ? undefined : this.#sayOnInterrupt?.(summary);
  }
}
