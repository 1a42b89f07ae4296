/** A copy with strings of its own. A string that was parsed from XML keeps that document's whole text in memory. */
export function detached<T>(value: T): T {
  return JSON.parse(JSON.stringify(value));
}
