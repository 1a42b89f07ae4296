/** Settings that are missing or wrong, and that do no harm until something fails. */

import {
  actionMeta,
  configuredOp,
  configuredOps,
  parseRole,
  Role,
  Ties,
  type WorkingSet,
} from "../../../engine/scheduler/mod.ts";
import { parseDurationMs, shell } from "../../../foundations/base/mod.ts";
import {
  healthCheckOf,
  historiesOf,
  knownAgent,
  likelyMistakes,
  statesOf,
} from "../../../foundations/cib/mod.ts";
import { nameList, say } from "../../../foundations/messages/mod.ts";
import type { Element } from "../../../foundations/xml/mod.ts";
import { lineage } from "../../forecast/mod.ts";
import { monitorAddition } from "../../status/mod.ts";
import { type Cluster, idsOf, namesOf, nounFor } from "../cluster.ts";
import type { Primitive } from "../primitives.ts";
import { seconds } from "../text.ts";
import type { Check } from "../types.ts";
import { unitsOf } from "../units.ts";
import { ALERT_CHECKS } from "./alerts.ts";

/** An operation that has used this share of its timeout may use all of it on a busy day. */
const TIGHT_SHARE = 0.7;
const LOW_THRESHOLD = 10;
const SHORTEST_STOP_MS = 10_000;

export const SETTING_CHECKS: readonly Check<Cluster>[] = [
  {
    id: "no-stickiness",
    title: "resources without stickiness",
    basis: "computed",
    severity: "warning",
    *find(cluster) {
      const resources = idsOf(
        applications(cluster).filter(
          ({ resource, possible }) =>
            possible.length > 1 &&
            !resource.top().isClone &&
            !lineage(resource).some(({ meta }) => meta.has("resource-stickiness")),
        ),
      );
      if (resources.length === 0) return;
      yield {
        resources,
        text: say("no-stickiness.text", { resources: nameList(resources) }),
        command: ["resource", "defaults", "update", "resource-stickiness=100"],
      };
    },
  },
  {
    id: "recovery-waits",
    title: "unrelated services in a cluster without `independent-recovery`",
    basis: "computed",
    severity: "notice",
    *find(cluster) {
      if (cluster.working.properties.get("independent-recovery")) return;
      const ties = new Ties(cluster.working);
      if (new Set(applications(cluster).map(({ resource }) => ties.setOf(resource))).size < 2)
        return;
      const command = ["property", "set", "independent-recovery=true"];
      yield { text: say("recovery-waits.text"), command };
    },
  },
  {
    id: "failures-never-expire",
    title: "a low `migration-threshold` without a `failure-timeout`",
    basis: "computed",
    severity: "notice",
    *find(cluster) {
      // A database that has failed is meant to stay down until somebody has looked at it.
      const resources = idsOf(
        applications(cluster).filter(({ resource }) => {
          const { migrationThreshold, failureTimeoutMs } = resource;
          return (
            !resource.top().promotable &&
            migrationThreshold > 0 &&
            migrationThreshold <= LOW_THRESHOLD &&
            failureTimeoutMs === 0
          );
        }),
      );
      if (resources.length > 0)
        yield {
          resources,
          text: say("failures-never-expire.text", { resources: nameList(resources) }),
        };
    },
  },
  {
    id: "no-monitor",
    title: "a resource without a monitor",
    basis: "computed",
    severity: "warning",
    trait: "unnoticed",
    *find(cluster) {
      for (const primitive of cluster.primitives.filter(lacksMonitor)) {
        const { id, agent, resource } = primitive;
        const { interval, timeout } = advised(cluster, primitive, "monitor");
        const words = [`interval=${interval}`, ...(timeout ? [`timeout=${timeout}`] : [])];
        yield {
          subject: id,
          resources: [id],
          text: say("no-monitor.text", { service: id }),
          ...(interval
            ? { command: [nounFor(primitive), "op", "add", id, "monitor", ...words] }
            : {
                fix: shell`pcs ${nounFor(primitive)} describe ${resource.fenceDevice ? resource.type : agent}`,
              }),
        };
      }
    },
  },
  {
    id: "no-promoted-monitor",
    title: "a promotable resource without a monitor for the promoted role",
    basis: "computed",
    severity: "warning",
    trait: "unnoticed",
    *find({ primitives, state }) {
      // While it is promoted, the overview says so.
      const told = idsOf(
        state.resources.filter(({ unwatchedAs }) => unwatchedAs?.includes("promoted")),
      );
      for (const primitive of primitives) {
        const { id, wanted, resource } = primitive;
        const roles = monitorRoles(primitive);
        if (!wanted || !resource.top().promotable || told.includes(id)) continue;
        if (roles.length === 0 || roles.includes(Role.promoted)) continue;
        yield {
          subject: id,
          resources: [id],
          text: say("no-promoted-monitor.text", { id }),
          command: monitorAddition(resource, "promoted"),
        };
      }
    },
  },
  {
    id: "unit-unwatched",
    title: "a unit that only starts something and exits, without a health check",
    basis: "observed",
    severity: "warning",
    trait: "unnoticed",
    *find({ primitives, reports }) {
      for (const primitive of primitives) {
        const { id, resource, activeOn } = primitive;
        const [unit] = resource.cls === "ocf" ? [] : unitsOf(primitive);
        const hasExited = reports.some(
          ({ node, units }) => unit && units[unit]?.hasExited && namesOf(activeOn).includes(node),
        );
        // No node is named, so that an acknowledgement outlasts a move.
        if (hasExited && healthCheckOf(resource.xml) === null)
          yield {
            subject: id,
            resources: [id],
            text: say("unit-unwatched.text", { id, unit: unit! }),
            next: say("unit-unwatched.next", { id }),
          };
      }
    },
  },
  {
    id: "timeout-tight",
    title: "an operation that has taken most of its timeout",
    basis: "observed",
    severity: "warning",
    trait: "incidental",
    *find({ working, primitives }) {
      const results = statesOf(working.cib)
        .flatMap((state) => historiesOf(state))
        .flatMap((history) => history.elements("lrm_rsc_op"))
        .filter((op) => op.get("op-status") === "0" && Number(op.get("exec-time")) > 500)
        .sort((a, b) => Number(b.get("exec-time")) - Number(a.get("exec-time")));
      const byResource = Map.groupBy(results, (op) => op.parent!.id.replace(/:\d+$/, ""));
      for (const primitive of primitives) {
        const { id, resource } = primitive;
        for (const result of byResource.get(id) ?? []) {
          const [task, intervalMs] = [
            result.get("operation") ?? "",
            Number(result.get("interval")) || 0,
          ];
          const op = configuredOp(resource, task, intervalMs, false);
          const timeoutMs = Number(
            actionMeta(working, resource, null, task, intervalMs, op).get("timeout"),
          );
          const tookMs = Number(result.get("exec-time"));
          if (tookMs < TIGHT_SHARE * timeoutMs || (task === "monitor" && op === null)) continue;
          yield {
            subject: id,
            resources: [id],
            text: say("timeout-tight.text", {
              task,
              id,
              took: seconds(tookMs),
              timeout: seconds(timeoutMs),
            }),
            command: withTimeout(primitive, task, op, 3 * Math.ceil(tookMs / 1000)),
          };
          break;
        }
      }
    },
  },
  {
    id: "stop-timeout-short",
    title: "a stop timeout of less than ten seconds",
    basis: "computed",
    severity: "warning",
    *find(cluster) {
      for (const primitive of cluster.primitives) {
        const { id, resource } = primitive;
        const op = configuredOp(resource, "stop", 0, false);
        const timeoutMs = stopTimeoutMs(cluster.working, primitive);
        if (timeoutMs >= SHORTEST_STOP_MS) continue;
        const advisedMs = parseDurationMs(advised(cluster, primitive, "stop").timeout ?? "") ?? 0;
        yield {
          subject: id,
          resources: [id],
          text: say("stop-timeout-short.text", { id, timeout: seconds(timeoutMs) }),
          command: withTimeout(
            primitive,
            "stop",
            op,
            advisedMs < SHORTEST_STOP_MS ? 60 : Math.ceil(advisedMs / 1000),
          ),
        };
      }
    },
  },
  {
    id: "no-alert",
    title: "a cluster without an alert",
    basis: "computed",
    severity: "notice",
    trait: "unnoticed",
    *find(cluster) {
      const alerts =
        cluster.working.cib.first("configuration")?.first("alerts")?.elements("alert") ?? [];
      if (alerts.length > 0 || applications(cluster).length === 0) return;
      yield {
        text: say("no-alert.text"),
        fix: "pcs alert create id=notify path=muster:incidents && pcs alert recipient add notify value=root@localhost",
      };
    },
  },
  ...ALERT_CHECKS,
  {
    id: "likely-mistake",
    title:
      "a misspelt or misplaced setting ([examples](commands.md#a-setting-that-is-valid-but-probably-wrong))",
    basis: "computed",
    severity: "warning",
    find: ({ working }) => likelyMistakes(working.cib),
  },
  {
    id: "configuration-error",
    title: "a part of the configuration that the scheduler ignores",
    basis: "computed",
    severity: "warning",
    find: ({ working }) =>
      working.messages
        .filter(
          ({ level, text }) =>
            (level === "error" || level === "warning") && text.startsWith("Ignoring"),
        )
        .map(({ text }) => ({ text, fix: "crm_verify --live-check --verbose" })),
  },
];

/** The resources that are meant to run, without fence devices and connections. */
function applications({ primitives }: Cluster): Primitive[] {
  return primitives.filter(
    ({ wanted, resource }) => wanted && !resource.fenceDevice && !resource.isConnection,
  );
}

export function needsAdvice(working: WorkingSet, primitive: Primitive): boolean {
  return lacksMonitor(primitive) || stopTimeoutMs(working, primitive) < SHORTEST_STOP_MS;
}

function advised(
  { reports }: Cluster,
  { agent }: Primitive,
  task: string,
): { interval?: string | null; timeout?: string | null } {
  return (
    reports.flatMap((each) => each.advised?.[agent] ?? []).find(({ name }) => name === task) ?? {}
  );
}

function stopTimeoutMs(working: WorkingSet, { resource }: Primitive): number {
  const op = configuredOp(resource, "stop", 0, false);
  return Number(actionMeta(working, resource, null, "stop", 0, op).get("timeout"));
}

/** A disabled monitor shows the intention to have none, also if it has no interval. */
function lacksMonitor(primitive: Primitive): boolean {
  const isIntended =
    knownAgent(primitive.agent).unmonitored ||
    configuredOps(primitive.resource).some(({ name, enabled }) => name === "monitor" && !enabled);
  return primitive.wanted && !isIntended && monitorRoles(primitive).length === 0;
}

/** A monitor that is disabled counts: the overview reports that. */
function monitorRoles({ resource }: Primitive): Role[] {
  return configuredOps(resource)
    .filter(({ name, intervalMs }) => name === "monitor" && intervalMs > 0)
    .map(({ xml }) => parseRole(xml.get("role")));
}

/** pcs replaces the whole operation, so the command repeats its other settings. */
function withTimeout(
  primitive: Primitive,
  task: string,
  op: Element | null,
  timeoutS: number,
): string[] {
  const kept = [...(op?.entries() ?? [])]
    .filter(([name]) => !["id", "name", "timeout"].includes(name))
    .map((pair) => pair.join("="));
  return [nounFor(primitive), "update", primitive.id, "op", task, ...kept, `timeout=${timeoutS}s`];
}
