import { err, ok, type Result } from "./result.ts";

/** The encoding that a text's first bytes give away: a byte order mark, or the zeros of UTF-16. */
export function evidentEncoding(bytes: Uint8Array): string | null {
  const [a, b, c, d] = bytes;
  if (a === 0xef && b === 0xbb && c === 0xbf) return "utf-8";
  const littleEndian = (a === 0xff && b === 0xfe) || (a !== 0 && b === 0);
  if (littleEndian ? c === 0 && d === 0 : a === 0 && b === 0 && d !== 0) return "utf-32";
  if ((a === 0xff && b === 0xfe) || (a !== 0 && b === 0 && d === 0)) return "utf-16le";
  if ((a === 0xfe && b === 0xff) || (a === 0 && b !== 0 && c === 0)) return "utf-16be";
  return null;
}

/** Names that iconv, and so the original, knows and TextDecoder does not. */
const ALIASES = new Map([
  ["cp932", "windows-31j"],
  ["cp936", "gbk"],
  ["cp949", "windows-949"],
  ["cp950", "big5"],
  ["latin-9", "iso-8859-15"],
  ["latin9", "iso-8859-15"],
]);

/** The text of bytes, without a byte order mark. What does not fit is refused, never replaced. */
export function decodeText(
  bytes: Uint8Array,
  encoding: string = evidentEncoding(bytes) ?? "utf-8",
): Result<string> {
  // TextDecoder takes these names for windows-1252.
  if (/^(iso[-_]?8859-1|latin-?1)$/.test(encoding))
    return ok(Buffer.from(bytes).toString("latin1"));
  if (/^((us-)?ascii|ansi_x3\.4-1968)$/.test(encoding)) {
    const text = Buffer.from(bytes).toString("latin1");
    const at = bytes.findIndex((byte) => byte > 0x7f);
    return at < 0 ? ok(text) : improper(encoding, text.slice(0, at));
  }
  const label = (ALIASES.get(encoding) ?? encoding) as ConstructorParameters<typeof TextDecoder>[0];
  let decoder: TextDecoder;
  try {
    decoder = new TextDecoder(label, { fatal: true });
  } catch {
    return err(`encoding '${encoding}' is not known`);
  }
  try {
    return ok(decoder.decode(bytes));
  } catch {
    const lenient = new TextDecoder(label).decode(bytes);
    return improper(encoding, lenient.slice(0, lenient.indexOf("\ufffd")));
  }
}

function improper(encoding: string, textBefore: string): Result<string> {
  const line = textBefore.split("\n").length;
  return err(`it is not proper ${encoding.toUpperCase()} (line ${line}), convert it with iconv`);
}

/**
 * The text of a file of settings, with its line ends made `\n`. Old files have comments in Latin-1,
 * which mean nothing to a program and are no reason to refuse them.
 */
export function decodeSettings(bytes: Uint8Array): Result<string> {
  const whole = decodeText(bytes);
  const text = whole.ok ? whole : decodeText(withCommentsInUtf8(bytes));
  return text.ok ? ok(text.value.replace(/\r\n?/g, "\n")) : text;
}

/** A daemon's file of settings. One odd character must not keep it from starting: that is Latin-1. */
export function settingsText(bytes: Uint8Array): string {
  const text = decodeSettings(bytes);
  return text.ok ? text.value : Buffer.from(bytes).toString("latin1");
}

function withCommentsInUtf8(bytes: Uint8Array): Uint8Array {
  const recode = (comment: string): string => Buffer.from(comment).toString("latin1");
  return Buffer.from(
    Buffer.from(bytes)
      .toString("latin1")
      .replace(/^[ \t]*#.*/gm, recode),
    "latin1",
  );
}
