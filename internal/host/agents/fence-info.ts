import { parseAgentMetadata } from "../../engine/executor/mod.ts";
import type { FenceAgentInfo, FencerOptions } from "../../engine/fencer/mod.ts";
import type { AgentHost } from "./agent-host.ts";

const TIMEOUT_MS = 30_000;

/**
 * What fence agents' meta-data says, for the fencer, which cannot wait: null at first, while the
 * agent is being asked, and for agents that give none.
 */
export function fenceAgentInfo(agents: AgentHost): FencerOptions["agentInfo"] {
  const known = new Map<string, FenceAgentInfo | null>();
  return (type, anew = false) => {
    const info = known.get(type);
    if (info !== undefined && !anew) return info;
    known.set(type, info ?? null);
    const agent = { class: "stonith", provider: null, type };
    agents.start(
      { type: "run", run: "", agent, action: "meta-data", env: {}, timeoutMs: TIMEOUT_MS },
      (outcome) => {
        const read = outcome.outcome === "exited" ? readFenceInfo(outcome.stdout) : null;
        // An agent that failed is asked again when it is needed again.
        if (read !== null) known.set(type, read);
        else if (known.get(type) === null) known.delete(type);
      },
    );
    return info ?? null;
  };
}

/** Null for a text that is not the meta-data of an agent. */
export function readFenceInfo(text: string): FenceAgentInfo | null {
  const metadata = parseAgentMetadata(text);
  if (metadata === null) return null;
  const on = metadata.actions.find((action) => action.name === "on");
  return {
    parameters: metadata.parameters.map((parameter) => parameter.name),
    actions: metadata.actions.map((action) => action.name),
    automaticUnfence: on?.automatic === true,
    onTarget: on?.onTarget === true,
  };
}
