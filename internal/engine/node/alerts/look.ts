/** What the engine and the built-in alert agent tell each other. Each run of the agent is one look at the cluster. */
import { z } from "zod";

/** As JSON in the variable MUSTER_ALERT_LOOK. */
export interface Look {
  /** What the agent answered last time, on whichever node. */
  memory: string;
  /** Somebody has changed the configuration, or stopped or started a node, since then. */
  ordered: boolean;
  /** The DC is carrying out a transition. */
  busy: boolean;
  /** The last message was not delivered. */
  undelivered: boolean;
  /** The last run timed out, perhaps on a disk that hangs. */
  withoutFiles: boolean;
  /** The recipient is the address of a heartbeat. */
  heartbeat: boolean;
  options: Record<string, string>;
}

export const LONGEST_MEMORY = 64 * 1024;

/** As JSON on the agent's standard output. `soon`: a change of the verdict has to be confirmed, or a problem is open. */
const LookAnswer = z
  .object({
    memory: z.string().max(LONGEST_MEMORY),
    soon: z.boolean(),
    error: z.string().max(1_000),
  })
  .partial();
export type LookAnswer = z.infer<typeof LookAnswer>;

export function readAnswer(output: string): LookAnswer {
  try {
    return LookAnswer.parse(JSON.parse(output));
  } catch {
    return {};
  }
}
