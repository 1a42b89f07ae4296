/** `--help` of a declared command, and the parts that its manual page and the reference share with it. */
import { type Declaration, type Form, visibleForms } from "./declaration.ts";
import type { Options } from "./parse-words.ts";

const WIDTH = 100;
/** Where the explanation of an option begins. */
const COLUMN = 26;

export function synopsisOf(
  name: string,
  verb: string,
  { args, options = {}, isRaw }: Form,
): string {
  const more = Object.keys(options).length > 0 ? "[OPTIONS]" : "";
  return ["muster", name, verb, ...(isRaw ? [more, args] : [args, more])].filter(Boolean).join(" ");
}

/** Each option as it is written, with its explanation. */
export function optionRows(options: Options = {}): [written: string, about: string][] {
  return Object.entries(options).flatMap(([name, { alias, valueHint, bare, description }]) => {
    // An option without a description is only accepted for older scripts.
    if (description === undefined) return [];
    const value = bare === undefined ? valueHint : `[${valueHint}]`;
    const written = [alias && `-${alias},`, `--${name}`, value].filter(Boolean).join(" ");
    return [[written, description]];
  });
}

/** The options that all of these forms have. They are explained once. */
export function sharedOptions(forms: [string, Form][]): Options {
  const all = forms.flatMap(([, { options = {} }]) => Object.entries(options));
  const isShared = (option: Options[string]): boolean =>
    all.filter(([, each]) => each === option).length === forms.length;
  return Object.fromEntries(all.filter(([, option]) => isShared(option)));
}

export function optionsBeside({ options = {} }: Form, shared: Options): Options {
  return Object.fromEntries(Object.entries(options).filter(([name]) => !(name in shared)));
}

/** Running text becomes one line; an indented paragraph keeps its lines. */
export function paragraphsOf(text = ""): { text: string; isLiteral: boolean }[] {
  return text
    .split("\n\n")
    .filter(Boolean)
    .map((part) =>
      part.startsWith(" ")
        ? { text: part, isLiteral: true }
        : { text: part.replaceAll("\n", " "), isLiteral: false },
    );
}

/** With `only`, the help of that verb. */
export function helpText(
  name: string,
  summary: string,
  declared: Declaration,
  only?: string,
): string {
  const all = visibleForms(declared);
  const forms = all.some(([verb]) => verb === only) ? all.filter(([verb]) => verb === only) : all;
  const shared = sharedOptions(forms);
  const [verb, first] = forms[0]!;
  const isOne = forms.length === 1;
  const usage = isOne ? synopsisOf(name, verb, first) : `muster ${name} COMMAND [OPTIONS]`;
  const examples = Object.entries(declared.examples);
  const fitting = examples.filter(([line]) => !isOne || line.includes(`${name} ${verb}`.trim()));
  const explained = new Set<string>();
  const blocks = [
    `muster ${name}: ${summary}`,
    `Usage: ${usage}`,
    ...prose(isOne ? first.about : ""),
    ...prose(declared.about),
    ...(isOne
      ? []
      : [`Commands:\n${forms.map((each) => verbRows(each, shared, explained)).join("\n")}`]),
    section(
      "Options",
      optionRows(shared).map(([written, about]) => row(`  ${written}`, about)),
    ),
    section(
      "Examples",
      (fitting.length > 0 ? fitting : examples).map(([line, about]) => `  # ${about}\n  ${line}`),
    ),
    section(
      "Exit codes",
      Object.entries(declared.exitCodes).map(([code, about]) => row(`  ${code}`, about, 7)),
    ),
  ];
  return `${blocks.filter(Boolean).join("\n\n")}\n`;
}

/** An option is explained at the first verb that has it, and only named at the others. */
function verbRows([verb, each]: [string, Form], shared: Options, explained: Set<string>): string {
  const rows = optionRows(optionsBeside(each, shared));
  const [old, fresh] = [true, false].map((is) =>
    rows.filter((one) => explained.has(`${one}`) === is),
  );
  for (const one of rows) explained.add(`${one}`);
  const also = old!.length === 0 ? "" : ` Takes ${old!.map(([written]) => written).join(", ")}.`;
  return [
    row(`  ${verb} ${each.args ?? ""}`.trimEnd(), paragraphsOf(each.about)[0]!.text + also),
    ...fresh!.map(([written, about]) => row(`      ${written}`, about)),
  ].join("\n");
}

function section(title: string, lines: string[]): string {
  return lines.length === 0 ? "" : `${title}:\n${lines.join("\n")}`;
}

function prose(about: string | undefined): string[] {
  return paragraphsOf(about).map(({ text, isLiteral }) =>
    isLiteral ? text : wrapped(text, WIDTH).join("\n"),
  );
}

function row(head: string, about: string, column = COLUMN): string {
  const indent = " ".repeat(column);
  const start = head.trimEnd().length + 2 > column ? `${head}\n${indent}` : head.padEnd(column);
  return start + wrapped(about, WIDTH - column).join(`\n${indent}`);
}

function wrapped(text: string, width: number): string[] {
  const lines: string[] = [];
  for (const word of text.split(" "))
    if (lines.length > 0 && lines.at(-1)!.length + word.length < width)
      lines[lines.length - 1] += ` ${word}`;
    else lines.push(word);
  return lines;
}
