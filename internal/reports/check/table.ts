/** Every check, and how all of them are run on a cluster. */

import { nameList, say } from "../../foundations/messages/mod.ts";
import {
  type Finding,
  type FindingRow,
  gravestFirst,
  messagesOf,
  rowOf,
  sentencesOf,
} from "../status/mod.ts";
import { BROKER_CHECKS } from "./broker.ts";
import { AGENT_CHECKS } from "./checks/agents.ts";
import { CONSTRAINT_CHECKS } from "./checks/constraints.ts";
import { DEPENDENCY_CHECKS } from "./checks/dependencies.ts";
import { FAILURE_CHECKS } from "./checks/failover.ts";
import { FENCING_CHECKS } from "./checks/fencing.ts";
import { LIMIT_CHECKS } from "./checks/limits.ts";
import { NEED_CHECKS } from "./checks/needs.ts";
import { NODE_CHECKS } from "./checks/nodes.ts";
import { PARAMETER_CHECKS } from "./checks/parameters.ts";
import { RECOVERY_CHECKS } from "./checks/recoveries.ts";
import { SERVICE_FILE_CHECKS, SETTINGS_STATE_CHECKS } from "./checks/service-files.ts";
import { SETTING_CHECKS } from "./checks/settings.ts";
import { WATCHDOG_CHECKS } from "./checks/watchdogs.ts";
import type { Cluster } from "./cluster.ts";
import { DATA_CHECKS } from "./data.ts";
import { Simulator, type SingleFailure, singleFailures } from "./failures.ts";
import { EXAMPLE_CHECKS } from "./older-examples.ts";
import { runChecks } from "./run.ts";
import { STORAGE_CHECKS } from "./storage-settings.ts";
import { TAKE_OVER_CHECKS } from "./take-over.ts";
import type { Check } from "./types.ts";

const OF_CLUSTER = {
  "Agents and capacity": AGENT_CHECKS,
  Fencing: [...FENCING_CHECKS, ...WATCHDOG_CHECKS],
  Nodes: NODE_CHECKS,
  "What resources need on the nodes": [
    ...SERVICE_FILE_CHECKS,
    ...SETTINGS_STATE_CHECKS,
    ...NEED_CHECKS,
  ],
  Data: DATA_CHECKS,
  Constraints: [...CONSTRAINT_CHECKS, ...DEPENDENCY_CHECKS],
  Parameters: PARAMETER_CHECKS,
  Settings: SETTING_CHECKS,
  "Known limits": LIMIT_CHECKS,
};

/** By their headings in the manual. */
export const CHECKS: Readonly<Record<string, readonly Check<never>[]>> = {
  "Single failures": [...FAILURE_CHECKS, ...RECOVERY_CHECKS],
  ...OF_CLUSTER,
  Settings: [...SETTING_CHECKS, ...EXAMPLE_CHECKS],
  "DRBD, NFS, Redis and RabbitMQ": [...STORAGE_CHECKS, ...BROKER_CHECKS],
  "What muster cannot do": TAKE_OVER_CHECKS,
};

const BY_ID = new Map(Object.values(CHECKS).flatMap((all) => all.map((each) => [each.id, each])));

/** The subject area of any finding, be it of the status or of a check. */
export function aboutOf(found: Finding): FindingRow["about"] {
  const { kind, subject, nodes, resources } = found;
  const ofSubject = resources.includes(subject) ? "resource" : nodes.includes(subject) && "node";
  return (rowOf(found) ?? BY_ID.get(kind))?.about ?? (ofSubject || "cluster");
}

/** The findings of the configuration and of the nodes' reports. */
export function checkCluster(cluster: Cluster): Finding[] {
  return gravestFirst([
    ...runChecks(Object.values(OF_CLUSTER).flat(), cluster),
    ...reported(cluster),
  ]);
}

/** Simulates every single failure. This takes several decisions of the scheduler for each. */
export function checkFailures(
  cluster: Cluster,
  afterEach: () => void = () => {},
): { failures: SingleFailure[]; findings: Finding[] } {
  const failures: SingleFailure[] = [];
  const findings: Finding[] = [];
  const simulator = new Simulator(cluster);
  for (const simulated of singleFailures(cluster, simulator)) {
    failures.push(simulated.failure);
    findings.push(...runChecks(FAILURE_CHECKS, { ...simulated, cluster }));
    afterEach();
  }
  return {
    failures,
    findings: [...findings, ...runChecks(RECOVERY_CHECKS, { cluster, simulator })],
  };
}

/** What several nodes have found in their own files is one finding. */
function reported({ reports }: Cluster): Finding[] {
  const all = reports.flatMap(({ node, findings }) =>
    findings.map((finding) => ({ node, finding })),
  );
  return [...Map.groupBy(all, ({ finding }) => `${finding.id} ${finding.text}`).values()].map(
    (same) => {
      const nodes = same.map(({ node }) => node);
      const { finding } = same[0]!;
      const detail = say("detail.on-nodes", { nodes: nameList(nodes) });
      return { ...finding, ...sentencesOf(messagesOf(finding), detail), nodes };
    },
  );
}
