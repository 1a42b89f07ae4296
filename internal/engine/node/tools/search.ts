/** Reading the CIB for a tool. What may take long is a {@link Search}, which another thread runs. */
import { err, ok, perObject, type Result } from "../../../foundations/base/mod.ts";
import { applyCibRequest, CibFailures } from "../../../foundations/cib/mod.ts";
import {
  type Element,
  findAttributes,
  findXPath,
  printXml,
  XPathLimitError,
} from "../../../foundations/xml/mod.ts";
import type { CibCall, LocalFailure } from "./local.ts";

export type Search = Omit<CibCall, "input">;

/** Of a query the answer's XML; of a change the matches' numbers in document order. */
export type Found = Result<{ output: string | null; matches: number[] }, LocalFailure>;

/** Most tools begin by asking for the whole CIB, and each change makes a new root. */
const printOnce = perObject((cib: Element) => printXml(cib, { pretty: true }));

export function runSearch(cib: Element, search: Search): Found {
  if (search.operation === "query") {
    const result = applyCibRequest(cib, search);
    if (!result.ok) return result;
    const { output } = result.value;
    if (output === cib) return ok({ output: printOnce(cib), matches: [] });
    return ok({ output: output && printXml(output, { pretty: true }), matches: [] });
  }
  try {
    // The members would change the attribute's element. cibadmin deletes attributes by a patch.
    if (findAttributes(cib, search.xpath ?? "").length > 0) return err(CibFailures.invalid);
    const all = findXPath(cib, search.xpath ?? "") ?? [];
    const meant = new Set(search.operation === "delete_all" ? all : all.slice(0, 1));
    const matches = [...cib.walk()].flatMap((element, index) =>
      meant.has(element) ? [index] : [],
    );
    return ok({ output: null, matches });
  } catch (error) {
    if (!(error instanceof XPathLimitError)) throw error;
    return err({ ...CibFailures.tooCostly, message: error.message });
  }
}

const PLAIN_CHARACTERS = 256;
const TEST = String.raw`@[\w-]+(?:='')?`;
const PLAIN = new RegExp(String.raw`^(?://?[\w-]+(?:\[${TEST}(?: (?:and|or) ${TEST})*\])*)+$`);

/**
 * Named elements on the way down, chosen by their own attributes: no more work than printing the
 * CIB for the other thread would be.
 */
export function isPlain(xpath: string): boolean {
  if (xpath.length > 4 * PLAIN_CHARACTERS) return false;
  const bare = xpath.replace(/'[^']*'|"[^"]*"/g, "''");
  return bare.length <= PLAIN_CHARACTERS && PLAIN.test(bare);
}
