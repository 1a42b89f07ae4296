import { agentEnvironment, agentName } from "./environment.ts";
import { needsMetadata, parseAgentMetadata } from "./metadata.ts";
import type {
  AgentMetadata,
  ExecutorEffect,
  ExecutorOptions,
  OperationRequest,
  RunOutcome,
} from "./types.ts";

const TIMEOUT_MS = 30_000;

type Need = Pick<OperationRequest, "agent" | "action">;
type Tell = (metadata: AgentMetadata | null) => void;

interface Slot {
  state: "asked" | "known";
  value: AgentMetadata | null;
  waiting: { resource: string; tell: Tell }[];
}

/** Meta-data of the agents in use: kept until a start reads it anew, as the agent may be upgraded. */
export class MetadataStore {
  readonly #options: ExecutorOptions;
  readonly #slots = new Map<string, Slot>();
  /** Agent name by run id. */
  readonly #runs = new Map<string, string>();
  #counter = 0;

  constructor(options: ExecutorOptions) {
    this.#options = options;
  }

  /** Effects that fetch an agent's meta-data, unless it is under way or what is known will do. */
  ask({ agent, action }: Need): ExecutorEffect[] {
    const name = agentName(agent);
    const slot = this.#slots.get(name);
    if (slot?.state === "asked" || willDo(slot, action)) return [];
    this.#slots.set(name, { state: "asked", value: slot?.value ?? null, waiting: [] });
    this.#counter += 1;
    const run = `m${this.#counter}`;
    this.#runs.set(run, name);
    const env = agentEnvironment({ resource: "", agent, parameters: {} }, this.#options);
    return [{ type: "run", run, agent, action: "meta-data", env, timeoutMs: TIMEOUT_MS }];
  }

  known({ agent }: Need): AgentMetadata | null {
    return this.#slots.get(agentName(agent))?.value ?? null;
  }

  owns(run: string): boolean {
    return this.#runs.has(run);
  }

  /** The run of {@link ask} ended; those who waited are told. */
  done(run: string, outcome: RunOutcome): void {
    const name = this.#runs.get(run)!;
    this.#runs.delete(run);
    const slot = this.#slots.get(name)!;
    const worked = outcome.outcome === "exited" && outcome.code === 0;
    slot.state = "known";
    slot.value = (worked ? parseAgentMetadata(outcome.stdout) : null) ?? slot.value;
    const { waiting } = slot;
    slot.waiting = [];
    for (const { tell } of waiting) tell(slot.value);
  }

  /**
   * Calls back now or when the meta-data is there; with null when the agent has none, or the action needs none.
   * A resource's calls keep their order: a stop that is recorded before its start leaves it started.
   */
  whenKnown({ resource, agent, action }: OperationRequest, tell: Tell): void {
    const slot = this.#slots.get(agentName(agent));
    const needed = needsMetadata(agent.class, action);
    const answer: Tell = (metadata) => tell(needed ? metadata : null);
    const behind = slot?.waiting.some((each) => each.resource === resource) === true;
    if (slot?.state === "asked" && (behind || (needed && !willDo(slot, action))))
      slot.waiting.push({ resource, tell: answer });
    else answer(slot?.value ?? null);
  }
}

function willDo(slot: Slot | undefined, action: string): boolean {
  return slot?.value != null && action !== "start";
}
