import { type CheckKind, followedAddressOf, healthCheckOf, reportAttribute } from "../cib/mod.ts";
import { parseReport, type Report } from "../health/mod.ts";
import type { Resource, WorkingSet } from "../scheduler/mod.ts";

export interface CheckReport extends Omit<Report, "address"> {
  check: CheckKind;
  node: string;
}

/** What the nodes report of a primitive: of its health check where it runs, and of its network everywhere. */
export function checkReportsOf(
  { cib, nodes }: WorkingSet,
  { configId, meta }: Resource,
): CheckReport[] {
  if (!meta.has("health-check") && !meta.has("follow-network")) return [];
  const primitive = cib.first("configuration")?.first("resources")?.byId(configId, "primitive");
  if (primitive == null) return [];
  const [health, address] = [healthCheckOf(primitive), followedAddressOf(primitive)];
  const reports: CheckReport[] = [];
  for (const node of nodes.filter(({ online, unclean }) => online && !unclean)) {
    const isActive = node.active.some((each) => each.configId === configId);
    const read = (check: CheckKind): CheckReport => {
      const { state, miss } = parseReport(node.attribute(reportAttribute(check, configId)) ?? "");
      return {
        check,
        node: node.name,
        state: state === "stopped" ? "starting" : state,
        ...(miss && { miss }),
      };
    };
    if (address !== null && (isActive || !node.isRemote)) reports.push(read("network"));
    if (health === null || !isActive) continue;
    reports.push({
      ...read("service"),
      ...(!health.ok && { miss: { code: "bad-setting", detail: "" } }),
    });
  }
  return reports;
}
