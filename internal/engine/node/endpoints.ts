import { GROUP_MESSAGES } from "./group/messages.ts";
import type { Description } from "./message-schema.ts";
import { LRMD_NEWS, LRMD_REQUESTS } from "./remote/lrmd/messages.ts";
import { BESIDE_RESULT, FROM_REMOTE, TO_REMOTE } from "./remote/messages.ts";
import { SERVICES } from "./remote/proxy/server.ts";
import { CALLS } from "./tools/calls.ts";

/** Every message that reaches an engine or a remote node's daemon, with the endpoint it comes through. */
export function nodeEndpoints(): (Description & { endpoint: string })[] {
  const endpoints: Record<string, readonly Description[]> = {
    local: Object.entries(CALLS).map(([name, call]) => ({ name, ...call })),
    group: GROUP_MESSAGES,
    "to-remote": TO_REMOTE,
    "from-remote": [...FROM_REMOTE, ...BESIDE_RESULT],
    "lrmd-requests": LRMD_REQUESTS,
    "lrmd-news": LRMD_NEWS,
    proxy: [...SERVICES.values()].flatMap(({ requests }) => requests),
  };
  return Object.entries(endpoints).flatMap(([endpoint, all]) =>
    all.map((each) => ({ endpoint, ...each })),
  );
}
