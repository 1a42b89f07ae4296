/** The advice of `muster check` and `explain` for a CIB, and what following it does. */
import {
  checkCluster,
  checkFailures,
  clusterOf,
  withTriedAdvice,
} from "../../internal/check/mod.ts";
import { explainResource } from "../../internal/explain/mod.ts";
import type { ClusterCopy } from "../../internal/forecast/mod.ts";
import { runOnCopy } from "../../internal/pcs/mod.ts";
import { schedule } from "../../internal/scheduler/mod.ts";
import { judge } from "../../internal/status/mod.ts";
import type { Element } from "../../internal/xml/mod.ts";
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
