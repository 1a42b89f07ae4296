import { propertiesOf } from "../../foundations/cib/mod.ts";
import { throttledLimit } from "../controller/mod.ts";
import type { Parts } from "./parts.ts";

/** How often the machine's load is looked at. */
const LOAD_MS = 30_000;

/** How many operations each node takes at a time. All members keep it: any may be the next DC. */
export class JobLimits {
  readonly #parts: Parts;
  readonly #heard = new Map<string, number>();
  #most: number;
  #told = 0;
  #loadPerCore = 0;

  constructor(parts: Parts) {
    this.#parts = parts;
    this.#most = parts.options.operationLimit;
  }

  /** Without regard to the load. The other nodes do not tell theirs, and are taken to be like this one. */
  get most(): number {
    return this.#most;
  }

  /** A node that has not said (an older version never does) is taken to be like this one. */
  of(node: string): number {
    // Without quorum the stops race the other side's starts: no load may slow them.
    if (this.#parts.membership.quorum?.quorate === false) return this.#most;
    return this.#heard.get(node) ?? this.#most;
  }

  heard(node: string, jobs: number): void {
    this.#heard.set(node, jobs);
  }

  /** Members are new: they are told when the configuration is read. */
  membersJoined(): void {
    this.#told = 0;
    this.#measureLater();
  }

  configure(): void {
    const { effects, options } = this.#parts;
    const own = options.agentEnv["PCMK_node_action_limit"];
    const wanted = own
      ? Number.parseInt(own, 10)
      : propertiesOf(this.#parts).get("node-action-limit");
    this.#most = wanted > 0 ? Math.min(wanted, Number.MAX_SAFE_INTEGER) : options.operationLimit;
    effects.toExecutor({ type: "limit", operations: this.#most });
    this.#tell();
  }

  measure(): void {
    this.#loadPerCore = this.#parts.options.loadPerCore?.() ?? 0;
    if (this.#parts.group.synced) this.#tell();
    this.#measureLater();
  }

  #measureLater(): void {
    const { effects, options } = this.#parts;
    if (options.loadPerCore !== undefined) effects.setTimer("node:load", LOAD_MS);
  }

  #tell(): void {
    const { effects } = this.#parts;
    const jobs = throttledLimit(
      this.#most,
      this.#loadPerCore,
      propertiesOf(this.#parts).get("load-threshold"),
    );
    if (jobs === this.#told) return;
    this.#told = jobs;
    effects.send({ kind: "job-limit", jobs });
    if (jobs === this.#most) return;
    const load = `Load of ${this.#loadPerCore.toFixed(2)} per core is above load-threshold`;
    effects.log(
      "notice",
      `${load}: running at most ${jobs} instead of ${this.#most} operations at a time`,
    );
  }
}
