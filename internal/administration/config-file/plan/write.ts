/** Writes to the CIB, and says what went wrong. */
import { err, type Result } from "../../../foundations/base/mod.ts";
import { cibVersion } from "../../../foundations/cib/mod.ts";
import type { Element } from "../../../foundations/xml/mod.ts";
import type { PcsEnvironment } from "../../pcs/mod.ts";
import { markOf, withRecord } from "../record.ts";
import { hasUnknownWriter } from "../state.ts";
import { banMarks } from "./bans.ts";
import type { Drafted } from "./draft.ts";

export interface Failure {
  /** `outdated`: somebody else has changed the configuration since the plan. */
  kind: "outdated" | "denied" | "failed";
  cause: string;
  /** What has been done nevertheless, and what to do now. */
  next: string;
}

export const OUTDATED: Failure = {
  kind: "outdated",
  cause: "The configuration has changed since the plan was made.",
  next: "Nothing was changed. Apply the file again to get a new plan.",
};

/** The version of the configuration. Changes of the status do not count. */
export function versionOf(cib: Element): string {
  const { adminEpoch, epoch } = cibVersion(cib);
  return `${adminEpoch}.${epoch}`;
}

/** A copy of `stored` with the configuration of another CIB. */
export function withConfiguration(stored: Element, other: Element): Element {
  const cib = stored.clone();
  cib.ensure("configuration").replaceWith(other.ensure("configuration").clone());
  return cib;
}

function marksOf(draft: Drafted): Set<string> {
  const written = new Set(
    draft.settings.map(({ set, name, value }) => markOf(set.parent!.id, name, value)),
  );
  const settings = ["crm_config", "nodes"]
    .flatMap(
      (section) => draft.cib.first("configuration")?.first(section)?.descendants("nvpair") ?? [],
    )
    .map((pair) => ({
      set: pair.parent!,
      name: pair.get("name") ?? "",
      value: pair.get("value") ?? "",
    }))
    .filter(({ set, name }) => hasUnknownWriter(set, name))
    .map(({ set, name, value }) => markOf(set.parent!.id, name, value))
    .filter((mark) => written.has(mark) || draft.record.has(mark));
  return new Set([...banMarks(draft, draft.cib), ...settings]);
}

/** For a file that changes nothing. If this fails, a later prune only asks for a consent that it could have spared. */
export async function updateRecord(
  env: PcsEnvironment,
  stored: Element,
  draft: Drafted,
): Promise<void> {
  const recorded = withRecord(stored, marksOf(draft));
  if (recorded !== null) await write(env, stored, recorded);
}

/** A user whom the ACLs keep from the cluster properties makes the change without the record. */
export async function writeDraft(
  env: PcsEnvironment,
  stored: Element,
  draft: Drafted,
): Promise<Result<null, Failure>> {
  const changed = withConfiguration(stored, draft.cib);
  const recorded = withRecord(changed, marksOf(draft));
  const written = await write(env, stored, recorded ?? changed);
  const mayRetry = recorded !== null && !written.ok && written.error.kind === "denied";
  return mayRetry ? write(env, stored, changed) : written;
}

export async function write(
  env: PcsEnvironment,
  before: Element,
  after: Element,
): Promise<Result<null, Failure>> {
  const written = await env.cib.write(before, after, { onlyIfUnchanged: true });
  if (written.ok) return written;
  const reason = written.error.replace(/^Call failed: /, "").trim();
  if (/permission denied/i.test(reason)) {
    const next = "Nothing was changed. Ask for an ACL role that allows all of this change.";
    return err({ kind: "denied", cause: "The ACLs do not allow you to make this change.", next });
  }
  const now = await env.cib.read();
  if (now.ok && versionOf(now.value) !== versionOf(before)) return err(OUTDATED);
  const next = "Run 'muster diff' to see whether the change was made.";
  return err({ kind: "failed", cause: `The change failed: ${reason}.`, next });
}
