/** Describes a change of the configuration by what the administrator did: "moved web to node2". */

import { isTrue } from "../base/mod.ts";
import {
  isApplyStop,
  type JobBan,
  jobOfBan,
  readJobBan,
  WATCHDOG_PROMISE,
  writerOf,
} from "../cib/mod.ts";
import { type Code, type Message, say } from "../messages/mod.ts";
import type { Element } from "../xml/mod.ts";
import { constraintSummary } from "./constraints.ts";

/** The words for one element of the configuration. */
export interface Wording {
  /** `parameter port of web`, `constraint web-with-db`. */
  subject: Message;
  /** Its value, or a summary of its attributes. */
  detail: string | Message;
  /** The verbs for adding and for removing it. */
  verbs: typeof SET | typeof ADDED | typeof CREATED;
  /** If pcs has a command of its own for it: what that command does, and what its opposite does. */
  command?: readonly [Message, Message];
}

const SET = ["set", "removed"] as const;
const ADDED = ["added", "removed"] as const;
const CREATED = ["created", "deleted"] as const;
const RESOURCES = new Set(["primitive", "group", "clone", "master", "bundle", "template"]);
const CONTAINERS = /_(attributes|set)$|^(utilization|operations)$/;

export function isResource({ name }: Element): boolean {
  return RESOURCES.has(name);
}

/** False for what only contains settings, for the parts of a constraint, the expiry of an apply's stop, and a property in which a program keeps its records. */
export function isSetting(element: Element): boolean {
  if (
    element.parent?.name === "cluster_property_set" &&
    writerOf("property", element.get("name") ?? "")
  )
    return false;
  // The connection is what makes a remote node, and the cluster makes the promise.
  const isRemoteEntry = element.name === "node" && element.get("type") === "remote";
  if (isRemoteEntry || element.get("name") === WATCHDOG_PROMISE) return false;
  if (element.name === "nvpair" || element.parent?.name === "constraints") return true;
  if (isApplyStop(element)) return false;
  return element.id !== "" && !CONTAINERS.test(element.name) && !element.ancestor("constraints");
}

/** `before` is null for a setting that was added, and `after` for one that was removed. */
export function editMessage(before: Wording | null, after: Wording | null): Message {
  if (after === null)
    return before!.command?.[1] ?? say(`edit.${before!.verbs[1]}`, { subject: before!.subject });
  const { subject, detail: to, verbs, command } = after;
  if (command !== undefined) return command[0];
  if (before === null) {
    if (verbs[0] === "set") return say("edit.set-to", { subject, to });
    const edit = say(`edit.${verbs[0]}`, { subject });
    return to === "" ? edit : say("edit.with-detail", { edit, to });
  }
  return hasSameDetail(before, after)
    ? say("edit.changed", { subject })
    : say("edit.changed-to", { subject, from: before.detail, to });
}

export function hasSameDetail(a: Wording, b: Wording): boolean {
  return JSON.stringify(a.detail) === JSON.stringify(b.detail);
}

export function wordingOf(element: Element): Wording {
  if (element.name === "nvpair") return pairWording(element);
  if (element.parent?.name === "constraints") return constraintWording(element);
  const subject = nameOf(element);
  if (element.name === "primitive") return { subject, detail: agentOf(element), verbs: CREATED };
  if (isResource(element)) {
    const members = element.elements().flatMap((each) => (isResource(each) ? each.id : []));
    return { subject, detail: members.join(", "), verbs: CREATED };
  }
  const named = ["id", "uname", ...(element.name === "op" ? ["name"] : [])];
  const others = [...element.entries()].filter(([name]) => !named.includes(name));
  const detail = others.map(([name, value]) => `${name}=${value}`).join(" ");
  return { subject, detail, verbs: ADDED };
}

const KINDS: Record<string, Extract<Code, `edit.kind.${string}`>> = {
  master: "edit.kind.promotable-clone",
  "fencing-level": "edit.kind.fencing-level",
  recipient: "edit.kind.alert-recipient",
  acl_role: "edit.kind.acl-role",
  acl_permission: "edit.kind.acl-permission",
  acl_target: "edit.kind.acl-user",
  acl_group: "edit.kind.acl-group",
  group: "edit.kind.group",
  clone: "edit.kind.clone",
  node: "edit.kind.node",
  alert: "edit.kind.alert",
  tag: "edit.kind.tag",
  template: "edit.kind.template",
};

function nameOf(element: Element): Message {
  const { name, id, parent } = element;
  if (name === "primitive")
    return element.get("class") === "stonith"
      ? say("edit.fence-device", { id })
      : say("edit.resource", { id });
  if (name === "op")
    return say("edit.operation", {
      task: element.get("name") ?? "",
      resource: parent?.parent?.id ?? "",
    });
  if (name === "obj_ref") return say("edit.tagged", { id, tag: parent?.id ?? "" });
  const [kind, shown] = [KINDS[name], element.get("uname") ?? id];
  return kind === undefined ? say("edit.element", { name, id: shown }) : say(kind, { id: shown });
}

function agentOf(primitive: Element): string {
  const parts = ["class", "provider", "type"].flatMap((name) => primitive.get(name) ?? []);
  return parts.join(":") || `template ${primitive.get("template")}`;
}

const OF_SECTION: Record<string, "property" | "resource-default" | "operation-default"> = {
  crm_config: "property",
  rsc_defaults: "resource-default",
  op_defaults: "operation-default",
};

function pairWording(pair: Element): Wording {
  const [name, detail] = [pair.get("name") ?? "", pair.get("value") ?? ""];
  const set = pair.parent!;
  const holder = set.parent!;
  const owner = holder.name === "op" ? nameOf(holder) : (holder.get("uname") ?? holder.id);
  const kind = OF_SECTION[holder.name];
  const subject =
    kind === undefined
      ? say(set.name === "utilization" ? "edit.utilization-of" : "edit.setting-of", { name, owner })
      : say(`edit.${kind}`, { name });
  const isOption = set.name === "meta_attributes" || holder.name === "node";
  // A set with a rule applies only at times, or on some nodes.
  const isSwitch = (isOption && kind === undefined) || kind === "property";
  const command = isSwitch && !set.first("rule") ? commandOf(name, detail, owner) : undefined;
  return { subject, detail, verbs: SET, ...(command && { command }) };
}

function commandOf(name: string, value: string, owner: string | Message): Wording["command"] {
  /** Removing the value that is the default anyway changes nothing. */
  const either = (isOn: boolean, on: Message, off: Message): Wording["command"] =>
    isOn
      ? [on, off]
      : [
          off,
          owner === ""
            ? say("edit.removed-value", { name, text: value })
            : say("edit.removed-value-from", { name, text: value, owner }),
        ];
  switch (name) {
    case "target-role":
      if (!/^(stopped|started)$/i.test(value)) return undefined;
      return either(
        /^stopped$/i.test(value),
        say("edit.disabled", { owner }),
        say("edit.enabled", { owner }),
      );
    case "is-managed":
      return either(
        !isTrue(value),
        say("edit.unmanaged", { owner }),
        say("edit.managed", { owner }),
      );
    case "standby":
    case "maintenance":
      return either(
        isTrue(value),
        say("edit.put-in", { owner, mode: name }),
        say("edit.took-out", { owner, mode: name }),
      );
    case "maintenance-mode":
      return either(isTrue(value), say("edit.maintenance-on"), say("edit.maintenance-off"));
    case "last-lrm-refresh":
      return [
        say("edit.cleaned-up"),
        say("edit.removed", { subject: say("edit.property", { name }) }),
      ];
    default:
      return undefined;
  }
}

function jobBanCommand(job: string, ban: JobBan): NonNullable<Wording["command"]> {
  const { resource, except, promoted } = ban;
  const what = promoted ? say("edit.promoted-role", { resource }) : resource;
  const node = except.join(", ");
  if (job === "move" || job === "drill" || job === "standby")
    return [say("edit.moved", { what, node }), say("edit.move-cleared", { what, node })];
  return [
    say(except.length === 0 ? "edit.job-stopped" : "edit.job-kept", { what, node, job }),
    say("edit.job-released", { what, job }),
  ];
}

/** `pcs resource move` and `ban` give their constraints these ids. */
function constraintWording(constraint: Element): Wording {
  const { id } = constraint;
  const wording = {
    subject: say("edit.constraint", { id }),
    detail: constraintSummary(constraint),
    verbs: ADDED,
  };
  const resource = constraint.get("rsc") ?? "";
  const job = jobOfBan(constraint);
  if (job !== null) return { ...wording, command: jobBanCommand(job, readJobBan(constraint)) };
  const node = constraint.get("node") ?? constraint.descendants("expression")[0]?.get("value");
  const isPromoted = /^(promoted|master)$/i.test(constraint.get("role") ?? "");
  const what = isPromoted ? say("edit.promoted-role", { resource }) : resource;
  if (node && id === `cli-prefer-${resource}`)
    return {
      ...wording,
      command: [say("edit.moved", { what, node }), say("edit.move-cleared", { what, node })],
    };
  if (node && id === `cli-ban-${resource}-on-${node}`)
    return {
      ...wording,
      command: [say("edit.banned", { what, node }), say("edit.ban-cleared", { what, node })],
    };
  return wording;
}
