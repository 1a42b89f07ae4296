/** The advice of `muster check` and `explain` for a CIB, and what following it does. */

import { runOnCopy } from "../../internal/administration/pcs/mod.ts";
import { schedule } from "../../internal/engine/scheduler/mod.ts";
import type { Element } from "../../internal/foundations/xml/mod.ts";
import {
  checkCluster,
  checkFailures,
  clusterOf,
  withTriedAdvice,
} from "../../internal/reports/check/mod.ts";
import { explainResource } from "../../internal/reports/explain/mod.ts";
import type { ClusterCopy } from "../../internal/reports/forecast/mod.ts";
import { judge } from "../../internal/reports/status/mod.ts";
import { ActingCluster } from "./acting-cluster.ts";
import { TIME } from "./paper-cluster.ts";

export const follow = (copy: ClusterCopy, words: readonly string[]) =>
  runOnCopy(new ActingCluster(copy.cib).env, copy, words);

export function checked(cib: Element) {
  const cluster = clusterOf({ cib, conf: null, options: TIME });
  const { findings } = judge(cluster.state, [
    ...checkFailures(cluster).findings,
    ...checkCluster(cluster),
  ]);
  return withTriedAdvice(cluster, findings, follow);
}

export const explained = (cib: Element, id: string) =>
  explainResource(schedule(cib, { ...TIME, explain: true, rules: "muster" }).working, id, null);
