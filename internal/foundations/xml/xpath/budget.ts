import { Limits } from "../../base/mod.ts";
import type { Element } from "../tree.ts";

/** An expression that is too long or too much work. The message is for the user. */
export class XPathLimitError extends Error {
  override name = "XPathLimitError";
}

/** Characters that are compared or copied in the time of one step. */
const CHARACTERS_PER_STEP = 4;

/**
 * The work that one evaluation may do. It is counted in steps, not in time: every node evaluates
 * the XPath of a change, and all must refuse the same ones.
 */
export class Budget {
  readonly #root: Element;
  #spent = 0;
  #allowed: number = Limits.xpathSteps;
  #measured = false;

  constructor(root: Element) {
    this.#root = root;
  }

  lift(): void {
    this.#allowed = Number.POSITIVE_INFINITY;
  }

  spend(steps: number): void {
    this.#spent += steps;
    if (this.#spent > this.#allowed) this.#extend();
  }

  spendOnText(text: string): void {
    this.spend(Math.ceil(text.length / CHARACTERS_PER_STEP));
  }

  /** Large documents get more. They are measured late, so that ordinary queries never pay for it. */
  #extend(): void {
    if (!this.#measured) {
      this.#measured = true;
      for (const _ of this.#root.walk()) this.#allowed += Limits.xpathStepsPerElement;
    }
    if (this.#spent <= this.#allowed) return;
    throw new XPathLimitError(
      `XPath expression needs more than ${this.#allowed} steps: name the elements, and avoid '//' within predicates`,
    );
  }
}
