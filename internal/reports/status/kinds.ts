/** One row for each kind of finding about the present state. The sentences are in `messages`. */
import type { Code } from "../../foundations/messages/mod.ts";
import type { Finding } from "./model.ts";

export interface FindingRow extends Pick<Finding, "severity" | "trait"> {
  /** Which part of the page tells more. */
  about: "cluster" | "fencing" | "node" | "resource";
  /** By default, it is observed. */
  basis?: Finding["basis"];
  /** The resource is down, and is listed in the finding about the cause if there is one. */
  isDown?: true;
  /** `untold`: only `pcs resource explain` tells it. `setting`: a dry run warns of it too. */
  cause?: "lost-node" | "left-alone" | "planned-work" | "setting" | "untold";
  /** The cluster is recovering or only partly seen, so no `muster check` is begun. */
  unsettled?: true;
  /** For the alert, the stages of one node's or resource's trouble are one problem. */
  stageOf?: "node" | "resource";
  /**
   * `never`: only an administrator causes it, or it passes by itself. `with-incident`: otherwise it
   * comes from an order, or is left from an earlier incident. `late`: the node gets time to return.
   */
  alert?: "never" | "with-incident" | "late";
}

const CRITICAL = { severity: "critical" } as const;
const WARNING = { severity: "warning" } as const;
const NOTICE = { severity: "notice" } as const;
const OUTAGE = { ...CRITICAL, trait: "outage" } as const;
const DOWN = { ...OUTAGE, about: "resource", isDown: true } as const;

/** Causes come first. */
export const FINDINGS = {
  "address-changed": { ...OUTAGE, about: "node" },
  stopped: { ...OUTAGE, about: "cluster" },
  silent: { ...CRITICAL, about: "cluster", trait: "unnoticed" },
  "no-quorum": { ...OUTAGE, about: "cluster", unsettled: true },
  "fencing-failed": { ...OUTAGE, about: "fencing", stageOf: "node", unsettled: true },
  unclean: { ...OUTAGE, about: "node", stageOf: "node", unsettled: true },
  "unclean-spared": {
    ...OUTAGE,
    about: "node",
    basis: "computed",
    stageOf: "node",
    unsettled: true,
  },
  "no-device": { ...CRITICAL, about: "fencing", basis: "computed", alert: "never" },
  "multiply-active": { ...OUTAGE, about: "resource" },
  "multiply-promoted": { ...OUTAGE, about: "resource" },
  blocked: DOWN,
  failed: { ...DOWN, stageOf: "resource" },
  "given-up": { ...DOWN, stageOf: "resource" },
  "network-lost": { ...OUTAGE, about: "resource" },
  "address-cut-off": { ...OUTAGE, about: "resource", basis: "computed" },
  "address-unreached": { ...OUTAGE, about: "resource" },
  "health-check-fails": { ...OUTAGE, about: "resource" },
  "left-behind": { ...OUTAGE, about: "resource", alert: "never" },
  invalid: { ...OUTAGE, about: "cluster", basis: "computed", cause: "setting" },
  "stop-all": { ...OUTAGE, about: "cluster", basis: "computed", alert: "never" },
  "promotion-withheld": { ...OUTAGE, about: "resource" },
  "promotion-waits": DOWN,
  "commits-wait": { ...OUTAGE, about: "resource" },
  "database-disk-full": { ...OUTAGE, about: "resource" },
  "not-running": { ...DOWN, stageOf: "resource", cause: "untold" },
  "not-promoted": { ...DOWN, stageOf: "resource", cause: "untold" },
  hidden: { ...WARNING, about: "cluster", trait: "unnoticed" },
  "own-turn": { ...WARNING, about: "node", alert: "never", unsettled: true },
  "no-dc": { ...WARNING, about: "cluster", alert: "never", unsettled: true },
  "changes-discarded": { ...WARNING, about: "cluster" },
  alone: { ...WARNING, about: "cluster", alert: "never" },
  "promotion-still-withheld": { ...WARNING, about: "resource", alert: "never" },
  "rolling-stopped": { ...WARNING, about: "node" },
  "being-fenced": {
    ...WARNING,
    about: "fencing",
    stageOf: "node",
    alert: "with-incident",
    cause: "lost-node",
    unsettled: true,
  },
  "leaving-unstopped": { ...WARNING, about: "node", alert: "never" },
  "standby-unstopped": { ...WARNING, about: "node", alert: "never" },
  "leaving-in-maintenance": { ...WARNING, about: "node", alert: "never" },
  "standby-active": { ...WARNING, about: "node", alert: "never" },
  offline: { ...WARNING, about: "node", stageOf: "node", alert: "late", cause: "lost-node" },
  disconnected: {
    ...WARNING,
    about: "node",
    stageOf: "node",
    alert: "with-incident",
    cause: "lost-node",
  },
  unhealthy: { ...WARNING, about: "node" },
  "standby-until-cleanup": { ...WARNING, about: "node" },
  unsaved: { ...WARNING, about: "node" },
  "alert-undelivered": { ...WARNING, about: "cluster", trait: "unnoticed", alert: "never" },
  "arbitrator-unreachable": { ...WARNING, about: "node" },
  "votes-missing": { ...WARNING, about: "cluster" },
  "network-lost-on": { ...WARNING, about: "resource" },
  "address-maybe-cut-off": { ...NOTICE, about: "resource", basis: "guessed" },
  "health-check-fails-on": { ...WARNING, about: "resource" },
  "followed-check-fails-on": { ...WARNING, about: "resource" },
  "provider-fails": { ...WARNING, about: "resource" },
  "address-doubted": { ...WARNING, about: "resource" },
  "not-on-address": { ...WARNING, about: "resource" },
  "health-check-pending": { ...WARNING, about: "resource", trait: "outage" },
  "check-not-run-remote": { ...WARNING, about: "resource", trait: "unnoticed" },
  "check-unusable": { ...WARNING, about: "resource", trait: "unnoticed" },
  "ping-fails": { ...WARNING, about: "node" },
  "link-down": { ...WARNING, about: "node" },
  "fencing-failed-before": { ...WARNING, about: "fencing", alert: "with-incident" },
  unfenceable: { ...WARNING, about: "fencing", basis: "computed" },
  "sbd-ended": { ...CRITICAL, about: "fencing" },
  "sbd-disk-lost": { ...WARNING, about: "fencing" },
  "sbd-disk-slow": { ...WARNING, about: "fencing" },
  "watchdog-pair": {
    ...WARNING,
    about: "fencing",
    basis: "computed",
    alert: "never",
    cause: "setting",
  },
  "fencing-off": {
    ...WARNING,
    about: "fencing",
    basis: "computed",
    alert: "never",
    cause: "setting",
  },
  "maintenance-mode": { ...WARNING, about: "cluster", alert: "never" },
  maintenance: { ...WARNING, about: "node", alert: "never" },
  "replica-waits": { ...WARNING, about: "resource" },
  "replica-behind": { ...WARNING, about: "resource" },
  "database-refuses": { ...WARNING, about: "resource" },
  "database-mistake": { ...WARNING, about: "resource" },
  "database-not-synchronous": { ...WARNING, about: "resource" },
  "database-lacks-programs": { ...WARNING, about: "resource" },
  "database-listens-on": { ...WARNING, about: "resource" },
  "database-disk-fills": { ...WARNING, about: "resource" },
  "database-archive-fails": { ...WARNING, about: "resource" },
  "database-displaced": { ...WARNING, about: "resource" },
  "database-slots-lost": { ...WARNING, about: "resource" },
  "database-slots-unused": { ...WARNING, about: "resource" },
  "database-slots-stay": { ...WARNING, about: "resource" },
  orphaned: { ...WARNING, about: "resource", alert: "never" },
  "surplus-instances": { ...WARNING, about: "resource" },
  "still-active": { ...WARNING, about: "resource", alert: "never" },
  "under-way": {
    ...WARNING,
    about: "resource",
    trait: "outage",
    stageOf: "resource",
    alert: "with-incident",
    unsettled: true,
  },
  "failure-ignored": { ...WARNING, about: "resource", trait: "outage" },
  unwatched: {
    ...WARNING,
    about: "resource",
    trait: "unnoticed",
    basis: "computed",
    alert: "never",
    cause: "setting",
  },
  "role-unwatched": {
    ...WARNING,
    about: "resource",
    trait: "unnoticed",
    basis: "computed",
    alert: "never",
    cause: "setting",
  },
  "failed-before": { ...WARNING, about: "resource", stageOf: "resource", alert: "with-incident" },
  "job-failed": { ...WARNING, about: "resource" },
  "idle-replica": { ...WARNING, about: "resource" },
  joining: { ...WARNING, about: "node", stageOf: "node", alert: "late", unsettled: true },
  "resource-maintenance": { ...WARNING, about: "resource", alert: "never", cause: "left-alone" },
  unmanaged: { ...WARNING, about: "resource", alert: "never", cause: "left-alone" },
  job: { ...NOTICE, about: "cluster", cause: "planned-work" },
  rolling: { ...NOTICE, about: "node", cause: "planned-work" },
  leaving: { ...NOTICE, about: "node", unsettled: true },
  standby: { ...NOTICE, about: "node" },
  "standby-until-reboot": { ...NOTICE, about: "node" },
  disabled: { ...NOTICE, about: "resource" },
  "database-alone": { ...NOTICE, about: "resource" },
  "database-needs-restart": { ...NOTICE, about: "resource" },
  "database-old-program": { ...NOTICE, about: "resource" },
  "database-limit-raised": { ...NOTICE, about: "resource" },
  "instances-stopped": { ...NOTICE, about: "resource", cause: "untold" },
  "promotions-missing": { ...NOTICE, about: "resource", cause: "untold" },
  moved: { ...NOTICE, about: "resource", basis: "computed", cause: "setting" },
  "followed-check-declines": { ...NOTICE, about: "resource" },
  "address-unproven": { ...NOTICE, about: "cluster" },
  "check-not-run": { ...NOTICE, about: "resource", trait: "unnoticed" },
  unchecked: { ...NOTICE, about: "cluster", trait: "incomplete" },
  "partial-view": { ...NOTICE, about: "cluster", trait: "incomplete", unsettled: true },
} as const;

export type FindingKind = keyof typeof FINDINGS;

/** The findings of `muster check` whose sentences are in `messages`. */
export type CheckedKind = KindWith<"effect"> & KindWith<"next">;
type KindWith<Part extends string, C = Code> = C extends `${infer Kind}.${Part}` ? Kind : never;

/** Undefined for a finding of `muster check`, and for one that only a newer node knows. */
export function rowOf({ kind }: Pick<Finding, "kind">): FindingRow | undefined {
  return Object.hasOwn(FINDINGS, kind) ? FINDINGS[kind as FindingKind] : undefined;
}

/** Whether it says that a resource is down, and not why. */
export function isUnexplained(found: Finding): boolean {
  return rowOf(found)?.isDown === true && rowOf(found)?.cause === "untold";
}
