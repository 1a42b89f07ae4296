/** Web pages and word processors make dashes of an option's hyphens. What such a word stood for. */
export function withHyphens(word: string): string | null {
  const rest = /^-?[\u2010-\u2015\u2212]+-?([A-Za-z0-9].*)$/.exec(word)?.[1];
  if (rest === undefined) return null;
  return (/^[a-z][a-z_-]/.test(rest) ? "--" : "-") + rest;
}

/** The complaint about a word that begins with such a dash; null for any other word. */
export function typesetOption(word: string): string | null {
  const meant = withHyphens(word);
  if (meant === null) return null;
  return `${word}: did you mean ${meant}? It begins with a typographic dash instead of a hyphen`;
}
