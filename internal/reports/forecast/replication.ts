/**
 * How the common agents show whether a replica is in sync. They write it into the CIB when they
 * monitor, so it can be one monitor interval old.
 */

import {
  type Node,
  primitivesOf,
  type Resource,
  Role,
  resourceParameters,
  type WorkingSet,
} from "../../engine/scheduler/mod.ts";
import { INFINITY_SCORE, isTrue, parseScore } from "../../foundations/base/mod.ts";
import {
  evaluateRule,
  guardsData,
  type KnownAgent,
  knownAgent,
  usualNvpairs,
} from "../../foundations/cib/mod.ts";
import { failCount } from "../crm-output/mod.ts";
import { awaitedMembers } from "./galera.ts";
import { liveNodes, resourceName } from "./placement.ts";
import { type Hindrance, measuredStandby, ownWord } from "./postgresql.ts";
import type { ForecastStep } from "./types.ts";
import { type ForecastWarning, warning } from "./warnings.ts";

/** A running instance of a promotable resource that is not promoted. */
export interface Replica {
  node: string;
  /** `connected`: it receives changes, but its agent does not measure how far behind it is. */
  state: "in-sync" | "connected" | "behind" | "unknown";
  /** What shows the state, such as `master-data=1000`; empty if nothing does. */
  evidence: string;
  lagBytes?: number;
  hindrance?: Hindrance;
}

/** What an agent has published about one replica. */
export interface Signs {
  id: string;
  attribute(name: string): string | undefined;
  attributeOn(node: string, name: string): string | undefined;
  parameter(name: string): string | undefined;
  property(name: string): string | undefined;
  /** Seconds since the instance last failed on this node. */
  failedAgoS: number;
}

type Reading = Omit<Replica, "node">;

const UNKNOWN: Reading = { state: "unknown", evidence: "" };

/** The last of the four scores in DRBD's `adjust_master_score`, by default. */
export const DRBD_IN_SYNC = 10_000;

/** Longer than a restart and the next monitor take. */
const FAILING_S = 300;

interface Reader {
  read(signs: Signs): Reading;
  /** For an agent that says why nothing is promoted. */
  readWithoutPrimary?(signs: Signs): Reading | undefined;
}

const READERS: Record<NonNullable<KnownAgent["showsSync"]>, Reader> = {
  drbd: { read: drbd },
  pgsql: { read: pgsql },
  // PAF gives a negative score to a standby that is disconnected, starting up or beyond `maxlag`.
  paf: { read: (signs) => unmeasured(byScore(signs, 1)) },
  postgresql: {
    read: ({ id, attribute }) =>
      ownWord(id, attribute) ?? measuredStandby(id, attribute) ?? UNKNOWN,
    readWithoutPrimary: ({ id, attribute }) => ownWord(id, attribute),
  },
  // An instance gets a score once it may join.
  galera: { read: behindWithoutScore, readWithoutPrimary: galeraWaits },
  mysql: { read: mysql },
  mariadb: { read: mariadb },
  redis: { read: behindWithoutScore, readWithoutPrimary: redisWaits },
  hana: { read: hana },
};

function unmeasured(reading: Reading): Reading {
  return reading.state === "in-sync" ? { ...reading, state: "connected" } : reading;
}

function pgsql({ id, attribute }: Signs): Reading {
  return unmeasured(byValue(`${id}-data-status`, attribute, /^(STREAMING\||LATEST)/));
}

/** The agent keeps the promotion score of a replica that has stopped at an error, and only takes its readers away. */
function mysql({ attribute, parameter }: Signs): Reading {
  return unmeasured(byValue(parameter("reader_attribute") ?? "readable", attribute, /^1$/));
}

/** This agent leaves that attribute at 0 on healthy replicas too. An error of the replication fails each monitor instead. */
function mariadb({ id, failedAgoS }: Signs): Reading {
  return failedAgoS < FAILING_S ? { state: "behind", evidence: `last-failure-${id}` } : UNKNOWN;
}

function byValue(name: string, read: Signs["attribute"], inSync: RegExp): Reading {
  const value = read(name);
  if (value === undefined) return UNKNOWN;
  return { state: inSync.test(value) ? "in-sync" : "behind", evidence: `${name}=${value}` };
}

function byScore({ id, attribute }: Signs, least: number): Reading {
  const value = attribute(`master-${id}`) ?? "";
  const isEnough = (parseScore(value) ?? -INFINITY_SCORE) >= least;
  return { state: isEnough ? "in-sync" : "behind", evidence: `master-${id}=${value}` };
}

function behindWithoutScore(signs: Signs): Reading {
  const reading = byScore(signs, 0);
  return reading.state === "behind" ? reading : UNKNOWN;
}

/** With this parameter, an instance that starts gives itself no score until the last primary has been promoted. */
function redisWaits({ id, attribute, parameter, property }: Signs): Reading | undefined {
  const last = property(`${id}_REPL_INFO`);
  const isWaiting =
    isTrue(parameter("wait_last_known_master")) && attribute(`master-${id}`) === undefined;
  return isWaiting && last
    ? { ...UNKNOWN, hindrance: { step: "waiting", needed: [last] } }
    : undefined;
}

function galeraWaits(signs: Signs): Reading | undefined {
  const needed = awaitedMembers(signs);
  if (needed.length === 0) return undefined;
  return { ...UNKNOWN, hindrance: { step: "waiting", needed } };
}

/** The best score needs current data and a connection to all peers. A node without a disk gets one point less. */
function drbd(signs: Signs): Reading {
  const scores = signs.parameter("adjust_master_score")?.trim().split(/\s+/).map(Number) ?? [];
  const [, , disconnected = 1_000, best = DRBD_IN_SYNC] = scores;
  return best > disconnected ? byScore(signs, Math.max(best - 1, disconnected + 1)) : UNKNOWN;
}

/** HANA's hook reports at once, so it counts before what the agent polls. SWAIT leaves the answer to the poll. */
function hana({ attribute, parameter, property }: Signs): Reading {
  const prefix = `hana_${parameter("SID")?.toLowerCase()}`;
  const site = attribute(`${prefix}_site`);
  const sources = [
    [`${prefix}_site_srHook_${site}`, property],
    [`${prefix}_glob_srHook`, property],
    [`${prefix}_site_srPoll_${site}`, property],
    [`${prefix}_sync_state`, attribute],
    [`${prefix}_glob_sync_state`, property],
  ] as const;
  const found = sources.find(([name, read]) => (read(name) ?? "SWAIT") !== "SWAIT");
  return found === undefined ? UNKNOWN : byValue(found[0], found[1], /^(SOK|PRIM)$/);
}

/** `instances` are those of one primitive. While none is promoted, there is nothing to be in sync with. */
export function replicasOf(working: WorkingSet, instances: readonly Resource[]): Replica[] {
  const live = instances.flatMap((instance) =>
    liveNodes(instance).map((node) => ({ instance, node })),
  );
  const replicas = live.filter(
    ({ instance }) => instance.currentRole !== Role.promoted && !instance.startPending,
  );
  const hasPrimary = live.some(({ instance }) => instance.currentRole === Role.promoted);
  return replicas.map(({ instance, node }) => {
    const host = (node.isBundle && node.connection?.launcher?.activeOn[0]) || node;
    const guard = guardAgainst(working, instance, host);
    if (guard !== undefined) return { node: host.name, state: "behind", evidence: guard };
    // The type "postgresql" is common, and other providers' agents publish none of our attributes.
    const isForeign = instance.type === "postgresql" && instance.provider !== "muster";
    const { showsSync } = knownAgent(instance.type);
    const agent = isForeign || !showsSync ? undefined : READERS[showsSync];
    const read = hasPrimary ? agent?.read : agent?.readWithoutPrimary;
    const properties = working.cib.first("configuration")?.first("crm_config");
    const reading = read?.({
      id: resourceName(instance),
      failedAgoS: working.nowSeconds - failCount(instance, node).last,
      attribute: (name) => node.attributes.get(name) ?? host.attributes.get(name),
      attributeOn: (other, name) => working.nodesByName.get(other)?.attributes.get(name),
      parameter: (name) => resourceParameters(working, instance, node).get(name),
      property: (name) =>
        properties ? usualNvpairs(properties, "cluster_property_set").get(name) : undefined,
    });
    return { node: host.name, ...(reading ?? UNKNOWN) };
  });
}

/** The id of the constraint by which a program says that this node's data are outdated. */
function guardAgainst(
  { cib, now }: WorkingSet,
  instance: Resource,
  { attributes }: Node,
): string | undefined {
  const locations = cib.first("configuration")?.first("constraints")?.elements("rsc_location");
  return locations?.find(
    (each) =>
      guardsData(each.id) &&
      each.get("rsc") === instance.top().id &&
      each
        .elements("rule")
        .some((rule) => evaluateRule(rule, { now, nodeAttribute: (name) => attributes.get(name) })),
  )?.id;
}

/** All replicas of a cluster that are known to be behind. */
function staleReplicas(working: WorkingSet): (Replica & { resource: string })[] {
  const promotable = working.resources
    .flatMap(primitivesOf)
    .filter((each) => each.top().promotable);
  return [...Map.groupBy(promotable, resourceName)].flatMap(([resource, instances]) =>
    replicasOf(working, instances).flatMap((each) =>
      each.state === "behind" ? { ...each, resource } : [],
    ),
  );
}

/** Once the primary is demoted, it is up to the agents' next scores which instance gets the role. */
export function* replicationWarnings(
  before: WorkingSet,
  steps: readonly ForecastStep[],
): Iterable<ForecastWarning> {
  const changes = steps.filter(
    ({ action, anyway }) => !anyway && (action === "promote" || action === "demote"),
  );
  for (const { resource, node } of changes.length === 0 ? [] : staleReplicas(before)) {
    const own = changes.filter((step) => step.resource === resource);
    if (own.some((step) => step.action === "promote" && step.node === node))
      yield warning("promotes-stale", { resource, node });
    else if (own.some(({ action }) => action === "demote"))
      yield warning("demotes-while-stale", { resource, node });
  }
}
