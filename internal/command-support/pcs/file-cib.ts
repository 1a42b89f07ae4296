import { existsSync } from "node:fs";
import type { CibStore } from "../../administration/pcs/mod.ts";
import { err, ok, type Result } from "../../foundations/base/mod.ts";
import {
  applyCibRequest,
  authorizeChange,
  CibFailures,
  diffCib,
  loosenVersion,
  readableCib,
  refuseLongParameters,
  upgradeCib,
  validateCib,
} from "../../foundations/cib/mod.ts";
import { type Element, printXml } from "../../foundations/xml/mod.ts";
import { FileLockedError } from "../../host/files/mod.ts";
import { namedCaller } from "../../host/os/mod.ts";
import { changeFile, readCib, xmlText } from "../crm/mod.ts";
import { errOut, fileKind, numberedFileError, readUserFile } from "../program/mod.ts";

/** What a file named with `-f` holds when it was not there. */
const EMPTY_CIB =
  '<cib admin_epoch="0" epoch="1" num_updates="0" validate-with="pacemaker-3.1">\n' +
  "  <configuration>\n    <crm_config/>\n    <nodes/>\n    <resources/>\n    <constraints/>\n" +
  "  </configuration>\n  <status/>\n</cib>";

/**
 * The CIB in a file; made when there is none. A change is applied to what the file holds by then, so
 * that another's change is not lost. One that the environment names `standsForCluster`: it must be
 * there, and verbs treat it as they would the cluster's.
 */
export function fileCib(path: string, standsForCluster = false): CibStore {
  // An upgrade reaches the file together with the change that asked for it.
  let upgraded = false;
  // A pipe can be read only once.
  let last: Result<string, string> | null = null;
  const read = (): Result<Element, string> => {
    if (last === null || fileKind(path) !== "other") last = readText(path);
    return last.ok ? parseCib(last.value) : last;
  };
  return {
    live: standsForCluster,
    standIn: standsForCluster,
    read: async () => {
      if (!standsForCluster) touch(path);
      return seenByCaller(read());
    },
    write: async (before, after, options) => {
      const patch = diffCib(before, after, { attributeOrder: true });
      if (patch === null) return ok(null);
      loosenVersion(patch, options?.onlyIfUnchanged);
      return update(path, patch, (text) => {
        const current = text === null ? read() : parseCib(text);
        return upgraded ? inNewestSchema(current) : current;
      });
    },
    upgrade: async () => {
      upgraded = true;
      return seenByCaller(inNewestSchema(read()));
    },
  };
}

function seenByCaller(cib: Result<Element, string>): Result<Element, string> {
  if (!cib.ok) return cib;
  const query = { operation: "query", ...namedCaller() } as const;
  const seen = applyCibRequest(cib.value, query, { readable: readableCib });
  return seen.ok ? ok(seen.value.output!) : err("unable to get cib");
}

function update(
  path: string,
  patch: Element,
  cibOf: (text: string | null) => Result<Element, string>,
): Result<null, string> {
  let refusal: string | null = null;
  try {
    changeFile(path, (text) => {
      const current = cibOf(text);
      const next = current.ok ? patched(current.value, patch) : current;
      if (!next.ok) refusal = next.error;
      return next.ok ? next.value : null;
    });
  } catch (error) {
    if (error instanceof FileLockedError) return err(error.message);
    return err(`Cannot write cib file '${path}': '${numberedFileError(error, path)}'`);
  }
  return refusal === null ? ok(null) : err(refusal);
}

/** The text of the CIB with the patch; null when that changes nothing. */
function patched(current: Element, patch: Element): Result<string | null, string> {
  const applied = applyCibRequest(
    current,
    { operation: "apply_patch", input: patch, ...namedCaller() },
    {
      authorize: authorizeChange,
      validate: (cib, before) =>
        validateCib(cib) === null
          ? refuseLongParameters(cib, before)
          : CibFailures.schemaValidation,
    },
  );
  if (!applied.ok) return err(`Call failed: ${applied.error.message}\n`);
  return ok(applied.value.changed ? printXml(applied.value.cib, { pretty: true }) : null);
}

function inNewestSchema(current: Result<Element, string>): Result<Element, string> {
  if (!current.ok) return current;
  const applied = applyCibRequest(current.value, { operation: "upgrade" }, { upgrade: upgradeCib });
  return applied.ok ? ok(applied.value.cib) : err(`Call failed: ${applied.error.message}`);
}

function touch(path: string): void {
  if (existsSync(path)) return;
  try {
    changeFile(path, (text) => (text === null ? EMPTY_CIB : null), 0o666);
  } catch (error) {
    errOut(`Error: Unable to write to file: '${path}': '${numberedFileError(error, path)}'\n`);
    process.exit(1);
  }
}

function readText(path: string): Result<string, string> {
  try {
    const text = xmlText(readUserFile(path));
    return text.ok ? text : err(`Cannot read cib file '${path}': ${text.error}`);
  } catch (error) {
    return err(`Cannot read cib file '${path}': '${numberedFileError(error, path)}'`);
  }
}

function parseCib(text: string): Result<Element, string> {
  const cib = readCib(text);
  return cib?.name === "cib" ? ok(cib) : err("unable to get cib");
}
