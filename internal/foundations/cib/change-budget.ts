import { Limits } from "../base/mod.ts";
import { Element, type Node } from "../xml/mod.ts";

export class ChangeLimitError extends Error {
  override name = "ChangeLimitError";
}

/** To copy a node of the input and judge it. */
const STEPS_PER_NODE = 150;
const STEPS_PER_LEVEL = 4;
const CHARACTERS_PER_STEP = 8;

/**
 * The work that a change may take before anybody knows whether it is allowed. Each part of its input
 * is looked for among its siblings, so the size of the input alone is no bound.
 */
export class ChangeBudget {
  #left: number = Limits.changeSteps;

  /** The ACLs look at each attribute together with the names and ids above it. */
  spendOnInput(node: Node, above = 0): void {
    this.#spend(STEPS_PER_NODE);
    if (!(node instanceof Element)) return;
    const width = node.attributes.length / 2;
    const labels = node.name.length + node.id.length + (node.get("path")?.length ?? 0);
    const way = above + STEPS_PER_LEVEL + width + labels / CHARACTERS_PER_STEP;
    this.#spend(way * (1 + width));
    for (const child of node.children) this.spendOnInput(child, way);
  }

  /** A look at an element and each of its children, so many times. */
  spendOnScan(element: Element, times = 1): void {
    this.#spend(
      times * element.children.reduce((sum, each) => sum + sizeOf(each), sizeOf(element)),
    );
  }

  /** Paid in full, whatever is found: the refusal must not tell of hidden values. */
  spendOnSearches(section: Element, times: number): void {
    for (const element of section.walk()) this.#spend(times * sizeOf(element));
  }

  #spend(steps: number): void {
    this.#left -= steps;
    if (this.#left >= 0) return;
    throw new ChangeLimitError(
      `The change needs more than ${Limits.changeSteps} steps: send it in smaller parts`,
    );
  }
}

function sizeOf(node: Node): number {
  return 1 + (node instanceof Element ? node.attributes.length / 8 : node.text.length);
}
