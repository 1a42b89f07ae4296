/** What held a recovery up, though it does not name the service that was away. */

import { isTrue } from "../../foundations/base/mod.ts";
import { type Message, say } from "../../foundations/messages/mod.ts";
import { changeMessage, settingsAt } from "./changes.ts";
import { neededBy } from "./concern.ts";
import type { Facts } from "./facts.ts";
import type { Gap } from "./gaps.ts";
import { type LineOf, nodeOf } from "./line.ts";
import type { Operation } from "./operations.ts";
import type { Edit, Setting } from "./settings.ts";

/** The time of an outage, and what was away. */
export interface Span {
  fromMs: number;
  endMs: number;
  gaps: Gap[];
}

export interface Step {
  atMs: number;
  message: Message;
}

export function within<T extends { atMs: number }>({ fromMs, endMs }: Span, all: T[]): T[] {
  return all.filter(({ atMs }) => atMs >= fromMs && atMs <= endMs);
}

/** Failed stops and demotions of what the services need. That may have run on, and has no gap then. */
export function blockingFailures(span: Span, facts: Facts): Operation[] {
  const failed = within(span, facts.operations).filter(
    ({ phase, task }) => phase === "failed" && (task === "stop" || task === "demote"),
  );
  if (failed.length === 0) return [];
  const ids = span.gaps.map(({ resource }) => resource);
  const needed = neededBy(ids, settingsAt(span.fromMs, facts));
  return failed.filter(({ resource }) => needed.has(resource));
}

/** The maintenance of the cluster, or of a node that the services ran on, and who began or ended it. */
export function maintenanceSteps(span: Span, facts: Facts): Step[] {
  const subjects = new Map([
    ["property maintenance-mode", say("cluster-in-maintenance")],
    ...span.gaps.map(
      ({ node }) => [`maintenance of ${node}`, say("node-in-maintenance", { node })] as const,
    ),
  ]);
  const holds = (setting: Setting | null): boolean =>
    setting !== null && subjects.has(setting.name) && isTrue(setting.value);
  const before = [...settingsAt(span.fromMs, facts).values()].filter(holds);
  return [
    ...before.map(({ name }) => ({
      atMs: span.fromMs,
      message: subjects.get(name)!,
    })),
    ...changeSteps(span, facts, ({ old, setting }) => holds(old) !== holds(setting)).map(
      ({ atMs, message }) => ({ atMs, message: say("maintenance-change", { change: message }) }),
    ),
  ];
}

/** Who changed a fence device after a fencing had failed. */
export function deviceSteps(span: Span, failedMs: number, facts: Facts): Step[] {
  return changeSteps({ ...span, fromMs: failedMs }, facts, ({ ties }) =>
    Boolean(ties?.of.some((id) => facts.places.get(id)?.isFenceDevice)),
  );
}

/** The message about a fencing, which also says so if that failed for lack of a device. */
export function withMissingDevice(
  fencing: Message,
  report: LineOf<"fencing-ended">,
  facts: Facts,
): Message {
  const { node, action, delegate, succeeded } = report.event;
  if (succeeded || delegate !== null || action === "on") return fencing;
  const hadNone = facts.lines.some(
    (line) =>
      nodeOf(line, "no-fence-device") === node && Math.abs(line.atMs - report.atMs) <= 1_000,
  );
  if (!hadNone) return fencing;
  const stopped = new Set(
    settingsAt(report.atMs, facts)
      .values()
      .filter(({ value }) => value.toLowerCase() === "stopped")
      .map(({ name }) => name),
  );
  const disabled = [...facts.places]
    .filter(([, { isFenceDevice }]) => isFenceDevice)
    .filter(([, { ids }]) => ids.some((id) => stopped.has(`target-role of ${id}`)))
    .map(([id]) => id);
  return disabled.length === 0
    ? say("no-device", { fencing })
    : say("devices-disabled", { fencing, devices: disabled });
}

function changeSteps(span: Span, { changes }: Facts, matters: (edit: Edit) => boolean): Step[] {
  return within(span, changes).flatMap((change) => {
    const edits = change.edits.filter(matters);
    if (edits.length === 0 || change.atMs === span.fromMs) return [];
    return { atMs: change.atMs, message: changeMessage({ ...change, edits }, 2) };
  });
}
