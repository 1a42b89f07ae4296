/** One whole check: asks the nodes, runs the table, and gives the result to all nodes. */

import { runOnCopy } from "../../administration/pcs/mod.ts";
import type { Site } from "../../administration/work/mod.ts";
import {
  faultsAge,
  hasRecentAnswers,
  keysOf,
  look,
  mayCheck,
  PATIENT,
  readOverview,
  readSaved,
  type Saved,
  savedFindings,
  storeCheck,
} from "../../command-support/cluster/mod.ts";
import { CLOCK } from "../../command-support/program/mod.ts";
import { ok } from "../../foundations/base/mod.ts";
import { callEngine } from "../../host/clients/mod.ts";
import { rootPrefix, takePriority } from "../../host/os/mod.ts";
import {
  assumptionsOf,
  type Cluster,
  checkCluster,
  checkFailures,
  clusterOf,
  DATA_CHECKS,
  dataWatchesOf,
  dependentResources,
  NO_MACHINE,
  runChecks,
  SERVICE_FILE_CHECKS,
  type SingleFailure,
  sbdTimeoutsOf,
  settingsPlanOf,
  TAKE_OVER_CHECKS,
  withOlderExamples,
  withSurvey,
  withTriedAdvice,
  withUnanswered,
} from "../../reports/check/mod.ts";
import {
  acknowledgementOf,
  brokenLinks,
  type Finding,
  finding,
  isOfCheck,
  judge,
} from "../../reports/status/mod.ts";
import { liveSource, type Source } from "./source.ts";
import { surveyOf } from "./survey.ts";

/** How long a node may take, unless the user says otherwise. */
const TIMEOUT_MS = { base: 15_000, perResource: 30 };

const COLLECT_ABOVE_BYTES = 250_000_000;

export interface Inspection {
  /** The acknowledged ones too. */
  findings: Finding[];
  failures: SingleFailure[];
  /** The resources that the nodes had to leave out of their validation. */
  notValidated: string[];
  assumptions: string[];
}

interface Wishes {
  timeoutMs?: number | undefined;
  /** Whether the recent good answers of agents and fence devices will do. */
  reuses?: boolean;
  /** Whether the commands of the findings are simulated, because they will be printed. */
  triesAdvice?: boolean;
  /** Whether the services are compared with today's examples. That is only advice, and takes time. */
  comparesExamples?: boolean;
}

export async function inspect(source: Source, wishes: Wishes = {}): Promise<Inspection> {
  const [begun, used] = [performance.now(), process.cpuUsage()];
  const { kind, overview } = source;
  const configured = clusterOf(source);
  const live = kind === "muster" ? overview : null;
  if (live !== null) configured.state.ring = live.ring;
  const saved = readSaved();
  const reuses = wishes.reuses === true && hasRecentAnswers(saved);
  const askedMs = reuses ? saved.askedMs : Date.now();
  const { timeoutMs = timeoutFor(configured) } = wishes;
  const survey = kind === "file" ? null : await surveyOf(source, configured, timeoutMs, reuses);
  const cluster = survey === null ? configured : withSurvey(configured, survey);
  const lasting = [
    ...lastingFindings(cluster),
    ...(kind === "file" ? unsupported(source, cluster) : []),
  ];
  const { failures, findings: ofFailures } = checkFailures(cluster, limitMemory);
  if (live !== null && survey !== null) {
    const times = { askedMs, endedMs: Date.now(), tookMs: performance.now() - begun };
    const lacksAgent = judge(live, lasting).findings.some(({ kind }) => kind === "agent-missing");
    const result = JSON.stringify({
      ...keysOf(live),
      ...times,
      workedMs: process.cpuUsage(used).user / 1000,
      lackedLink: brokenLinks(live.ring).length > 0,
      faultsAgeMs: faultsAge(saved, lasting),
      ...sbdTimeoutsOf(survey),
      cibVersion: lacksAgent ? live.cibVersion : undefined,
      findings: { lasting, ofFailures },
    } satisfies Saved);
    storeCheck(result);
    await callEngine("shareCheck", { result }, PATIENT);
  }
  const stopped = kind === "stopped" ? [finding("stopped", source.self, ["cluster", "start"])] : [];
  const state = { ...(live ?? cluster.state), acknowledged: [] };
  const advised = wishes.comparesExamples ? await compared(source, cluster, lasting) : lasting;
  const { findings } = judge(state, [...stopped, ...ofFailures, ...advised]);
  const notValidated = survey === null ? [] : dependentResources(cluster.primitives);
  return {
    findings: wishes.triesAdvice ? await tried(cluster, findings) : findings,
    failures,
    notValidated,
    assumptions: assumptionsOf(cluster),
  };
}

async function compared({ cib }: Source, cluster: Cluster, found: Finding[]): Promise<Finding[]> {
  const { olderExamples } = await import("../../administration/config-file/mod.ts");
  return withOlderExamples(found, olderExamples(cib), cluster);
}

async function tried(cluster: Cluster, findings: Finding[]): Promise<Finding[]> {
  const env = (await import("../../command-support/pcs/mod.ts")).makeEnvironment();
  return withTriedAdvice(cluster, findings, (copy, words) => runOnCopy(env, copy, words));
}

/** Each simulated failure leaves a copy of the cluster behind, and the runtime would let several pile up. */
function limitMemory(): void {
  if (process.memoryUsage.rss() > COLLECT_ABOVE_BYTES) Bun.gc(true);
}

/** The part of the check that asks no node and simulates nothing. */
export async function findingsOfFiles(): Promise<Finding[]> {
  const source = await liveSource();
  return source.ok ? checkCluster(clusterOf(source.value)) : [];
}

/** What a failover of these primitives would lack: data and settings, unless acknowledged. The nodes are asked only if one can have any. */
export async function findingsOfContent(ids: ReadonlySet<string>): Promise<Finding[]> {
  const source = mayCheck() && rootPrefix() === "" ? await liveSource() : null;
  if (!source?.ok) return [];
  const cluster = clusterOf(source.value);
  const { working, primitives } = cluster;
  const watches = [
    ...dataWatchesOf(working, primitives),
    ...settingsPlanOf("", primitives, primitives).resources,
  ];
  if (!watches.some(({ resource }) => ids.has(resource))) return [];
  const survey = await surveyOf(source.value, cluster, TIMEOUT_MS.base, true);
  return runChecks([...DATA_CHECKS, ...SERVICE_FILE_CHECKS], withSurvey(cluster, survey)).filter(
    (each) => ids.has(each.resources[0]!) && acknowledgementOf(each, cluster.state) === null,
  );
}

/** What the nodes show now. It simulates no failure, since a person is waiting. */
export async function nodeFindings(): Promise<Finding[]> {
  const source = mayCheck() ? await liveSource() : null;
  if (!source?.ok) return savedFindings(await readOverview());
  const cluster = clusterOf(source.value);
  const survey = await surveyOf(source.value, cluster, timeoutFor(cluster), false);
  return lastingFindings(withSurvey(cluster, survey));
}

function timeoutFor({ primitives }: Cluster): number {
  return TIMEOUT_MS.base + TIMEOUT_MS.perResource * primitives.length;
}

function lastingFindings(cluster: Cluster): Finding[] {
  return withUnanswered(cluster, checkCluster(cluster), readSaved()?.findings.lasting ?? []);
}

/** The running cluster, for planned work. */
export const LIVE_SITE: Site = {
  ...CLOCK,
  look,
  async check() {
    // Only root may run a check. For others, the last one has to do.
    if (!mayCheck()) return ok(savedFindings(await readOverview()));
    const source = await liveSource();
    return source.ok ? ok((await inspect(source.value)).findings.filter(isOfCheck)) : source;
  },
};

/** What `muster look recheck` does for the status. */
export async function recheck(): Promise<boolean> {
  takePriority("check");
  const source = await liveSource();
  if (!source.ok || source.value.kind !== "muster") return false;
  await inspect(source.value, { reuses: true });
  return true;
}

/** Of a running cluster, each node checks its own files for this. */
function unsupported({ cib, confFile }: Source, { working }: Cluster): Finding[] {
  const facts = { ...NO_MACHINE, cib, corosyncConf: confFile, nowSeconds: working.nowSeconds };
  const checks = TAKE_OVER_CHECKS.filter(({ id }) => id !== "sbd-disk");
  return runChecks(checks, facts);
}
