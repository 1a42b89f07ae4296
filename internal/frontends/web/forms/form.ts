/** A form is a list of fields, and a function that makes a pcs command of what was entered. */
import {
  type AgentDescription,
  type Configuration,
  type ConfiguredResource,
  type Overview,
  type ParameterDescription,
  Problem,
  type Setting,
  unknownName,
} from "../../../reports/status/mod.ts";
import type { Phrase } from "../frame.ts";

export interface Field {
  name: string;
  /** A phrase, or a name of the configuration, which is never translated. */
  label: Phrase | { name: string };
  /** A phrase, or the words of an agent. */
  help?: Phrase | { said: string };
  /** What the cluster has now. */
  value?: string;
  type?: "password";
  /** Makes it a menu. */
  choices?: Choice[];
  suggestions?: string[];
  placeholder?: string;
  required?: boolean;
}

export interface Choice {
  value: string;
  label?: Phrase | { name: string };
  /** The heading that it stands under. */
  group?: string;
}

export interface Section {
  legend: Phrase;
  fields: Field[];
  folded?: boolean;
}

export interface Form {
  title: [Phrase, ...string[]];
  /** The words of the agent about itself. */
  about?: string;
  sections: Section[];
  /** The words after `pcs`. A form with neither this nor an example only leads to the next form. */
  command?(input: FormInput): string[];
  /** The words after `muster example service`, whose file is then applied. */
  example?(input: FormInput): Map<string, string>;
}

/** What forms are made from. */
export interface FormSource {
  overview: Overview;
  configuration: Configuration;
  /** The resource and the agent that the address names; else empty. */
  id: string;
  agent: string;
  agents(): Promise<string[]>;
  describe(agent: string): Promise<AgentDescription>;
  properties(): Promise<ParameterDescription[]>;
}

/** Prefix of the hidden field that tells what a field showed at first. */
export const WAS = "was.";

export class FormInput {
  readonly #values: ReadonlyMap<string, string>;

  constructor(values: Record<string, string>) {
    this.#values = new Map(Object.entries(values));
  }

  get(name: string): string {
    return this.#values.get(name) ?? "";
  }

  has(name: string): boolean {
    return this.#values.has(name);
  }

  /** Compared with what the form showed, so that a colleague's change of another field is not undone. */
  isChanged(name: string): boolean {
    // A browser drops line breaks from a text field.
    return this.has(name) && this.get(name) !== this.get(WAS + name).replace(/[\r\n]/g, "");
  }

  /** `NAME=VALUE` for each changed field `PREFIX.NAME`. An empty value removes the setting. */
  changes(prefix: string): string[] {
    return [...this.#values]
      .filter(([name]) => name.startsWith(`${prefix}.`) && this.isChanged(name))
      .map(([name, value]) => `${name.slice(prefix.length + 1)}=${value}`);
  }
}

/** `keyword` and the words, or nothing if there are none. */
export function clause(keyword: string, words: string[]): string[] {
  return words.length === 0 ? [] : [keyword, ...words];
}

export function requireChange(words: string[]): string[] {
  if (words.length > 0) return words;
  throw new Problem(400, "request", "You have not changed anything", "Change a field, or cancel.");
}

export function resourceOf({ configuration, id }: FormSource): ConfiguredResource {
  const resource = configuration.resources.find((each) => each.id === id);
  if (resource === undefined) throw unknownName("resource", id);
  return resource;
}

export function choicesOf(values: readonly string[]): Choice[] {
  return values.map((value) => ({ value }));
}

/** A field for a parameter, meta-attribute or property. A secret is never filled in. */
export function settingField(
  prefix: string,
  parameter: Pick<ParameterDescription, "name"> & Partial<ParameterDescription>,
  settings: readonly Setting[],
): Field {
  const { name, values = [], summary = "" } = parameter;
  const current = settings.find((each) => each.name === name && each.rule === null)?.value;
  const field: Field = {
    name: `${prefix}.${name}`,
    label: { name },
    help: { said: summary },
    value: current ?? "",
    placeholder: parameter.default ?? "",
    required: parameter.required === true && current !== null,
  };
  if (current === null)
    return { ...field, type: "password", help: "It is set. Leave this empty to keep it." };
  if (parameter.secret === true && current === undefined) return { ...field, type: "password" };
  if (values.length === 0) return field;
  return { ...field, choices: choicesOf([...new Set(["", ...values, current ?? ""])]) };
}

/** Two sections: what is required, set or `isUsual`; and the rest, folded. */
export function settingSections(
  prefix: string,
  legends: [Phrase, Phrase],
  described: readonly ParameterDescription[],
  settings: readonly Setting[],
  isUsual: (parameter: ParameterDescription, position: number) => boolean,
): Section[] {
  const isSet = (name: string): boolean => settings.some((each) => each.name === name);
  const offered = described.filter(({ name, deprecated }) => !deprecated || isSet(name));
  // A fence agent's required parameter may be set by its older name.
  const isNew = settings.length === 0;
  const { first = [], rest = [] } = Object.groupBy(offered, (each, position) =>
    each.required || isSet(each.name) || isUsual(each, position) ? "first" : "rest",
  );
  const fields = (all: ParameterDescription[]): Field[] =>
    all.map((each) =>
      settingField(
        prefix,
        { ...each, required: each.required && (isNew || isSet(each.name)) },
        settings,
      ),
    );
  return [
    { legend: legends[0], fields: fields(first) },
    { legend: legends[1], fields: fields(rest), folded: true },
  ];
}
