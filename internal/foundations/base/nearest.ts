/** No name is longer; comparing two texts costs the product of their lengths. */
const LONGEST = 100;

/**
 * The name that `word` is most likely a slip of; null when it is right or none is near. Names that
 * differ only in a number are siblings (node2, node3), not slips.
 */
export function nearest(word: string, names: readonly string[]): string | null {
  if (word.length > LONGEST || names.includes(word)) return null;
  const typed = folded(word);
  let best: string | null = null;
  let most = slipsAllowed(word);
  for (const name of names) {
    if (Math.abs(name.length - word.length) > most) continue;
    if (unnumbered(name) === unnumbered(word)) continue;
    const slips = editDistance(typed, folded(name));
    if (slips > most) continue;
    best = name;
    most = slips - 1;
  }
  return best;
}

/** The question to put after an error about `word`; null when no name is near. */
export function didYouMean(word: string, names: readonly string[]): string | null {
  const meant = nearest(word, names);
  return meant === null ? null : `'${word}': did you mean '${meant}'?`;
}

function slipsAllowed({ length }: string): number {
  if (length < 3) return 0;
  return length < 10 ? 1 : 2;
}

function folded(word: string): string {
  return word.toLowerCase().replaceAll("_", "-");
}

function unnumbered(word: string): string {
  return word.replace(/\d+/g, "0");
}

/** How many letters must be added, dropped, replaced or swapped with their neighbour. */
function editDistance(a: string, b: string): number {
  const rows = [Array.from({ length: b.length + 1 }, (_, j) => j)];
  for (let i = 1; i <= a.length; i++) {
    const above = rows[i - 1]!;
    const row = [i];
    for (let j = 1; j <= b.length; j++) {
      const replaced = above[j - 1]! + (a[i - 1] === b[j - 1] ? 0 : 1);
      const isSwap = a[i - 1] === b[j - 2] && a[i - 2] === b[j - 1];
      const swapped = isSwap ? rows[i - 2]![j - 2]! + 1 : replaced;
      row.push(Math.min(above[j]! + 1, row[j - 1]! + 1, replaced, swapped));
    }
    rows.push(row);
  }
  return rows[a.length]![b.length]!;
}
