/** `muster check --acknowledge` and `--unacknowledge`. */
import { didYouMean, err, ok, type Result } from "../../internal/base/mod.ts";
import { CHECKS, listed } from "../../internal/check/mod.ts";
import { readSaved } from "../../internal/command-support/cluster/mod.ts";
import { fileCib, liveCib } from "../../internal/command-support/pcs/mod.ts";
import { acknowledgementPair, acknowledgements, FINDINGS } from "../../internal/status/mod.ts";
import { xmlSafe } from "../../internal/xml/mod.ts";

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
  const store = file === undefined ? liveCib() : fileCib(file);
  const before = await store.read();
  if (!before.ok) return err(`cannot read the CIB: ${before.error.trim()}`);
  if (reason === null && !acknowledgements(before.value).has(id))
    return err(`'${id}' is not acknowledged; 'muster check' names those that are`);
  const cib = before.value.clone();
  const pair = acknowledgementPair(id, reason ?? "");
  const properties = cib.ensure("configuration").ensure("crm_config");
  const set =
    properties.child(pair.parent!.name, pair.parent!.id) ?? properties.append(pair.parent!.clone());
  set.child("nvpair", pair.id)?.remove();
  if (reason !== null) set.append(pair.clone());
  if (set.elements().length === 0) set.remove();
  const written = await store.write(before.value, cib);
  if (!written.ok) return err(`cannot change the CIB: ${written.error.trim()}`);
  if (reason === null) return ok(`${id} is no longer acknowledged, and will be reported again.`);
  const doubt = file === undefined ? doubtAbout(id, kind) : "";
  return ok(`${id} is acknowledged for the whole cluster.${doubt}`);
}

/** An id may be acknowledged before its finding appears, so one that looks mistyped is not refused. */
function doubtAbout(id: string, kind: string): string {
  const ids = Object.values(readSaved()?.findings ?? {})
    .flat()
    .flatMap((each) => (each.kind === kind ? each.id : []));
  if (id === kind || ids.length === 0 || ids.includes(id)) return "";
  return ` But the last check had no finding with this id; it had ${listed(ids)}.`;
}
