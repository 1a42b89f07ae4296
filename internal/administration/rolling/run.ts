/**
 * A rolling restart as the CIB records it: cluster properties in a set of their own, on which no
 * engine acts.
 */
import { z } from "zod";
import { ROLLING_SET, rollingValue } from "../../foundations/cib/mod.ts";
import { Element } from "../../foundations/xml/mod.ts";

const Names = z.string().transform((text) => text.split(" ").filter(Boolean));

/** What the administrator has asked for, read from text. */
export const Settings = z.object({
  action: z.enum(["restart", "reboot"]),
  /** The name of a file that root has placed on each node; empty for none. */
  script: z
    .string()
    .regex(
      /^(\w[\w.-]{0,63})?$/,
      "--run takes the name of a file in /etc/muster/rolling, without a folder",
    ),
  /** Seconds that a node may take to return, and the cluster to recover. */
  wait: z
    .string()
    .regex(/^[1-9]\d{0,4}$/, "--wait takes a number of seconds from 1 to 99999")
    .transform(Number),
  /** The resources that may be down while their node is. */
  expendable: Names,
});
export type Settings = z.output<typeof Settings>;

const Run = Settings.extend({
  /** When the run was started. That also tells it from other runs. */
  started: z.string(),
  state: z.enum(["running", "cancelling", "stopped", "cancelled", "finished"]),
  done: Names,
  /** The nodes that have yet to be restarted. It is the turn of the first. */
  pending: Names,
  step: z.enum(["check", "drain", "script", "restart", "recover"]),
  /** Why the run has stopped. */
  reason: z.string(),
});
export type Run = z.output<typeof Run>;

/** The last run; null if there was none. */
export function readRun(cib: Element): Run | null {
  const values = Object.keys(Run.shape).map((key) => [key, rollingValue(cib, key)]);
  return Run.safeParse(Object.fromEntries(values)).data ?? null;
}

export function writeRun(cib: Element, run: Run): void {
  const pairs = Object.keys(Run.shape).flatMap((key) => {
    const [id, value] = [`${ROLLING_SET}-${key}`, [run[key as keyof Run]].flat().join(" ")];
    return value === "" ? [] : new Element("nvpair", { id, name: id, value });
  });
  const set = new Element("cluster_property_set", { id: ROLLING_SET }, pairs);
  const config = cib.ensure("configuration").ensure("crm_config");
  const old = config.child(set.name, set.id);
  if (old === null) config.append(set);
  else old.replaceWith(set);
}

export function isActive({ state }: Run): boolean {
  return state === "running" || state === "cancelling";
}

/**
 * A node whose turn has begun is brought back first. A second cancellation does not wait for that.
 */
export function cancelled(run: Run): Run {
  return {
    ...run,
    state: run.state === "running" && run.step !== "check" ? "cancelling" : "cancelled",
  };
}

/** A node that has not been restarted yet begins its turn again. */
export function resumed(run: Run): Run {
  const step = run.step === "restart" || run.step === "recover" ? run.step : "check";
  return { ...run, state: "running", step, reason: "" };
}

export function nextTurn(run: Run): Run {
  const pending = run.pending.slice(1);
  const state = run.state === "cancelling" ? "cancelled" : "running";
  const done = [...run.done, ...run.pending.slice(0, 1)];
  return { ...run, done, pending, step: "check", state: pending.length === 0 ? "finished" : state };
}
