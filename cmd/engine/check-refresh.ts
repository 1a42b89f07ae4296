import type { AgentHost } from "../../internal/host/agents/mod.ts";
import { BUILT_IN_ALERT } from "../../internal/node/mod.ts";

const TIMEOUT_MS = 60_000;

/** Whoever asks for a check gives it no input, and at most one such process runs. */
export function checkRefresher(agents: AgentHost): () => void {
  let isRunning = false;
  return () => {
    if (isRunning) return;
    isRunning = true;
    // The thread of the agents starts it, because starting a process can wait for a disk.
    const own = { path: BUILT_IN_ALERT, question: "refreshCheck", env: {}, timeoutMs: TIMEOUT_MS };
    agents.start({ type: "run-alert", run: "check", ...own }, () => {
      isRunning = false;
    });
  };
}
