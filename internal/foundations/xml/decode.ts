import { decodeText, err, evidentEncoding, type Result } from "../base/mod.ts";

const DECLARED = /^(\s*<\?xml\s[^>]*?\bencoding\s*=\s*["'])([\w.-]+)/;

/**
 * The text of a document's bytes: UTF-8, or what its byte order mark or XML declaration says. Bytes
 * that are none of it are refused rather than replaced, so that no name is silently changed.
 */
export function decodeXml(bytes: Uint8Array): Result<string> {
  if (evidentEncoding(bytes) !== null) return decodeText(bytes);
  const declared = DECLARED.exec(
    String.fromCharCode(...bytes.subarray(0, 200)),
  )?.[2]?.toLowerCase();
  if (declared?.startsWith("utf-16") === true)
    return err("it declares UTF-16 but was saved in another encoding");
  return decodeText(bytes, declared);
}

/** A decoded document as it must be handed on: its old declaration would have it decoded twice. */
export function declaringUtf8(text: string): string {
  return text.replace(DECLARED, "$1UTF-8");
}
