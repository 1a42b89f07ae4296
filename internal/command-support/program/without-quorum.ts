/** A command may make many changes; it warns once, at its end, that they were made without quorum. */
let changed = false;

export function noteChangeWithoutQuorum(): void {
  changed = true;
}

/** What the user has to be told, once; null if every change had quorum. */
export function takeQuorumWarning(): string | null {
  if (!changed) return null;
  changed = false;
  return (
    "Warning: This node has no quorum. The change is in effect here, but may be discarded when the " +
    "other nodes return. Check it once the cluster has quorum"
  );
}
