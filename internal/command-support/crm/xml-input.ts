import { err, Limits, type Result } from "../../foundations/base/mod.ts";
import { decodeXml, parseXml } from "../../foundations/xml/mod.ts";
import { decompressed } from "../../host/files/mod.ts";
import { errOut, readStdinBytes, readUserFile } from "../program/mod.ts";

/** The text of an XML document in a file, in the encoding that it declares; null for no such file. */
export function readXmlFile(path: string): Result<string> | null {
  let bytes: Buffer;
  try {
    bytes = readUserFile(path);
  } catch (error) {
    // The tools have their own words for the system's errors, but none for our limit.
    return error instanceof RangeError ? err(error.message) : null;
  }
  return xmlText(bytes);
}

/** The text of an XML document on standard input, in the encoding that it declares. */
export function readXmlStdin(): Result<string> {
  const bytes = readStdinBytes(Limits.xmlBytes);
  return bytes === null ? err(`it is larger than ${Limits.xmlBytes} bytes`) : xmlText(bytes);
}

/** The text of a document, which may be compressed. */
export function xmlText(bytes: Buffer): Result<string> {
  try {
    return decodeXml(decompressed(bytes));
  } catch (error) {
    return err(`it cannot be unpacked: ${(error as Error).message}`);
  }
}

/** The text, or null. The tools have one message for all that can be wrong, so the cause is told here. */
export function textOrNull(text: Result<string> | null, source = "standard input"): string | null {
  if (text?.ok === false) errOut(`${source}: ${text.error}\n`);
  return text?.ok === true ? text.value : null;
}

/** Parses a tool's input. A limit that it exceeds is always told: no XML editor would show that fault. */
export const parseInput: typeof parseXml = (text, options) => {
  const parsed = parseXml(text, options);
  if (!parsed.ok && parsed.error.overLimit)
    errOut(`line ${parsed.error.line}: ${parsed.error.message}\n`);
  return parsed;
};
