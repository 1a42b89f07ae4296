import { INFINITY_SCORE, isTrue } from "../../../foundations/base/mod.ts";
import { BOOTSTRAP_SET, ClusterProperties } from "../../../foundations/cib/mod.ts";
import { QuorumPolicy } from "../model/constants.ts";
import type { ClusterOptions, WorkingSet } from "../model/working-set.ts";
import { unpackPairs } from "./pairs.ts";

/** Reads the cluster properties into typed options; invalid values mean the default. */
export function unpackOptions(ws: WorkingSet): void {
  const crmConfig = ws.cib.first("configuration")?.first("crm_config") ?? null;
  if (crmConfig !== null) {
    const pairs = unpackPairs(ws, crmConfig, "cluster_property_set", { firstId: BOOTSTRAP_SET });
    ws.properties = new ClusterProperties(pairs);
  }
  for (const text of ws.properties.faults()) ws.messages.push({ level: "error", text });
  ws.haveQuorum = isTrue(ws.cib.get("have-quorum"));
  ws.config = configOf(ws);
  ws.unfencingEnabled = asksForUnfencing(ws);
  ws.haveFencing = ws.config.fencingEnabled && ws.config.haveWatchdog;
}

function configOf(ws: WorkingSet): ClusterOptions {
  const { properties } = ws;
  const fencingEnabled = properties.get("stonith-enabled");
  const migrationLimit = properties.text("migration-limit");
  return {
    noQuorumPolicy: quorumPolicy(ws, fencingEnabled),
    symmetric: properties.get("symmetric-cluster"),
    fencingEnabled,
    stateless: properties.get("stateless") && (!fencingEnabled || properties.get("watchdog-lease")),
    fencingAction: properties.get("stonith-action"),
    fencingTimeoutMs: properties.get("stonith-timeout"),
    startupFencing: fencingEnabled && properties.get("startup-fencing"),
    concurrentFencing: properties.get("concurrent-fencing"),
    startupProbes: properties.get("enable-startup-probes"),
    stopOrphanResources: properties.get("stop-orphan-resources"),
    stopOrphanActions: properties.get("stop-orphan-actions"),
    startFailureFatal: properties.get("start-failure-is-fatal"),
    maintenanceMode: properties.get("maintenance-mode"),
    stopAll: properties.get("stop-all-resources"),
    clusterDelay: properties.text("cluster-delay"),
    batchLimit: properties.text("batch-limit"),
    migrationLimit: /^\+?0*[1-9]\d*$/.test(migrationLimit) ? migrationLimit : "-1",
    placementStrategy: properties.get("placement-strategy"),
    healthStrategy: properties.get("node-health-strategy"),
    shutdownLock: properties.get("shutdown-lock"),
    shutdownLockMs: properties.get("shutdown-lock-limit"),
    priorityFencingDelayMs: properties.get("priority-fencing-delay"),
    nodePendingTimeoutMs: properties.get("node-pending-timeout"),
    haveWatchdog: properties.get("have-watchdog"),
  };
}

/** Whether any resource, or the defaults, require or provide unfencing. */
function asksForUnfencing(ws: WorkingSet): boolean {
  const configuration = ws.cib.first("configuration");
  for (const section of [configuration?.first("resources"), configuration?.first("rsc_defaults")]) {
    for (const set of section?.descendants("meta_attributes") ?? []) {
      for (const pair of set.elements("nvpair")) {
        const name = pair.get("name");
        if (name !== "requires" && name !== "provides") continue;
        if (pair.get("value") === "unfencing") return true;
      }
    }
  }
  return false;
}

function quorumPolicy(ws: WorkingSet, fencingEnabled: boolean): ClusterOptions["noQuorumPolicy"] {
  switch (ws.properties.get("no-quorum-policy")) {
    case "ignore":
      return QuorumPolicy.ignore;
    case "freeze":
      return QuorumPolicy.freeze;
    case "demote":
      return QuorumPolicy.demote;
    case "fence":
    case "suicide": {
      if (!fencingEnabled) return QuorumPolicy.stop;
      // Without quorum at start there is no reason yet to panic.
      const panic = Number.parseInt(ws.cib.get("no-quorum-panic") ?? "0", 10);
      return panic > 0 || ws.haveQuorum ? QuorumPolicy.fence : QuorumPolicy.stop;
    }
    default:
      return QuorumPolicy.stop;
  }
}

/** Score of a health colour or number under the configured strategy. */
export function healthColourScore(ws: WorkingSet, colour: "red" | "yellow" | "green"): number {
  const strategy = ws.config.healthStrategy;
  if (strategy === "none") return 0;
  if (strategy === "progressive" || strategy === "custom")
    return ws.properties.get(`node-health-${colour}`);
  if (colour === "red") return -INFINITY_SCORE;
  if (colour === "yellow") return strategy === "only-green" ? -INFINITY_SCORE : 0;
  return 0;
}

function plainScore(text: string): number | null {
  if (text === "INFINITY" || text === "+INFINITY") return INFINITY_SCORE;
  if (text === "-INFINITY") return -INFINITY_SCORE;
  // What follows the number does not count: "1.0" is 1.
  const match = /^\s*[+-]?\d+/.exec(text);
  if (match === null) return null;
  return Math.max(-INFINITY_SCORE, Math.min(INFINITY_SCORE, Number(match[0])));
}

/** A score text with colours allowed; `fallback` when missing or malformed. */
export function scoreOf(ws: WorkingSet, text: string | null | undefined, fallback = 0): number {
  if (text === null || text === undefined) return fallback;
  switch (text.toLowerCase()) {
    case "red":
      return healthColourScore(ws, "red");
    case "yellow":
      return healthColourScore(ws, "yellow");
    case "green":
      return healthColourScore(ws, "green");
    default:
      return plainScore(text) ?? fallback;
  }
}
