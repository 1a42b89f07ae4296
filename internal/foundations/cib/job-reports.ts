/** What a node says of the job of a timer, a socket or a path unit. It is the value of a node attribute. */

export interface JobReport {
  /** The job's own unit. */
  unit: string;
  isRunning: boolean;
  /** Its last run that has ended. */
  hasFailed: boolean;
}

const PREFIX = "#job-";

/** Its changes alone cause no new decision of the scheduler. */
export function jobAttribute(trigger: string): string {
  return PREFIX + trigger;
}

export function isJobAttribute(name: string): boolean {
  return name.startsWith(PREFIX);
}

/** As in `billing.service running failed`. */
export function printJobReport({ unit, isRunning, hasFailed }: JobReport): string {
  return [unit, isRunning ? "running" : "idle", ...(hasFailed ? ["failed"] : [])].join(" ");
}

export function parseJobReport(text: string): JobReport {
  const [unit = "", ...words] = text.split(" ");
  return { unit, isRunning: words.includes("running"), hasFailed: words.includes("failed") };
}
