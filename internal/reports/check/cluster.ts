/** All that the checks of a whole cluster may read. */

import { readConfiguration, supposedWatchdog } from "../../engine/fencer/mod.ts";
import {
  type Node,
  unpackConstraints,
  unpackStatus,
  type WorkingSet,
} from "../../engine/scheduler/mod.ts";
import type { CorosyncConfig } from "../../foundations/corosync-conf/mod.ts";
import type { Element } from "../../foundations/xml/mod.ts";
import type { CopyOptions } from "../forecast/mod.ts";
import { factsOf, type Facts as State } from "../status/mod.ts";
import { type Primitive, primitivesIn } from "./primitives.ts";
import { Relations } from "./relations.ts";
import type { AgentStates, Survey } from "./report.ts";

export interface Cluster extends Survey {
  /** With its constraints unpacked. */
  working: WorkingSet;
  /** What the overview knows of it. */
  state: State;
  /** The cluster nodes, without remote and guest nodes. */
  members: Node[];
  primitives: Primitive[];
  relations: Relations;
  fencing: ReturnType<typeof readConfiguration>;
  /** Null for a CIB that comes without one. */
  conf: CorosyncConfig | null;
  /** By node. Also known where only the agents were asked for. */
  agents: Map<string, AgentStates>;
  /** The time, and the votes where the ring has told them. */
  options: CopyOptions;
}

export interface ClusterInput {
  /** Upgraded to the newest schema. */
  cib: Element;
  conf: CorosyncConfig | null;
  options: CopyOptions;
}

/** No node has been asked yet, so the checks that need their reports find nothing. */
export function clusterOf({ cib, conf, options }: ClusterInput): Cluster {
  const working = unpackStatus(cib, { ...options, rules: "muster" });
  const state = factsOf(working, "");
  unpackConstraints(working);
  const members = working.nodes.filter(({ isRemote }) => !isRemote);
  const primitives = primitivesIn(working);
  const watchdog = supposedWatchdog(working.config.haveWatchdog);
  return {
    working,
    state,
    members,
    primitives,
    relations: new Relations(working, primitives),
    fencing: readConfiguration(cib, members[0]?.name ?? "", working.now, watchdog),
    conf,
    reports: [],
    silent: [],
    agents: new Map(),
    options,
  };
}

export function withSurvey(cluster: Cluster, survey: Survey): Cluster {
  const agents = new Map(survey.reports.map((report) => [report.node, report.agents]));
  return { ...cluster, ...survey, agents };
}

/** Nodes that talk over loopback addresses share one machine, as those of a sandbox do. */
export function usesNetwork({ nodes }: CorosyncConfig): boolean {
  const addresses = nodes.flatMap((node) => [...node.addresses.values()]);
  return nodes.length > 1 && !addresses.every(isLoopback);
}

export function isLoopback(address: string): boolean {
  return /^(127\.|::1$|localhost$)/.test(address);
}

export function namesOf(nodes: readonly Node[]): string[] {
  return nodes.map(({ name }) => name);
}

export function idsOf(primitives: readonly { id: string }[]): string[] {
  return primitives.map(({ id }) => id);
}

/** The word of pcs under which a resource is changed. */
export function nounFor({ resource }: Primitive): "stonith" | "resource" {
  return resource.fenceDevice ? "stonith" : "resource";
}

/** The nodes that differ from the most common value; of two, the second. */
export function outliers<T extends { node: string }>(
  all: readonly T[],
  read: (each: T) => unknown,
): { odd: string[]; usual: string[] } {
  const [common = []] = [...Map.groupBy(all, read).values()].sort((a, b) => b.length - a.length);
  return {
    odd: all.filter((each) => !common.includes(each)).map(({ node }) => node),
    usual: common.map(({ node }) => node),
  };
}
