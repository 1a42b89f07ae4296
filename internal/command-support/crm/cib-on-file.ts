import { ExitCode, err, ok, type Result } from "../../foundations/base/mod.ts";
import {
  type ApplyOptions,
  applyCibRequest,
  authorizeChange,
  type CibFailure,
  CibFailures,
  type CibRequest,
  readableCib,
  refuseLongParameters,
  upgradeCib,
  validateCib,
  whyInvalid,
} from "../../foundations/cib/mod.ts";
import { type Element, printXml } from "../../foundations/xml/mod.ts";
import { namedCaller } from "../../host/os/mod.ts";
import { fileErrorText } from "../program/mod.ts";
import { changeFile, readCibText } from "./cib-file.ts";
import type { CibResult, CibSource, CibTextResult } from "./cib-source.ts";
import { hint } from "./hint.ts";
import { parseInput } from "./xml-input.ts";

const EIO = 5;

/** The CIB in a file, or why it is none. */
export function openFile(path: string): Result<CibSource, CibFailure> {
  const text = readCibText(path);
  if (text === null) return err(CibFailures.noObject);
  const cib = readCib(text);
  return cib === null ? err(CibFailures.schemaValidation) : ok(new FileCib(path, cib));
}

/** A valid CIB from text, or null. */
export function readCib(text: string): Element | null {
  const parsed = parseInput(text, { dropText: true });
  const fault = parsed.ok
    ? whyInvalid(parsed.value)
    : `line ${parsed.error.line}: ${parsed.error.message}`;
  if (parsed.ok || !parsed.error.overLimit) hint(fault);
  if (!parsed.ok || fault !== null) return null;
  // The file that a cluster stores has none.
  parsed.value.ensure("status");
  return parsed.value;
}

/** What requests on a file must satisfy: the schema, and the access rules of a named user. */
const RULES: ApplyOptions = {
  validate: (cib, before) =>
    validateCib(cib) === null ? refuseLongParameters(cib, before) : CibFailures.schemaValidation,
  upgrade: upgradeCib,
  authorize: authorizeChange,
  readable: readableCib,
};

/** What would come of a request on a file that holds this CIB. */
export function tryOn(cib: Element, request: CibRequest): CibResult {
  return applyCibRequest(cib, request, RULES);
}

class FileCib implements CibSource {
  readonly kind = "file";
  readonly #path: string;
  #cib: Element;

  constructor(path: string, cib: Element) {
    this.#path = path;
    this.#cib = cib;
  }

  async requestText(asked: CibRequest): Promise<CibTextResult> {
    const result = await this.request(asked);
    if (!result.ok) return result;
    const { output } = result.value;
    return ok(output === null ? null : printXml(output, { pretty: true }));
  }

  async request(asked: CibRequest): Promise<CibResult> {
    const request = { ...asked, ...namedCaller(asked.user) };
    if (request.operation === "query") return applyCibRequest(this.#cib, request, RULES);
    let result = applyCibRequest(this.#cib, request, RULES);
    if (!result.ok || !result.value.changed) return result;
    const expected = printXml(this.#cib, { pretty: true });
    const update = (text: string | null): string | null => {
      const now = text === null ? null : readCib(text);
      // Someone else wrote meanwhile: the request is carried out on what they left.
      if (now !== null && printXml(now, { pretty: true }) !== expected) {
        result = applyCibRequest(now, request, RULES);
      }
      if (!result.ok || !result.value.changed) return null;
      this.#cib = result.value.cib;
      return printXml(this.#cib, { pretty: true });
    };
    try {
      changeFile(this.#path, update);
    } catch (error) {
      const message = `Could not write ${this.#path}: ${fileErrorText(error)}`;
      return err({ code: ExitCode.CANTCREAT, message, legacy: -EIO, output: null });
    }
    return result;
  }
}
