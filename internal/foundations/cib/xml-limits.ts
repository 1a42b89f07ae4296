/** Each input is within the parser's limits. Their sum must be too, or no node could read the CIB again. */
import { ExitCode, Limits } from "../base/mod.ts";
import { Element } from "../xml/mod.ts";
import type { Editor } from "./editor.ts";
import type { CibFailure } from "./failure.ts";

/** For what the cluster itself adds: its own attributes, and the elements around a patch or an answer. */
const RESERVE = 64;
const MOST_LEVELS = Limits.xmlDepth - RESERVE;
const MOST_ATTRIBUTES = Limits.xmlAttributes - RESERVE;

const BEYOND: CibFailure = {
  code: ExitCode.DATAERR,
  message: `The CIB allows at most ${MOST_LEVELS} levels of elements and ${MOST_ATTRIBUTES} attributes on each element`,
  legacy: -22,
};

/** Looks only at what has grown. */
export function refuseBeyondXmlLimits(editor: Editor): CibFailure | null {
  for (const [element, was] of editor.written()) {
    const beyond =
      was === undefined
        ? exceeds(element, levelOf(element))
        : element.attributes.length > was.attributes.length && isTooWide(element);
    if (beyond) return BEYOND;
  }
  return null;
}

function levelOf({ parent }: Element): number {
  return parent === null ? 1 : levelOf(parent) + 1;
}

function isTooWide({ attributes }: Element): boolean {
  return attributes.length > 2 * MOST_ATTRIBUTES;
}

function exceeds(element: Element, level: number): boolean {
  if (level > MOST_LEVELS || isTooWide(element)) return true;
  return element.children.some((child) => child instanceof Element && exceeds(child, level + 1));
}
