/** Warns of the findings that `muster check` would have after a command, and does not have now. */

import { upgradeCib } from "../../../foundations/cib/mod.ts";
import {
  type CorosyncConfig,
  parseConf,
  readConfUnresolved,
} from "../../../foundations/corosync-conf/mod.ts";
import { findingLine, newFindings } from "../../../reports/check/mod.ts";
import type { ClusterCopy, Forecast } from "../../../reports/forecast/mod.ts";
import { isOnCluster, type Trial } from "./trial.ts";

/** `copy` has come to rest. */
export async function findingWarnings(
  { env, files, unknowns }: Trial,
  copy: ClusterCopy,
  { steps }: Forecast,
): Promise<string[]> {
  const cib = upgradeCib(copy.cib);
  if (!cib.ok) return [];
  const live = isOnCluster(env);
  const read = live ? await env.corosyncConf.read() : null;
  const text = read?.ok ? read.value : null;
  const written = files.findLast(({ path }) => path === env.corosyncConf.path)?.after;
  // The ring's votes are those from before the command, so both sides go by corosync.conf.
  const options = { ...copy.options, votes: null };
  const found = await newFindings({
    before: { cib: copy.original.cib, conf: settingsIn(text), options },
    after: { cib: cib.value, conf: settingsIn(written ?? text), options },
    steps,
    askAgents: live ? env.agentsOn : undefined,
  });
  for (const unknown of found.unknowns) unknowns.add(unknown);
  return found.findings.map(findingLine);
}

function settingsIn(text: string | null): CorosyncConfig | null {
  const parsed = text === null ? null : parseConf(text);
  const read = parsed?.ok ? readConfUnresolved(parsed.value) : null;
  return read?.ok ? read.value : null;
}
