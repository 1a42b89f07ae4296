/** The running cluster and the terminal, as a drill uses them. */

import type { DrillSite } from "../../internal/administration/drill/mod.ts";
import { showingProgress } from "../../internal/command-support/cluster/mod.ts";
import { liveCib } from "../../internal/command-support/pcs/mod.ts";
import { addToResult, out, thisRunner } from "../../internal/command-support/program/mod.ts";
import { Limits, printable } from "../../internal/foundations/base/mod.ts";
import { callEngine } from "../../internal/host/clients/mod.ts";
import { LIVE_SITE } from "../../internal/operations/check/mod.ts";
import { readLogs } from "../../internal/operations/incident/mod.ts";
import { absencesSince, downtimeText } from "../../internal/reports/timeline/mod.ts";

type Downtime = ReturnType<typeof absencesSince>[number];

/** The engine writes its log in the background. */
const LOG_DELAY_MS = 200;
/** The log dates a node's silence to about a second. */
const SILENCE_ERROR_MS = 2_000;

export function print(...lines: string[]): void {
  out(lines.map((line) => `${printable(line)}\n`).join(""));
}

export function liveSite(self: string, isInterrupted: () => boolean): DrillSite {
  const outages: Downtime[] = [];
  return {
    ...LIVE_SITE,
    ...thisRunner(isInterrupted),
    node: self,
    store: liveCib(),
    async fence(request) {
      const timeoutMs = request.timeoutS * 1000 + Limits.fenceOvertimeMs;
      const answer = await callEngine(
        "fence",
        { ...request, client: "muster-drill" },
        { timeoutMs },
      );
      return answer.ok ? null : answer.error.message;
    },
    print,
    async printOutages(begunMs, fenced) {
      outages.push(...(await printOutages(self, begunMs, fenced)));
      addToResult({ outages });
    },
    showingProgress,
  };
}

/** Prints the outages that began with a step, as this node's log shows them. */
async function printOutages(self: string, begunMs: number, fenced?: string): Promise<Downtime[]> {
  await Bun.sleep(LOG_DELAY_MS);
  const logged = await readLogs(self, begunMs);
  // A node that reboots at once leaves no trace of its silence. Its outage then counts from the request.
  for (const loss of logged?.facts.losses ?? [])
    if (loss.node === fenced && loss.atMs >= begunMs && loss.silentMs === loss.atMs)
      loss.silentMs = begunMs;
  const sinceMs = begunMs - (fenced === undefined ? 0 : SILENCE_ERROR_MS);
  const absences = logged === null ? [] : absencesSince(logged.facts, sinceMs);
  const texts =
    logged === null
      ? ["the outage was not measured: pacemaker.log cannot be read"]
      : absences.map(downtimeText);
  print(...(texts.length > 0 ? texts : ["no service was down"]).map((text) => `  ${text}`));
  return absences;
}
