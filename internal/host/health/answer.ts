/** An answer of this size counts as whole, so that a check of a large file costs little. */
export const MOST_BYTES = 65_536;

/** What has arrived of an HTTP answer; null before its status. Interim answers, such as 103, are passed over. */
export function readAnswer(text: string): { status: number; isWhole: boolean } | null {
  const found = /(?:^|\n\r?\n)HTTP\/1\.\d ([2-9]\d\d)/.exec(text);
  if (found === null) return null;
  const status = Number(found[1]);
  const [, head, body = ""] =
    /^(.*?\n)\r?\n(.*)$/s.exec(text.slice(found.index + found[0].length)) ?? [];
  const isWhole = head !== undefined && ([204, 304].includes(status) || isWholeBody(head, body));
  return { status, isWhole: isWhole || text.length >= MOST_BYTES };
}

/** Nothing tells whether a body without a length is complete. */
function isWholeBody(head: string, body: string): boolean {
  if (/^transfer-encoding:.*chunked/im.test(head))
    return /(^|\n)0+(;.*)?\r?\n(.+\r?\n)*\r?\n$/.test(body);
  return body.length >= Number(/^content-length:\s*(\d+)/im.exec(head)?.[1] ?? 0);
}
