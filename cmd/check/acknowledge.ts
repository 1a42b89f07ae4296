/** `muster check --acknowledge` and `--unacknowledge`. */

import {
  mayCheck,
  readOverview,
  savedFindings,
} from "../../internal/command-support/cluster/mod.ts";
import { fileCib, liveCib } from "../../internal/command-support/pcs/mod.ts";
import { didYouMean, err, ok, type Result } from "../../internal/foundations/base/mod.ts";
import { xmlSafe } from "../../internal/foundations/xml/mod.ts";
import { fileSource, inspect, liveSource } from "../../internal/operations/check/mod.ts";
import { CHECKS, listed } from "../../internal/reports/check/mod.ts";
import {
  acknowledgements,
  FINDINGS,
  type Finding,
  judge,
  setAcknowledgement,
} from "../../internal/reports/status/mod.ts";

/** A null reason takes the acknowledgement back. */
export async function acknowledge(
  id: string,
  reason: string | null,
  file: string | undefined,
): Promise<Result<string>> {
  const kinds = [
    ...Object.values(CHECKS).flatMap((checks) => checks.map((check) => check.id)),
    ...Object.keys(FINDINGS),
  ];
  const [kind = ""] = id.split(":");
  if (reason !== null && !kinds.includes(kind))
    return err(
      didYouMean(kind, kinds) ??
        `there is no check named '${kind}'; 'muster help checks' lists them`,
    );
  if (xmlSafe(id + reason) !== id + reason)
    return err("the id or the reason has a control character; leave it out");
  const alike =
    reason === null ? [] : (await findingsNow(file)).filter((each) => each.kind === kind);
  const present = alike.filter((each) => each.id === id);
  const store = file === undefined ? liveCib() : fileCib(file);
  const before = await store.read();
  if (!before.ok) return err(`cannot read the CIB: ${before.error.trim()}`);
  if (reason === null && !acknowledgements(before.value).has(id))
    return err(`'${id}' is not acknowledged; 'muster check' names those that are`);
  const cib = before.value.clone();
  // A finding without a subject has its kind as its id.
  const isLimited = id !== kind || present.some(({ includes }) => includes);
  setAcknowledgement(cib, id, reason, isLimited ? present : []);
  const written = await store.write(before.value, cib);
  if (!written.ok) return err(`cannot change the CIB: ${written.error.trim()}`);
  if (reason === null) return ok(`${id} is no longer acknowledged, and will be reported again.`);
  const done = `${id} is acknowledged for the whole cluster.`;
  if (!isLimited) return ok(done);
  if (present.length > 0)
    return ok(`${done} It is reported again if it gets another cause, node or resource.`);
  // An id may be acknowledged before its finding appears, so one that looks mistyped is not refused.
  const hint =
    alike.length === 0 ? "" : ` The check finds ${listed(alike.map((each) => each.id))}.`;
  return ok(`${done} No finding has this id now, so this covers any cause.${hint}`);
}

/** The acknowledged ones too. Only root may run a check; for others, the last one has to do. */
async function findingsNow(file: string | undefined): Promise<Finding[]> {
  if (file === undefined && !mayCheck()) {
    const overview = await readOverview();
    return judge({ ...overview, acknowledged: [] }, savedFindings(overview)).findings;
  }
  const source = file === undefined ? await liveSource() : fileSource(file, undefined);
  const wishes = { reuses: true, comparesExamples: true };
  return source.ok ? (await inspect(source.value, wishes)).findings : [];
}
