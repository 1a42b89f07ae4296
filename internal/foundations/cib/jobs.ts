/**
 * Who holds the lock for planned work. A job's record stands in the status section, so that renewing it
 * changes no version of the configuration, and it is never saved.
 */
import { type Message, say } from "../messages/mod.ts";
import type { Element } from "../xml/mod.ts";
import { jobBansIn } from "./job-bans.ts";
import { leaseEndMs } from "./lease.ts";
import { rollingValue } from "./program-state.ts";

export const JOB_RECORD = "muster_job";

export interface Job {
  /** For a job without a record, its kind. */
  id: string;
  /** The words after `muster`. */
  kind: string;
  /** Both are empty if they are not known. */
  user: string;
  node: string;
  /** The resources that a daily command works on. Any other job concerns the whole cluster. */
  resources?: readonly string[] | undefined;
}

export function jobRecordsIn(cib: Element): Element[] {
  return cib.first("status")?.elements(JOB_RECORD) ?? [];
}

/** An open rolling run counts, also when it has stopped. So does a drill's constraint, since an older drill has no record. */
export function jobsIn(cib: Element, nowMs: number): Job[] {
  const jobs = jobRecordsIn(cib)
    .filter((record) => leaseEndMs(record) > nowMs)
    .map((record): Job => {
      const read = (name: string): string => record.get(name) ?? "";
      const resources = record.get("resources")?.split(" ");
      return {
        id: record.id,
        kind: read("kind"),
        user: read("user"),
        node: read("node"),
        resources,
      };
    });
  const [node = ""] = rollingValue(cib, "pending").split(" ");
  if (!["", "finished", "cancelled"].includes(rollingValue(cib, "state")))
    jobs.unshift({ id: "rolling", kind: "rolling", user: "", node });
  const drill = { id: "drill", kind: "drill", user: "", node: "" };
  if (jobBansIn(cib, drill).some((ban) => leaseEndMs(ban) > nowMs)) jobs.push(drill);
  return jobs;
}

export function ownerOf({ user, node }: Omit<Job, "id">): string {
  return user && `${user}@${node}`;
}

/** Who asks about the lock. */
export interface Asker extends Pick<Job, "id" | "kind" | "resources"> {
  /** It is a person's daily command. A rolling run that has stopped does nothing, and may need just that repair. */
  isOrder?: boolean;
}

/** Names the job that holds the lock; null if none but `own` does. Two daily commands may work on different resources. */
export function otherJob(cib: Element, nowMs: number, own?: Asker): Message | null {
  const isInTheWay = ({ id, resources }: Job): boolean => {
    if (id === own?.id || id === own?.kind) return false;
    if (id === "rolling" && own?.isOrder) return rollingValue(cib, "state") !== "stopped";
    return !resources || !own?.resources || resources.some((each) => own.resources!.includes(each));
  };
  const job = jobsIn(cib, nowMs).find(isInTheWay);
  if (job === undefined) return null;
  if (job.kind === "rolling") return say("work.rolling", { node: job.node });
  const what = say("work.job", { kind: job.kind });
  return job.user === "" ? what : say("work.detail", { what, detail: ownerOf(job) });
}
