/** `muster alert send`: one look at the cluster. The engine runs it on one node, and again after any exit code but 0. */

import {
  readCib,
  readOverview,
  savedFindings,
} from "../../internal/command-support/cluster/mod.ts";
import { errOut, out } from "../../internal/command-support/program/mod.ts";
import type { Look, LookAnswer } from "../../internal/engine/node/mod.ts";
import type { Result } from "../../internal/foundations/base/mod.ts";
import { localNow } from "../../internal/host/os/mod.ts";
import { deliver, recipientText, sendHeartbeat } from "../../internal/operations/alert/mod.ts";
import { keepChecked } from "../../internal/operations/status/mod.ts";
import {
  alarmOf,
  gravestOf,
  kindOf,
  type Reason,
  reasonsOf,
  reportOf,
} from "../../internal/reports/alert/mod.ts";
import {
  type Finding,
  isUnexplained,
  judge,
  type Overview,
} from "../../internal/reports/status/mod.ts";
import { incidentsToTell } from "./incidents.ts";

/** An engine of 0.3.0 that still runs after an upgrade gives no more than the period and the faults. */
const PLAIN_LOOK: Look = {
  memory: "",
  ordered: false,
  busy: false,
  undelivered: false,
  withoutFiles: false,
  heartbeat: false,
  options: {},
};

/** Reasons are worked out for a cluster of up to so many resources, if this process has not run longer. */
const EXPLAINED = { resources: 100, untilMs: 8_000 };

export async function send(env: NodeJS.ProcessEnv): Promise<number> {
  const look: Look = { ...PLAIN_LOOK, ...JSON.parse(env["MUSTER_ALERT_LOOK"] ?? "{}") };
  const address = env["CRM_alert_recipient"] || "root";
  const end = (sent: Result<unknown> | null, answer: LookAnswer): number => {
    const error = sent?.ok === false ? sent.error : undefined;
    if (error !== undefined) errOut(`cannot send to ${recipientText(address)}: ${error}\n`);
    out(JSON.stringify({ ...answer, error }));
    return Number(error !== undefined);
  };
  if (look.heartbeat) return end(await sendHeartbeat(address, look.options), {});
  const overview = await readOverview();
  const { incidents, unheard } = await incidentsToTell(overview, env, look);
  const { nowMs, localOffset } = localNow();
  const { memory, soon, ...changes } = alarmOf(overview, {
    ...look,
    incident: gravestOf(incidents)?.cause,
    unheard,
    all: judge({ ...overview, acknowledged: [] }, savedFindings(overview)).findings,
    nowMs,
  });
  const news = { ...changes, incidents };
  const kind = kindOf(news, look.undelivered);
  const reasons = await reasonsToTell(changes.worse, overview, look);
  const report = kind && { ...reportOf(kind, overview, news, localOffset), reasons };
  const sent = report && (await deliver(report, address, look.options));
  await keepChecked(overview);
  return end(sent, { memory, soon });
}

/**
 * The message must not wait or fail for its reasons, so it goes without them on a large or slow cluster,
 * and after a run that timed out. Without quorum, that finding is the reason.
 */
async function reasonsToTell(
  worse: Finding[],
  { quorate, resources }: Overview,
  { withoutFiles }: Look,
): Promise<Reason[]> {
  const down = worse.filter(isUnexplained);
  const isQuick = resources.length <= EXPLAINED.resources && performance.now() < EXPLAINED.untilMs;
  if (down.length === 0 || withoutFiles || !quorate || !isQuick) return [];
  const cib = await readCib();
  try {
    return cib.ok ? reasonsOf(down, cib.value, localNow()) : [];
  } catch (error) {
    errOut(`cannot tell why ${down[0]!.subject} is down: ${(error as Error).message}\n`);
    return [];
  }
}
