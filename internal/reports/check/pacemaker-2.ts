/**
 * What worked with Pacemaker 2.1, and has no effect or another one since 3.0. Forms that the upgrade of
 * the CIB translates, such as `<master>`, need no check.
 */
import { isTrue } from "../../foundations/base/mod.ts";
import { evaluateRule, fromEpoch } from "../../foundations/cib/mod.ts";
import { Element } from "../../foundations/xml/mod.ts";
import { mentions } from "./mentions.ts";
import { configuredResources } from "./resources.ts";
import type { Check, Facts, Found } from "./types.ts";

const INSTANCE_ATTRIBUTES = [
  "rsc-instance",
  "with-rsc-instance",
  "first-instance",
  "then-instance",
];
const ROLE = /^(started|stopped|promoted|unpromoted|master|slave)$/i;
const IGNORED_VARIABLE = /^((PCMK|HA)_(cib_timeout|shutdown_delay)|PCMK_dh_min_bits)$/;
const AGENT_VARIABLES = /(?<=\$\{?|["'])(CRM_notify_\w+|(HA|PCMK)_(mcp|quorum_type)\b)/;
const TOOL_OPTIONS = [
  /\bcibadmin\b[^|;&]* (?<name>--host|--no-bcast|-b)\b/,
  /\bcrm_resource\b[^|;&]* (?<name>--[gs]et-property|--xml-file|-[GSx])\b/,
  /--text-fancy\b/,
  /\bcrm_shadow(?!.* (--force|-f)\b)[^|;&]* (?<name>--reset|-r)\b/,
];
const OLDER_ROLE_IN_STATUS =
  /\b(crm_mon|crm_resource|pcs)\b(?!.*[Pp]romoted)[^|]*\|.*\b(?<name>Master|Slave)s?\b/;

export const PACEMAKER_2_CHECKS: readonly Check<Facts>[] = [
  {
    id: "fence-action",
    about: "fencing",
    title: "a fence device with the parameter `action`, such as `action=off`",
    basis: "computed",
    severity: "warning",
    effect:
      "Pacemaker 2 obeyed this parameter. muster ignores it, as Pacemaker 3 does, so a node that should stay off can be rebooted.",
    next: "Use the parameters that have replaced it. Pacemaker 2 knows them too.",
    find: ignoredActions,
  },
  {
    id: "changed-by-pacemaker-3",
    title: "settings of the CIB that Pacemaker 3.0 dropped or reads differently",
    basis: "computed",
    severity: "warning",
    effect:
      "Like Pacemaker 3.0, muster can place or recover resources differently from Pacemaker 2.",
    next: "Change or remove these settings. See 'muster help older-syntax'.",
    find: ({ cib, nowSeconds }) =>
      [...(cib?.first("configuration")?.walk() ?? [])].flatMap(
        (each) => change(each) ?? faultsOf(each, nowSeconds),
      ),
  },
  {
    id: "older-variable",
    title: "variables of the daemons that Pacemaker 3.0 dropped or reads differently",
    basis: "observed",
    severity: "warning",
    effect: "muster ignores the setting, as Pacemaker 3.0 does.",
    next: "Correct or remove it in /etc/default/pacemaker or /etc/sysconfig/pacemaker.",
    *find({ pacemakerSettings = {} }) {
      for (const [name, value] of Object.entries(pacemakerSettings)) {
        if (IGNORED_VARIABLE.test(name) && value !== "") yield `${name} is set.`;
        if (name === "PCMK_panic_action" && value !== value.toLowerCase())
          yield `${name}=${value} is not in lower case.`;
      }
    },
  },
  {
    id: "older-script",
    title: "an agent or a script that uses an option, a variable or a role name of Pacemaker 2",
    basis: "observed",
    severity: "warning",
    effect: "That changed with Pacemaker 3.0, so the script may fail or do nothing.",
    next: "Change the script. 'muster help older-syntax' lists the replacements.",
    find: ({ agentFiles = [], monitoringFiles }) => [
      ...mentions(agentFiles, AGENT_VARIABLES),
      ...mentions(monitoringFiles, OLDER_ROLE_IN_STATUS),
      ...TOOL_OPTIONS.flatMap((option) => mentions([...agentFiles, ...monitoringFiles], option)),
    ],
  },
];

function* ignoredActions(facts: Facts): Generator<Found> {
  for (const { id, agent, parameters } of configuredResources(facts)) {
    const { action } = parameters;
    if (!agent.startsWith("stonith:") || !action || action === "reboot") continue;
    const missing = ["pcmk_reboot_action", ...(action === "off" ? [] : ["pcmk_off_action"])].filter(
      (name) => parameters[name] === undefined,
    );
    if (missing.length === 0) continue;
    yield {
      subject: id,
      resources: [id],
      text: `The fence device ${id} has action=${action}`,
      command: ["stonith", "update", id, "action=", ...missing.map((name) => `${name}=${action}`)],
    };
  }
}

/** What is different for this element; null if nothing is. */
function change(element: Element): string | null {
  const { name, id, parent } = element;
  if (name === "nvpair") return changeOfPair(element);
  if (name === "lifetime" && parent?.name !== "rsc_location")
    return `The lifetime of the constraint ${parent?.id} is ignored.`;
  if (name === "instance_attributes" && parent?.name === "rsc_defaults")
    return `The default parameters in ${id} are ignored.`;
  if (name === "expression" && element.ancestor("meta_attributes") !== null)
    return `The expression ${id} tests a node attribute, which a rule for meta attributes cannot do.`;
  if (name === "rule" && !ROLE.test(element.get("role") ?? "Started"))
    return `The rule ${id} is ignored, because its role is invalid.`;
  const ignored = [...INSTANCE_ATTRIBUTES, "moon"].find((each) => element.has(each));
  return ignored === undefined ? null : `The attribute ${ignored} of ${id} is ignored.`;
}

/** Pacemaker 2 passed over the invalid part of an expression. Now the whole expression is false. */
function faultsOf(element: Element, nowSeconds: number): string[] {
  if (element.name !== "expression" && element.name !== "date_expression") return [];
  const faults: string[] = [];
  const alone = new Element("rule", { id: element.id }, [element.clone()]);
  evaluateRule(alone, { now: fromEpoch(nowSeconds), onFault: (text) => faults.push(`${text}.`) });
  return faults;
}

function changeOfPair(pair: Element): string | null {
  const set = pair.parent!;
  if (set.name !== "meta_attributes" && set.name !== "cluster_property_set") return null;
  const [name, value] = [pair.get("name"), pair.get("value") ?? ""];
  const setting = `${name}=${value} in ${set.id}`;
  const ignoredIf = (hadEffect: boolean): string | null =>
    hadEffect ? `${setting} is ignored.` : null;
  switch (name) {
    case "remove-after-stop":
    case "can_fail":
    case "can-fail":
      return ignoredIf(isTrue(value));
    case "restart-type":
      return ignoredIf(value.toLowerCase() === "restart");
    case "role_after_failure":
      return ignoredIf(true);
    case "migration-threshold":
      return ignoredIf(value.startsWith("-"));
    case "clone-node-max":
      return Number(value) > 1 && wasAnonymous(set.parent!)
        ? `${setting} makes the clone globally unique, unless it has globally-unique=false.`
        : null;
    default:
      return null;
  }
}

/** Under the schemas of Pacemaker 3, whoever left out `globally-unique` meant today's default. */
function wasAnonymous(clone: Element): boolean {
  const isOlder = clone.ancestor("cib")?.get("validate-with")?.startsWith("pacemaker-4") !== true;
  return (
    isOlder && !clone.descendants("nvpair").some((each) => each.get("name") === "globally-unique")
  );
}
