/** Asks all nodes at once, and waits for none longer than the timeout. */

import { askNode, type Silence } from "../../command-support/peers/mod.ts";
import { skewOf } from "../../foundations/base/mod.ts";
import { callEngine } from "../../host/clients/mod.ts";
import { type Cluster, NodeReport, type Survey } from "../../reports/check/mod.ts";
import { nodeReport } from "./node-report.ts";
import type { Source } from "./source.ts";

/** A node that the cluster has lost gets this long to show that it has power. */
const OFFLINE_MS = 3_000;
/** The rest of the time is for starting, and for sending the answer. */
const WORK_SHARE = 0.7;
/** From this load for each core on, programs have to wait for the processors. */
const BUSY_LOAD = 1;

export async function surveyOf(
  source: Source,
  { working }: Cluster,
  timeoutMs: number,
  reuses: boolean,
): Promise<Survey> {
  const survey: Survey = { reports: [], silent: [] };
  // The other nodes of a Pacemaker cluster have nobody to answer, and only a node knows its own name.
  const nodes = working.nodes.filter(
    ({ name, isBundle, isRemote, online }) =>
      !isBundle && (online || !isRemote) && (source.kind !== "pacemaker" || name === source.self),
  );
  await Promise.all(
    nodes.map(async ({ name: node, online }) => {
      const request = { node, budgetMs: Math.round(WORK_SHARE * timeoutMs), reuses };
      if (node === source.self) {
        survey.reports.push({ ...(await nodeReport(request, source.cib)), node, skewMs: 0 });
        return;
      }
      const sign = online
        ? null
        : await askNode(node, "agentStates", { agents: [] }, Math.min(timeoutMs, OFFLINE_MS));
      const askedMs = Date.now();
      const answer =
        sign?.ok === false ? sign : await askNode(node, "nodeReport", request, timeoutMs);
      const report = answer.ok ? NodeReport.safeParse(answer.value).data : undefined;
      if (report !== undefined) {
        // The node has read its clock between the end of its work and the arrival of its answer.
        const skewMs = skewOf(report.nowMs, askedMs + report.tookMs, Date.now());
        survey.reports.push({ ...report, node, skewMs });
      } else if (answer.ok)
        survey.silent.push({ node, cause: "older", reason: "its answer has an unexpected format" });
      else survey.silent.push(await silenceOf(node, answer.error));
    }),
  );
  const order = nodes.map(({ name }) => name);
  for (const list of [survey.reports, survey.silent])
    list.sort((a, b) => order.indexOf(a.node) - order.indexOf(b.node));
  return survey;
}

/** A node's engine has a higher priority than its pcsd, and answers by way of the ring. */
async function silenceOf(
  node: string,
  { timedOut, ...silence }: Silence,
): Promise<Survey["silent"][number]> {
  const status = timedOut
    ? await callEngine("controllerStatus", { node }, { timeoutMs: OFFLINE_MS })
    : null;
  const loadPerCore = (status?.ok && status.value.loadPerCore) || 0;
  return loadPerCore > BUSY_LOAD
    ? { node, cause: "slow", reason: silence.reason, loadPerCore }
    : { node, ...silence };
}
