/**
 * Changes that the cluster has applied, but this node could not write to its disk. A command fails
 * for them only at its end: a restart that gave up after its first step would leave the service down.
 */
let cause: string | null = null;

export function noteUnsaved(why: string): void {
  cause = why;
}

/** What the user has to be told, once; null when all was saved. */
export function takeUnsaved(): string | null {
  if (cause === null) return null;
  const complaint =
    `The change is in effect, but this node could not save it (${cause}). ` +
    "It keeps trying: check the disk of /var/lib/pacemaker/cib";
  cause = null;
  return complaint;
}
