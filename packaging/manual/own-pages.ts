/** The manual pages of muster's own commands, from their declarations. */

import { commands, ownCommands } from "../../cmd/commands.ts";
import {
  type Declaration,
  type Form,
  type Options,
  optionRows,
  optionsBeside,
  paragraphsOf,
  sharedOptions,
  synopsisOf,
  visibleForms,
} from "../../internal/command-support/program/mod.ts";
import { escapeRoff, page, SEE_ALSO } from "./roff.ts";

const CONVENTIONS = `These options mean the same in every command that has them: --json, --json-lines, --quiet,
--yes, --dry-run and --wait. 'muster help command-reference' explains them.

'muster help all' lists the topics of the manual, and the programs that muster replaces, such as pcs and crm_mon.
'muster help TOPIC' prints a topic.`;

/** muster(8) and a page for each command, by the name of its file. */
export async function ownPages(version: string): Promise<Map<string, string>> {
  const own = await ownCommands();
  const overview = [
    ".SH SYNOPSIS",
    "\\fBmuster\\fR \\fICOMMAND\\fR [\\fIARGUMENTS\\fR]",
    ".SH DESCRIPTION",
    ...prose(CONVENTIONS),
    ".SH COMMANDS",
    ...own.flatMap(([name]) => [
      ".TP",
      `\\fB${escapeRoff(`muster-${name}`)}\\fR(8)`,
      escapeRoff(commands[name]!.summary),
    ]),
    ...SEE_ALSO,
  ];
  const summary = "a complete high-availability cluster in one executable";
  return new Map([
    ["muster.8", page("muster", summary, version, overview)],
    ...own.map(([name, declared]): [string, string] => [
      `muster-${name}.8`,
      page(`muster-${name}`, commands[name]!.summary, version, bodyOf(name, declared)),
    ]),
  ]);
}

function bodyOf(name: string, declared: Declaration): string[] {
  const forms = visibleForms(declared);
  const shared = sharedOptions(forms);
  const options = entries(optionRows(shared));
  return [
    ".SH SYNOPSIS",
    ...literal(forms.map(([verb, form]) => synopsisOf(name, verb, form)).join("\n")),
    ".SH DESCRIPTION",
    ...prose(declared.about),
    ...forms.flatMap(([verb, form]) => verbPart(verb, form, shared)),
    ...(options.length > 0 ? [".SH OPTIONS", ...options] : []),
    ".SH EXAMPLES",
    ...entries(Object.entries(declared.examples)),
    ".SH EXIT STATUS",
    ...entries(Object.entries(declared.exitCodes)),
    ...SEE_ALSO,
  ];
}

function verbPart(verb: string, form: Form, shared: Options): string[] {
  return [
    ...(verb === "" ? [] : [`.SS ${escapeRoff(verb)}`]),
    ...prose(form.about),
    ...entries(optionRows(optionsBeside(form, shared))),
  ];
}

function entries(rows: [string, string][]): string[] {
  return rows.flatMap(([head, text]) => [".TP", `\\fB${escapeRoff(head)}\\fR`, escapeRoff(text)]);
}

function prose(about: string | undefined): string[] {
  return paragraphsOf(about).flatMap(({ text, isLiteral }, at) => [
    ...(at === 0 ? [] : [".PP"]),
    ...(isLiteral ? literal(text) : [escapeRoff(text)]),
  ]);
}

function literal(text: string): string[] {
  return [".nf", escapeRoff(text), ".fi"];
}
