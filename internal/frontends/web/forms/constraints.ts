/** Forms for the three usual kinds of constraints. */
import { type Configuration, Problem } from "../../../reports/status/mod.ts";
import type { Phrase } from "../frame.ts";
import { machines } from "../summary.ts";
import {
  type Choice,
  choicesOf,
  type Field,
  type Form,
  type FormInput,
  type FormSource,
} from "./form.ts";

/** What is inside a clone or bundle is constrained through that. */
function resourceField(
  name: string,
  label: Phrase,
  { resources }: Configuration,
  value = "",
): Field {
  const byId = new Map(resources.map((each) => [each.id, each]));
  const isPlain = (id: string | null): boolean =>
    id === null || (byId.get(id)?.kind === "group" && isPlain(byId.get(id)!.parent));
  const ids = resources.filter(({ parent }) => isPlain(parent)).map(({ id }) => id);
  return { name, label, choices: choicesOf(["", ...ids]), value, required: true };
}

function roleField(name: string, label: Phrase): Field {
  return {
    name,
    label,
    choices: [{ value: "", label: "any" }, ...choicesOf(["Promoted", "Unpromoted"])],
  };
}

const DEFAULT_SCORE = "100";

function strengthFields(choices: Choice[]): Field[] {
  return [
    { name: "strength", label: "Rule", choices },
    {
      name: "score",
      label: "Score",
      help: "Only for a rule that is not mandatory. The score is weighed against other scores, such as the stickiness.",
      placeholder: DEFAULT_SCORE,
    },
  ];
}

/** `strength` is a score in which `N` stands for the number that was entered. */
function scoreOf(input: FormInput): string {
  const [strength, entered] = [input.get("strength"), input.get("score").trim()];
  if (entered !== "" && !strength.endsWith("N")) {
    const next = "Choose a rule that is a preference, or leave the score empty.";
    throw new Problem(400, "request", "This rule is mandatory, and takes no score", next);
  }
  const score = strength.replace(/N$/, () => entered || DEFAULT_SCORE);
  // People who choose "avoids" often type a minus sign as well.
  return score.replace(/^-[-+]/, "-");
}

export function newLocation({ configuration, overview, id }: FormSource): Form {
  const nodes = choicesOf(machines(overview).map(({ name }) => name));
  const fields: Field[] = [
    resourceField("resource", "Resource", configuration, id),
    { name: "node", label: "Node", choices: nodes, required: true },
    ...strengthFields([
      { value: "N", label: "prefers the node" },
      { value: "INFINITY", label: "runs there whenever it can" },
      { value: "-N", label: "avoids the node" },
      { value: "-INFINITY", label: "never runs there" },
    ]),
  ];
  return {
    title: ["Add a location constraint"],
    sections: [{ legend: "Constraint", fields }],
    command(input) {
      const score = scoreOf(input);
      const verb = score.startsWith("-") ? "avoids" : "prefers";
      return [
        "constraint",
        "location",
        input.get("resource"),
        verb,
        `${input.get("node")}=${score.replace(/^-/, "")}`,
      ];
    },
  };
}

export function newColocation({ configuration, id }: FormSource): Form {
  const fields: Field[] = [
    resourceField("resource", "Resource", configuration, id),
    resourceField("with", "Follows", configuration),
    ...strengthFields([
      { value: "INFINITY", label: "runs only with it" },
      { value: "N", label: "prefers to run with it" },
      { value: "-N", label: "prefers to run apart" },
      { value: "-INFINITY", label: "never runs with it" },
    ]),
    roleField("role", "Role of the resource that it follows"),
  ];
  return {
    title: ["Add a colocation constraint"],
    sections: [{ legend: "Constraint", fields }],
    command: (input) =>
      [
        "constraint",
        "colocation",
        "add",
        input.get("resource"),
        "with",
        input.get("role"),
        input.get("with"),
        `score=${scoreOf(input)}`,
      ].filter((word) => word !== ""),
  };
}

export function newOrder({ configuration, id }: FormSource): Form {
  const actions = choicesOf(["start", "promote", "stop", "demote"]);
  const fields: Field[] = [
    resourceField("first", "First", configuration),
    { name: "first-action", label: "Its action", choices: actions },
    resourceField("second", "Then", configuration, id),
    { name: "then-action", label: "Its action", choices: actions },
    {
      name: "kind",
      label: "Rule",
      choices: [
        { value: "Mandatory", label: "the second needs the first" },
        {
          value: "Optional",
          label: "keep the order only if both actions are due at the same time",
        },
      ],
    },
  ];
  return {
    title: ["Add an order constraint"],
    sections: [{ legend: "Constraint", fields }],
    command: (input) => [
      "constraint",
      "order",
      input.get("first-action"),
      input.get("first"),
      "then",
      input.get("then-action"),
      input.get("second"),
      `kind=${input.get("kind")}`,
    ],
  };
}
