const EXPEDITED_FORWARDING = 46;
const HIGHEST = 63;

/** The code point that a value of `totem.ip_dscp` stands for; null if the value is invalid. */
export function parseDscp(text: string): number | null {
  if (text === "ef") return EXPEDITED_FORWARDING;
  if (/^(cs[0-7]|af[1-4][1-3])$/.test(text)) return 8 * Number(text[2]) + 2 * Number(text[3] ?? 0);
  const digits = /^\+?(0[0-7]*|[1-9]\d*|0x[\da-f]+)$/i.exec(text)?.[1];
  if (digits === undefined) return null;
  // As in C, a leading zero means octal.
  const value = Number(digits.replace(/^0(?=\d)/, "0o"));
  return value <= HIGHEST ? value : null;
}
