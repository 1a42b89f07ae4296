import type { Description } from "./door.ts";
import { GROUP_MESSAGES } from "./group/messages.ts";
import { FROM_REMOTE, TO_REMOTE } from "./remote/messages.ts";
import { CALLS } from "./tools/calls.ts";

/** Every message that reaches an engine or a remote node's daemon, with the door it comes through. */
export function nodeDoors(): (Description & { door: string })[] {
  const doors: Record<string, readonly Description[]> = {
    local: Object.entries(CALLS).map(([name, call]) => ({ name, ...call })),
    group: GROUP_MESSAGES,
    "to-remote": TO_REMOTE,
    "from-remote": FROM_REMOTE,
  };
  return Object.entries(doors).flatMap(([door, all]) => all.map((each) => ({ door, ...each })));
}
