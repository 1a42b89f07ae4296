/** What XML 1.0 cannot hold, not even as a reference. Surrogates count only when they stand alone. */
const FORBIDDEN = /[\0-\x08\v\f\x0e-\x1f\ud800-\udfff\ufffe\uffff]/gu;

/** The text with U+FFFD in place of each character that XML cannot hold. */
export function xmlSafe(text: string): string {
  return text.replace(FORBIDDEN, "\ufffd");
}
