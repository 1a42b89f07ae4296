import type { Operation } from "./model.ts";

/** The failed operations of `now` that `before` does not have. */
export function failuresSince(
  before: readonly Operation[],
  now: readonly Operation[],
): Operation[] {
  const keyOf = ({ resource, node, action, at, result }: Operation): string =>
    `${resource} ${node} ${action} ${at} ${result}`;
  const known = new Set(before.map(keyOf));
  return now.filter((each) => !known.has(keyOf(each)));
}

export function failureText({ action, resource, node, result, reason }: Operation): string {
  return `the ${action} of ${resource} on ${node} failed: ${result}${reason && ` (${reason})`}`;
}
