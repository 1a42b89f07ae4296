/** Forms that create and change resources and fence devices. */
import { parseIntervalMs } from "../../../foundations/cib/mod.ts";
import type { AgentDescription, ConfiguredResource, Setting } from "../../../reports/status/mod.ts";
import type { Phrase } from "../frame.ts";
import {
  choicesOf,
  clause,
  type Field,
  type Form,
  type FormInput,
  type FormSource,
  requireChange,
  resourceOf,
  type Section,
  settingSections,
} from "./form.ts";
import { CLONE_META, DEVICE_META, metaFields, RESOURCE_META } from "./meta.ts";

const FENCE = "stonith:";
/** Fence agents have dozens of parameters in no useful order. */
const USUAL_FOR_FENCING = /^(ip|username|password|plug|lanplus|devices|pcmk_host_(list|map))$/;
/** Resource agents list the important ones first. */
const USUAL_PARAMETERS = 4;

export const NAME_FIELD: Field = { name: "name", label: "Name", required: true };

function parameterSections(
  agent: string,
  described: AgentDescription,
  settings: Setting[],
): Section[] {
  return settingSections(
    "parameter",
    ["Parameters", "More parameters"],
    described.parameters,
    settings,
    ({ name, advanced }, position) =>
      agent.startsWith(FENCE)
        ? USUAL_FOR_FENCING.test(name)
        : !advanced && position < USUAL_PARAMETERS,
  );
}

async function agentChoice(source: FormSource, title: Phrase, forFencing: boolean): Promise<Form> {
  const names = (await source.agents()).filter((name) => name.startsWith(FENCE) === forFencing);
  const choices = names.map((value) => {
    const [, group = "", type = ""] = /^(ocf:[^:]+|[^:]+):(.*)/.exec(value) ?? [];
    return { value, group, label: { name: type } };
  });
  const field: Field = {
    name: "agent",
    label: "Agent",
    help: "The program that starts, stops and checks it. Type a name to jump to it.",
    choices: [{ value: "" }, ...choices],
    required: true,
  };
  if (forFencing) field.help = "The program that talks to the device. Type a name to jump to it.";
  return { title: [title], sections: [{ legend: "What kind?", fields: [field] }] };
}

export async function newFenceDevice(source: FormSource): Promise<Form> {
  const { agent } = source;
  if (!agent.startsWith(FENCE)) return agentChoice(source, "Add a fence device", true);
  const described = await source.describe(agent);
  return {
    title: ["Add a fence device"],
    about: `${agent}: ${described.summary}`,
    sections: [
      { legend: "Fence device", fields: [NAME_FIELD] },
      ...parameterSections(agent, described, []),
    ],
    command: (input) => [
      "stonith",
      "create",
      input.get("name").trim(),
      agent.slice(FENCE.length),
      ...input.changes("parameter"),
    ],
  };
}

/** `id` is the group that it is to join. */
export async function newResource(source: FormSource): Promise<Form> {
  const { agent, configuration, id } = source;
  if (agent === "") return agentChoice(source, "Add a resource", false);
  const described = await source.describe(agent);
  const groups = configuration.resources.filter(({ kind }) => kind === "group");
  const fields: Field[] = [
    NAME_FIELD,
    {
      name: "group",
      label: "Group",
      help: "It runs with the group's other members and starts after them. A new name makes a new group.",
      value: id,
      suggestions: groups.map((group) => group.id),
    },
    {
      name: "copies",
      label: "Runs on",
      choices: [
        { value: "", label: "one node" },
        { value: "clone", label: "every node (clone)" },
        ...(described.promotable
          ? [{ value: "promotable", label: "every node, and is promoted on one" } as const]
          : []),
      ],
    },
    { name: "interval", label: "Monitor interval", placeholder: described.monitorInterval },
  ];
  return {
    title: ["Add a resource"],
    about: `${agent}: ${described.summary}`,
    sections: [
      { legend: "Resource", fields },
      ...parameterSections(agent, described, []),
      { legend: "Meta-attributes", fields: metaFields(offersFor(agent), []), folded: true },
    ],
    command: (input) => createCommand(agent, input),
  };
}

function createCommand(agent: string, input: FormInput): string[] {
  const [group, copies, interval] = ["group", "copies", "interval"].map((name) =>
    input.get(name).trim(),
  );
  // The promoted instance needs a monitor of its own, whose interval must differ.
  const ofPromoted =
    copies === "promotable"
      ? ["monitor", `interval=${nextInterval(interval!)}`, "role=Promoted"]
      : [];
  return [
    "resource",
    "create",
    input.get("name").trim(),
    agent,
    ...input.changes("parameter"),
    ...(interval ? ["op", "monitor", `interval=${interval}`, ...ofPromoted] : []),
    ...clause("meta", input.changes("meta")),
    ...(copies ? [copies] : []),
    ...(group ? ["group", group, "--future"] : []),
  ];
}

function nextInterval(interval: string): string {
  return `${Math.floor((parseIntervalMs(interval) ?? 0) / 1000) + 1}s`;
}

function offersFor(agent: string): typeof RESOURCE_META {
  return agent.startsWith(FENCE) ? DEVICE_META : RESOURCE_META;
}

export async function editResource(source: FormSource): Promise<Form> {
  const resource = resourceOf(source);
  const { id, kind, agent, meta } = resource;
  const title: Form["title"] = ["Edit {0}", id];
  if (kind !== "primitive") {
    const offers = kind === "clone" ? [...CLONE_META, ...RESOURCE_META] : RESOURCE_META;
    const verb = kind === "bundle" ? ["bundle", "update", id, "meta"] : ["meta", id];
    return {
      title,
      sections: [{ legend: "Meta-attributes", fields: metaFields(offers, meta) }],
      command: (input) => ["resource", ...verb, ...requireChange(input.changes("meta"))],
    };
  }
  const described = await source.describe(agent);
  return {
    title,
    about: `${agent}: ${described.summary}`,
    sections: [
      ...parameterSections(agent, described, resource.parameters),
      { legend: "Operations", fields: operationFields(resource, described), folded: true },
      { legend: "Meta-attributes", fields: metaFields(offersFor(agent), meta), folded: true },
    ],
    command: (input) => [
      agent.startsWith(FENCE) ? "stonith" : "resource",
      "update",
      id,
      ...requireChange([
        ...input.changes("parameter"),
        ...clause("op", operationWords(resource, input)),
        ...clause("meta", input.changes("meta")),
      ]),
    ],
  };
}

function operationFields({ operations }: ConfiguredResource, described: AgentDescription): Field[] {
  const existing = operations
    .filter(({ editable }) => editable)
    .flatMap(({ id, name, options }) =>
      (name === "monitor" ? ["interval", "timeout"] : ["timeout"]).map((option) => ({
        name: `op.${id}.${option}`,
        label: { name: [name, options["role"], option].filter(Boolean).join(" ") },
        value: options[option] ?? "",
      })),
    );
  const lacking = described.operations.filter(
    (name) => !operations.some((each) => each.name === name),
  );
  if (lacking.length === 0) return existing;
  return [
    ...existing,
    { name: "added", label: "Add an operation", choices: choicesOf(["", ...lacking]) },
    { name: "added.timeout", label: "Its timeout" },
  ];
}

/** pcs replaces an operation as a whole, so its unchanged options are given again. */
function operationWords({ operations }: ConfiguredResource, input: FormInput): string[] {
  const changed = operations.flatMap(({ id, name, options }) => {
    const edits = ["interval", "timeout"].filter((option) => input.isChanged(`op.${id}.${option}`));
    if (edits.length === 0) return [];
    const all = {
      id,
      ...options,
      ...Object.fromEntries(edits.map((each) => [each, input.get(`op.${id}.${each}`).trim()])),
    };
    return [name, ...Object.entries(all).flatMap((pair) => (pair[1] === "" ? [] : pair.join("=")))];
  });
  const added = input.get("added");
  return added === ""
    ? changed
    : [...changed, added, `timeout=${input.get("added.timeout").trim() || "20s"}`];
}
