import {
  type ActionReason,
  Role,
  reasonText,
  roleName,
  type WorkingSet,
} from "../../../engine/scheduler/mod.ts";
import { withoutInstance } from "../../../foundations/base/mod.ts";
import { jobBansIn, jobOfBan, readJobBan } from "../../../foundations/cib/mod.ts";
import { asMessage, type Message, say } from "../../../foundations/messages/mod.ts";
import { Element } from "../../../foundations/xml/mod.ts";
import type { Sink } from "../output/sink.ts";
import { type PlannedChange, plannedChanges } from "./decide.ts";

/** A node to be fenced. What has no reason of its own, as shutdowns that were asked for, is not told. */
export interface NodeChange {
  task: string;
  node: string;
  reason: string;
}

/** The latest decided first. `container` holds a guest node. */
function fencingsOf(
  working: WorkingSet,
): { action: string; node: string; container: string | null; reason: ActionReason }[] {
  return working.actions
    .toReversed()
    .flatMap(({ resource, optional, task, node, reason, meta }) => {
      if (resource !== null || optional || task !== "stonith") return [];
      if (node === null || reason === null) return [];
      const container = node.isGuest ? node.connection!.launcher!.id : null;
      return { action: meta.get("stonith_action") ?? "", node: node.name, container, reason };
    });
}

function targetName(node: string, container: string | null): string {
  return container === null ? node : `${node} (resource: ${container})`;
}

/** Fencing in a transition, the latest decided first. */
export function nodeChanges(working: WorkingSet): NodeChange[] {
  return fencingsOf(working).map(({ action, node, container, reason }) => ({
    task: `Fence (${action})`,
    node: targetName(node, container),
    reason: reasonText(reason),
  }));
}

/** Columns only ever grow; they have the width of the widest line from the first line on. */
class Columns {
  name = 5;
  detail = 5;
}

/** Writes the lines of `Transition Summary`. */
export function writeTransition(sink: Sink, working: WorkingSet): void {
  for (const { task, node, reason } of nodeChanges(working)) {
    sink.item(`${task} ${node} '${reason}'`);
  }
  const columns = new Columns();
  const changes = working.resources.flatMap(plannedChanges);
  for (const planned of changes) changeLine(planned, columns);
  for (const planned of changes) sink.item(changeLine(planned, columns));
}

/** What a change is, told by roles and nodes. */
interface Movement {
  needRole: boolean;
  sameRole: boolean;
  sameHost: boolean;
}

function movement({ resource, role, from, to }: PlannedChange): Movement {
  return {
    needRole: role > Role.started || resource.nextRole > Role.unpromoted,
    sameRole: role === resource.nextRole,
    sameHost: from !== null && from === to,
  };
}

function details(planned: PlannedChange): string {
  const { resource, from, to } = planned;
  const role = roleName(planned.role);
  const next = roleName(resource.nextRole);
  const { needRole, sameRole, sameHost } = movement(planned);
  if (from === null) return needRole ? `${role} -> ${next} ${to!.name}` : to!.name;
  if (to === null) return needRole ? `${role} ${from.name}` : from.name;
  if (sameRole && sameHost) return needRole ? `${role} ${from.name}` : from.name;
  if (sameRole) {
    return needRole ? `${from.name} -> ${to.name} ${role}` : `${from.name} -> ${to.name}`;
  }
  if (sameHost) return `${role} -> ${next} ${from.name}`;
  return `${role} ${from.name} -> ${next} ${to.name}`;
}

function changeLine(planned: PlannedChange, columns: Columns): string {
  const { change, resource, action, source } = planned;
  if (resource.id.length > columns.name) columns.name = resource.id.length + 2;
  const where = details(planned);
  columns.detail = Math.max(columns.detail, where.length);
  let why = "";
  if (source.reason !== null) {
    why = `  due to ${reasonText(source.reason)}${action.runnable ? "" : " (blocked)"}`;
  } else if (!action.runnable) why = "  blocked";
  const name = resource.id.padEnd(columns.name);
  return `${change.padEnd(8)}   ${name}   ( ${where.padStart(columns.detail)} )${why}`;
}

/** A line of the summary as data. */
export interface TransitionItem {
  change: PlannedChange["change"] | "Fence";
  /** The resource without the number of its instance, or the node that is fenced. */
  subject: string;
  /** All resources and nodes that it names. */
  names: string[];
  message: Message;
}

export function transitionItems(working: WorkingSet): TransitionItem[] {
  const fencings = fencingsOf(working).map(
    ({ action, node, container, reason }): TransitionItem => ({
      change: "Fence",
      subject: node,
      names: [node, ...(container === null ? [] : [container]), ...namesIn(reason)],
      message: say("decision.fence", {
        action,
        node: targetName(node, container),
        why: asMessage(reasonText(reason)),
      }),
    }),
  );
  const bans = jobBansIn(working.cib)
    .filter((ban) => ["restart", "sync"].includes(jobOfBan(ban)!))
    .map(readJobBan);
  const isRestarted = ({ resource, from }: PlannedChange): boolean =>
    bans.some(
      (ban) =>
        working.resourcesById.get(ban.resource)?.top() === resource.top() &&
        !ban.promoted &&
        !ban.except.includes(from?.name ?? ""),
    );
  const changes = working.resources.flatMap(plannedChanges);
  return [...fencings, ...changes.map((each) => changeItem(each, isRestarted(each)))];
}

function changeItem(planned: PlannedChange, isRestarted: boolean): TransitionItem {
  const {
    change,
    resource,
    from,
    to,
    action,
    source: { reason },
  } = planned;
  const subject = withoutInstance(resource.id);
  const nodes = [from, to].flatMap((node) => node?.name ?? []);
  const plain = say("decision.change", { change, resource: resource.id, where: details(planned) });
  if (reason === null) {
    const message = action.runnable ? plain : say("decision.blocked", { what: plain });
    return { change, subject, names: [subject, ...nodes], message };
  }
  const isRestartStop = isRestarted && change === "Stop" && reason.kind === "no-node-available";
  // The sentence keeps Pacemaker's words, which scripts may know. The page shows `plainly` in its place.
  const values = {
    what: plain,
    why: asMessage(reasonText(reason)),
    ...(isRestartStop &&
      action.runnable && {
        plainly: say("decision.for-restart", { resource: resource.id, where: details(planned) }),
      }),
  };
  const message = say(action.runnable ? "decision.due-to" : "decision.blocked-due-to", values);
  return { change, subject, names: [subject, ...nodes, ...namesIn(reason)], message };
}

function namesIn(reason: ActionReason): string[] {
  const other = "with" in reason ? reason.with : "resource" in reason ? reason.resource : null;
  return other === null ? [] : [withoutInstance(other)];
}

/** The `actions` element. */
export function transitionXml(working: WorkingSet): Element {
  const list = new Element("actions");
  for (const { task, node, reason } of nodeChanges(working)) {
    const element = list.append(new Element("node_action", { task, node }));
    element.set("reason", reason);
  }
  for (const resource of working.resources) {
    for (const planned of plannedChanges(resource)) list.append(changeXml(planned));
  }
  return list;
}

function changeXml(planned: PlannedChange): Element {
  const { change, resource, from, to, action, source } = planned;
  const element = new Element("rsc_action", {
    action: change.toLowerCase(),
    resource: resource.id,
  });
  const role = roleName(planned.role);
  const next = roleName(resource.nextRole);
  const { needRole, sameRole, sameHost } = movement(planned);
  const set = (values: Record<string, string>) => {
    for (const name in values) element.set(name, values[name]!);
  };
  if (from === null) {
    set(needRole ? { role, "next-role": next, dest: to!.name } : { node: to!.name });
  } else if (to === null) set(needRole ? { role, node: from.name } : { node: from.name });
  else if (sameRole && sameHost)
    set(needRole ? { role, source: from.name } : { source: from.name });
  else if (sameRole) {
    set({ source: from.name, dest: to.name });
    if (needRole) element.set("role", role);
  } else if (sameHost) set({ role, "next-role": next, source: from.name });
  else set({ role, source: from.name, "next-role": next, dest: to.name });
  if (source.reason !== null) element.set("reason", reasonText(source.reason));
  if (!action.runnable) element.set("blocked", "true");
  return element;
}
