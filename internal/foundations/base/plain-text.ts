/** What a terminal takes for a colour or a movement. */
const ESCAPE_SEQUENCE = /(?!\s)\p{Cc}\[[\d;?]*[A-Za-z]/gu;
/** Control characters, halves of pairs, and the two more that XML cannot hold. */
const UNFIT = /[\p{Cc}\p{Cs}\ufffe\uffff]/gu;

/** What another program said, as one line that is fit for an XML attribute, a log and a terminal. */
export function plainText(text: string): string {
  return text.replace(ESCAPE_SEQUENCE, "").replace(UNFIT, " ").trimEnd();
}
