/** Describes a change of the configuration by what the administrator did: "moved web to node2". */
import { isTrue } from "../base/mod.ts";
import { isApplyStop, ROLLING_SET } from "../cib/mod.ts";
import type { Element } from "../xml/mod.ts";
import { constraintSummary } from "./constraints.ts";

/** The words for one element of the configuration. */
export interface Wording {
  /** `parameter port of web`, `constraint web-with-db`. */
  subject: string;
  /** Its value, or a summary of its attributes. */
  detail: string;
  /** The verbs for adding and for removing it. */
  verbs: readonly [string, string];
  /** If pcs has a command of its own for it: what that command does, and what its opposite does. */
  command?: readonly [string, string];
}

const SET = ["set", "removed"] as const;
const ADDED = ["added", "removed"] as const;
const CREATED = ["created", "deleted"] as const;
const RESOURCES = new Set(["primitive", "group", "clone", "master", "bundle", "template"]);
const CONTAINERS = /_(attributes|set)$|^(utilization|operations)$/;

export function isResource({ name }: Element): boolean {
  return RESOURCES.has(name);
}

/** False for what only contains settings, for the parts of a constraint, the expiry of an apply's stop, and the progress of a rolling restart. */
export function isSetting(element: Element): boolean {
  if (element.parent?.id === ROLLING_SET) return false;
  if (element.name === "nvpair" || element.parent?.name === "constraints") return true;
  if (isApplyStop(element)) return false;
  return element.id !== "" && !CONTAINERS.test(element.name) && !element.ancestor("constraints");
}

/** `before` is null for a setting that was added, and `after` for one that was removed. */
export function editText(before: Wording | null, after: Wording | null): string {
  if (after === null) return before!.command?.[1] ?? `${before!.verbs[1]} ${before!.subject}`;
  const { subject, detail, verbs, command } = after;
  if (command !== undefined) return command[0];
  if (before === null)
    return verbs === SET
      ? `set ${subject} to ${detail}`
      : `${verbs[0]} ${subject}${detail === "" ? "" : ` (${detail})`}`;
  return before.detail === detail
    ? `changed ${subject}`
    : `changed ${subject} from '${before.detail}' to '${detail}'`;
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

const KINDS: Record<string, string> = {
  master: "promotable clone",
  "fencing-level": "fencing level",
  recipient: "alert recipient",
  acl_role: "ACL role",
  acl_permission: "ACL permission",
  acl_target: "ACL user",
  acl_group: "ACL group",
};

function nameOf(element: Element): string {
  const { name, id, parent } = element;
  if (name === "primitive")
    return `${element.get("class") === "stonith" ? "fence device" : "resource"} ${id}`;
  if (name === "op") return `the ${element.get("name")} operation of ${parent?.parent?.id}`;
  if (name === "obj_ref") return `${id} in tag ${parent?.id}`;
  return `${KINDS[name] ?? name} ${element.get("uname") ?? id}`;
}

function agentOf(primitive: Element): string {
  const parts = ["class", "provider", "type"].flatMap((name) => primitive.get(name) ?? []);
  return parts.join(":") || `template ${primitive.get("template")}`;
}

const OF_SECTION: Record<string, string> = {
  crm_config: "property",
  rsc_defaults: "resource default",
  op_defaults: "operation default",
};

function pairWording(pair: Element): Wording {
  const [name, detail] = [pair.get("name") ?? "", pair.get("value") ?? ""];
  const set = pair.parent!;
  const holder = set.parent!;
  const owner = holder.name === "op" ? nameOf(holder) : (holder.get("uname") ?? holder.id);
  const kind = OF_SECTION[holder.name];
  const subject =
    kind === undefined
      ? `${set.name === "utilization" ? "utilization " : ""}${name} of ${owner}`
      : `${kind} ${name}`;
  const isOption = set.name === "meta_attributes" || holder.name === "node";
  // A set with a rule applies only at times, or on some nodes.
  const isSwitch = (isOption && kind === undefined) || kind === "property";
  const command = isSwitch && !set.first("rule") ? commandOf(name, detail, owner) : undefined;
  return { subject, detail, verbs: SET, ...(command && { command }) };
}

function commandOf(name: string, value: string, owner: string): Wording["command"] {
  /** Removing the value that is the default anyway changes nothing. */
  const either = (isOn: boolean, on: string, off: string): Wording["command"] =>
    isOn ? [on, off] : [off, `removed ${name}=${value}${owner && ` from ${owner}`}`];
  switch (name) {
    case "target-role":
      if (!/^(stopped|started)$/i.test(value)) return undefined;
      return either(/^stopped$/i.test(value), `disabled ${owner}`, `enabled ${owner}`);
    case "is-managed":
      return either(!isTrue(value), `made ${owner} unmanaged`, `made ${owner} managed`);
    case "standby":
    case "maintenance":
      return either(isTrue(value), `put ${owner} in ${name}`, `took ${owner} out of ${name}`);
    case "maintenance-mode":
      return either(isTrue(value), "turned maintenance mode on", "turned maintenance mode off");
    case "last-lrm-refresh":
      return ["cleaned up or refreshed resources", `removed property ${name}`];
    default:
      return undefined;
  }
}

/** `pcs resource move` and `ban` give their constraints these ids. */
function constraintWording(constraint: Element): Wording {
  const { id } = constraint;
  const wording = {
    subject: `constraint ${id}`,
    detail: constraintSummary(constraint),
    verbs: ADDED,
  };
  const resource = constraint.get("rsc");
  const node = constraint.get("node") ?? constraint.descendants("expression")[0]?.get("value");
  const isPromoted = /^(promoted|master)$/i.test(constraint.get("role") ?? "");
  const what = isPromoted ? `the promoted role of ${resource}` : resource;
  if (node && id === `cli-prefer-${resource}`)
    return {
      ...wording,
      command: [`moved ${what} to ${node}`, `cleared the move of ${what} to ${node}`],
    };
  if (id === `cli-ban-${resource}-on-${node}`)
    return {
      ...wording,
      command: [`banned ${what} from ${node}`, `cleared the ban of ${what} from ${node}`],
    };
  return wording;
}
