import type { UnitNews } from "../../engine/executor/mod.ts";
import type { JobReport } from "../../foundations/cib/mod.ts";
import type { UnitState } from "./systemd-manager.ts";

/** Follows the jobs of the triggers that run here. systemd forgets a job's failure when the next run begins. */
export class UnitJobs {
  readonly #tell: (news: UnitNews) => void;
  /** By trigger. */
  readonly #jobs = new Map<string, JobReport>();

  constructor(tell: (news: UnitNews) => void) {
    this.#tell = tell;
  }

  /** A monitor has found the trigger's job in this state. */
  seen(trigger: string, unit: string, state: string): void {
    const isRunning = state !== "inactive" && state !== "failed" && state !== "not-found";
    const hasFailed = isRunning
      ? (this.#jobs.get(trigger)?.hasFailed ?? false)
      : state !== "inactive";
    const job = { unit, isRunning, hasFailed };
    this.#jobs.set(trigger, job);
    this.#tell({ type: "unit-job", unit: trigger, job });
  }

  changed({ unit, state }: UnitState): void {
    for (const [trigger, job] of this.#jobs) if (job.unit === unit) this.seen(trigger, unit, state);
  }

  forget(trigger: string): void {
    if (this.#jobs.delete(trigger)) this.#tell({ type: "unit-job", unit: trigger, job: null });
  }
}
