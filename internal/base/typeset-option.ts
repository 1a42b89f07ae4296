/** Web pages and word processors make dashes of an option's hyphens. The complaint about such a word. */
export function typesetOption(word: string): string | null {
  const rest = /^-?[\u2010-\u2015\u2212]+-?([A-Za-z0-9].*)$/.exec(word)?.[1];
  if (rest === undefined) return null;
  const hyphens = /^[a-z][a-z_-]/.test(rest) ? "--" : "-";
  return `${word}: did you mean ${hyphens}${rest}? It begins with a dash that is no hyphen`;
}
