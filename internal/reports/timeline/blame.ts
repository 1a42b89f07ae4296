/** Which parts of a change are named for an outage, and which may be taken back. */

import { shell } from "../../foundations/base/mod.ts";
import { parseDate, toEpoch } from "../../foundations/cib/mod.ts";
import { type Message, say } from "../../foundations/messages/mod.ts";
import { type Change, changeMessage, MOST_EDITS } from "./changes.ts";
import { editsConcerning } from "./concern.ts";
import type { Facts } from "./facts.ts";
import type { Gap } from "./gaps.ts";
import type { Prover } from "./proof.ts";
import type { Edit, Setting } from "./settings.ts";

/** `ids`: of what was away in these gaps, and of what holds it. */
export function blame(
  change: Change,
  { gaps, ids }: { gaps: Gap[]; ids: string[] },
  facts: Facts,
  prover: Prover,
): { message: Message; remedy: Message[] } {
  const { ordered, suspects } = editsConcerning(change, ids, facts);
  const told = (first: Edit[]): Message => {
    const edits = [...new Set([...first, ...ordered])];
    return changeMessage({ ...change, edits }, Math.min(first.length || MOST_EDITS, MOST_EDITS));
  };
  const restricting = suspects.flatMap(({ setting }) =>
    setting?.undo && isInForce(setting, facts) ? [setting] : [],
  );
  const parts = withoutRenumbering(ordered);
  if (parts.length === 1) {
    const own = restricting.filter((setting) => setting === parts[0]!.setting);
    return { message: told(parts), remedy: own.map((setting) => undoAdvice(setting, facts)) };
  }
  const guilty = prover.guilty({ ...change, edits: ordered }, gaps);
  if (guilty.length > 0)
    return { message: told(guilty), remedy: guilty.flatMap((edit) => takeBack(edit, facts)) };
  // For what is still away, every outage ends with this advice.
  const isOver = gaps.every(({ toMs }) => toMs !== null);
  const ask = say("explain-change", { command: shell`pcs resource explain ${gaps[0]!.resource}` });
  return { message: told([]), remedy: isOver && restricting.length > 0 ? [ask] : [] };
}

/** A tool that writes a set anew may give its pairs other ids. */
function withoutRenumbering(edits: Edit[]): Edit[] {
  const added = new Set(edits.map(({ setting, old }) => (old === null ? setting?.name : null)));
  const replaced = edits.filter(({ setting, old }) => setting === null && added.has(old!.name));
  const values = new Map(replaced.map(({ old }) => [old!.name, old!.value]));
  return edits.filter(({ setting, old }) =>
    setting === null ? !values.has(old!.name) : values.get(setting.name) !== setting.value,
  );
}

function isInForce({ name, value }: Setting, { settings }: Facts): boolean {
  return settings.values().some((now) => now.name === name && now.value === value);
}

function takeBack({ key, message, setting, old }: Edit, facts: Facts): Message[] {
  if (setting === null ? facts.settings.has(key) : !isInForce(setting, facts)) return [];
  // Of a constraint that was there before, the earlier form was tried and not its deletion.
  if (setting?.undo && (old === null || key.startsWith("nvpair ")))
    return [undoAdvice(setting, facts)];
  return [say("undo-part", { edit: message })];
}

function undoAdvice({ undo, end }: Setting, { nowMs, clock }: Facts): Message {
  const now = Math.floor(nowMs / 1000);
  const date = end ? parseDate(end, { now, localOffset: clock.offset }) : null;
  if (!end) return say("undo", { command: undo! });
  return date !== null && toEpoch(date) <= now
    ? say("expired", { end })
    : say("undo-expiring", { end, command: undo! });
}
