import type { OlderForms } from "./form.ts";
import type { OptionList } from "./options.ts";

/** Properties that Pacemaker 2 replaced by a default of resources or operations. */
const DEFAULTS = new Map([
  ["default-resource-stickiness", { command: "resource defaults", name: "resource-stickiness" }],
  ["is-managed-default", { command: "resource defaults", name: "is-managed" }],
  ["default-action-timeout", { command: "resource op defaults", name: "timeout" }],
]);

/** `property set | unset`, with `--node` or with properties that are defaults now. */
function change(args: string[], options: OptionList, [, verb]: string[]): string[] | null {
  if (args.length === 0) return null;
  const pairs = verb === "unset" ? args.map((name) => `${name}=`) : args;
  const node = options.take("--node");
  if (node !== null) return ["node", "attribute", node, ...pairs];
  // A removal concerns the property alone: the default may be the one that has replaced it.
  if (pairs.some((pair) => pair.endsWith("="))) return null;
  const defaults = pairs.map((pair) => DEFAULTS.get(pair.split("=")[0]!));
  const command = defaults[0]?.command;
  if (command === undefined || defaults.some((each) => each?.command !== command)) return null;
  options.take("--force");
  const renamed = pairs.map((pair, i) => pair.replace(/^[^=]*/, defaults[i]!.name));
  return [...command.split(" "), "update", ...renamed];
}

/** `property list | show [NAME | --all | --defaults] [--node NODE]`. */
function show(names: string[], options: OptionList): string[] {
  const node = options.take("--node");
  if (node === null) return ["property", "config", ...names];
  if (names[0] !== undefined) options.add("--name", names[0]);
  return ["node", "attribute", node];
}

function todaysFenceAction(word: string): string {
  return word === "stonith-action=poweroff" ? "stonith-action=off" : word;
}

export const PROPERTY_FORMS: OlderForms = [
  ["property set", (args, _options, name) => [...name, ...args.map(todaysFenceAction)]],
  ["property set|unset", change],
  ["property list|show", show],
];
