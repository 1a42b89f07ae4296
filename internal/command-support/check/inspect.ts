/** One whole check: asks the nodes, runs the table, and saves the result for the page. */

import { fchownSync, readFileSync } from "node:fs";
import { ok } from "../../base/mod.ts";
import {
  assumptionsOf,
  type Cluster,
  checkCluster,
  checkFailures,
  clusterOf,
  dependentServices,
  NO_MACHINE,
  runChecks,
  type SingleFailure,
  Survey,
  sbdTimeoutsOf,
  TAKE_OVER_CHECKS,
  withSurvey,
  withTriedAdvice,
} from "../../check/mod.ts";
import { writeAtomic } from "../../host/files/mod.ts";
import { clusterOwner, rootPrefix, underRoot } from "../../host/os/mod.ts";
import { runOnCopy } from "../../pcs/mod.ts";
import { type Finding, finding, isOfCheck, judge } from "../../status/mod.ts";
import type { Site } from "../../work/mod.ts";
import {
  hasCurrentSurvey,
  keysOf,
  look,
  mayCheck,
  RESULT_FILE,
  readOverview,
  readSaved,
  type Saved,
  SURVEY_FILE,
  savedFindings,
} from "../cluster/mod.ts";
import { CLOCK } from "../program/mod.ts";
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
  /** Whether the nodes' recent answers will do. */
  reuses?: boolean;
  /** Whether the commands of the findings are simulated, because they will be printed. */
  triesAdvice?: boolean;
}

export async function inspect(source: Source, wishes: Wishes = {}): Promise<Inspection> {
  const begun = performance.now();
  const { kind, overview } = source;
  const configured = clusterOf(source);
  const live = kind === "muster" ? overview : null;
  if (live !== null) configured.state.ring = live.ring;
  const saved = readSaved();
  const earlier = live && wishes.reuses && hasCurrentSurvey(saved, live) ? savedSurvey() : null;
  const askedMs = earlier ? saved!.askedMs : Date.now();
  const { timeoutMs = TIMEOUT_MS.base + TIMEOUT_MS.perResource * configured.services.length } =
    wishes;
  const survey =
    kind === "file" ? null : (earlier ?? (await surveyOf(source, configured, timeoutMs)));
  const cluster = survey === null ? configured : withSurvey(configured, survey);
  const lasting = [
    ...checkCluster(cluster),
    ...(kind === "file" ? unsupported(source, cluster) : []),
  ];
  const { failures, findings: ofFailures } = checkFailures(cluster, limitMemory);
  if (live !== null && survey !== null) {
    const times = { askedMs, endedMs: Date.now(), tookMs: performance.now() - begun };
    const lacksAgent = judge(live, lasting).findings.some(({ kind }) => kind === "agent-missing");
    save(
      {
        keys: keysOf(live),
        ...times,
        ...sbdTimeoutsOf(survey),
        cibVersion: lacksAgent ? live.cibVersion : undefined,
        findings: { lasting, ofFailures },
      },
      survey,
    );
  }
  const stopped = kind === "stopped" ? [finding("stopped", source.self, ["cluster", "start"])] : [];
  const state = { ...(live ?? cluster.state), acknowledged: [] };
  const { findings } = judge(state, [...stopped, ...ofFailures, ...lasting]);
  const notValidated = survey === null ? [] : dependentServices(cluster.services);
  return {
    findings: wishes.triesAdvice ? await tried(cluster, findings) : findings,
    failures,
    notValidated,
    assumptions: assumptionsOf(cluster),
  };
}

async function tried(cluster: Cluster, findings: Finding[]): Promise<Finding[]> {
  const env = (await import("../pcs/mod.ts")).makeEnvironment();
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

/** What `muster look recheck` does for the page. */
export async function recheck(): Promise<boolean> {
  const source = await liveSource();
  if (!source.ok || source.value.kind !== "muster") return false;
  await inspect(source.value, { reuses: true });
  return true;
}

/** Of a running cluster, each node checks its own files for this. */
function unsupported({ cib, confFile }: Source, { working }: Cluster): Finding[] {
  const facts = { ...NO_MACHINE, cib, corosyncConf: confFile, nowSeconds: working.nowSeconds };
  return runChecks(TAKE_OVER_CHECKS, facts).filter(({ kind }) => kind !== "sbd-disk");
}

function savedSurvey(): Survey | null {
  try {
    return Survey.parse(JSON.parse(readFileSync(underRoot(SURVEY_FILE), "utf8")));
  } catch {
    return null;
  }
}

/** The group haclient may read the result, as it may read the scheduler's inputs. Commands show it only to those who may read the whole CIB. */
function save(saved: Saved, survey: Survey): void {
  try {
    writeAtomic(underRoot(SURVEY_FILE), JSON.stringify(survey));
    writeAtomic(underRoot(RESULT_FILE), JSON.stringify(saved), 0o640, shareWithGroup);
  } catch {
    // With a full /run, the page says that the cluster has not been checked.
  }
}

/** Root stays the owner, because it follows the advice in this file. */
function shareWithGroup(fd: number): void {
  const group = process.getuid?.() === 0 && rootPrefix() === "" ? clusterOwner()?.gid : undefined;
  if (group !== undefined) fchownSync(fd, 0, group);
}
