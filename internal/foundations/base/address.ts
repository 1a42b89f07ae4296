/** One spelling for each IPv6 address, so that two can be compared. Any other text stays as it is. */
export function canonicalAddress(text: string): string {
  if (!/^[\da-f.]*:[\da-f:.]+$/i.test(text)) return text;
  return URL.parse(`http://[${text}]`)?.hostname.slice(1, -1) ?? text;
}

/** Four or sixteen bytes; none for a text that is no address. */
export function addressBytes(text: string): Uint8Array {
  if (/^\d+(\.\d+){3}$/.test(text)) return Uint8Array.from(text.split("."), Number);
  const host = URL.parse(`http://[${text.split("%")[0]}]`)?.hostname;
  if (host === undefined) return new Uint8Array();
  const [before = [], after = []] = host
    .slice(1, -1)
    .split("::")
    .map((half) => half.split(":").filter(Boolean));
  const groups = [
    ...before,
    ...Array<string>(8 - before.length - after.length).fill("0"),
    ...after,
  ];
  return Buffer.from(groups.map((group) => group.padStart(4, "0")).join(""), "hex");
}

/** How many leading bits two addresses have in common. */
export function sharedBits(one: string, other: string): number {
  const [a, b] = [addressBytes(one), addressBytes(other)];
  if (a.length !== b.length) return 0;
  const at = a.findIndex((byte, i) => byte !== b[i]);
  return at < 0 ? 8 * a.length : 8 * at + Math.clz32(a[at]! ^ b[at]!) - 24;
}
