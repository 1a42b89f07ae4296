import { parseReport, type Reach, type Report, reachOf } from "../../engine/health/mod.ts";
import type { Resource, WorkingSet } from "../../engine/scheduler/mod.ts";
import {
  type CheckKind,
  followedAddressOf,
  healthCheckOf,
  reachAttribute,
  reportAttribute,
  UNCHECKED_ATTRIBUTE,
} from "../../foundations/cib/mod.ts";

export interface CheckReport extends Pick<Report, "state" | "miss" | "spared"> {
  check: CheckKind;
  node: string;
  /** A remote node whose daemon or connection host is too old for checks, or is Pacemaker's. */
  unable?: boolean | undefined;
  /** The service will be restarted, unless it recovers. */
  restart?: { missedForS: number; inS: number } | undefined;
}

/** What the nodes report of a primitive: of its health check where it runs, and of what it follows everywhere. */
export function checkReportsOf(
  { cib, nodes, nowSeconds }: WorkingSet,
  { configId, meta }: Resource,
): CheckReport[] {
  if (!["health-check", "follow-check", "follow-network"].some((name) => meta.has(name))) return [];
  const primitive = cib.first("configuration")?.first("resources")?.byId(configId, "primitive");
  if (primitive == null) return [];
  const [health, address] = [healthCheckOf(primitive), followedAddressOf(primitive)];
  const reports: CheckReport[] = [];
  for (const node of nodes.filter(({ online, unclean }) => online && !unclean)) {
    const isActive = node.active.some((each) => each.configId === configId);
    const read = (check: CheckKind): CheckReport => {
      const { state, miss, spared, since, restartAt } = parseReport(
        node.attribute(reportAttribute(check, configId)) ?? "",
      );
      return {
        check,
        node: node.name,
        state: state === "stopped" ? "starting" : state,
        ...(node.attributes.has(UNCHECKED_ATTRIBUTE) && { unable: true }),
        ...(miss && { miss }),
        ...(spared && { spared }),
        ...(since &&
          restartAt && {
            restart: {
              missedForS: Math.max(0, nowSeconds - since),
              inS: Math.max(0, restartAt - nowSeconds),
            },
          }),
      };
    };
    // A remote node reports nothing of what is never probed there.
    const isAsked = (check: CheckKind): boolean =>
      !node.isRemote || node.attributes.has(reportAttribute(check, configId));
    if (address !== null && (isActive || isAsked("network"))) reports.push(read("network"));
    const isFollowed = health?.ok === true && health.value.isFollowed && isAsked("service");
    if (health === null || !(isActive || isFollowed)) continue;
    reports.push({
      ...read("service"),
      ...(!health.ok && { miss: { code: "bad-setting", detail: "" } }),
    });
  }
  return reports;
}

/** What the other nodes say of an address. Null for any other resource, and while its service does not work by its own checks. */
export function reachIn({ nodes }: WorkingSet, id: string): Reach | null {
  const [name, present] = [
    reachAttribute(id),
    nodes.filter(({ online, unclean }) => online && !unclean),
  ];
  return reachOf(present.map((node) => [node.name, node.attribute(name) ?? null]));
}
