/** Forms for groups and clones. */
import type { Configuration } from "../../../reports/status/mod.ts";
import { choicesOf, clause, type Field, type Form, type FormSource, resourceOf } from "./form.ts";
import { CLONE_META, metaFields } from "./meta.ts";
import { NAME_FIELD } from "./resources.ts";

/** The resources that can join a group. */
function ungrouped({ resources }: Configuration): string[] {
  return resources
    .filter(
      ({ kind, parent, agent }) =>
        kind === "primitive" && parent === null && !agent.startsWith("stonith:"),
    )
    .map(({ id }) => id);
}

/** More members can be added once the group exists. */
const FIRST_MEMBERS = ["First member", "Second member", "Third member"] as const;

export function newGroup({ configuration, id }: FormSource): Form {
  const choices = choicesOf(["", ...ungrouped(configuration)]);
  const members = FIRST_MEMBERS.map(
    (label, position): Field => ({
      name: `member${position}`,
      label,
      choices,
      value: position === 0 ? id : "",
      required: position === 0,
    }),
  );
  const name: Field = {
    ...NAME_FIELD,
    help: "A group's members run on one node, and start in their order.",
  };
  return {
    title: ["Add a group"],
    sections: [{ legend: "Group", fields: [name, ...members] }],
    command: (input) => [
      "resource",
      "group",
      "add",
      input.get("name").trim(),
      ...members.map((field) => input.get(field.name)).filter((member) => member !== ""),
    ],
  };
}

/** Adds a member, or gives a member another position. */
export function groupMember(source: FormSource): Form {
  const { id, members } = resourceOf(source);
  const candidates = choicesOf(["", ...ungrouped(source.configuration), ...members]);
  const positions = [{ value: "", label: "the end of the group" } as const, ...choicesOf(members)];
  return {
    title: ["Add or reorder members of {0}", id],
    sections: [
      {
        legend: "Group",
        fields: [
          { name: "member", label: "Resource", choices: candidates, required: true },
          { name: "before", label: "Put it before", choices: positions },
        ],
      },
    ],
    command(input) {
      const [member, before] = [input.get("member"), input.get("before")];
      const last = members.at(-1);
      const atEnd = members.includes(member) && member !== last ? ["--after", last!] : [];
      return [
        "resource",
        "group",
        "add",
        id,
        member,
        ...(before === "" ? atEnd : ["--before", before]),
      ];
    },
  };
}

export function newClone(source: FormSource): Form {
  const { id } = resourceOf(source);
  const copies: Field = {
    name: "copies",
    label: "Runs on",
    choices: [
      { value: "clone", label: "every node (clone)" },
      { value: "promotable", label: "every node, and is promoted on one" },
    ],
  };
  return {
    title: ["Clone {0}", id],
    sections: [{ legend: "Clone", fields: [copies, ...metaFields(CLONE_META, [])] }],
    command: (input) => [
      "resource",
      input.get("copies") === "promotable" ? "promotable" : "clone",
      id,
      ...clause("meta", input.changes("meta")),
    ],
  };
}
